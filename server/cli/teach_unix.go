//go:build !windows

package cli

import (
	"cmp"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"syscall"
)

// openBrowser shows a page in the user's browser. It may not return until the browser exits.
func openBrowser(url string) error {
	opener := "xdg-open"
	if runtime.GOOS == "darwin" {
		opener = "open"
	}
	cmd := exec.Command(cmp.Or(os.Getenv("BROWSER"), opener), url)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // Ctrl-C must not close the browser
	return cmd.Run()
}

// allowBackgroundRead makes a background job's read of the terminal fail, instead of suspending the server.
func allowBackgroundRead() { signal.Ignore(syscall.SIGTTIN) }
