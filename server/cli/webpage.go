package cli

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"time"

	"golang.org/x/net/netutil"

	"lockstep/lessons"
	"lockstep/server/internal/livepage"
	"lockstep/web"
)

const maxPageConnections = 2000

// pageFlags configure the page of a sandbox, demo or live session.
type pageFlags struct {
	Addr string `placeholder:"HOST:PORT" help:"Address of the page. Default: a free port on 127.0.0.1, or on all interfaces with --room."`
	Room bool   `help:"Let a class watch the page: print a view-only link and offer its QR code."`
}

// webFlags are for commands whose page is optional.
type webFlags struct {
	Web bool `help:"Show the session in a browser. Implied by --addr and --room."`

	pageFlags `embed:""`
}

func (f webFlags) wantsPage() bool { return f.Web || f.Room || f.Addr != "" }

// pageServer serves one live page.
type pageServer struct {
	listener net.Listener
	server   http.Server
	origin   string // for the presenter
	options  livepage.Options
}

// listen reserves the page's address, so that a bad one fails before anything starts.
func (f pageFlags) listen(lang string) (*pageServer, error) {
	addr := f.Addr
	if addr == "" && f.Room {
		addr = ":0"
	} else if addr == "" {
		addr = "127.0.0.1:0"
	}
	host, _, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, usagef("--addr: %q: expected HOST:PORT, such as localhost:8080", addr)
	}
	p := &pageServer{
		options: livepage.Options{Lang: lang},
		server: http.Server{
			ReadHeaderTimeout: 10 * time.Second, ReadTimeout: time.Minute, WriteTimeout: 2 * time.Minute,
			IdleTimeout: 10 * time.Second, MaxHeaderBytes: 32 << 10,
		},
	}
	if p.options.Assets, err = web.Load(); err != nil {
		return nil, err
	}
	if p.options.Catalogs, err = lessons.Catalogs(lessons.FS); err != nil {
		return nil, err
	}
	if p.listener, err = net.Listen("tcp", addr); err != nil {
		return nil, fmt.Errorf("cannot serve the page: %w; choose another --addr", err)
	}
	bound, roomHost := p.listener.Addr().(*net.TCPAddr), host
	if bound.IP.IsUnspecified() {
		addrs, _ := net.InterfaceAddrs() // without any, the link is a local one
		host, roomHost = "127.0.0.1", networkHost(addrs)
	}
	p.origin = "http://" + net.JoinHostPort(host, strconv.Itoa(bound.Port))
	if f.Room {
		p.options.RoomOrigin = "http://" + net.JoinHostPort(roomHost, strconv.Itoa(bound.Port))
		p.options.RoomIsLocal = bound.IP.IsLoopback() || net.ParseIP(roomHost).IsLoopback()
	}
	return p, nil
}

// networkHost returns the first IPv4 address that other machines could reach.
func networkHost(addrs []net.Addr) string {
	for _, addr := range addrs {
		if n, ok := addr.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsGlobalUnicast() {
			return n.IP.String()
		}
	}
	return "127.0.0.1"
}

// serve starts serving the source in the background and prints the links.
func (p *pageServer) serve(out io.Writer, source livepage.Source) {
	page, words := livepage.New(source, p.options), p.options.Catalogs[p.options.Lang]
	p.server.Handler = page
	go p.server.Serve(netutil.LimitListener(p.listener, maxPageConnections))
	fmt.Fprintln(out, words.Say("livepage.link.presenter", "url", p.origin+page.PresenterPath()))
	if url := page.RoomURL(); url != "" {
		fmt.Fprintln(out, words.Say("livepage.link.room", "url", url))
	}
	if p.options.RoomIsLocal {
		fmt.Fprintln(out, words.Say("livepage.invite.local"))
	}
	fmt.Fprintln(out, words.Say("livepage.stop"))
	flushOutput(out)
}

func (p *pageServer) close() {
	p.server.Close()
	p.listener.Close()
}

// flushOutput shows buffered output before a command starts to wait.
func flushOutput(out io.Writer) {
	if f, ok := out.(interface{ Flush() error }); ok {
		f.Flush()
	}
}
