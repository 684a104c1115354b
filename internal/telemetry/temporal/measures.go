package temporal

import (
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.temporal.io/sdk/client"
)

// Measures returns a handler that exports the Temporal SDK's metrics under their documented names, such as
// temporal_request_total and temporal_request_latency_seconds.
func Measures(registry prometheus.Registerer) client.MetricsHandler {
	return handler{meters: &meters{registry: registry}}
}

// labels are the labels of every metric. The SDK varies its tags, but Prometheus needs one fixed set.
var labels = [...]string{
	"namespace", "task_queue", "workflow_type", "activity_type", "operation", "worker_type", "poller_type",
	"failure_reason", "status_code",
}

// handler is a set of values for the labels. It is copied, not changed.
type handler struct {
	meters *meters
	values [len(labels)]string
}

// meters holds the metrics by name. The SDK creates them on first use.
type meters struct {
	registry prometheus.Registerer
	byName   sync.Map
}

// latencyBuckets end with a long poll.
var latencyBuckets = []float64{.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 30, 60}

// WithTags copies the handler with the tags as label values. It drops unknown tags, and names all
// per-process queues "sticky".
func (h handler) WithTags(tags map[string]string) client.MetricsHandler {
	for name, value := range tags {
		i := slices.Index(labels[:], name)
		switch {
		case i < 0:
			continue
		case value == "none":
			value = ""
		case name == "task_queue" && strings.Contains(value, ":"):
			value = "sticky" // the queue of one process has a random name
		}
		h.values[i] = value
	}
	return h
}

// loadOrRegister returns the named metric, and registers it on first use. It returns false if that fails or
// the type differs.
func loadOrRegister[V prometheus.Collector](m *meters, name string, make func() V) (V, bool) {
	if known, ok := m.byName.Load(name); ok {
		v, ok := known.(V)
		return v, ok
	}
	known, loaded := m.byName.LoadOrStore(name, make())
	v, ok := known.(V)
	if ok && !loaded {
		ok = m.registry.Register(v) == nil
	}
	return v, ok
}

// Counter returns the Prometheus counter name_total, or one that does nothing if it cannot be registered.
func (h handler) Counter(name string) client.MetricsCounter {
	name = strings.TrimSuffix(name, "_total") + "_total"
	v, ok := loadOrRegister(h.meters, name, func() *prometheus.CounterVec {
		return prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: "Of the engine's library."}, labels[:])
	})
	if !ok {
		return client.MetricsNopHandler.Counter(name)
	}
	return counter{v.WithLabelValues(h.values[:]...)}
}

// Gauge returns the Prometheus gauge of a name, or one that does nothing if it cannot be registered.
func (h handler) Gauge(name string) client.MetricsGauge {
	v, ok := loadOrRegister(h.meters, name, func() *prometheus.GaugeVec {
		return prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: name, Help: "Of the engine's library."}, labels[:])
	})
	if !ok {
		return client.MetricsNopHandler.Gauge(name)
	}
	return gauge{v.WithLabelValues(h.values[:]...)}
}

// Timer returns the Prometheus histogram name_seconds, or a timer that does nothing if it cannot be registered.
func (h handler) Timer(name string) client.MetricsTimer {
	name += "_seconds"
	v, ok := loadOrRegister(h.meters, name, func() *prometheus.HistogramVec {
		o := prometheus.HistogramOpts{Name: name, Help: "Of the engine's library.", Buckets: latencyBuckets}
		return prometheus.NewHistogramVec(o, labels[:])
	})
	if !ok {
		return client.MetricsNopHandler.Timer(name)
	}
	return timer{v.WithLabelValues(h.values[:]...)}
}

type (
	counter struct{ prometheus.Counter }
	gauge   struct{ prometheus.Gauge }
	timer   struct{ prometheus.Observer }
)

// Inc adds n to the counter.
func (c counter) Inc(n int64) { c.Add(float64(n)) }

// Update sets the gauge to v.
func (g gauge) Update(v float64) { g.Set(v) }

// Record adds a duration to the histogram, in seconds.
func (t timer) Record(d time.Duration) { t.Observe(d.Seconds()) }
