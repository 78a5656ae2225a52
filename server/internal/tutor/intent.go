package tutor

import (
	"regexp"
	"strings"
)

// whyQuestion matches questions that name no topic and so can only be about the picture.
// It is applied to text without spaces or punctuation.
var whyQuestion = regexp.MustCompile(`^(?:` + strings.Join([]string{
	`(?:but|so|please)?(?:explain)?(?:why|how)(?:did|does|is|has|d|s)?(?:this|that|it)?(?:just)?(?:happen(?:ed|ing|s)?|fail(?:ed|ing|s)?|break|gowrong)?(?:here)?`,
	`what(?:just|is|s)?(?:happen(?:ed|ing)|wentwrong|goingon|caused(?:this|that|it))(?:here)?`,
	`(?:please)?explain(?:this|that)?`,
	`why(?:did|does|is)my(?:code|program|solution)(?:fail(?:ing)?|wrong)`,
	`(?:kenapa|mengapa)(?:kah)?(?:hal|perkara|benda)?(?:ini|itu|ia|ni|tu|kodsaya)?(?:boleh)?(?:berlaku|terjadi|jadi|gagal)?(?:begini|begitu|macamni|macamini)?`,
	`apa(?:kah)?(?:yang)?(?:telah|sedang|dah)?(?:berlaku|terjadi|jadi)`,
	`(?:请问)?(?:这是?|我的代码)?(?:为什么|为何|为啥|怎么)会?(?:发生|出现)?(?:这样|如此|这种情况|这件事|这个|失败|回事)?[了呢啊]?`,
	`(?:刚才)?发生了?什么事?了?`,
}, "|") + `)$`)

// AsksWhy reports whether the request is "Why did this happen?", by button or typed.
func (r Request) AsksWhy() bool {
	return strings.TrimSpace(r.Question) == "" || whyQuestion.MatchString(strings.Join(split(r.Question), ""))
}
