package rest

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// None is the input of a route without parameters.
type None struct{}

// Body is an input that is a JSON body only.
type Body[T any] struct {
	Body T
}

// Reply is an output that is a JSON body only.
type Reply[T any] struct {
	Body T
}

// Done is an empty output (204).
type Done struct{}

// Answer wraps a value in a Reply.
func Answer[T any](v T) *Reply[T] { return &Reply[T]{Body: v} }

// Paging holds the query parameters of cursor pagination.
type Paging struct {
	After string `query:"after" maxLength:"200" doc:"the cursor from next of the previous page"`
	Limit int    `query:"limit" minimum:"1" maximum:"200" default:"50" doc:"the largest number of items on a page"`
}

// IDPath is the path parameter of an ID.
type IDPath struct {
	ID string `path:"id" maxLength:"80"`
}

// Stream is the output of a download.
type Stream struct {
	Body func(huma.Context)
}

// EventStream is an output of server-sent events.
type EventStream struct {
	Body func(huma.Context)
}

// EventStreamType is the media type of server-sent events.
const EventStreamType = "text/event-stream"

// XLSX is the media type of a workbook.
const XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

// File returns a response that sends content as a download called name. kind is its media type.
func File(name, kind string, content []byte) *Stream {
	return &Stream{
		Body: func(hc huma.Context) {
			hc.SetHeader("Content-Type", kind)
			hc.SetHeader("Content-Length", strconv.Itoa(len(content)))
			hc.SetHeader("Content-Disposition", Disposition(name))
			hc.SetStatus(http.StatusOK)
			_, _ = hc.BodyWriter().Write(content) // the caller may have gone away
		},
	}
}

// Written returns a download of the media type kind, whose content write streams. If write fails the connection is
// aborted, so that the client cannot take a part for the whole.
func Written(log *slog.Logger, name, kind string, write func(io.Writer) error) *Stream {
	return &Stream{
		Body: func(hc huma.Context) {
			hc.SetHeader("Content-Type", kind)
			hc.SetHeader("Content-Disposition", Disposition(name))
			hc.SetStatus(http.StatusOK)
			if !send(hc.Context(), log, hc.BodyWriter(), write) {
				panic(http.ErrAbortHandler)
			}
		},
	}
}

// StoredFile returns the download of an attachment, and closes content once it is sent. A browser that opens the file
// sandboxes it, so that it runs nothing and reaches nothing.
func StoredFile(log *slog.Logger, name, kind string, size int64, content io.ReadCloser) *Stream {
	return storedFile(log, Disposition(name), "sandbox; default-src 'none'", kind, size, content)
}

// storedFile returns a download of content with the given Content-Disposition and Content-Security-Policy, and closes
// content once sent.
func storedFile(log *slog.Logger, disposition, policy, kind string, size int64, content io.ReadCloser) *Stream {
	return &Stream{
		Body: func(hc huma.Context) {
			defer content.Close()
			hc.SetHeader("Content-Type", kind)
			hc.SetHeader("Content-Length", strconv.FormatInt(size, 10))
			hc.SetHeader("Content-Disposition", disposition)
			hc.SetHeader("Content-Security-Policy", policy)
			hc.SetStatus(http.StatusOK)
			SendContent(hc.Context(), log, hc.BodyWriter(), content)
		},
	}
}

// SendContent copies the content of a download to its client, and logs a failure.
func SendContent(ctx context.Context, log *slog.Logger, client io.Writer, content io.Reader) {
	send(ctx, log, client, func(w io.Writer) error {
		_, err := io.Copy(w, content)
		return err
	})
}

// send lets write stream a download, and reports whether all was sent. It logs a failure as an error, unless the
// client has caused it.
func send(ctx context.Context, log *slog.Logger, client io.Writer, write func(io.Writer) error) bool {
	watched := &watchedWriter{Writer: client}
	err := write(watched)
	switch {
	case watched.hasFailed || errors.Is(err, context.Canceled):
		log.InfoContext(ctx, "download broke off", "error", err)
	case err != nil:
		log.ErrorContext(ctx, "download failed", "error", err)
	}
	return err == nil
}

// watchedWriter remembers whether a write has failed.
type watchedWriter struct {
	io.Writer
	hasFailed bool
}

func (w *watchedWriter) Write(p []byte) (int, error) {
	n, err := w.Writer.Write(p)
	w.hasFailed = w.hasFailed || err != nil
	return n, err
}

// PDF is the media type of a PDF file.
const PDF = "application/pdf"

// ShownPDF is StoredFile for a PDF that the browser shows in its viewer. Viewers do not start in a sandboxed document.
// They run the file apart from the site, and the fixed type with nosniff keeps it from being taken for a page.
func ShownPDF(log *slog.Logger, name string, size int64, content io.ReadCloser) *Stream {
	policy := "default-src 'none'; object-src 'self'; frame-src 'self'; style-src 'unsafe-inline'; form-action 'none'; frame-ancestors 'none'"
	return storedFile(log, "inline"+strings.TrimPrefix(Disposition(name), "attachment"), policy, PDF, size, content)
}

// ReplyOf wraps the result of a call in a Reply, and passes its error on.
func ReplyOf[T any](body T, err error) (*Reply[T], error) {
	if err != nil {
		return nil, err
	}
	return Answer(body), nil
}
