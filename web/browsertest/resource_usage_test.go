package browsertest

import (
	"context"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/chromedp"
)

// cdpCall sends a DevTools protocol command and returns its result.
func cdpCall[P, R any](b *tab, c cdp.Command[P, R], params P) (r R) {
	b.t.Helper()
	b.do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) (err error) {
		r, err = cdp.Call(ctx, t, c, params)
		return err
	}))
	return r
}
