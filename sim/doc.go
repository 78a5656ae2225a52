// Package sim is the root of Lockstep's deterministic simulator. Equal runs (package
// run) produce identical traces (package trace), natively and in WebAssembly.
//
// Start with lock/redlock.go, then trace/kind.go and world/engine.go.
// README.md lists the packages and the rules for determinism, and explains how to add things.
package sim
