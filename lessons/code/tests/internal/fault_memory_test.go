//go:build samples && unix

package code_test

import "slices"

// fullRedis makes Redis refuse every command that needs memory.
func fullRedis(r *rig) ([]trial, string) {
	if r.healthy.redis == nil {
		return nil, noServer
	}
	trials := []trial{{"before a call", r.callWhileFull}}
	if r.healthy.releases && !r.isHandler() {
		trials = append(trials, trial{"during the work", r.releaseWhileFull})
	}
	if r.healthy.consumer && slices.Contains(r.healthy.keyTypes, "stream") {
		trials = append(trials, trial{"a new consumer", r.drainWhileFull})
	}
	return trials, ""
}

// fill puts every node over its memory limit until free is called.
func (r *rig) fill() (free func()) {
	limit := func(bytes string) {
		for _, admin := range r.admins {
			must(r.t, admin.Do(r.t.Context(), "CONFIG", "SET", "maxmemory-policy", "noeviction", "maxmemory", bytes).Err())
		}
	}
	before := r.admin.ConfigGet(r.t.Context(), "maxmemory").Val()["maxmemory"]
	limit("1")
	return func() { limit(before) }
}

func (r *rig) callWhileFull() *failure {
	r.reset()
	free := r.fill()
	c := r.process.begin(call{hold: true})
	c.until(patience, func() bool { return c.held != nil || c.ended })
	unlocked := c.held != nil && r.healthy.locks != nil && !r.holdsLock()
	f := r.ends(c)
	free()
	switch {
	case f != nil:
		return f
	case saysBusy.MatchString(c.result), !c.failed && r.healthy.works && c.works == 0:
		return wrongAnswer.because("the error is reported as a busy lock: %s", c.result)
	}
	if f := r.aftermath(c); f != nil {
		return f
	}
	if unlocked {
		return failsOpen.because("the work starts without the lock")
	}
	return r.unless(!c.failed || !r.isHandler(), refuses, "the request fails: %s", c.result)
}

func (r *rig) releaseWhileFull() *failure {
	c, f := r.beginWork(call{})
	if f != nil {
		return f
	}
	free := r.fill()
	f = r.ends(c)
	if free(); f != nil {
		return f
	}
	return r.aftermath(c)
}

func (r *rig) drainWhileFull() *failure {
	held, f := r.beginWork(call{})
	if f != nil {
		return f
	}
	r.kill()
	defer r.fill()()
	r.process = startProcess(r.t, r.command, r.env)
	c := &call{process: r.process, value: held.value}
	return r.unless(c.until(patience, func() bool { return c.works > 0 }), stuck, "the pending message is not delivered")
}
