package telemetry

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"log/slog"

	"go.opentelemetry.io/otel/trace"
)

// Observation collects what is recorded about a request. Logs, metrics and traces use nothing else: no query, body,
// user or address.
type Observation struct {
	Reference string // the number under which the request is logged
	Route     string
	Case      string
	Trace     string
}

type observationKey struct{}

// ObservationOf returns the observation of a request's context, or a new, empty one outside a request.
func ObservationOf(ctx context.Context) *Observation {
	if k, ok := ctx.Value(observationKey{}).(*Observation); ok {
		return k
	}
	return &Observation{}
}

// NoteCase sets the case number on the request's Observation, and at once on its span, because child spans copy
// it when they start.
func NoteCase(ctx context.Context, number string) {
	ObservationOf(ctx).Case = number
	trace.SpanFromContext(ctx).SetAttributes(Case.String(number))
}

// requestHandler adds the request's reference and trace ID to each log record.
type requestHandler struct{ slog.Handler }

// Handle adds the reference and trace ID of the request in ctx, if any, to a log record and passes it on.
func (h requestHandler) Handle(ctx context.Context, r slog.Record) error {
	k := ObservationOf(ctx)
	if k.Reference == "" {
		return h.Handler.Handle(ctx, r)
	}
	r = r.Clone()
	r.AddAttrs(slog.String("request", k.Reference))
	if k.Trace != "" {
		r.AddAttrs(slog.String("trace", k.Trace))
	}
	return h.Handler.Handle(ctx, r)
}

// WithAttrs returns a requestHandler that adds the attributes to every record.
func (h requestHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return requestHandler{h.Handler.WithAttrs(attrs)}
}

// WithGroup returns a requestHandler that puts later attributes in a group.
func (h requestHandler) WithGroup(name string) slog.Handler {
	return requestHandler{h.Handler.WithGroup(name)}
}

// Observe returns a context that carries a new Observation of a request, with a random reference number, and
// that Observation.
func Observe(ctx context.Context, route string) (context.Context, *Observation) {
	k := &Observation{Reference: NewReference(), Route: route}
	return context.WithValue(ctx, observationKey{}, k), k
}

// RequestLogger wraps a logger so that each record logged with a request's context has its reference and trace ID.
func RequestLogger(log *slog.Logger) *slog.Logger { return slog.New(requestHandler{log.Handler()}) }

// NewReference returns a random reference number.
func NewReference() string {
	b := make([]byte, 6)
	_, _ = rand.Read(b) // never fails
	return hex.EncodeToString(b)
}
