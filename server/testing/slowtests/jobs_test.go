package main

import (
	"os"
	"strings"
	"testing"
)

func TestEveryFailedJobIsReported(t *testing.T) {
	defer func(command string) { goCommand = command }(goCommand)
	goCommand = "false"
	err := runJobs(newReport(os.Stdout), []job{{folder: "waits"}, {folder: "computes", computes: true}}, nil)
	if err == nil || !strings.Contains(err.Error(), "waits") || !strings.Contains(err.Error(), "computes") {
		t.Errorf("got %v, want both failures", err)
	}
}
