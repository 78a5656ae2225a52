package cli

import (
	"bufio"
	"io"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/server/testing/testenv"
)

// BenchmarkStartup compares whole processes with lockstep --version, which only starts and
// initializes its packages. For serve, it measures the time until the home page has arrived.
func BenchmarkStartup(b *testing.B) {
	binary := testenv.Binary(b)
	for _, command := range []string{"run redlock", "run S12.G", "serve --addr localhost:0"} {
		b.Run(command, func(b *testing.B) {
			var baseline, total time.Duration
			for b.Loop() {
				baseline += timeToResult(b, binary, "--version")
				total += timeToResult(b, binary, strings.Fields(command)...)
			}
			b.ReportMetric(float64(total)/float64(b.N), "ns/op")
			b.ReportMetric(float64(total)/float64(baseline), "x-version")
		})
	}
}

// timeToResult runs a command until it exits or, if it is a server, until its home page has arrived.
func timeToResult(b *testing.B, binary string, args ...string) time.Duration {
	if args[0] == "serve" {
		args = slices.Concat(args, []string{"--data", b.TempDir()})
	}
	cmd := exec.Command(binary, args...)
	cmd.Dir = b.TempDir()
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		b.Fatal(err)
	}
	start := time.Now()
	if err := cmd.Start(); err != nil {
		b.Fatal(err)
	}
	if args[0] != "serve" {
		io.Copy(io.Discard, stdout)
		if err := cmd.Wait(); err != nil {
			b.Fatalf("%s: %v", cmd, err)
		}
		return time.Since(start)
	}
	defer cmd.Wait()
	defer cmd.Process.Kill()
	line, _ := bufio.NewReader(stdout).ReadString('\n')
	address, _, _ := strings.Cut(strings.TrimPrefix(line, "Lockstep is at "), " ")
	response, err := http.Get(address + "en/")
	if err != nil {
		b.Fatal(err)
	}
	defer response.Body.Close()
	if _, err := io.Copy(io.Discard, response.Body); err != nil || response.StatusCode != http.StatusOK {
		b.Fatalf("the home page: %s, %v", response.Status, err)
	}
	return time.Since(start)
}
