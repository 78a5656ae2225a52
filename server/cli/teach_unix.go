//go:build !windows

package cli

import (
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"syscall"
)

// openBrowser shows a page in the user's browser. It may not return until the browser exits.
func openBrowser(url string) (err error) {
	opener := "xdg-open"
	if runtime.GOOS == "darwin" {
		opener = "open"
	}
	// BROWSER can also hold arguments or a list, which xdg-open understands.
	for _, program := range []string{os.Getenv("BROWSER"), opener} {
		cmd := exec.Command(program, url)
		cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // Ctrl-C must not close the browser
		if err = cmd.Start(); err == nil {
			return cmd.Wait()
		}
	}
	return err
}

// allowBackgroundRead makes a background job's read of the terminal fail, instead of suspending the server.
func allowBackgroundRead() { signal.Ignore(syscall.SIGTTIN) }
