// Package telemetry provides Prometheus metrics, OpenTelemetry traces, logs without personal data, and readiness
// probes. It depends on neither the procedures nor the store: its sources are passed in.
package telemetry

import (
	"cmp"
	"context"
	"fmt"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc"
	"go.opentelemetry.io/otel/sdk/resource"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// Case is the attribute that names the case a span belongs to. No span carries anything of a person.
const Case = attribute.Key("gongzhi.case")

// Tracing returns a provider that exports spans to OTEL_EXPORTER_OTLP_ENDPOINT over gRPC, which the program links
// anyway. Without an endpoint it returns nil, and no spans are started.
func Tracing(ctx context.Context, getenv func(string) string, service string) (*sdktrace.TracerProvider, error) {
	address := cmp.Or(getenv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"), getenv("OTEL_EXPORTER_OTLP_ENDPOINT"))
	if address == "" || getenv("OTEL_SDK_DISABLED") == "true" {
		return nil, nil
	}

	protocol := cmp.Or(getenv("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL"), getenv("OTEL_EXPORTER_OTLP_PROTOCOL"), "grpc")
	if protocol != "grpc" {
		return nil, fmt.Errorf("OTEL_EXPORTER_OTLP_PROTOCOL 只能是 grpc，而不是 %s", protocol)
	}
	exporter, err := otlptracegrpc.New(ctx)
	if err != nil {
		return nil, fmt.Errorf("OTEL_ 开头的设置有误，追踪发不到 %s：%w", address, err)
	}

	about, err := resource.New(ctx, resource.WithAttributes(attribute.String("service.name", service)),
		resource.WithTelemetrySDK(), resource.WithFromEnv())
	if err != nil {
		return nil, fmt.Errorf("OTEL_ 开头的设置有误，追踪发不到 %s：%w", address, err)
	}

	return sdktrace.NewTracerProvider(
		sdktrace.WithSpanProcessor(CaseOfParent{}),
		sdktrace.WithBatcher(exporter),
		sdktrace.WithResource(about),
	), nil
}

// CaseOfParent is a span processor that copies the case attribute to every child span in the process, down to SQL
// statements, so that a search by case finds them directly.
type CaseOfParent struct{}

// OnStart copies the parent span's case attribute to a new span, unless that names a case itself.
func (CaseOfParent) OnStart(parent context.Context, s sdktrace.ReadWriteSpan) {
	above, ok := trace.SpanFromContext(parent).(sdktrace.ReadOnlySpan)
	if !ok || caseOf(s).Valid() {
		return
	}
	if number := caseOf(above); number.Valid() {
		s.SetAttributes(number)
	}
}

// OnEnd does nothing.
func (CaseOfParent) OnEnd(sdktrace.ReadOnlySpan) {}

// Shutdown does nothing.
func (CaseOfParent) Shutdown(context.Context) error { return nil }

// ForceFlush does nothing.
func (CaseOfParent) ForceFlush(context.Context) error { return nil }

// caseOf returns a span's case attribute, which is not Valid if the span has none.
func caseOf(s sdktrace.ReadOnlySpan) attribute.KeyValue {
	for _, a := range s.Attributes() {
		if a.Key == Case {
			return a
		}
	}
	return attribute.KeyValue{}
}
