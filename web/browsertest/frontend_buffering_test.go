package browsertest

import (
	"bytes"
	"io"
	"net/http"
)

// bufferRequests reads each request body into memory before proxying it.
//
// An HTTP/1 server closes the request body when the response starts. If the proxy's
// transport has not yet checked that body for EOF, it drops the upstream connection and
// truncates the response. EnableFullDuplex also prevents this, but can panic when the
// upstream is down and the body stays unread.
func bufferRequests(proxy http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		r = r.Clone(r.Context())
		r.Body = io.NopCloser(bytes.NewReader(body))
		proxy.ServeHTTP(w, r)
	})
}
