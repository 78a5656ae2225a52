// Package code holds the lessons' code samples, written as production code in both Go and
// JavaScript. A sample is lessons/code/LESSON/NAME.go and NAME.mjs. A lesson's code block
// names both files and the part to display:
//
//	// part acquire
//	...
//	// end
//
// A part has the same name and behavior in both files, and is at most 72 columns wide, to
// fit on a phone. The parts of a file compile without the rest of it, and import nothing
// from Lockstep.
//
// The samples connect to REDIS_URL, or to the comma-separated REDIS_URLS. In Go, these take
// precedence over an address argument. JavaScript samples with a "usage" part
// are complete programs that run with node FILE.
//
// A comment such as "// Limit (SIGTERM): ..." names a fault that a sample does not survive.
// TestFaults requires one or the other of every sample; see .ci/README.md.
//
// This package's tests run every sample against real Redis servers. They call the Go samples
// directly, and run the JavaScript ones through *.test.mjs, on Node.js with the packages in
// package-lock.json. Neither the tests nor those packages are embedded.
package code
