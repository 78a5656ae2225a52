// Package experimenttest tests that the screen tells the truth, whatever a learner taps in the stepper or the shop.
//
// An experiment is a prepared run with one or two taps. The test plays each to its end, and compares the
// English ending and time chart with facts that it counts from the trace. To stay independent of the wording,
// those facts use no package but trace.
package experimenttest
