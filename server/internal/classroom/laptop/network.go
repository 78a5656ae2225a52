package laptop

import (
	"log/slog"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
)

// Network decides the URL at which phones join. It follows the computer from one network to another.
type Network struct {
	Scheme string
	Port   uint16
	List   func() []Address // nil if the server listens only on loopback
	Public string           // the root URL that --public-url gives, which overrides the others
	File   string           // remembers the URL between starts; empty for none
	Log    *slog.Logger

	mu       sync.Mutex
	loaded   bool
	previous string // the URL before this start
	current  string
	chosen   bool // the instructor chose current since this start
}

// Option is a URL that the instructor can choose.
type Option struct {
	URL string
	Address
}

// Options returns the choice of URLs, the most likely first.
func (n *Network) Options() (list []Option) {
	if n.List == nil || n.Public != "" {
		return nil
	}
	for _, a := range n.List() {
		list = append(list, Option{n.Scheme + "://" + netip.AddrPortFrom(a.IP, n.Port).String() + "/", a})
	}
	return list
}

// URL returns the root URL for phones, or "" without a network. It keeps the latest one for as long
// as the computer has that address, unless that is a virtual one which nobody has chosen.
func (n *Network) URL() string {
	options := n.Options()
	n.mu.Lock()
	defer n.mu.Unlock()
	n.load()
	switch i := slices.IndexFunc(options, func(o Option) bool { return o.URL == n.current }); {
	case n.Public != "":
		n.use(n.Public)
	case len(options) == 0:
		return ""
	case i < 0 || options[i].isVirtual() && !options[0].isVirtual() && !n.chosen:
		n.chosen = false
		n.use(options[0].URL)
	}
	return n.current
}

// Choose sets the URL, and reports whether it is one of the options.
func (n *Network) Choose(url string) bool {
	if !slices.ContainsFunc(n.Options(), func(o Option) bool { return o.URL == url }) {
		return false
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.load()
	n.chosen = true
	n.use(url)
	return true
}

// Former returns the URL that phones used before, if it is no longer the current one. Browsers
// keep their memberships of classes per address.
func (n *Network) Former() string {
	current := n.URL()
	n.mu.Lock()
	defer n.mu.Unlock()
	if current == "" || current == n.previous {
		return ""
	}
	return n.previous
}

func (n *Network) load() {
	if !n.loaded {
		text, _ := os.ReadFile(n.File) // the first start has no file
		n.loaded, n.current = true, strings.TrimSpace(string(text))
		n.previous = n.current
	}
}

func (n *Network) use(url string) {
	if url == n.current {
		return
	}
	if n.current = url; n.File == "" {
		return
	}
	if err := os.WriteFile(n.File, []byte(url+"\n"), 0o644); err != nil {
		n.Log.Warn("cannot remember the address for the next start", "err", err)
	}
}
