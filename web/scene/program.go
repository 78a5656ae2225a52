package scene

import (
	"slices"

	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// programStatus shows a program's source line where a built-in lock shows its step.
func programStatus(c *trace.ClientState) (title, subtitle filledPhrase) {
	key, _ := labels.ProgramTitle(c)
	if c.Phase == trace.PhaseConnected || c.Phase == trace.PhaseDisconnected {
		return filledPhrase{key: "scene.client", a: draw.Word("client", string(c.ID))}, filledPhrase{key: key}
	}
	at := c.Line
	if c.Failure != nil {
		at = c.Failure.Line
	}
	if at == 0 {
		return filledPhrase{key: key}, filledPhrase{key: "scene.program.exited"}
	}
	return filledPhrase{key: key}, filledPhrase{key: "scene.program.line", a: draw.Count("n", at)}
}

// lacksLock reports whether the client is a simulated program that uses no key as a lock. It
// is false for a real client in a sandbox, which may still request a lock.
func lacksLock(c *trace.ClientState) bool {
	return labels.RunsProgram(c) && c.Key == "" && c.Phase != trace.PhaseConnected && c.Phase != trace.PhaseDisconnected
}

// isProgramData reports whether a program last changed k, and k is not its lock. Such a key
// has no owner.
func (d *drawing) isProgramData(k *trace.HeldKey) bool {
	c := d.st.Client(trace.ClientID(k.Owner))
	return c != nil && c.Lock == trace.LockProgram && c.Key != k.Name && !slices.Contains(c.HeldKeys(), k.Name)
}
