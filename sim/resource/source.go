package resource

import _ "embed"

//go:embed guard.go
var guardSource string

// GuardSource returns the text of guard.go, so that a page can display the check that runs.
func GuardSource() string { return guardSource }
