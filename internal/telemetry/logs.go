package telemetry

import (
	"context"
	"fmt"
	"log/slog"
	"regexp"
	"strings"
)

// Logs wraps a log handler so that it masks mobile numbers, identity numbers and personal voting codes. Nobody logs
// these on purpose, but an error text may quote input. m, if not nil, counts the lines.
func Logs(h slog.Handler, m *Measures) slog.Handler {
	return maskingHandler{h, m}
}

type maskingHandler struct {
	slog.Handler
	measures *Measures
}

// Handle counts a log record and passes it on with personal data masked.
func (k maskingHandler) Handle(ctx context.Context, r slog.Record) error {
	if k.measures != nil {
		k.measures.lines.WithLabelValues(strings.ToLower(r.Level.String())).Inc()
	}
	clean := slog.NewRecord(r.Time, r.Level, maskPersonalData(r.Message), r.PC)
	r.Attrs(func(a slog.Attr) bool {
		clean.AddAttrs(maskAttr(a))
		return true
	})
	return k.Handler.Handle(ctx, clean)
}

// WithAttrs returns a masking handler that adds the attributes, masked, to every record.
func (k maskingHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	list := make([]slog.Attr, len(attrs))
	for i, a := range attrs {
		list[i] = maskAttr(a)
	}
	return maskingHandler{k.Handler.WithAttrs(list), k.measures}
}

// WithGroup returns a masking handler that puts later attributes in a group.
func (k maskingHandler) WithGroup(name string) slog.Handler {
	return maskingHandler{k.Handler.WithGroup(name), k.measures}
}

func maskAttr(a slog.Attr) slog.Attr {
	v := a.Value.Resolve()
	switch v.Kind() {
	case slog.KindString:
		return slog.String(a.Key, maskPersonalData(v.String()))
	case slog.KindAny:
		return slog.String(a.Key, maskPersonalData(fmt.Sprint(v.Any())))
	case slog.KindGroup:
		list := make([]any, 0, len(v.Group()))
		for _, inner := range v.Group() {
			list = append(list, maskAttr(inner))
		}
		return slog.Group(a.Key, list...)
	}
	return slog.Attr{Key: a.Key, Value: v}
}

// A mobile number (GB: 11 digits from 13 to 19), an identity number (GB 11643: 17 digits and a check character), and
// the 16 characters of a personal code, in groups of four.
var personalPattern = regexp.MustCompile(`\b(?:1[3-9][0-9]{9}|[1-9][0-9]{16}[0-9Xx]|[0-9A-Z]{4}(?:-[0-9A-Z]{4}){3})\b`)

func maskPersonalData(text string) string {
	if len(text) < 11 { // shorter than the shortest
		return text
	}
	return personalPattern.ReplaceAllLiteralString(text, "***")
}
