package cli

import (
	"crypto/tls"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
	"time"

	"lockstep/server/connections/redisconn"
	"lockstep/server/course/tutor/model"
)

type serveCommand struct {
	Addr     string `placeholder:"HOST:PORT" default:"${addr}" env:"LOCKSTEP_ADDR" help:"Address to listen on. Use :8080 for all interfaces, or port 0 for any free port. Default: ${default}."`
	dataFlag `embed:""`
	Lessons  string `placeholder:"DIR" env:"LOCKSTEP_LESSONS" help:"Folder of your own talks and lessons, such as ./lessons. Rooms and classes stay in the data folder. Default: lessons in the data folder."`
	Watch    bool   `env:"LOCKSTEP_WATCH" help:"For authors: reload when a file is saved, and show errors in the page. Without --data or --lessons, reads ./lessons."`

	TLSCert         string   `group:"Public server:" name:"tls-cert" placeholder:"FILE" env:"LOCKSTEP_TLS_CERT" help:"Serve HTTPS with this PEM certificate chain."`
	TLSKey          string   `group:"Public server:" name:"tls-key" placeholder:"FILE" env:"LOCKSTEP_TLS_KEY" help:"PEM private key for --tls-cert."`
	InstructorToken string   `group:"Public server:" placeholder:"TOKEN" env:"LOCKSTEP_INSTRUCTOR_TOKEN" help:"Token required to open a room (a live talk), create a class or read your own talks. Without one, serve lets anyone open a room or create a class, and refuses your own talks."`
	HostKey         string   `group:"Public server:" placeholder:"KEY" env:"LOCKSTEP_HOST_KEY" help:"The host's own secret. Enter it in place of a class's lost instructor link, to replace that link."`
	TrustedProxy    []string `group:"Public server:" placeholder:"CIDR" env:"LOCKSTEP_TRUSTED_PROXY" help:"Proxies whose X-Forwarded-* headers are trusted, such as 127.0.0.1 or 10.0.0.0/8."`
	PublicURL       string   `group:"Public server:" name:"public-url" placeholder:"URL" env:"LOCKSTEP_PUBLIC_URL" help:"URL that browsers use. Set it if a proxy serves Lockstep under a path or rewrites the Host header."`
	FrameAncestors  []string `group:"Public server:" placeholder:"SITE" env:"LOCKSTEP_FRAME_ANCESTORS" help:"Sites that may embed public pages: origins such as https://lms.example.org, self or none. By default, any site can."`
	NoPrograms      bool     `group:"Public server:" env:"LOCKSTEP_NO_PROGRAMS" help:"Do not run learners' JavaScript."`

	RoomSilence     time.Duration `group:"Rooms, classes and progress:" default:"2h" placeholder:"DURATION" env:"LOCKSTEP_ROOM_SILENCE" help:"End a room after this long without activity. Default: ${default}."`
	RoomKeep        time.Duration `group:"Rooms, classes and progress:" default:"8760h" placeholder:"DURATION" env:"LOCKSTEP_ROOM_KEEP" help:"Delete a room and its answers this long after it ends. Default: ${default}, which is 365 days."`
	MaxRooms        int           `group:"Rooms, classes and progress:" default:"1000" placeholder:"N" env:"LOCKSTEP_MAX_ROOMS" help:"Limit on open rooms, across all servers. Default: ${default}."`
	MaxClasses      int           `group:"Rooms, classes and progress:" default:"500" placeholder:"N" env:"LOCKSTEP_MAX_CLASSES" help:"Limit on classes, across all servers; 0 accepts no new ones. Default: ${default}."`
	MaxSyncProfiles int           `group:"Rooms, classes and progress:" default:"2000" placeholder:"N" env:"LOCKSTEP_MAX_SYNC_PROFILES" help:"Maximum number of learners who can sync their progress; 0 accepts no new ones. Default: ${default}."`
	Demos           bool          `group:"Rooms, classes and progress:" default:"${demos}" env:"LOCKSTEP_DEMOS" help:"Let a presenter start live demos, using the key or link that the server prints. They open ports and run Redis on this machine. Default: ${default}."`

	redisFlags `embed:"" group:"Several servers:"`
	tutorFlags `embed:"" group:"AI tutor:"`

	Assets string `hidden:"" env:"LOCKSTEP_ASSETS" placeholder:"DIR" help:"For make dev: serve the browser client from this folder, which web/build writes."`

	page     localPages // set by run --web and check --web
	teaching *teaching  // set by teach
	choice   dataChoice // set by prepareDataFolder

	forAuthor bool // this is serve --watch on a loopback address; set by Run
}

// serveOptions holds the parsed network flags.
type serveOptions struct {
	public         *url.URL // nil if not set
	proxies        []netip.Prefix
	tls            *tls.Config // nil for plain HTTP
	frameAncestors string
	tutor          *model.Config     // nil if the model is off
	redis          *redisconn.Config // nil if not set
}

