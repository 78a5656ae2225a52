// Package story tells a live demo in a terminal, as numbered steps and a result:
//
//	Sentinel failover on real Redis 7.0.15. One item is in stock.
//	…
//	4. B takes the same lock.
//	   B→n2  SET lock:stock-7 75c3… NX PX 600000   OK      ← two holders
//	   B     reads the stock                       1 left
//
// The steps come from the session's events, and not from the demo's guide, so a server that someone
// kills by hand gets a step too. The result is the conclusion that the demo's page shows.
//
// # Terms
//
//   - A step is a heading and its rows.
//   - A row says who did what, and with which result.
//   - A gloss explains a row that has no result, and a mark points at a result that matters.
//   - The narration is the headings, glosses, marks and remedies. A brief story leaves it out.
//   - A step is open while a client is still acting in it. Its words may change, so it is not printed yet.
//
// # Tests
//
// Each file NAME.jsonl in testdata is a session on real Redis, and NAME.txt is its story. To record the
// sessions again, run make demo-sessions.
package story
