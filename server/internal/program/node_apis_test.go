package program

import "testing"

func TestNodeAPIs(t *testing.T) {
	runCases(t, "solo", []programCase{
		{"encoding", prelude + `console.log(btoa("é1"), atob("6T E="), new TextEncoder().encode("é").join()); work()`, "", "6TE= é1 195,169; ok"},
		{"btoa beyond Latin-1", `btoa("锁")`, "", "exception@1 InvalidCharacterError: Invalid character; error"},
		{"malformed base64", `atob("a")`, "", "exception@1 InvalidCharacterError: Invalid character; error"},
		{"assert", "import assert, {equal} from 'node:assert'; assert(1); equal(1, '1');\nassert(0, 'no lock')", "", "exception@2 AssertionError: no lock; error"},
		{"strict assert", "require('assert/strict').equal(1, '1')", "", "exception@1 AssertionError: Expected 1 === '1'; error"},
		{"missing assertion", "require('assert').deepEqual(1, 1)", "", "exception@1 Error: assert.deepEqual is not supported in Lockstep; error"},
		{"structuredClone", "structuredClone({})", "", "exception@1 ReferenceError: structuredClone is not supported in Lockstep; error"},
	})
}
