package timechart

// FaultMarks counts the marks and bars that show a fault or a restart.
func (c *Chart) FaultMarks() (n int) {
	for _, m := range c.marks {
		if m.style == faultMark {
			n++
		}
	}
	for _, b := range c.bars {
		if restarted := b.style == downBar && b.to != never; restarted || b.style == pauseBar || b.style == transitBar {
			n++
		}
	}
	return n
}
