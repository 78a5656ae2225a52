package inflate

import (
	"bytes"
	"compress/flate"
	"io"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
)

func compress(t testing.TB, text []byte, level int) []byte {
	t.Helper()
	var b bytes.Buffer
	w, err := flate.NewWriter(&b, level)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(text); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// compare checks that Decode and compress/flate agree on a stream, and reports whether it is valid.
func compare(t *testing.T, stream []byte, limit int) bool {
	t.Helper()
	in := bytes.NewReader(stream)
	want, err := io.ReadAll(io.LimitReader(flate.NewReader(in), int64(limit)+1))
	valid := err == nil && in.Len() == 0 && len(want) <= limit
	got, ok := Decode(string(stream), limit)
	if ok != valid || ok && !bytes.Equal(got, want) {
		t.Fatalf("stream %.80x: got %d bytes and %v; compress/flate gives %d bytes and %v", stream, len(got), ok, len(want), valid)
	}
	return ok
}

func sourceText(t testing.TB) []byte {
	t.Helper()
	text, err := os.ReadFile("inflate.go")
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestValidStreams(t *testing.T) {
	noise := make([]byte, 32_000)
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise) // never fails
	for name, text := range map[string][]byte{
		"empty":           nil,
		"short":           []byte("lock lock lock"),
		"source":          sourceText(t),
		"longest matches": []byte(strings.Repeat("a", 70_000)),
		"distant matches": bytes.Repeat(noise, 3),
	} {
		for _, level := range []int{flate.HuffmanOnly, flate.NoCompression, flate.BestSpeed, flate.DefaultCompression} {
			stream := compress(t, text, level)
			if !compare(t, stream, len(text)) {
				t.Errorf("%s at level %d: rejected", name, level)
			}
			if len(text) > 0 && compare(t, stream, len(text)-1) {
				t.Errorf("%s at level %d: accepted beyond the limit", name, level)
			}
			if compare(t, append(stream, 0), len(text)) {
				t.Errorf("%s at level %d: accepted with a trailing byte", name, level)
			}
		}
	}
}

// smallStreams returns a stored, a fixed and a dynamic block.
func smallStreams(t testing.TB) [][]byte {
	return [][]byte{
		compress(t, []byte("stored"), flate.NoCompression),
		compress(t, []byte("lock lock lock, unlock"), flate.DefaultCompression),
		compress(t, sourceText(t)[:400], flate.DefaultCompression),
	}
}

func TestDamagedStreams(t *testing.T) {
	for _, stream := range smallStreams(t) {
		for i := range stream {
			if compare(t, stream[:i], 1000) {
				t.Errorf("stream %x: accepted its first %d bytes", stream, i)
			}
			for bit := range 8 {
				damaged := bytes.Clone(stream)
				damaged[i] ^= 1 << bit
				compare(t, damaged, 1000)
			}
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, stream := range smallStreams(f) {
		f.Add(stream)
	}
	f.Fuzz(func(t *testing.T, stream []byte) { compare(t, stream, 4000) })
}
