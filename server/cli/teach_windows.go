package cli

import (
	"os"
	"os/exec"

	"golang.org/x/sys/windows"
)

// openBrowser shows a page in the user's browser. It may not return until the browser exits.
func openBrowser(url string) error {
	if browser := os.Getenv("BROWSER"); browser != "" {
		if cmd := exec.Command(browser, url); cmd.Start() == nil {
			return cmd.Wait()
		}
	}
	return windows.ShellExecute(0, nil, windows.StringToUTF16Ptr(url), nil, nil, windows.SW_SHOWNORMAL)
}

// allowBackgroundRead does nothing, because Windows has no job control.
func allowBackgroundRead() {}
