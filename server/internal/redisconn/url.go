package redisconn

import (
	"cmp"
	"crypto/tls"
	"errors"
	"net"
	"net/netip"
	"net/url"
	"regexp"
	"strconv"
	"strings"
)

// Config says where Redis is and how to log in.
type Config struct {
	Addrs   []string // one server, or the sentinels if Primary is set
	Primary string   // the primary's name in the Sentinel configuration
	DB      int
	TLS     *tls.Config // nil for plain TCP

	Username, Password                 string
	SentinelUsername, SentinelPassword string
}

// String returns the URL without credentials.
func (c Config) String() string {
	scheme, path := "redis", "/"+strconv.Itoa(c.DB)
	if c.TLS != nil {
		scheme = "rediss"
	}
	if c.Primary != "" {
		scheme, path = scheme+"+sentinel", "/"+c.Primary+path
	}
	return scheme + "://" + strings.Join(c.Addrs, ",") + path
}

const sentinelExample = "redis+sentinel://host1:26379,host2:26379/mymaster"

// ParseURL parses the URL forms in docs/scaling.md. It does not use redis.ParseURL,
// which replaces an empty host with localhost and quotes the URL in its errors. These
// errors quote nothing, because any part of a malformed URL may be the password.
func ParseURL(text string) (c Config, err error) {
	scheme, rest, found := strings.Cut(strings.TrimSpace(text), "://")
	if !found {
		return Config{}, errors.New("expected a URL, such as redis://host:6379")
	}
	scheme, sentinel := strings.CutSuffix(strings.ToLower(scheme), "+sentinel")
	switch scheme {
	case "redis", "valkey":
	case "rediss", "valkeys":
		c.TLS = &tls.Config{MinVersion: tls.VersionTLS12}
	default:
		return Config{}, errors.New("unknown URL scheme; use redis://, rediss:// (TLS), redis+sentinel:// or rediss+sentinel://")
	}
	// Splitting at the last @ accepts generated passwords with an unescaped / or #.
	if at := strings.LastIndex(rest, "@"); at >= 0 {
		if c.Username, c.Password, err = parseCredentials(rest[:at]); err != nil {
			return Config{}, err
		}
		rest = rest[at+1:]
	}
	if strings.ContainsAny(rest, "?#") {
		return Config{}, errors.New("the URL takes no options after ? or #; use redis://host:6379/DATABASE or " + sentinelExample)
	}
	hosts, path, _ := strings.Cut(strings.TrimSuffix(rest, "/"), "/")
	defaultPort := "6379"
	if sentinel {
		defaultPort = "26379"
		if c.Primary, path, _ = strings.Cut(path, "/"); c.Primary == "" {
			return Config{}, errors.New("the primary's name is missing; use " + sentinelExample)
		}
	}
	for host := range strings.SplitSeq(hosts, ",") {
		addr, err := parseAddr(strings.TrimSpace(host), defaultPort)
		if err != nil {
			return Config{}, err
		}
		c.Addrs = append(c.Addrs, addr)
	}
	if len(c.Addrs) > 1 && !sentinel {
		return Config{}, errors.New("several hosts are only valid for Sentinel, as in " + sentinelExample + "; Redis Cluster is not supported")
	}
	if c.DB, err = strconv.Atoi(cmp.Or(path, "0")); err != nil || c.DB < 0 {
		return Config{}, errors.New("the database must be a number, as in redis://host:6379/2")
	}
	return c, nil
}

func parseCredentials(text string) (username, password string, err error) {
	username, password, _ = strings.Cut(text, ":")
	if username, err = url.PathUnescape(username); err == nil {
		password, err = url.PathUnescape(password)
	}
	if err != nil {
		return "", "", errors.New("invalid escape in the username or password; write % as %25, or set LOCKSTEP_REDIS_PASSWORD")
	}
	return username, password, nil
}

var hostname = regexp.MustCompile(`^[A-Za-z0-9._-]+$`)

func parseAddr(text, defaultPort string) (string, error) {
	if !strings.Contains(text, ":") || strings.HasSuffix(text, "]") {
		text += ":" + defaultPort
	}
	host, port, err := net.SplitHostPort(text)
	if err == nil && host == "" {
		return "", errors.New("the host is empty; use redis://host:6379")
	}
	if _, ipErr := netip.ParseAddr(host); err != nil || ipErr != nil && !hostname.MatchString(host) {
		return "", errors.New("invalid host; use a name, an IPv4 address or an IPv6 address in brackets")
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 {
		return "", errors.New("the port must be a number from 1 to 65535")
	}
	return text, nil
}
