//go:build long

package filecheck

import (
	"testing"

	"lockstep/server/testing/testenv"
)

func TestVerdicts_OtherCases(t *testing.T) { testVerdicts(t, testenv.Others) }

func TestProjects_OtherCases(t *testing.T) { testProjects(t, testenv.Others) }

func TestEntries_OtherCases(t *testing.T) { testEntries(t, testenv.Others) }

func TestPurposes_OtherCases(t *testing.T) { testPurposes(t, testenv.Others) }
