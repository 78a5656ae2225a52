// Package sim is the root of Lockstep's deterministic simulator. Equal runs (package
// run) produce identical traces (package trace), natively and in WebAssembly.
//
// Start with lock/redlock.go, then trace/kind.go and world/engine.go.
// docs/architecture.md lists the packages, and README.md explains how to add things.
// The tests in this package enforce the import direction and the rules for determinism.
package sim
