// Package progress syncs a learner's answers, completed lessons and code drafts between
// devices, without an account. docs/progress.md describes the format and the protocol.
package progress
