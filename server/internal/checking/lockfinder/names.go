package lockfinder

import (
	"regexp"
	"slices"
	"strings"
)

// lockWords maps each word for a lock to the letters that make it the end of another word, such as
// block, clock, release or please.
var lockWords = map[string]string{"lock": "bcf", "lease": "ep", "mutex": "", "semaphore": "", "leader": ""}

// otherEndings continue a lock word into something else.
var otherEndings = []string{"out", "file", "step", "board"}

// namesLock reports whether text has a word for a lock, alone or in an identifier.
func namesLock(text string) bool {
	lower := lowerASCII(text)
	for word, before := range lockWords {
		for end := 0; ; {
			i := strings.Index(lower[end:], word)
			if i < 0 {
				break
			}
			start := end + i
			end = start + len(word)
			startsWord := start == 0 || !strings.Contains(before, lower[start-1:start]) || text[start] != lower[start] && text[start-1] == lower[start-1]
			if startsWord && !slices.ContainsFunc(otherEndings, func(ending string) bool { return strings.HasPrefix(lower[end:], ending) }) {
				return true
			}
		}
	}
	return false
}

// lowerASCII keeps every byte at its index, unlike [strings.ToLower].
func lowerASCII(text string) string {
	lower := []byte(text)
	for i, b := range lower {
		if 'A' <= b && b <= 'Z' {
			lower[i] = b + 'a' - 'A'
		}
	}
	return string(lower)
}

var wordPattern = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]+`)

// words splits an identifier into lower-case words.
func words(name string) []string {
	return strings.Fields(strings.ToLower(strings.Join(wordPattern.FindAllString(name, -1), " ")))
}

// passiveWords mark functions that read, release or build a lock without acquiring it.
var passiveWords = []string{"is", "has", "release", "unlock", "extend", "renew", "key", "error", "exception", "service", "module", "manager"}

// namesAcquire reports whether a function's name suggests that it acquires a lock.
func namesAcquire(name string) bool {
	if !namesLock(name) {
		return slices.Contains([]string{"acquire", "tryAcquire", "using", "runExclusive"}, name)
	}
	return !slices.ContainsFunc(words(name), func(word string) bool { return slices.Contains(passiveWords, word) })
}
