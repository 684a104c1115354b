package telemetry

import (
	"database/sql"
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// Measures holds a program's Prometheus metrics. Labels have bounded cardinality: routes, not paths; kinds, not
// cases.
type Measures struct {
	registry *prometheus.Registry
	requests *prometheus.CounterVec
	failures prometheus.Counter
	took     *prometheus.HistogramVec
	lines    *prometheus.CounterVec
}

// requestBuckets are finest around 200 ms, in which a page must answer, and end with the time limit of a request.
var requestBuckets = []float64{.005, .01, .025, .05, .1, .15, .2, .3, .5, 1, 2.5, 5, 10, 30}

// NewMeasures returns the metrics of a program, including those of the Go runtime and the process.
func NewMeasures() *Measures {
	m := &Measures{
		registry: prometheus.NewRegistry(),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "gongzhi_http_requests_total",
			Help: "Requests answered.",
		}, []string{"method", "route", "status"}),
		failures: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "gongzhi_http_failures_total",
			Help: "Requests answered with a status of 500 or more.",
		}),
		took: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "gongzhi_http_request_duration_seconds",
			Help:    "Time from a request to the end of its answer, without live streams.",
			Buckets: requestBuckets,
		}, []string{"method", "route"}),
		lines: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "gongzhi_log_lines_total",
			Help: "Lines written to the log.",
		}, []string{"level"}),
	}

	// Prometheus sees no increase in the first value of a series, so every counter that an alert reads begins at 0.
	for _, level := range []string{"info", "warn", "error"} {
		m.lines.WithLabelValues(level)
	}

	m.registry.MustRegister(
		m.requests,
		m.failures,
		m.took,
		m.lines,
		collectors.NewGoCollector(),
		collectors.NewBuildInfoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}),
	)
	return m
}

// Registry returns the registry, for adding further metrics.
func (m *Measures) Registry() *prometheus.Registry { return m.registry }

// RecordRequest records a completed request. route is a route pattern. A stream's duration is not recorded.
func (m *Measures) RecordRequest(method, route string, status int, took time.Duration, stream bool) {
	method = methodLabel(method)
	m.requests.WithLabelValues(method, route, strconv.Itoa(status)).Inc()
	if status >= http.StatusInternalServerError {
		m.failures.Inc()
	}
	if !stream {
		m.took.WithLabelValues(method, route).Observe(took.Seconds())
	}
}

// methodLabel returns a standard HTTP method as it is and any other as "other", so that clients cannot
// create new series.
func methodLabel(method string) string {
	switch method {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodDelete, http.MethodPatch,
		http.MethodOptions:
		return method
	}
	return "other"
}

// ExportPool registers Prometheus metrics for the statistics of a database connection pool, labelled with name.
func (m *Measures) ExportPool(name string, pool *sql.DB) error {
	return m.registry.Register(collectors.NewDBStatsCollector(pool, name))
}

// Limits of scrapes, which read the database once the cached values are stale. scrapers is how many may run at once.
const (
	scrapers      = 4
	scrapeTimeout = 10 * time.Second
)

func (m *Measures) metricsHandler() http.Handler {
	return promhttp.HandlerFor(m.registry, promhttp.HandlerOpts{
		ErrorHandling:       promhttp.ContinueOnError,
		MaxRequestsInFlight: scrapers,
		Timeout:             scrapeTimeout,
	})
}
