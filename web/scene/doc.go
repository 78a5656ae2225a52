// Package scene renders the state of a trace at one instant as an SVG picture. It keeps no
// state between calls, so rewinding is a call with an earlier time, and the server, the
// exporter, the browser's player and the tests share one renderer.
//
// Options.Detail selects the animated picture, which package motion draws, or the full view described
// below. Package timechart draws lanes and piles.
//
// # Visual conventions
//
// Actual node state is filled, a client's belief is outlined, and ≠ marks a belief that is
// false. Injected faults are amber: a crashed node, a wall across a cut link, a tab with a
// clock's offset. Red is reserved for violations. A write that a guard rejected has the text
// color, since no rule was violated.
//
// # Elements
//
// Clients, resources and nodes (Redis servers, sentinels and members of a lock service) are
// cards. A tab is a small label on a card's top edge. A tether is a line from a client to a
// node that stores its key, and a ghost is a key that is gone while its owner still counts on
// it.
//
// A message follows a route. To or from a client it is a labeled arrow. Between nodes it is a
// bead on the bus, a track beside the nodes: square for replication, round for sentinel
// traffic. In the Narrow layout, clients' messages follow rails along the edges.
//
// # Layouts and interaction
//
// The three layouts have the same parts: Figure fits beside a lesson's text, Stage fills a
// desktop screen and Narrow fits a phone. With Options.Hands, each selectable object has a hit
// target with its name (see package thing) and an accessible label. Everything else is "ink",
// which is hidden from screen readers.
//
// A picture consists of the parts and slots of package draw. Between events only the numbers
// in slots change. Events add, replace and remove parts.
package scene
