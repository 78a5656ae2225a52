// Command crossvet runs the analyzers of go vet. It type-checks dependencies from source, whereas go vet
// compiles them, which takes minutes for a platform that is not in the build cache.
package main

import (
	"golang.org/x/tools/go/analysis/multichecker"
	"golang.org/x/tools/go/analysis/suite/vet"
)

func main() { multichecker.Main(vet.Suite...) }
