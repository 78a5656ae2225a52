//go:build long

package releasetest

import "testing"

func TestReleasedEefd3c6Data(t *testing.T) {
	t.Parallel()
	checkOwnedRooms(t, checkFiles(t, "eefd3c6"), "eefd3c6", "sqlite")
}
