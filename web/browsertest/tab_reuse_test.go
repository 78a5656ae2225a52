package browsertest

import (
	"net/url"
	"strings"
	"testing"

	cdplog "github.com/chromedp/cdproto/log"
)

func TestTabIgnoresLateRequestsOfAnEarlierTest(t *testing.T) {
	var earlier string
	t.Run("earlier test", func(t *testing.T) { earlier = newFrontend(t, new(url.URL), "/").address })
	own := newFrontend(t, new(url.URL), "/").address

	var b tab
	for _, address := range []string{earlier, own} {
		for _, entry := range []*cdplog.Entry{
			{Level: cdplog.EntryLevelError, Text: "Failed to load resource: net::ERR_CONNECTION_REFUSED", URL: address + "icon.svg"},
			{Level: cdplog.EntryLevelError, Text: "Access to resource at '" + address + "icon.svg' from origin 'null' has been blocked"},
		} {
			b.handleEvent(&cdplog.EventEntryAdded{Entry: entry})
		}
	}
	if got := strings.Join(b.consoleErrors, "\n"); strings.Count(got, own) != 2 || strings.Contains(got, earlier) {
		t.Errorf("want only the two errors of %s, got:\n%s", own, got)
	}
}
