package app

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"time"

	"go.opentelemetry.io/otel/trace"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/interceptor"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/engine"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/telemetry"
	"gongzhi/internal/telemetry/temporal"
	"gongzhi/server"
	"gongzhi/worker"
)

// instruments holds the program's metrics and traces. Each is nil unless it is configured.
type instruments struct {
	measures *telemetry.Measures
	engine   client.MetricsHandler // shared by all Temporal clients, since a name can be registered only once
	traces   trace.TracerProvider
}

// setUpTelemetry sets the program's logger, and its metrics and traces if they are configured.
func (a *App) setUpTelemetry(ctx context.Context, cfg config.Config, p Parts) error {
	if cfg.MetricsListen != "" {
		a.instruments.measures = telemetry.NewMeasures()
	}
	a.log = slog.New(telemetry.Logs(p.Logger.Handler(), a.instruments.measures))
	if m := a.instruments.measures; m != nil {
		a.instruments.engine = temporal.Measures(m.Registry(), a.log)
	}

	a.instruments.traces = p.Traces
	if p.Traces != nil {
		return nil
	}

	traces, err := telemetry.Tracing(ctx, os.Getenv, p.tracingServiceName())
	if err != nil || traces == nil {
		return err
	}
	a.instruments.traces = traces
	a.onClose("traces", traces.Shutdown)
	return nil
}

func (p Parts) tracingServiceName() string {
	switch {
	case p.Server && p.Worker:
		return "gongzhi"
	case p.Server:
		return "gongzhi-server"
	}
	return "gongzhi-worker"
}

// addToTemporalClient sets o's metrics handler and replaces its interceptors with the tracing one, each if
// it is configured.
func (t instruments) addToTemporalClient(o *client.Options) {
	if t.engine != nil {
		o.MetricsHandler = t.engine
	}
	if t.traces != nil {
		o.Interceptors = []interceptor.ClientInterceptor{temporal.Tracing(t.traces)}
	}
}

// requestObserver returns the function that records the metrics of an answered request, or nil without metrics.
func (t instruments) requestObserver() func(server.Answered) {
	if t.measures == nil {
		return nil
	}
	return func(r server.Answered) { t.measures.RecordRequest(r.Method, r.Route, r.Status, r.Took, r.Stream) }
}

// serveMetrics serves the metrics and the readiness probe, if configured. They have their own listener, because
// neither is public.
func (a *App) serveMetrics(cfg config.Config, p Parts, s *stores.Store, c clients, k *clock) error {
	m := a.instruments.measures
	if m == nil {
		return nil
	}

	pools, err := s.Pools()
	if err != nil {
		return err
	}
	for name, pool := range pools {
		if err := m.ExportPool(name, pool); err != nil {
			return err
		}
	}

	err = errors.Join(
		m.Watch(databaseMetrics(s, k), time.Now),
		m.Watch(queueMetrics(cfg, c), time.Now),
		m.Watch(jobMetrics(&a.jobs), time.Now),
	)
	if err != nil {
		return err
	}

	checks := []telemetry.Check{{Name: "database", Ask: s.Ping}}
	if p.Worker { // a server without an engine still serves what can be read; a worker without one does nothing
		checks = append(checks, telemetry.Check{Name: "engine", Ask: engine.New(c.cases, s).Healthy})
	}

	if p.Worker && !p.Server {
		checks = append(checks, telemetry.Check{
			Name: "version",
			Ask: func(ctx context.Context) error {
				return engine.NewInspector(c.cases, cfg.TemporalNamespace).
					Serves(ctx, engine.TaskQueue, cfg.WorkerVersion())
			},
		})
	}

	l, err := listen(cfg.MetricsListen)
	if err != nil {
		return fmt.Errorf("GONGZHI_METRICS_LISTEN：%w", err)
	}
	a.Metrics = l.Addr().String()

	h := &http.Server{
		Handler:           m.Handler(a.log, a.impairment, checks...),
		ReadHeaderTimeout: 5 * time.Second,
		WriteTimeout:      time.Minute,
		IdleTimeout:       2 * time.Minute,
		ErrorLog:          slog.NewLogLogger(a.log.Handler(), slog.LevelWarn),
	}

	a.onClose("metrics", h.Shutdown)
	go func() {
		if err := h.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			a.fail(fmt.Errorf("metrics: %w", err))
		}
	}()
	return nil
}

// setGauge reports one value of a metric.
type setGauge = func(name, label string, value float64)

func boolGauge(on bool) float64 { return map[bool]float64{true: 1}[on] }

