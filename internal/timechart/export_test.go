package timechart

// Fits reports whether the frame's scales have room for everything that happens in the run.
func (c *Chart) Fits() bool {
	for _, m := range c.moments {
		if !m.optional && (m.at < c.frame.From || m.at > c.frame.To) {
			return false
		}
	}
	return c.pile == nil || c.pile.height(&c.frame) <= c.frame.count
}
