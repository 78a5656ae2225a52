package site

import (
	"io"
	"net/http"
)

// healthChecks serves the liveness and readiness endpoints.
type healthChecks struct {
	ready func() error // reports why rooms cannot be stored; nil for always ready
}

func (h *healthChecks) register(mux *http.ServeMux) {
	mux.HandleFunc("GET /healthz", serveOK)
	mux.HandleFunc("GET /readyz", h.serveReady)
}

func serveOK(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	io.WriteString(w, "ok\n")
}

// serveReady reports whether the server can store rooms. The cause of a failure names
// local paths, so it appears only in the log.
func (h *healthChecks) serveReady(w http.ResponseWriter, r *http.Request) {
	if h.ready != nil && h.ready() != nil {
		w.Header().Set("Cache-Control", "no-store")
		http.Error(w, "cannot write to the database; see the server log", http.StatusServiceUnavailable)
		return
	}
	serveOK(w, r)
}
