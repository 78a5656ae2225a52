//go:build redis

package redis_test

import (
	"strings"
	"testing"
)

func TestLuaLibrariesAgainstRedis(t *testing.T) {
	r := newComparison(t)
	compare := func(expression string, args ...string) {
		t.Helper()
		r.reset()
		if difference := r.exec(append([]string{"EVAL", "return {" + expression + "}", "0"}, args...)); difference != "" {
			t.Error(difference)
		}
	}
	numbers := strings.Fields(`0 1 -1 127 128 255 256 65535 65536 2^31 2^32 2^53 2^63 -2^63 -32 -33 -128 -129
		-32769 -2^31-1 0.1 1.5 2.5 -1.5 1800000000123 123456789012345678 '12' 'x' nil`)
	for _, n := range numbers {
		for _, expression := range []string{
			`bit.tobit(N), bit.bnot(N), bit.bswap(N), bit.band(N,255,-2), bit.bor(N,5), bit.bxor(N,9,1)`,
			`bit.lshift(N,3), bit.rshift(-9,N), bit.arshift(N,33), bit.rol(N,7), bit.ror(5,N)`,
			`bit.tohex(N), bit.tohex(N,-3), bit.tohex(N,20), bit.tohex(N,0)`,
			`struct.pack('bH>i3lfd<!4BxI8',N,N,N,N,N,N,N,N)`,
			`cjson.encode({struct.unpack('>bBhI3lLfd',struct.pack('>bBhI3lLfd',N,N,N,N,N,N,N,N))})`,
		} {
			compare(strings.ReplaceAll(expression, "N", n))
		}
	}
	for _, value := range append(numbers, strings.Fields(`true false 1/0 0/0 cjson.null type '' 'a/"\\\n\0\127\255é'
		('x'):rep(32) ('x'):rep(256) {} {1,'a',{}} {a={b=false}} {[1]=1,[3]=3} {[20]=1} {[0]=1} {[1.5]=1} {[true]=1} {1,a=2}
		{('x'):rep(16):byte(1,16)} (function(t)t[1]=t;return(t)end){}`)...) {
		compare("cjson.encode(" + value + ")")
		compare("cmsgpack.pack(" + value + ")")
		compare("cmsgpack.pack(cmsgpack.unpack(cmsgpack.pack(" + value + ", 7)))")
	}
	for _, text := range append(strings.Fields(`null [true,false,null] {"a":{"b":[1,-2.5e3]}} {"a":1,"a":2} [] {} 007 +1 0x1f 1. .5 - 1e -inf nan
		"\u00e9\ud83d\ude00\/\n" "\ud83d" "\u12" "\q" "open "\ [1,] [1 [,] {"a"} {"a":} {a:1} {"a":1,} {"a":1] {1:1} 1,2 token-A tru`),
		"", " [ 1 ,\n2 ] ", "\"\xff\"", strings.Repeat("[", 1001)) {
		compare("cjson.encode(cjson.decode(ARGV[1]))", text)
	}
	for _, data := range []string{"", "\x01\x02\x03", "\xc1", "\xc4\x01a", "\x92\x01", "\xdb\xff\xff\xff\xff", "\xde\x00\x01\x01\x02", "\xcf\xff\xff\xff\xff\xff\xff\xff\xff"} {
		compare("cmsgpack.unpack(ARGV[1])", data)
		compare("cmsgpack.unpack_one(ARGV[1], 1)", data)
		compare("cmsgpack.unpack_limit(ARGV[1], 2)", data)
	}
	for format := range strings.FieldsSeq("s ss c2 c9 c0 Bc0 dLc0 !bd !2bi !3 i33 i16 z xT bbbb c99999999999") {
		compare("struct.size(ARGV[1])", format)
		compare("struct.pack(ARGV[1], '123', 2, 'ab')", format)
		compare(`struct.unpack(ARGV[1], '.\2ab\0cdef', 2)`, format)
	}
	for expression := range strings.FieldsSeq(`cjson.encode() cjson.decode(false) cjson.decode('null')==cjson.null type(cjson.null) cjson.null
		(pcall(cjson.decode,'x')) cmsgpack.pack() bit.band() struct.pack('b') struct.unpack('b','a',0)`) {
		compare(expression)
	}
}

// The sequence starts with the process, and continues across scripts and SCRIPT FLUSH.
func TestMathRandomAgainstRedis(t *testing.T) {
	r := newComparison(t)
	r.execNode(0, []string{"EVAL", "math.random()", "0"})
	r.node.Restart()
	for _, seed := range []string{"", "math.randomseed(7)", "math.randomseed(-1.5)", "math.randomseed(1800000000123)", "math.randomseed()"} {
		r.compare(t, "SCRIPT", "FLUSH")
		for args := range strings.SplitSeq("; 6; 1000000000; '10'; -5, 5; 3, 3; 1e10; 1e12; -2e9, 2e9; 0; 2, 1; 1, 2, 3; nil", ";") {
			r.compare(t, "EVAL", seed+" return string.format('%.17g', math.random("+args+"))", "0")
		}
	}
}

func TestLongUnpackAgainstRedis(t *testing.T) {
	r := newComparison(t)
	for _, count := range []string{"1600", "7997", "7998", "7999", "8000"} {
		for _, expression := range []string{"math.max(unpack(t))", "#{unpack(t, 1, #t)}", "(function(...) return select('#', ...) end)(unpack(t))"} {
			r.compare(t, "EVAL", "local t = {} for i = 1, "+count+" do t[i] = i end return "+expression, "0")
		}
	}
}

func TestLuaErrorsAgainstRedis(t *testing.T) {
	r := newComparison(t)
	for _, c := range luaErrorCases {
		r.compare(t, "EVAL", c.source, "0")
	}
	r.compare(t, "EVAL", "return {select(2, pcall(nil)), type(getmetatable(nil)), type(getmetatable(cjson.null))}", "0")
}
