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
	`i(?:dont|donot)(?:get|understand)(?:it|this|that)?|(?:saya)?(?:tak|tidak)faham|我?(?:看不懂|没看懂|不懂|不明白)`,
	`why(?:did|does|is)my(?:code|program|solution)(?:fail(?:ing)?|wrong)`,
	`(?:kenapa|mengapa)(?:kah)?(?:hal|perkara|benda)?(?:ini|itu|ia|ni|tu|kodsaya)?(?:boleh)?(?:berlaku|terjadi|jadi|gagal)?(?:begini|begitu|macamni|macamini)?`,
	`apa(?:kah)?(?:yang)?(?:telah|sedang|dah)?(?:berlaku|terjadi|jadi)`,
	`(?:请问)?(?:这是?|我的代码)?(?:为什么|为何|为啥|怎么)会?(?:发生|出现)?(?:这样|如此|这种情况|这件事|这个|失败|回事)?[了呢啊]?`,
	`(?:刚才)?发生了?什么事?了?`,
}, "|") + `)$`)

// failureQuestion matches questions that are about the verdict when a failed run is on screen.
var failureQuestion = regexp.MustCompile(`^(?:` + strings.Join([]string{
	`why.*(?:(?:charged?|paid|pay).*twice|doublecharged?|oversold)`,
	`why(?:did|does|is)(?:it|my(?:code|program|solution|lock))(?:fail(?:ing)?|wrong|broken|notwork(?:ing)?)`,
	`what(?:went|is|s|didido)wrong(?:here|withmy(?:code|program|solution|lock))?`,
	`how(?:doi|cani|to)fix(?:it|this|my(?:code|program|solution|lock))`,
	`(?:kenapa|mengapa).*(?:(?:caj|bayar).*duakali|kodsaya(?:gagal|salah))`,
	`apa(?:kah)?(?:yang)?salah(?:dengankodsaya)?`,
	`.*(?:为什么|为何|为啥).*(?:扣.*两次[款费钱]?|重复扣[款费]|超卖)[了呢]?`,
	`(?:我的代码(?:为什么|怎么)|为什么我的代码)会?(?:失败|不对|改)[了呢]?|(?:我的代码)?哪里出?错了`,
}, "|") + `)$`)

// figureWords occur in questions about a picture on the page, which the section beside it describes.
var figureWords = regexp.MustCompile(`(?i)\b(?:graphs?|charts?|pictures?|diagrams?|figures?|animation|axis|graf|carta|gambar|rajah)\b|[这那张个的]图|图[里中上表]|动画`)

func (r Request) matches(pattern *regexp.Regexp) bool {
	return pattern.MatchString(strings.Join(split(r.Question), ""))
}

func (r Request) asksAboutFailure() bool { return r.Failed && r.matches(failureQuestion) }

// AsksWhy reports whether the request is "Why did this happen?", by button or typed.
func (r Request) AsksWhy() bool {
	return strings.TrimSpace(r.Question) == "" || r.matches(whyQuestion) || r.asksAboutFailure()
}
