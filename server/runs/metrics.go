package runs

import (
	"errors"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

type metrics struct {
	runs      *prometheus.CounterVec
	cacheHits prometheus.Counter
	duration  prometheus.Histogram
}

func newMetrics() metrics {
	m := metrics{
		runs:      prometheus.NewCounterVec(prometheus.CounterOpts{Name: "lockstep_runs_total", Help: "Simulations by result: completed, rejected (invalid input) or failed (internal error)."}, []string{"result"}),
		cacheHits: prometheus.NewCounter(prometheus.CounterOpts{Name: "lockstep_run_cache_hits_total", Help: "Runs served from the trace cache."}),
		duration:  prometheus.NewHistogram(prometheus.HistogramOpts{Name: "lockstep_run_duration_seconds", Help: "Wall time per simulation.", Buckets: prometheus.ExponentialBuckets(.001, 4, 8)}),
	}
	for _, result := range []string{"completed", "rejected", "failed"} {
		m.runs.WithLabelValues(result) // export zeros from the start
	}
	return m
}

func (m metrics) observe(start time.Time, err error) {
	result := "completed"
	if errors.Is(err, ErrFault) {
		result = "failed"
	} else if err != nil {
		result = "rejected"
	}
	m.runs.WithLabelValues(result).Inc()
	m.duration.Observe(time.Since(start).Seconds())
}

// Collectors returns the pool's Prometheus metrics.
func (p *Pool) Collectors() []prometheus.Collector {
	return []prometheus.Collector{p.metrics.runs, p.metrics.cacheHits, p.metrics.duration}
}

// CountCacheHit records that a caller has served a run from its own copy of the trace.
func (p *Pool) CountCacheHit() { p.metrics.cacheHits.Inc() }
