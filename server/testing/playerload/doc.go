// Package playerload measures a server process while a lecture hall plays the shop. It needs Linux.
//
//	go test ./server/testing/playerload -bench Hall -players 300 -for 2m
//	go test ./server/testing/playerload -bench Memory -for 10m
//
// With -baseline, Taps, Memory and FirstAnswers compare with another binary, such as an earlier release.
package playerload
