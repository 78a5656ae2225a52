package cli

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/url"
	"strconv"
	"strings"
	"time"

	"lockstep/server/classroom/teachmode"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/course/lesson"
	"lockstep/server/live/livepage"
	"lockstep/server/site"
)

// liveRoomLife keeps a live room open for as long as its command runs.
const liveRoomLife = 365 * 24 * time.Hour

// pageFlags configure the page of a sandbox, demo or live session.
type pageFlags struct {
	Addr string `placeholder:"HOST:PORT" help:"Address of the page. Default: a free port on 127.0.0.1, or on all interfaces with --room."`
	Room bool   `help:"Let a class join: print a link for viewers and offer its QR code."`
}

// webFlags are for commands whose page is optional.
type webFlags struct {
	Web bool `help:"Show the session in a browser. Implied by --addr and --room."`

	pageFlags `embed:""`
}

func (f webFlags) wantsPage() bool { return f.Web || f.Room || f.Addr != "" }

// pageServer serves the ordinary site, with its state in memory, and one live room.
//
// It starts in two steps. [pageFlags.listen] does all that can fail before a session begins, and
// [pageServer.open] then shows that session. It must be closed after either step.
type pageServer struct {
	listener net.Listener
	origin   string // the origin that the presenter opens
	options  livepage.Options
	services *services
	course   *lesson.Course

	presenterURL string // set once the room is open

	ctx     context.Context
	cancel  context.CancelFunc
	stopped chan struct{} // nil until the room is open
}

// listen reserves the page's address, so that a bad one fails before anything starts.
func (f pageFlags) listen(env *environment, lang string, data dataFlag) (*pageServer, error) {
	addr := f.address()
	host, _, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, usagef("--addr: %q: expected HOST:PORT, such as localhost:8080", addr)
	}
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, fmt.Errorf("cannot serve the page: %w; choose another --addr", err)
	}

	bound := listener.Addr().(*net.TCPAddr)
	presenterHost, roomHost := linkHosts(host, bound.IP)
	originOf := func(host string) string { return "http://" + net.JoinHostPort(host, strconv.Itoa(bound.Port)) }

	p := &pageServer{listener: listener, origin: originOf(presenterHost), options: livepage.Options{Lang: lang}}
	if f.Room {
		p.options.RoomOrigin = originOf(roomHost)
		p.options.RoomIsLocal = bound.IP.IsLoopback() || net.ParseIP(roomHost).IsLoopback()
	}

	// The room must show the session's last events, so an interrupt does not stop it; the
	// close method does.
	p.ctx, p.cancel = context.WithCancel(context.WithoutCancel(env.ctx))
	if err := p.startSite(data, warningLogger(env.stderr)); err != nil {
		p.close()
		return nil, err
	}
	return p, nil
}

// address returns the address to listen on.
func (f pageFlags) address() string {
	switch {
	case f.Addr != "":
		return f.Addr
	case f.Room:
		return ":0"
	}
	return "127.0.0.1:0"
}

// linkHosts returns the hosts for the presenter's link and for the class's. A server on all
// interfaces is reached by the presenter on loopback, and by the class on the local network.
func linkHosts(requested string, bound net.IP) (presenter, room string) {
	if !bound.IsUnspecified() {
		return requested, requested
	}

	const loopback = "127.0.0.1"
	if addresses := teachmode.Addresses(); len(addresses) > 0 {
		return loopback, addresses[0].IP.String()
	}
	return loopback, loopback
}

// startSite builds the ordinary site from the parts of lockstep serve. It reads lessons from the
// data folder, but stores nothing there, so only the content is loaded with --data.
func (p *pageServer) startSite(data dataFlag, log *slog.Logger) error {
	withData := &serveCommand{dataFlag: data}
	content, err := withData.loadContent(log)
	if err != nil {
		return err
	}

	inMemory := &serveCommand{
		RoomSilence:     liveRoomLife,
		RoomKeep:        liveRoomLife,
		MaxRooms:        100,
		MaxSyncProfiles: 2000,
		MaxClasses:      100,
	}
	var options serveOptions
	if p.options.RoomOrigin != "" {
		if options.public, err = url.Parse(p.options.RoomOrigin); err != nil {
			return err
		}
	}

	storage, err := inMemory.openStorage(p.ctx, options, log)
	if err != nil {
		return err
	}
	if p.services, err = inMemory.startServices(options, storage, content, log); err != nil {
		storage.close()
		return err
	}

	p.course = content.course
	p.options.Rooms = p.services.rooms
	p.options.Catalogs = content.phrases
	p.options.EntryScript = p.services.assets.Path("live-entry.js")

	// The rooms already have their lifetime. Without one, the presenter's page shows no deletion date.
	inMemory.RoomKeep = 0
	p.options.Site, err = inMemory.buildSite(p.ctx, p.services, content)
	return err
}

// open serves the source in the background and returns the links to print.
func (p *pageServer) open(source livepage.Source) (string, error) {
	room, err := livepage.Open(p.ctx, source, p.options)
	if err != nil {
		return "", err
	}

	p.stopped = make(chan struct{})
	go func() {
		defer close(p.stopped)
		log := p.services.log
		middleware := &clientaddr.Middleware{Log: log}
		if err := site.Serve(p.ctx, p.listener, middleware.Wrap(room), p.services, log); err != nil {
			log.Error("the page has stopped", "err", err)
		}
	}()

	phrases := p.options.Catalogs[p.options.Lang]
	p.presenterURL = p.origin + room.PresenterPath()
	lines := []string{phrases.Say("livepage.link.presenter", "url", p.presenterURL)}
	if url := room.RoomURL(); url != "" {
		lines = append(lines, phrases.Say("livepage.link.room", "url", url))
	}
	if p.options.RoomIsLocal {
		lines = append(lines, phrases.Say("livepage.invite.local"))
	}
	return strings.Join(append(lines, phrases.Say("livepage.stop")), "\n"), nil
}

// serve opens the room and prints its links.
func (p *pageServer) serve(out io.Writer, source livepage.Source) error {
	links, err := p.open(source)
	if err == nil {
		fmt.Fprintln(out, links)
		flushOutput(out)
	}
	return err
}

// close stops the server, and the process's shared program workers.
func (p *pageServer) close() {
	defer p.listener.Close()
	p.cancel()
	if p.services == nil { // listen failed before it started any
		return
	}

	if p.stopped != nil {
		<-p.stopped // site.Serve shuts the services down
	} else {
		p.services.Shutdown(context.Background()) // nothing is connected yet
	}

	p.services.storage.close()
	programWorkers.Close()
	visitorWorkers.Close()
}