// options validates the flags before anything is created or opened.
func (c *serveCommand) options() (o serveOptions, err error) {
	if c.MaxRooms < 1 || c.MaxRooms > maxRoomsLimit {
		return o, usagef("--max-rooms: %d: expected a number from 1 to %d", c.MaxRooms, maxRoomsLimit)
	}
	for name, d := range map[string]time.Duration{"--room-silence": c.RoomSilence, "--room-keep": c.RoomKeep} {
		if d <= 0 {
			return o, usagef("%s: %q: expected a positive duration, such as 90m or 12h", name, d.String())
		}
	}
	if c.MaxSyncProfiles < 0 {
		return o, usagef("--max-sync-profiles: %d: expected 0 or more", c.MaxSyncProfiles)
	}
	if c.MaxClasses < 0 {
		return o, usagef("--max-classes: %d: expected 0 or more", c.MaxClasses)
	}
	if c.HostKey != "" && c.HostKey == c.InstructorToken {
		return o, usagef("--host-key: it is the same as the instructor token, so every instructor could take over any class; choose another key")
	}
	if o.public, err = parsePublicURL(c.PublicURL); err != nil {
		return o, err
	}
	if o.proxies, err = parseProxies(c.TrustedProxy); err != nil {
		return o, err
	}
	if o.frameAncestors, err = parseFrameAncestors(c.FrameAncestors); err != nil {
		return o, err
	}
	if o.redis, err = c.redisConfig(); err != nil {
		return o, err
	}
	if c.Demos && o.redis != nil {
		return o, usagef("--demos cannot be used with --redis, because a demo runs on one server and the others could not show it; start a separate server without --redis")
	}
	if c.Assets != "" && o.redis != nil {
		return o, usagef("--assets cannot be used with --redis, because servers on Redis share their embedded assets; leave out one of them")
	}
	if o.tutor, err = c.tutorConfig(); err != nil {
		return o, err
	}
	o.tls, err = loadTLS(c.TLSCert, c.TLSKey)
	return o, err
}

// parsePublicURL drops a default port, as browsers do in the Origin header.
func parsePublicURL(text string) (*url.URL, error) {
	if text == "" {
		return nil, nil
	}
	defaultPorts := map[string]string{"http": ":80", "https": ":443"}
	u, err := url.Parse(text)
	if err != nil || defaultPorts[u.Scheme] == "" || u.Hostname() == "" {
		return nil, usagef("--public-url: %q: expected an http or https URL, such as https://example.org/lockstep/", text)
	}
	u.Host = strings.TrimSuffix(u.Host, defaultPorts[u.Scheme])
	return u, nil
}

func parseProxies(values []string) (list []netip.Prefix, err error) {
	for text := range strings.FieldsSeq(strings.Join(values, " ")) {
		p, err := netip.ParsePrefix(text)
		if err != nil {
			a, err := netip.ParseAddr(text)
			if err != nil {
				return nil, usagef("--trusted-proxy: %q: expected an IP address or CIDR range, such as 127.0.0.1 or 10.0.0.0/8", text)
			}
			p = netip.PrefixFrom(a, a.BitLen())
		}
		list = append(list, p)
	}
	return list, nil
}

// frameSource matches a CSP scheme source, or a host source without a path.
var frameSource = regexp.MustCompile(`^(https?:|(https?://)?(\*|(\*\.)?[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)*)(:([0-9]+|\*))?/?)$`)

// parseFrameAncestors returns a CSP source list. Keywords need no quotes.
func parseFrameAncestors(values []string) (string, error) {
	sources := strings.Fields(strings.Join(values, " "))
	for i, source := range sources {
		switch keyword := strings.ToLower(strings.Trim(source, "'")); {
		case keyword == "none" && len(sources) > 1:
			return "", usagef("--frame-ancestors: none cannot be combined with other values")
		case keyword == "none", keyword == "self":
			sources[i] = "'" + keyword + "'"
		case !frameSource.MatchString(source):
			return "", usagef("--frame-ancestors: %q: expected self, none or an origin such as https://lms.example.org", source)
		}
	}
	return strings.Join(sources, " "), nil
}

func loadTLS(certFile, keyFile string) (*tls.Config, error) {
	if certFile == "" && keyFile == "" {
		return nil, nil
	}
	if certFile == "" || keyFile == "" {
		return nil, usagef("--tls-cert and --tls-key must be used together")
	}
	cert, err := tls.LoadX509KeyPair(certFile, keyFile)
	if err != nil {
		return nil, usagef("--tls-cert, --tls-key: cannot load the PEM certificate and key: %s", escape(err.Error()))
	}
	return &tls.Config{Certificates: []tls.Certificate{cert}}, nil
}
