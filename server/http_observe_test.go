package server

import (
	"log/slog"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"

	"gongzhi/internal/platform/urlpath"
)

func TestStreamsHaveNoTrace(t *testing.T) {
	t.Parallel()
	s := &Server{tracer: sdktrace.NewTracerProvider().Tracer("x")}
	for path, traced := range map[string]bool{urlpath.API + streamRoute: false, urlpath.API + "/cases": true} {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, path, nil)
		require.NoError(t, err)
		_, _, span := s.startObservation(r)
		require.Equal(t, traced, span.IsRecording(), path)
	}

	var got []Answered
	s = &Server{
		Options: Options{Logger: slog.New(slog.DiscardHandler), Measure: func(a Answered) { got = append(got, a) }},
	}
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, urlpath.API+streamRoute, nil)
	require.NoError(t, err)
	ctx, k, span := s.startObservation(r)
	k.Route = streamRoute
	s.finishObservation(ctx, &recordingWriter{status: 200}, r, k, span, time.Hour)
	require.True(t, got[0].Stream)
}
