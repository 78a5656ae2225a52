package sentinel

import (
	"fmt"
	"slices"

	"lockstep/sim/trace"
)

// DefaultPriority is Redis's default replica-priority.
const DefaultPriority = 100

// Redis's other defaults.
const (
	defaultDownAfter       = 30 * trace.Second
	defaultFailoverTimeout = 3 * trace.Minute
	defaultPingPeriod      = trace.Second
	defaultAskPeriod       = trace.Second
	defaultAnnouncePeriod  = 2 * trace.Second
)

// Fixed timings.
const (
	electionTimeout  = 10 * trace.Second       // SENTINEL_ELECTION_TIMEOUT
	reconfigureWait  = 10 * trace.Second       // SENTINEL_SLAVE_RECONF_TIMEOUT
	maxElectionDelay = 100 * trace.Millisecond // one pass of Redis's timer
	retryJitter      = trace.Second            // SENTINEL_MAX_DESYNC
)

// Config configures one sentinel. Durations are measured on its monotonic clock. Zero values
// select the defaults.
type Config struct {
	ID        string         // the name by which other sentinels address it
	Nodes     []trace.NodeID // the monitored nodes, primary first
	Sentinels []string       // all sentinels; may include ID
	Quorum    int            // sentinels needed for ODOWN; 0 means a majority

	DownAfter       trace.Duration // 30s by default
	FailoverTimeout trace.Duration // 3m by default
	PingEvery       trace.Duration // ping period; by default 1s, or DownAfter if that is less
	AskEvery        trace.Duration // period of is-master-down-by-addr requests; 1s by default
	TellEvery       trace.Duration // period of configuration announcements; 2s by default

	// Priorities holds each node's replica-priority. Lower is preferred, and 0 is never
	// promoted. A node that is not listed has [DefaultPriority].
	Priorities map[trace.NodeID]int

	// Random returns a duration from 0 to max, inclusive, which desynchronizes the
	// sentinels. It must return the same value for the same key. Keys start with the
	// sentinel's ID.
	Random func(key string, max trace.Duration) trace.Duration
}

// withDefaults validates c and returns it with defaults filled in.
func (c Config) withDefaults() (Config, error) {
	c.Sentinels = slices.DeleteFunc(slices.Clone(c.Sentinels), func(id string) bool { return id == c.ID })
	all := len(c.Sentinels) + 1
	switch {
	case c.ID == "":
		return c, fmt.Errorf("a sentinel needs an id")
	case len(c.Nodes) == 0:
		return c, fmt.Errorf("sentinel %s needs a primary to monitor", c.ID)
	case c.Quorum < 0 || c.Quorum > all:
		return c, fmt.Errorf("sentinel %s has quorum %d; with %d sentinels it must be from 1 to %d", c.ID, c.Quorum, all, all)
	case c.Random == nil:
		return c, fmt.Errorf("sentinel %s requires Config.Random", c.ID)
	}
	if c.Quorum == 0 {
		c.Quorum = all/2 + 1
	}
	for _, d := range []struct {
		name     string
		value    *trace.Duration
		fallback trace.Duration
	}{
		{"down after", &c.DownAfter, defaultDownAfter},
		{"failover timeout", &c.FailoverTimeout, defaultFailoverTimeout},
		{"ping period", &c.PingEvery, defaultPingPeriod},
		{"ask period", &c.AskEvery, defaultAskPeriod},
		{"tell period", &c.TellEvery, defaultAnnouncePeriod},
	} {
		if *d.value < 0 {
			return c, fmt.Errorf("sentinel %s has a %s of %s; it must be above 0", c.ID, d.name, *d.value)
		}
		if *d.value == 0 {
			*d.value = d.fallback
		}
	}
	c.PingEvery = min(c.PingEvery, c.DownAfter)
	return c, nil
}

// votesNeeded returns how many votes elect a leader: a majority of all sentinels, and at
// least Quorum.
func (c *Config) votesNeeded() int { return max((len(c.Sentinels)+1)/2+1, c.Quorum) }

func (c *Config) priority(id trace.NodeID) int {
	if p, ok := c.Priorities[id]; ok {
		return p
	}
	return DefaultPriority
}
