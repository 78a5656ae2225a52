package strictyaml

import (
	"strings"
	"testing"
)

func TestFullWidthSeparatorsAreRefused(t *testing.T) {
	for _, flow := range []string{
		"{key: job，ttl: 1s}", "{key: job， ttl: 1s}", "{key: job，ttl：1s}", "{key: job、ttl: 1s}",
		"{key: job，\n  ttl: 1s}", "{key: lock：job}", "{key: job，}", "{other：1}",
		"{en: Hello there，zh：你好}", "{zh: 你好，en: Hello}", "{zh: 你好，B: 1}", "[n1，n2]", "[{args: [SET， k]}]",
	} {
		_, err := Parse("x.yaml", []byte("a: 1\nb: "+flow))
		if e, ok := err.(*Error); !ok || e.Line != 2 || !strings.Contains(e.Text, "full-width") {
			t.Errorf("%s: got %v, want an error on line 2 about full-width punctuation", flow, err)
		}
	}
}

func TestFullWidthPunctuationInText(t *testing.T) {
	for _, text := range []string{
		"{zh: 锁过期了，B 获取锁：成功}", "{zh: 结果如下，A：成功}", "{en: Note：the lock expires}",
		`{key: "job，ttl: 1s"}`, "{key: 'lock：job'}", "key: job，ttl：1s", "a: [1]\nkey: a，b",
	} {
		v, err := Parse("x.yaml", []byte(text))
		if err != nil || !strings.ContainsAny(string(v.AppendSnapshot(nil)), "，：") {
			t.Errorf("%s: got %s, %v; want the text unchanged", text, v.AppendSnapshot(nil), err)
		}
	}
}
