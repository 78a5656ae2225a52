package lock_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"lockstep/sim/lock"
	"lockstep/sim/trace"
)

// heldWithToken stands for a fenced acquisition among the reasons of a recordingEnv.
const heldWithToken = "held with a fencing token"

// recordingEnv logs every call and returns pseudo-random replies and delays.
type recordingEnv struct {
	rng     *rand.Rand
	now     trace.Local
	calls   []string
	reasons map[string]bool
}

func (e *recordingEnv) log(args ...any)    { e.calls = append(e.calls, fmt.Sprintln(args...)) }
func (e *recordingEnv) Now() trace.Local   { e.log("now"); return e.now }
func (e *recordingEnv) Wall() trace.Local  { e.log("wall"); return e.now }
func (e *recordingEnv) Token() string      { e.log("token"); return fmt.Sprint(len(e.calls)) }
func (e *recordingEnv) Attempt()           { e.log("attempt") }
func (e *recordingEnv) Phase(p lock.Phase) { e.log(p) }
func (e *recordingEnv) Stop()              { e.log("stop") }

func (e *recordingEnv) Go(name string, _ func(lock.Env)) lock.Task { e.log(name); return e }

func (e *recordingEnv) Sleep(p lock.Phase, d trace.Duration) { e.log(p, d); e.now = e.now.Add(d) }

func (e *recordingEnv) Random(_ string, d trace.Duration) trace.Duration { e.log("random"); return d }

func (e *recordingEnv) Report(event trace.Event) {
	e.log(fmt.Sprintf("%#v", event))
	e.reasons[event.Why] = true
	if event.Kind == trace.Hold && event.Fence > 0 {
		e.reasons[heldWithToken] = true
	}
}

func (e *recordingEnv) Ask(q lock.Question) []lock.Reply {
	e.log(q.Purpose, q.Step, q.Cmd, q.Nodes, q.Order, q.Timeout, q.Granted("OK"), q.Granted("(integer) 1"))
	delays := []trace.Duration{ms, ms, 9898 * ms, 11 * trace.Second} // 9898 ms leaves a validity of exactly 0
	e.now = e.now.Add(delays[e.rng.IntN(len(delays))])
	texts := []string{"OK", "OK", "OK", "OK", "OK", "(nil)", "(error) OOM", ""}
	if q.Purpose == trace.ToNumber {
		texts = []string{"(integer) 33", "(integer) 34", "(error) OOM", ""}
	}
	var replies []lock.Reply
	for _, node := range q.Nodes {
		text := texts[e.rng.IntN(len(texts))]
		replies = append(replies, lock.Reply{Node: node, Answered: text != "", Text: text, OK: q.Granted(text)})
	}
	return replies
}

// optionVariants returns base and copies with one option changed. It uses
// reflection so that a new option is covered automatically.
func optionVariants(base lock.Options) []lock.Options {
	variants := []lock.Options{base}
	add := func(change func(*lock.Options)) {
		o := base
		change(&o)
		variants = append(variants, o)
	}
	for i := range reflect.TypeOf(base).NumField() {
		for n := range int64(2) {
			add(func(o *lock.Options) {
				switch field := reflect.ValueOf(o).Elem().Field(i); {
				case field.Kind() == reflect.Bool:
					field.SetBool(n == 0)
				case field.CanUint():
					field.SetUint(uint64(n + 1))
				case field.CanInt():
					field.SetInt(n)
				}
			})
		}
	}
	add(func(o *lock.Options) { o.Fence = lock.FromRedis })
	add(func(o *lock.Options) { o.Wait.Replicas = 1 })
	add(func(o *lock.Options) { o.Sentinels = []trace.NodeID{"s1"} })
	add(func(o *lock.Options) { o.Nodes = []trace.NodeID{"n1", "n1", "n2"} })
	add(func(o *lock.Options) { o.Deadline, o.CleanUpLate = trace.Second, false })
	return variants
}

func TestTextbookMatchesConfigurable(t *testing.T) {
	reasons := map[string]bool{}
	for _, kind := range []string{trace.LockRedlock, trace.LockToken, trace.LockSetPX, trace.LockWatchdog, trace.LockSetNXExpire} {
		base := lock.Defaults(kind)
		base.Key, base.Nodes = "lock", nodes(4)
		variants := optionVariants(base)
		if kind == trace.LockRedlock {
			base.Members = []trace.NodeID{"c1", "c2"}
			for _, base.Fence = range []lock.Fence{lock.FromResource, lock.FromRedis, lock.FromConsensus} {
				variants = append(variants, optionVariants(base)...)
			}
		}
		for _, o := range variants {
			for seed := range uint64(20) {
				record := func(do func(lock.Env, lock.Options, lock.Job)) []string {
					env := &recordingEnv{rng: rand.New(rand.NewPCG(seed, 0)), reasons: reasons}
					do(env, o, lock.Job{Takes: trace.Second})
					return env.calls
				}
				if got, want := record(lock.Do), record(lock.DoConfigurable); !slices.Equal(got, want) {
					t.Fatalf("seed %d, options %+v:\ngot  %v\nwant %v", seed, o, got, want)
				}
			}
		}
	}
	for _, reason := range []string{trace.WhyHeld, trace.WhyNoMajority, trace.WhyTooLate, trace.WhyRefused, trace.WhyNoAnswer, trace.WhyNoNumber, heldWithToken} {
		if !reasons[reason] {
			t.Errorf("no attempt ended with %q", reason)
		}
	}
}

func TestDefaultsRunTheDisplayedSource(t *testing.T) {
	for kind, want := range map[string]string{trace.LockRedlock: "redlock.go", trace.LockToken: "single.go"} {
		if got := filterEvents(runWorld(t, newWorld(kind, 0, "A")), trace.Hold, "A")[0].File; got != want {
			t.Errorf("%s acquires in %s, want %s", kind, got, want)
		}
	}
}
