package cli

import (
	"bufio"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"github.com/alecthomas/kong"

	"lockstep/server/classroom/teachmode"
	"lockstep/server/connections/errno"
)

const (
	sparePorts  = 10            // how many ports after the default one teach tries
	addressFile = "address.txt" // in the data folder; see [teachmode.Network]
)

// teachCommand is serve with a laptop's defaults. The commands struct sets those of the flags.
type teachCommand struct {
	simulatedFlag `embed:""`
	serveCommand  `embed:""`
}

// teaching is the part of a running server that only teach has.
type teaching struct {
	anyPort  bool // nothing depends on the port, so a busy one can be replaced
	busyPort int  // the port that was replaced, or 0

	flag simulatedFlag

	*teachmode.Laptop // set by start
}

func (*teachCommand) Help() string {
	return "Like serve, with defaults for a laptop: other devices can connect, data goes in a separate folder, " +
		"and the browser that it opens can start live demos. Set BROWSER to choose that browser.\n\n" +
		"It also accepts every flag in lockstep serve --help."
}

// Run applies the defaults that depend on other flags, and then serves.
func (c *teachCommand) Run(env *environment, parsed *kong.Context) error {
	c.teaching = &teaching{anyPort: !isFlagGiven(parsed, "addr") && c.PublicURL == "", flag: c.simulatedFlag}
	if host, _, err := net.SplitHostPort(c.Addr); err == nil && !slices.Contains(teachHosts, host) {
		return usagef("--addr: %q: teach must also answer at localhost; leave out the host, and choose the phones' address on the page or with --public-url", c.Addr)
	}

	if c.Redis != "" && !isFlagGiven(parsed, "demos") {
		c.Demos = false
	}
	if c.Simulated && !c.Demos {
		return usagef("--simulated is for live demos, which --demos=false and --redis turn off; leave out one of these flags")
	}
	return c.serveCommand.Run(env)
}

// teachHosts are the hosts of --addr with which the server also answers at localhost.
var teachHosts = []string{"", "0.0.0.0", "::", "localhost", "127.0.0.1", "::1"}

// isFlagGiven reports whether the user set a flag, on the command line or through its
// environment variable.
func isFlagGiven(parsed *kong.Context, flag string) bool {
	if os.Getenv("LOCKSTEP_"+strings.ToUpper(flag)) != "" {
		return true
	}
	return slices.ContainsFunc(parsed.Path, func(p *kong.Path) bool { return p.Flag != nil && p.Flag.Name == flag })
}

// freeAddr returns addr or, if its port is in use, the first spare one that is not.
func (t *teaching) freeAddr(addr string) string {
	host, text, _ := net.SplitHostPort(addr)
	first, err := strconv.Atoi(text)
	if !t.anyPort || err != nil {
		return addr
	}

	for port := first; port <= first+sparePorts; port++ {
		// macOS and Windows let a server on all interfaces share a port with one on loopback,
		// which would then receive the ticket.
		if isTaken(host, port) || isTaken("127.0.0.1", port) || isTaken("::1", port) {
			continue
		}
		if port != first {
			t.busyPort = first
		}
		return net.JoinHostPort(host, strconv.Itoa(port))
	}
	return addr
}

func isTaken(host string, port int) bool {
	l, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(port)))
	if err == nil {
		l.Close()
	}
	return errno.Is(err, syscall.EADDRINUSE) || errno.Is(err, syscall.EACCES) // Windows reserves ranges of ports
}

// start sets t.Laptop, once the address of the listener is known.
func (t *teaching) start(c *serveCommand, s *services, listener net.Listener) {
	bound := listener.Addr().(*net.TCPAddr)
	network := &teachmode.Network{Scheme: "http", Port: uint16(bound.Port), WSL: teachmode.UnderWSL(), Log: s.log}
	if s.options.tls != nil {
		network.Scheme = "https"
	}
	if bound.IP.IsUnspecified() {
		network.List = teachmode.Addresses
	}
	if s.options.public != nil {
		network.Public = strings.TrimSuffix(s.options.public.String(), "/") + "/"
	}
	if c.Data != "" {
		network.File = filepath.Join(c.Data, addressFile)
	}

	key := rand.Text()
	if s.demos != nil {
		key = s.demos.Key()
	}
	t.Laptop = teachmode.New(key, network)
}

// announce says where the server is, and what works. It never prints the key.
func (t *teaching) announce(out io.Writer, s *services) {
	say := func(format string, args ...any) { fmt.Fprintln(out, escape(fmt.Sprintf(format, args...))) }
	if t.busyPort != 0 {
		say("Port %d is in use, so it took %d. To choose a port, add --addr :PORT.", t.busyPort, t.Port)
	}

	switch url := t.URL(); {
	case t.NeedsWSLSetup():
		say("Under WSL, phones can reach %s only with mirrored networking. Otherwise, forward port %d from Windows and give that address with --public-url, "+
			"or use the Windows binary, whose live demos are simulated. See docs/teach-a-class.md.", url, t.Port)
	case t.OnlyVirtual():
		say("Phones may not reach %s, because this computer has only virtual networks, such as Docker's or a VPN. Join their Wi-Fi or a hotspot, and reload the page.", url)
	case url != "":
		say("Phones join at %s, and anyone on this network can reach it. If a phone cannot, allow port %d in your firewall.", url, t.Port)
	case t.OnlyLoopback():
		say("Phones cannot join, because --addr names only this computer. To let them, use --addr :%d.", t.Port)
	default:
		say("Phones cannot join yet, because Lockstep found no network. Join their Wi-Fi or a hotspot and reload the page, or give this computer's address with --public-url.")
	}
	if former := t.Former(); former != "" {
		say("The address was %s last time, and phones remember their class per address. To keep one address, give a stable name with --public-url.", former)
	}

	switch {
	case s.demos == nil:
		say("Live demos are off.")
	case s.demos.Simulates():
		announceSimulatedDemos(out)
	default:
		say("Live demos are on.")
	}
}

// offerTickets opens the browser with a ticket, and prints another for each line of input. stop
// returns once nothing more is printed.
func (t *teaching) offerTickets(env *environment, address string) (stop func()) {
	link := func() string {
		url := address + "teach#" + t.NewTicket()
		fmt.Fprintf(env.stdout, "\nChoose a talk at %s\nThis link works once, for two minutes, and only on this computer. Press Enter for another.\n", url)
		flushOutput(env.stdout)
		return url
	}

	ctx, cancel := context.WithCancel(env.ctx)
	first := link()
	opened := make(chan error, 1)
	go func() { opened <- openBrowser(first) }()

	entered := make(chan struct{})
	go func() { // a read cannot be interrupted, so this may outlive the server
		allowBackgroundRead()
		for lines := bufio.NewScanner(env.stdin); lines.Scan(); {
			select {
			case entered <- struct{}{}:
			case <-ctx.Done():
				return
			}
		}
	}()

	var printing sync.WaitGroup
	printing.Go(func() {
		for {
			select {
			case <-entered:
				link()
			case err := <-opened:
				if err != nil {
					fmt.Fprintf(env.stdout, "No browser opened (%s), so open the link yourself.\n", escape(err.Error()))
					flushOutput(env.stdout)
				}
			case <-ctx.Done():
				return
			}
		}
	})
	return func() { cancel(); printing.Wait() }
}
