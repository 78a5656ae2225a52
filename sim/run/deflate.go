//go:build !js

package run

import (
	"bytes"
	"compress/flate"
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