// databaseMetrics returns the gauges that are read from the database: pending commands, incidents, detector
// runs and deliveries.
func databaseMetrics(s *stores.Store, k *clock) telemetry.Source {
	return telemetry.Source{
		Name: "database",
		Gauges: []telemetry.Gauge{
			{Name: "gongzhi_commands_pending", Help: "Commands stored and not confirmed yet."},
			{
				Name: "gongzhi_commands_oldest_seconds",
				Help: "Age of the oldest command that is not confirmed; 0 without one.",
			},
			{Name: "gongzhi_incidents", Help: "Incidents that are not over.", Label: "kind"},
			{
				Name:  "gongzhi_detector_age_seconds",
				Help:  "Time since a detector last looked with success; absent if never.",
				Label: "kind",
			},
			{Name: "gongzhi_detector_failed", Help: "1 if the last run of a detector failed.", Label: "kind"},
			{
				Name:  "gongzhi_detector_duration_seconds",
				Help:  "How long the last run of a detector took.",
				Label: "kind",
			},
			{Name: "gongzhi_outbox_waiting", Help: "Messages that are not handed out to persons yet."},
			{Name: "gongzhi_outbox_age_seconds", Help: "Time since messages were last handed out; absent if never."},
			{Name: "gongzhi_deliveries", Help: "Deliveries that are not over, and those given up.", Label: "state"},
		},
		Read: func(ctx context.Context, say setGauge) error {
			now := time.Now()
			pending, oldest, err := s.CommandBacklog(ctx)
			if err != nil {
				return err
			}
			say("gongzhi_commands_pending", "", float64(pending))
			say("gongzhi_commands_oldest_seconds", "", secondsSince(now, oldest))
			live, err := s.LiveIncidents(ctx)
			if err != nil {
				return err
			}
			for _, kind := range ops.Kinds() { // all of them: what is not there is 0
				say("gongzhi_incidents", string(kind), float64(live[kind]))
			}
			return errors.Join(reportDetectorRuns(ctx, s, k, say), reportDeliveries(ctx, s, k, now, say))
		},
	}
}

// reportDetectorRuns sets the gauges of each detector's last run.
func reportDetectorRuns(ctx context.Context, s *stores.Store, k *clock, say setGauge) error {
	runs, err := s.Runs(ctx)
	for _, r := range runs {
		say("gongzhi_detector_failed", string(r.Kind), boolGauge(r.Error != ""))
		say("gongzhi_detector_duration_seconds", string(r.Kind), r.Took.Seconds())
		if r.LastOK != nil { // runs are dated in case time, which may run faster
			say("gongzhi_detector_age_seconds", string(r.Kind),
				k.Mapping().Sleep(max(0, k.Now().Sub(*r.LastOK))).Seconds())
		}
	}
	return err
}

// reportDeliveries sets the gauges of the outbox and of the deliveries in each state.
func reportDeliveries(ctx context.Context, s *stores.Store, k *clock, now time.Time, say setGauge) error {
	b, err := s.NotifyBacklog(ctx, notify.Tick{Engine: now, Case: k.Now()})
	if err != nil {
		return err
	}

	say("gongzhi_outbox_waiting", "", float64(b.Outbox))
	if b.Ran != nil {
		say("gongzhi_outbox_age_seconds", "", secondsSince(now, *b.Ran))
	}

	for state, n := range map[string]int{
		"queued":   b.Queued,
		"held":     b.Held,
		"retrying": b.Retrying,
		"failed":   b.Failed,
		"nobody":   b.Nobody,
	} {
		say("gongzhi_deliveries", state, float64(n))
	}

	return nil
}

// secondsSince returns the seconds from at to now, or 0 if at is zero or later.
func secondsSince(now, at time.Time) float64 {
	if at.IsZero() {
		return 0
	}
	return max(0, now.Sub(at).Seconds())
}

// queueMetrics returns the metrics of the engine's task queues. It never queries single cases.
func queueMetrics(cfg config.Config, c clients) telemetry.Source {
	queues := map[string]*engine.Inspector{
		engine.TaskQueue: engine.NewInspector(c.cases, cfg.TemporalNamespace),
		worker.Sweeps:    engine.NewInspector(c.sweeps, config.SweepsNamespace(cfg.TemporalNamespace)),
	}
	return telemetry.Source{
		Name: "engine",
		Gauges: []telemetry.Gauge{
			{Name: "gongzhi_queue_workers", Help: "Workers that lately asked for the work of a queue.", Label: "queue"},
			{
				Name:  "gongzhi_queue_polled_age_seconds",
				Help:  "Time since a worker last asked for work; absent if none ever did.",
				Label: "queue",
			},
			{Name: "gongzhi_queue_backlog", Help: "Work that nobody has taken.", Label: "queue"},
			{
				Name:  "gongzhi_queue_oldest_seconds",
				Help:  "Age of the oldest work that nobody has taken.",
				Label: "queue",
			},
		},
		Read: func(ctx context.Context, say setGauge) error {
			for name, inspector := range queues {
				q, err := inspector.Queue(ctx, name, "")
				if err != nil {
					return err
				}
				say("gongzhi_queue_workers", name, float64(q.Workers))
				say("gongzhi_queue_backlog", name, float64(q.Backlog))
				say("gongzhi_queue_oldest_seconds", name, q.Oldest.Seconds())
				if q.Seen != nil {
					say("gongzhi_queue_polled_age_seconds", name, secondsSince(time.Now(), *q.Seen))
				}
			}
			return nil
		},
	}
}
