package live

import (
	"context"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"
)

// serverInfo returns the fields of INFO. That command is in the @dangerous ACL
// category, which application users often lack. HELLO is always allowed, so it is
// the fallback for the mode and the role.
func serverInfo(ctx context.Context, client *redis.Client) (map[string]string, error) {
	text, err := client.Do(ctx, "INFO").Text()
	if err == nil {
		return ParseInfo(text), nil
	}
	if !isForbidden(err.Error()) {
		return nil, err
	}
	reply, helloErr := client.Do(ctx, "HELLO", "2").Result()
	if helloErr != nil {
		return nil, err // report the INFO error, since that is the command the user should allow
	}
	hello := parsePairs(reply)
	return map[string]string{"redis_mode": hello["mode"], "role": hello["role"]}, nil
}

// ParseInfo parses the "name:value" lines of a reply to INFO.
func ParseInfo(text string) map[string]string {
	info := make(map[string]string)
	for line := range strings.Lines(text) {
		if name, value, ok := strings.Cut(strings.TrimSpace(line), ":"); ok {
			info[name] = value
		}
	}
	return info
}

// Version names the software that the servers reported at startup, such as "Redis 7.0.15". It is
// empty if none of them allowed INFO.
func (s *Session) Version() string {
	var versions []string
	for _, n := range s.nodes.all() {
		if v := n.info["valkey_version"]; v != "" { // Valkey also reports a fixed redis_version
			versions = append(versions, "Valkey "+sanitize(v))
		} else if v := n.info["redis_version"]; v != "" {
			versions = append(versions, "Redis "+sanitize(v))
		}
	}
	slices.Sort(versions)
	return strings.Join(slices.Compact(versions), ", ")
}
