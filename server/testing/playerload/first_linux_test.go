package playerload

import (
	"os/exec"
	"testing"
	"time"
)

// cost holds the times of one answer. On a busy machine, only the processor time can be compared.
type cost struct{ wait, cpu time.Duration }

func (c *cost) add(other cost) {
	c.wait += other.wait
	c.cpu += other.cpu
}

// A firstAnswer measures one answer of a new process.
type firstAnswer func(b *testing.B, binary string) cost

// BenchmarkFirstAnswers measures the answers for which a new process has the most to prepare. It
// compares each with a new server's home page and, with -baseline, with the same answer of that binary.
func BenchmarkFirstAnswers(b *testing.B) {
	measured := serverBinary(b)
	homePage := firstRequest("en/", "")
	for _, row := range []struct {
		name   string
		answer firstAnswer
	}{
		{"lint", lintStarterLesson},
		{"search", firstRequest("en/ask", `{"question":"why does a lock expire"}`)},
		{"cache-stampede", firstRequest("en/lesson/cache-stampede", "")},
		{"rate-limiting", firstRequest("en/lesson/rate-limiting", "")},
		{"check-up", firstRequest("en/lesson/check-up", "")}, // its score needs the answers of its whole part
		{"matrix", firstRequest("en/matrix", "")},
	} {
		b.Run(row.name, func(b *testing.B) {
			var now, home, before cost
			for b.Loop() {
				now.add(row.answer(b, measured))
				home.add(homePage(b, measured))
				if *baseline != "" {
					before.add(row.answer(b, *baseline))
				}
			}

			b.ReportMetric(float64(now.wait)/float64(b.N), "ns/op")
			b.ReportMetric(1000*now.cpu.Seconds()/float64(b.N), "cpu-ms")
			b.ReportMetric(now.wait.Seconds()/home.wait.Seconds(), "x-home")
			if *baseline != "" {
				b.ReportMetric(now.wait.Seconds()/before.wait.Seconds(), "x-baseline")
				b.ReportMetric(now.cpu.Seconds()/before.cpu.Seconds(), "cpu-x-baseline")
			}
		})
	}
}

// firstRequest measures a request to a server that has just started.
func firstRequest(path, body string) firstAnswer {
	return func(b *testing.B, binary string) cost {
		s := startServer(b, binary)
		defer s.stop()
		startUp := s.metric(cpuSeconds)

		start := time.Now()
		s.fetch(path, "", body)
		wait := time.Since(start)
		return cost{wait, time.Duration((s.metric(cpuSeconds) - startUp) * float64(time.Second))}
	}
}

func lintStarterLesson(b *testing.B, binary string) cost {
	folder := b.TempDir()
	run := func(args ...string) cost {
		cmd := exec.Command(binary, args...)
		cmd.Dir, cmd.Env = folder, []string{}
		start := time.Now()
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%s: %v\n%s", cmd, err, out)
		}
		return cost{time.Since(start), cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()}
	}
	run("new", "lesson", "starter")
	return run("lint")
}
