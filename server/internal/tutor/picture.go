package tutor

import (
	"regexp"
	"strings"

	"lockstep/web/phrase"
)

// pictureTopics are the things that a learner sees in a picture and can only name by their looks,
// so that no lesson has the words. Each has the phrases that explain it.
var pictureTopics = []struct {
	names   *regexp.Regexp
	phrases []string
}{
	{regexp.MustCompile(`\b(?:dashed|dotted|dashes|(?:ber)?garis(?:an)? putus|putus-putus)\b|虚线`), []string{"legend.outlined", "ask.picture.down", "legend.tether"}},
	{regexp.MustCompile(`\b(?:crowns?|mahkota)\b|[皇王]冠`), []string{"ask.picture.crown"}},
	{regexp.MustCompile(`\b(?:(?:the|this|that) gate|shield|(?:black|dark|white) (?:bar|gate)|(?:itu|maksud|apakah|fungsi) pagar|(?:pagar|palang|bar) hitam|perisai)\b|^(?:gate|pagar)\b|闸门|盾牌|黑色?的?[横长]?条`), []string{"legend.refused", "legend.ticket"}},
	{regexp.MustCompile(`\b(?:eyes|eye icons?|the eye|(?:ikon|simbol) mata)\b|眼睛`), []string{"legend.lens"}},
	{regexp.MustCompile(`\b(?:(?:inject|add|simulat)\w* (?:an? )?(?:fault|failure|crash|pause|partition)|fault injection|(?:how to|(?:do|can) i) (?:crash|pause|partition|cut) |(?:suntik|menyuntik)\w* kegagalan|ranapkan|meranapkan)|(?:注入|模拟|制造).{0,4}(?:故障|宕机|崩溃|分区)|故障注入`), []string{"ask.picture.inject"}},
}

// explainPicture explains the parts of a picture that a question names. It returns "" if there are none.
func explainPicture(say phrase.Catalog, question string) string {
	var sentences []string
	for _, topic := range pictureTopics {
		if !topic.names.MatchString(strings.ToLower(question)) {
			continue
		}
		for _, key := range topic.phrases {
			sentences = append(sentences, say.Say(key, "button", say.Say("play.do.hands")))
		}
	}
	return strings.Join(sentences, "\n")
}
