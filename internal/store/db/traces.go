package db

import (
	"context"
	"errors"
	"slices"
	"strings"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"
	"gorm.io/gorm"
)

// tracing is a GORM plugin that starts a span for each statement of a traced request, and so none for background
// polling. The text of a statement holds no values: they are bound, and the linter keeps texts constant.
type tracing struct{ tracer trace.Tracer }

// Name implements gorm.Plugin.
func (tracing) Name() string { return "gongzhi:traces" }

// Initialize registers the callbacks that start and end a span around every statement. It implements gorm.Plugin.
func (t tracing) Initialize(db *gorm.DB) error {
	c := db.Callback()
	return errors.Join(
		c.Create().Before("gorm:create").Register("traces:begin", t.beginStatementSpan),
		c.Create().After("gorm:create").Register("traces:end", t.endStatementSpan),
		c.Query().Before("gorm:query").Register("traces:begin", t.beginStatementSpan),
		c.Query().After("gorm:query").Register("traces:end", t.endStatementSpan),
		c.Update().Before("gorm:update").Register("traces:begin", t.beginStatementSpan),
		c.Update().After("gorm:update").Register("traces:end", t.endStatementSpan),
		c.Delete().Before("gorm:delete").Register("traces:begin", t.beginStatementSpan),
		c.Delete().After("gorm:delete").Register("traces:end", t.endStatementSpan),
		c.Row().Before("gorm:row").Register("traces:begin", t.beginStatementSpan),
		c.Row().After("gorm:row").Register("traces:end", t.endStatementSpan),
		c.Raw().Before("gorm:raw").Register("traces:begin", t.beginStatementSpan),
		c.Raw().After("gorm:raw").Register("traces:end", t.endStatementSpan),
	)
}

type statementKey struct{}

type tracedStatement struct {
	span  trace.Span
	outer context.Context // given back to the statement, which may be used again
}

func (t tracing) beginStatementSpan(db *gorm.DB) {
	outer := db.Statement.Context
	if db.DryRun || db.Error != nil || !trace.SpanFromContext(outer).IsRecording() {
		return
	}
	ctx, span := t.tracer.Start(outer, "sql", trace.WithSpanKind(trace.SpanKindClient))
	db.Statement.Context = context.WithValue(ctx, statementKey{}, tracedStatement{span, outer})
}

func (t tracing) endStatementSpan(db *gorm.DB) {
	s, ok := db.Statement.Context.Value(statementKey{}).(tracedStatement)
	if !ok {
		return
	}
	db.Statement.Context = s.outer
	describeStatement(s.span, db.Statement.SQL.String())
	if db.Error != nil && !errors.Is(db.Error, gorm.ErrRecordNotFound) {
		s.span.SetStatus(codes.Error, "") // its text may quote a value
	}
	s.span.End()
}

// longestText bounds the text of a statement in a span: a batch repeats itself.
const longestText = 400

// describeStatement names a span after the statement's verb, and adds the shortened SQL as an attribute.
func describeStatement(span trace.Span, text string) {
	text = strings.Join(strings.Fields(text), " ")
	verb, _, _ := strings.Cut(text, " ")
	if len(text) > longestText {
		text = strings.ToValidUTF8(text[:longestText], "") + "…"
	}
	span.SetName("sql " + strings.ToLower(verb))
	span.SetAttributes(attribute.String("db.query.text", text))
}

func (d *DB) enableTracing(t trace.Tracer) error {
	d.tracer = t
	var used []*gorm.DB
	for _, pool := range []*gorm.DB{d.writers, d.readers, d.serial} {
		if slices.Contains(used, pool) {
			continue
		}
		if err := pool.Use(tracing{t}); err != nil {
			return err
		}
		used = append(used, pool)
	}
	return nil
}

// StartSpan starts a span if the context is traced, and else returns a no-op span. EndSpan ends it.
func (d *DB) StartSpan(
	ctx context.Context, name string, options ...trace.SpanStartOption,
) (context.Context, trace.Span) {
	if d.tracer == nil || !trace.SpanFromContext(ctx).IsRecording() {
		return ctx, noop.Span{}
	}
	return d.tracer.Start(ctx, name, options...)
}

// EndSpan ends a span, and marks it as failed if err is not nil.
func EndSpan(span trace.Span, err error) {
	if err != nil {
		span.SetStatus(codes.Error, "")
	}
	span.End()
}
