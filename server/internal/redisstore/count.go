package redisstore

// Count says how many items were copied, and how many Redis already had.
type Count struct{ Copied, Existing int }

func (c *Count) add(copied bool) {
	if copied {
		c.Copied++
	} else {
		c.Existing++
	}
}
