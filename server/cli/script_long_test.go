//go:build long

package cli

import (
	"testing"

	"lockstep/internal/testenv"
)

func TestScriptsOthers(t *testing.T) { testScripts(t, testenv.Others) }
