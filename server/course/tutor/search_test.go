package tutor

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/web/text/phrase"
)

const ownLesson = `# Batch jobs

## Nightly export

The exporter holds a lock.

~~~scene
id: export
scenario: late-charge
title: Export
stops:
  - {at: 11s, say: A walrus appears.}
~~~

~~~predict
id: first
at: 1s
ask: What happens?
answers:
  - {when: violated(double-charge), text: A penguin., reply: An albatross.}
  - {when: otherwise, text: Nothing., reply: Look again.}
~~~

The exporter sends two zebras.

~~~predict
id: second
at: 2s
ask: And then?
answers:
  - {when: violated(double-charge), text: Twice.}
  - {when: otherwise, text: Once., reply: Look again.}
~~~

## Aftermath

Three giraffes remain.
`

func TestSearchOfOwnLessons(t *testing.T) {
	index := NewIndex(Content{Phrases: phrases(), Course: loadCourse(fstest.MapFS{
		"batch.md":   {Data: []byte(ownLesson)},
		"sale.zh.md": {Data: []byte("# 秒杀\n\n## 库存\n\n下单之前先预扣库存。\n")},
	})})
	for _, c := range []struct{ lang, question, answered, want, absent string }{
		{"en", "exporting", "", "holds a lock. lesson/batch#nightly-export", "zebras"},
		{"ms", "exporting", "", "lesson/batch#nightly-export en", "zebras"},
		{"en", "怎么预扣库存", "", "lesson/sale#%E5%BA%93%E5%AD%98 zh", "batch"},
		{"en", "zebra", "", "#nightly-export", "zebras"},
		{"en", "zebra", "batch/first", "two zebras", "Not quoted"},
		{"en", "giraffe", "batch/first", "Not quoted", "giraffes"},
		{"en", "giraffe", "batch/second", "Three giraffes", "Not quoted"},
		{"en", "walrus", "", "", "appears"},
		{"en", "penguin", "", "", "A penguin"},
		{"en", "albatross", "", "", "An albatross"},
	} {
		got := fmt.Sprint(index.Search(c.lang, Request{Question: c.question, Lesson: "batch", Answered: []string{c.answered}}))
		if !strings.Contains(got, c.want) || strings.Contains(got, c.absent) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestAnOpenPredictionsLessonIsNotQuoted(t *testing.T) {
	for _, open := range []bool{true, false} {
		r := Request{Question: "does a failover lose the lock", Lesson: "one-node-is-not-enough", Task: &Task{Kind: Prediction, Open: open}}
		hits := builtInIndex().Search("en", r).Hits
		quoted := slices.ContainsFunc(hits, func(h Hit) bool {
			return pageOf(h.URL) == "lesson/"+r.Lesson && !strings.HasPrefix(h.Excerpt, "Not quoted")
		})
		if quoted == open {
			t.Errorf("with open = %t: got %v", open, hits)
		}
	}
}

func TestSolutionsAreNeverQuoted(t *testing.T) {
	l, _ := builtIn().Course.Lesson("en", "how-long")
	challenge := FindSection(l, "weather-the-storm")
	if !strings.Contains(challenge.Title, "Set the TTL") {
		t.Errorf("the challenge's task is %q", challenge.Title)
	}
	text := challenge.Text(nil)
	for _, d := range builtIn().documents("en") {
		text += d.text()
	}
	for _, secret := range []string{"Try a TTL of 8", "The slowest holder sets", "Subtract the elapsed time from the TTL", "createClient"} {
		if !strings.Contains(string(l.Body), secret) || strings.Contains(text, secret) {
			t.Errorf("%q must be in the lesson, but not in an answer", secret)
		}
	}
}

func TestQuestionsBelongToSections(t *testing.T) {
	for _, lang := range phrase.Languages {
		questions := builtInQuestions(lang)
		for url := range builtInQuestions("en") {
			if builtInIndex().languages[lang].documents[url] == nil || len(questions[url]) == 0 {
				t.Errorf("%s: %s is not a section, or has no questions", lang, url)
			}
			delete(questions, url)
		}
		if len(questions) > 0 {
			t.Errorf("%s has sections that English lacks: %v", lang, questions)
		}
	}
}

func TestFirstAnswer(t *testing.T) {
	for _, c := range []struct{ lang, lesson, section, question, url, excerpt string }{
		{"en", "", "", "which npm package should I use for a redis lock?", "cheat-sheet#package", "start with"},
		{"en", "", "", "is simple-redis-mutex any good", "cheat-sheet#package", "simple-redis-mutex"},
		{"en", "database-locks", "", "how do I do select for update with prisma", "lesson/database-locks", ""},
		{"en", "", "", "should I just use BullMQ instead of streams?", "lesson/streams#q-", ""},
		{"en", "cache-stampede", "promise", "I don't understand this graph, what is the purple area?", "lesson/cache-stampede#promise$", ""},
		{"zh", "", "", "锁过期了但是业务还没执行完怎么办", "lesson/the-watchdog", ""},
		{"ms", "", "", "macam mana nak hadkan request setiap user?", "lesson/rate-limiting", ""},
		{"en", "", "", "How do I implement a distributed lock in Redis?", "lesson/(the-first-lock|locks-in-ten-minutes)", ""},
		{"en", "", "", "how do I build a distributed lock with Redis?", "lesson/(the-first-lock|locks-in-ten-minutes)", ""},
		{"ms", "", "", "Bagaimana nak buat kunci teragih dengan Redis?", "lesson/(the-first-lock|locks-in-ten-minutes)", ""},
		{"zh", "", "", "如何用 Redis 实现分布式锁？", "lesson/the-first-lock", ""},
		{"zh", "", "", "Redisson 怎么实现分布式锁？", "lesson/redisson", ""},
		{"zh", "", "", "ZooKeeper 怎么实现分布式锁？", "lesson/(database-locks#compare|do-you-need-redlock#cost)", "ZooKeeper"},
		{"zh", "", "", "Redis 分布式锁如何实现可重入？", "lesson/the-watchdog#re-entrance", ""},
		{"zh", "", "", "Redis 分布式锁怎么续期？", "lesson/the-watchdog", "续期"},
		{"en", "", "", `Why do I get "The operation was unable to achieve a quorum during its retry window" with one Redis?`, "cheat-sheet#errors", "another client"},
		{"en", "", "", "lock already taken", "cheat-sheet#errors", "WithTries"},
		{"ms", "", "", "lock already taken", "cheat-sheet#errors", "WithTries"},
		{"zh", "", "", "lock already taken", "cheat-sheet#errors", "WithTries"},
		{"en", "", "", "Cannot release an unlocked lock", "cheat-sheet#errors", "thread_local=False"},
		{"ms", "", "", "Cannot release an unlocked lock", "cheat-sheet#errors", "thread_local=False"},
		{"zh", "", "", "Cannot release an unlocked lock", "cheat-sheet#errors", "thread_local=False"},
		{"en", "", "", "Cannot release a lock that's not owned or is already unlocked", "cheat-sheet#errors", "thread_local=False"},
		{"ms", "", "", "Cannot release a lock that's not owned or is already unlocked", "cheat-sheet#errors", "thread_local=False"},
		{"zh", "", "", "Cannot release a lock that's not owned or is already unlocked", "cheat-sheet#errors", "thread_local=False"},
		{"en", "", "", "Only 0 of 1 slaves were synced", "cheat-sheet#errors", "checkLockSyncedSlaves"},
		{"ms", "", "", "Only 0 of 1 slaves were synced", "cheat-sheet#errors", "checkLockSyncedSlaves"},
		{"zh", "", "", "Only 0 of 1 slaves were synced", "cheat-sheet#errors", "checkLockSyncedSlaves"},
		{"en", "", "", "None of slaves were synced", "(cheat-sheet#errors|lesson/redisson#failover)", "slavesSyncTimeout"},
		{"ms", "", "", "None of slaves were synced", "(cheat-sheet#errors|lesson/redisson#failover)", "slavesSyncTimeout"},
		{"zh", "", "", "None of slaves were synced", "(cheat-sheet#errors|lesson/redisson#failover)", "slavesSyncTimeout"},
		{"en", "", "", "how long does a failover take?", "lesson/one-node-is-not-enough#down-after", "defaults to 30"},
		{"ms", "fencing", "", "apa beza token pagar dengan token rawak?", "lesson/fencing#number", "Token rawak"},
		{"zh", "", "", "锁的超时时间设置多少合适？", "lesson/how-long#choose", "p99"},
		{"zh", "", "", "解锁时报 attempt to unlock lock, not locked by current thread 是什么原因？", "(cheat-sheet#errors|lesson/redisson#try-lock)", "unlock()"},
		{"en", "", "", "Why does my stream keep growing even though I XACK every message?", "lesson/streams", "stays in the stream"},
		{"en", "", "", "Missing lock for job 17", "lesson/the-watchdog#q-missing-lock", "event loop was blocked"},
		{"ms", "", "", "Missing lock for job 17", "lesson/the-watchdog#q-missing-lock", "event loop tersekat"},
		{"zh", "", "", "Missing lock for job 17", "lesson/the-watchdog#q-missing-lock", "事件循环被阻塞"},
		{"en", "", "", "my BullMQ worker sometimes loses the lock of a job", "lesson/the-watchdog#q-missing-lock", "may have run twice"},
		{"en", "", "", "why was my customer charged twice?", "lesson/locks-and-idempotency#charged-twice", ""},
		{"en", "", "", "two workers got the same lock", "lesson/check-up#q-two-holders", "expired"},
		{"ms", "", "", "dua worker dapat kunci yang sama", "lesson/check-up#q-two-holders", "luput"},
		{"zh", "", "", "两个进程拿到了同一把锁", "lesson/check-up#q-two-holders", "过期"},
		{"en", "", "", "What happens if Redis crashes while I hold the lock?", "lesson/check-up#q-redis-crashes", "another client can acquire"},
		{"en", "", "", "We oversold", "lesson/database-locks#q-oversold", "List every change"},
		{"ms", "", "", "Stok kami terlebih jual", "lesson/database-locks#q-oversold", ""},
		{"zh", "", "", "库存超卖了", "lesson/database-locks#q-oversold", ""},
		{"en", "", "", "My cron job ran twice", "lesson/run-once#q-ran-twice", ""},
		{"ms", "", "", "Tugas cron saya berjalan dua kali", "lesson/run-once#q-ran-twice", ""},
		{"zh", "", "", "定时任务执行了两次", "lesson/run-once#q-ran-twice", ""},
		{"en", "", "", "my job takes longer than the lock TTL and runs twice", "lesson/how-long#q-outlasts", "key expires while the job is still running"},
		{"en", "", "", "the lock expires while the job is still running", "lesson/how-long#q-outlasts", "key expires while the job is still running"},
		{"en", "", "", "two requests with the same idempotency key both created an order", "lesson/locks-and-idempotency#q-same-key", "one atomic step"},
		{"en", "", "", "the lock is still there after the job finished", "lesson/stuck-locks#finished", "another key or token"},
		{"ms", "", "", "kunci masih ada selepas tugas selesai", "lesson/stuck-locks#finished", "key atau token"},
		{"zh", "", "", "任务已经结束了锁还在", "lesson/stuck-locks#finished", "别的键或令牌"},
		{"en", "", "", "our lock fails open when Redis is unreachable", "lesson/check-up#q-down", "fail closed"},
		{"en", "", "", "the lock is gone after 20 ms although I set 20 seconds", "lesson/the-first-lock#command", "PX 20"},
		{"en", "", "", "NOSCRIPT No matching script", "cheat-sheet#errors", "EVAL"},
		{"zh", "", "", "ERR invalid expire time", "cheat-sheet#errors", "负数"},
		{"en", "", "", "several schedulers, and my job ran twice", "lesson/run-once#q-ran-twice", "several schedulers"},
		{"en", "", "", "the lock stays forever", "lesson/stuck-locks", "never expires"},
		{"en", "", "", "lock is never released", "lesson/stuck-locks", "never expires"},
		{"ms", "", "", "kunci tidak pernah dilepaskan", "lesson/stuck-locks", "tiada TTL"},
		{"en", "", "", "xAutoClaim", "lesson/streams", ""},
		{"en", "", "", "pgxpool", "lesson/database-locks", ""}, // only in a sample
		{"en", "", "", "randomUUID", "lesson/", ""},
		{"en", "", "", "how does redlock work", "lesson/locks-in-ten-minutes#redlock", "quorum"},
		{"en", "redlock-in-five-steps", "why-five", "why not 6?", "lesson/redlock-in-five-steps#why-five", "Six also"},
		{"en", "", "", "watchdgo renewl", "lesson/the-watchdog", "renews"},
		{"ms", "", "", "mcm mana nk perbaharui kunci yg dh nk luput", "lesson/the-watchdog", ""},
		{"en", "", "", "why does my cron email go out twice", "lesson/run-once", "tick"},
		{"en", "", "", "a method takes the lock inside another lock with the same key and hangs until it expires", "lesson/the-watchdog#re-entrance", "its own caller"},
		{"en", "", "", "two instances on the same host both think they are the leader", "lesson/the-first-lock#command", "host name"},
		{"en", "", "", "after the state was wiped the epoch starts from zero again and two writers have the same epoch", "lesson/fencing#origin", "backwards"},
		{"en", "", "", "endless NOGROUP errors after Redis restarted, the subscription never recovers", "lesson/streams#q-nogroup", "XGROUP CREATE"},
		{"en", "", "", "the cache is skipped and my function runs again when the result is 0 or false", "lesson/cache-aside#q-falsy", "null"},
		{"zh", "", "", "MySQL 怎么实现分布式锁？", "lesson/database-locks#q-mysql", "GET_LOCK"},
		{"en", "", "", "how do I use a lock in Python with redis-py?", "lesson/using-a-library#q-python", "timeout"},
		{"en", "", "", "can I use a Redis lock in AWS Lambda?", "lesson/the-watchdog#q-serverless", "a pause"},
		{"ms", "", "", "kunci redis untuk serverless", "lesson/the-watchdog#q-serverless", ""},
		{"zh", "how-long", "", "ｓｅｔｎｘ过期", "lesson/the-first-lock#(no-ttl|setnx-expire)", "SETNX"},
		{"zh", "rate-limiting", "", "setnx过期", "lesson/the-first-lock#(no-ttl|setnx-expire)", "SETNX"},
		{"ms", "break-the-shop", "", "jadi watchdog sentiasa selamat?", "lesson/the-watchdog", "event loop"},
		{"en", "thundering-herds", "", "why add jitter", "lesson/thundering-herds", ""},
		{"en", "rate-limiting", "", "what if Redis is down", "lesson/rate-limiting#remains", ""},
		{"en", "", "", "what if Redis is down", "lesson/check-up#q-down", ""},
	} {
		answer := builtInIndex().Search(c.lang, Request{Question: c.question, Lesson: c.lesson, Section: c.section})
		if answer.Nearest || len(answer.Hits) == 0 || !regexp.MustCompile("^"+c.url).MatchString(answer.Hits[0].URL) || !strings.Contains(answer.Hits[0].Excerpt, c.excerpt) {
			t.Errorf("%q in %q: got %+v, want %s with %q first", c.question, c.lesson, answer, c.url, c.excerpt)
		}
	}
}

func TestASymptomLeadsToItsGuide(t *testing.T) {
	const (
		oversold     = "lesson/database-locks#q-oversold"
		countedRows  = "lesson/database-locks#counted-rows"
		ranTwice     = "lesson/run-once#q-ran-twice"
		chargedTwice = "lesson/locks-and-idempotency#charged-twice"
	)
	for _, c := range []struct{ lang, question, url string }{
		{"en", "we count the registrations and then insert one, and the workshop went over its limit", countedRows},
		{"ms", "kami kira pendaftaran kemudian masukkan satu, dan bengkel melebihi had", countedRows},
		{"zh", "先统计报名人数再插入一条，结果工作坊超过了上限", countedRows},
		{"en", "race condition at checkout, and the concert is oversold", oversold},
		{"ms", "race condition semasa checkout, dan konsert terlebih jual", oversold},
		{"zh", "结算时有竞态条件，演唱会超卖了", oversold},
		{"en", "negative inventory", oversold},
		{"ms", "inventori negatif", oversold},
		{"zh", "库存变成负数", oversold},
		{"en", "double booking", oversold},
		{"ms", "tempahan berganda", oversold},
		{"zh", "重复预订", oversold},
		{"en", "kubernetes cronjob runs twice", ranTwice},
		{"ms", "kubernetes cronjob berjalan dua kali", ranTwice},
		{"zh", "kubernetes cronjob 执行两次", ranTwice},
		{"en", "race condition, a customer was charged twice", chargedTwice},
		{"ms", "race condition, pelanggan dicaj dua kali", chargedTwice},
		{"zh", "竞态条件，客户被扣了两次款", chargedTwice},
	} {
		var urls []string
		for _, hit := range firstN(builtInIndex().Search(c.lang, Request{Question: c.question}).Hits, 2) {
			urls = append(urls, hit.URL)
		}
		if !slices.Contains(urls, c.url) {
			t.Errorf("%q: the first results are %v, want %s among them", c.question, urls, c.url)
		}
	}
}

func TestEveryNamedProductGetsAResult(t *testing.T) {
	for lang, question := range map[string]string{
		"en": "redis lock or postgres lock, which is better for a cron job?",
		"ms": "redis lock atau postgres lock, mana lagi bagus untuk cron job?",
	} {
		got := fmt.Sprint(builtInIndex().Search(lang, Request{Question: question}).Hits[:maxRelated])
		if !strings.Contains(got, "lesson/run-once") || !strings.Contains(got, "lesson/database-locks") {
			t.Errorf("%q: got %s", question, got)
		}
	}
}

func TestNearestSectionsInsteadOfNothing(t *testing.T) {
	answer := builtInIndex().Search("en", Request{Question: "how do I shard my MongoDB collection with Terraform"})
	if !answer.Nearest || len(answer.Hits) == 0 {
		t.Errorf("got %+v", answer)
	}
}

func TestOnlyATitleOrAListedQuestionIsAnExactMatch(t *testing.T) {
	for _, c := range []struct {
		lang, question string
		inexact        bool
	}{
		{"en", "What is a fencing token?", false},
		{"en", "My cron job ran twice", false},
		{"ms", "Tugas cron saya berjalan dua kali", false},
		{"zh", "定时任务执行了两次", false},
		{"en", "When should I use WATCH/MULTI instead of a SETNX lock?", true},
		{"en", "how does a leaky bucket work", true},
		{"zh", "Redis 怎么实现延时队列？", true},
		{"en", "Kubernetes CronJob ran twice", true},
		{"en", "ReplyError: ERR invalid expire time in 'set' command", true},
		{"en", "stock went negative", true},
		{"en", "we sold more tickets than we had", true},
		{"en", "redis went down what now", true},
		{"en", "customer was billed two times", true},
		{"en", "lock never gets released", true},
		{"ms", "kunci tersangkut", true},
		{"en", "how do I export my progress", true},
	} {
		answer := builtInIndex().Answer(Request{Question: c.question}, &Context{Lang: c.lang})
		if answer.Inexact != c.inexact {
			t.Errorf("%q: Inexact = %t, want %t", c.question, answer.Inexact, c.inexact)
		}

		// The count of the hits is all that the search says about the course.
		want := phrases()[c.lang].Say("ask.search.found", "n", strconv.Itoa(len(answer.Hits)))
		if got := answer.Title + answer.Note; got != want {
			t.Errorf("%q: the answer says %q, want %q", c.question, got, want)
		}
	}
}

func TestTyposAndSlangStillMatch(t *testing.T) {
	for question, lang := range map[string]string{
		"why doesnt the watchdog renew my lock": "en",
		"how does the watchdog realy work":      "en",
		"看门狗是干啥的":                               "zh",
		"token pagar tu apa ye":                 "ms",
	} {
		if answer := builtInIndex().Search(lang, Request{Question: question}); answer.Nearest || len(answer.Hits) == 0 {
			t.Errorf("%q: got %+v", question, answer)
		}
	}
}

func TestMalayAffixes(t *testing.T) {
	stemmer := builtInIndex().languages["ms"].malay
	for root, forms := range map[string]string{
		"kunci": "mengunci dikunci penguncian kuncinya", "lepas": "melepaskan dilepaskan pelepasan",
		"tulis": "menulis penulisan", "padam": "memadam dipadamkan", "semak": "menyemak semakan", "gagal": "kegagalan",
	} {
		for form := range strings.FieldsSeq(forms) {
			if got := stemmer.stem(form); got != root {
				t.Errorf("stem(%q) = %q, want %q", form, got, root)
			}
		}
	}
}

func TestStepsOfAFaultyProgramAreNotQuoted(t *testing.T) {
	got := fmt.Sprint(builtInIndex().Search("ms", Request{Question: "Macam mana nak lepaskan lock dengan selamat?"}))
	if !strings.Contains(got, "lesson/releasing-safely#script") || strings.Contains(got, "DEL lock:stock-7") {
		t.Errorf("got %s", got)
	}
}

func TestCurrentLessonNeedsTheSubject(t *testing.T) {
	hits := builtInIndex().Search("zh", Request{Question: "Redis 分布式锁怎么实现可重入？", Lesson: "why-a-distributed-lock"}).Hits
	if !slices.ContainsFunc(hits[:3], func(h Hit) bool { return h.URL == "lesson/the-watchdog#re-entrance" }) {
		t.Errorf("got %+v", hits)
	}
}

func TestTraditionalCharactersFindTheNearestSpelling(t *testing.T) {
	hits := builtInIndex().Search("zh", Request{Question: "緩存擊穿"}).Hits
	if len(hits) == 0 || !strings.HasPrefix(hits[0].URL, "lesson/cache-stampede") {
		t.Errorf("got %+v", hits)
	}
}

func TestNoQuoteIsALedeOrEndsInAQuestion(t *testing.T) {
	for lang, index := range builtInIndex().languages {
		ledes := map[string]bool{}
		for _, l := range builtIn().Course.Pages(lang) {
			ledes[l.Lede] = true
		}
		for url, d := range index.documents {
			for _, p := range d.passages() {
				if ledes[p.first.text] || strings.HasSuffix(p.text, "?") || strings.HasSuffix(p.text, "？") {
					t.Errorf("%s/%s can be quoted as %q", lang, url, p.text)
				}
			}
		}
	}
}
