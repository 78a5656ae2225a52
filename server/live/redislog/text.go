package redislog

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/invisible"
	"lockstep/sim/redis/resp"
	"lockstep/sim/truncate"
	"lockstep/web/text/phrase"
)

const (
	maxWordRunes  = 32
	maxReplyRunes = 80
)

var (
	token        = regexp.MustCompile(`\b([0-9a-f]{4})[0-9a-f]{12}\b`)
	loopbackHost = regexp.MustCompile(`\b127\.0\.0\.1[ :]`)
	scriptCall   = regexp.MustCompile(`redis\.p?call\((["']\w+["'])`)
)

// Who names the sender and the servers, as in "A→n1–n5".
func (e Entry) Who() string {
	if e.From == "" {
		return names(e.Servers)
	}
	return e.From + "→" + names(e.Servers)
}

// Text returns the entry's words. An ellipsis marks what it leaves out.
func (e Entry) Text(say phrase.Catalog) string {
	if e.Phrase != "" {
		return say.Say(e.Phrase)
	}

	words := make([]string, len(e.Words))
	for i, word := range e.Words {
		if i == 1 && resp.Is(e.Words, "EVAL") {
			word = excerpt(word)
		}
		words[i] = shorten(word, maxWordRunes)
	}
	return loopbackHost.ReplaceAllString(strings.Join(words, " "), "…")
}

// excerpt shortens a script to the names of the commands that it calls.
func excerpt(script string) string {
	text := "…"
	for _, call := range scriptCall.FindAllStringSubmatch(script, -1) {
		text += call[1] + "…"
	}
	return text
}

// ReplyText returns the replies. Those to a fan-out follow the names of the servers that gave them.
func (e Entry) ReplyText(say phrase.Catalog) string {
	var texts []string
	servers := make(map[string][]string)
	for _, r := range e.Replies {
		if servers[r.Text] == nil {
			texts = append(texts, r.Text)
		}
		servers[r.Text] = append(servers[r.Text], r.Server)
	}
	for i, text := range texts {
		texts[i] = shorten(text, maxReplyRunes)
		if text == "" {
			texts[i] = say.Say("livepage.no-reply")
		}
		if len(e.Servers) > 1 {
			texts[i] = names(servers[text]) + ": " + texts[i]
		}
	}
	return strings.Join(texts, "; ")
}

// ReplyPosition returns the position at which the entry has all its present replies.
func (e Entry) ReplyPosition() int {
	position := e.Position
	for _, r := range e.Replies {
		position = max(position, r.Position)
	}
	return position
}

func shorten(text string, maxRunes int) string {
	return invisible.Escape(truncate.Runes(token.ReplaceAllString(text, "$1…"), maxRunes))
}

// names lists servers, as a range if there are over two with consecutive numbers.
func names(servers []string) string {
	if len(servers) > 2 {
		first, _ := strconv.Atoi(servers[0][1:])
		consecutive := make([]string, len(servers))
		for i := range consecutive {
			consecutive[i] = servers[0][:1] + strconv.Itoa(first+i)
		}
		if slices.Equal(servers, consecutive) {
			return servers[0] + "–" + servers[len(servers)-1]
		}
	}
	return strings.Join(servers, ",")
}
