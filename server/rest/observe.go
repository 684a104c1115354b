package rest

import (
	"context"
	"log/slog"

	"go.opentelemetry.io/otel/trace"

	"gongzhi/internal/telemetry"
)

// Observation is what becomes known of a request while it is answered. The log, the measures and the trace are made of it and of nothing
// else: no query, no body, no person, no address.
type Observation struct {
	Route string
	Case  string
	Trace string
}

type observationKey struct{}

// ObservationOf is what is known of the request of a context.
func ObservationOf(ctx context.Context) *Observation {
	if k, ok := ctx.Value(observationKey{}).(*Observation); ok {
		return k
	}
	return &Observation{}
}

// NoteCase notes the case of a request: from now on, not at its end, for what begins below its span takes the case from it.
func NoteCase(ctx context.Context, number string) {
	ObservationOf(ctx).Case = number
	trace.SpanFromContext(ctx).SetAttributes(telemetry.Case.String(number))
}

// requestHandler adds to each line of the log which request it belongs to, and which trace.
type requestHandler struct{ slog.Handler }

// Handle implements slog.Handler.
func (h requestHandler) Handle(ctx context.Context, r slog.Record) error {
	number := Reference(ctx)
	if number == "" {
		return h.Handler.Handle(ctx, r)
	}
	r = r.Clone()
	r.AddAttrs(slog.String("request", number))
	if k := ObservationOf(ctx); k.Trace != "" {
		r.AddAttrs(slog.String("trace", k.Trace))
	}
	return h.Handler.Handle(ctx, r)
}

// WithAttrs implements slog.Handler.
func (h requestHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return requestHandler{h.Handler.WithAttrs(attrs)}
}

// WithGroup implements slog.Handler.
func (h requestHandler) WithGroup(name string) slog.Handler {
	return requestHandler{h.Handler.WithGroup(name)}
}

// Observe returns a context in which what becomes known of a request is noted.
func Observe(ctx context.Context, route string) (context.Context, *Observation) {
	k := &Observation{Route: route}
	return context.WithValue(WithReference(ctx), observationKey{}, k), k
}

// Logger adds the request's reference and trace to each line that is logged with its context.
func Logger(log *slog.Logger) *slog.Logger { return slog.New(requestHandler{log.Handler()}) }
