// Package matrix runs every failure scenario against every lock variant. Each cell is
// a scenario in the library, named like S12.G, and its outcome is the verdict of its run.
//
// docs/scenarios.md#matrix-files describes the files and how they are merged.
package matrix
