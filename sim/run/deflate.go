//go:build !js

package run

import (
	"bytes"
	"compress/flate"
	"io"
	"strings"
)

// deflate compresses source, and reports whether it could. The result may differ between
// Go releases, so nothing that is hashed may depend on it.
func deflate(source string) (string, bool) {
	var b bytes.Buffer
	w, _ := flate.NewWriter(&b, flate.DefaultCompression) // fails only for an invalid level
	w.Write([]byte(source))                               // writing to a buffer cannot fail
	w.Close()
	return b.String(), true
}

// cacheCompressed does nothing outside the browser; see deflate_js.go.
func cacheCompressed(source, compressed string) {}

// decompress reverses deflate. It reports false unless the input is exactly one stream whose text
// fits within the limit.
func decompress(compressed string, limit int) (string, bool) {
	in := strings.NewReader(compressed)
	source, err := io.ReadAll(io.LimitReader(flate.NewReader(in), int64(limit)+1))
	return string(source), err == nil && in.Len() == 0 && len(source) <= limit
}
