package server

import (
	"mime"
	"net/http"
	"slices"
	"sync"
	"time"
)

const (
	// bodyTimeout is the time for a request's body. The handler of an upload extends it.
	bodyTimeout = 20 * time.Second
	// A client must take each writeChunk bytes of a response within writeTimeout. So a slow telephone gets a file of
	// any size, and a stalled client is disconnected. A proxy's buffers make a slow client pause for a minute.
	writeChunk   = 64 << 10
	writeTimeout = 2 * time.Minute
)

// withDeadlines is middleware that disconnects a client which stops sending its request or taking the response. now
// returns wall-clock time. Setting a deadline fails only where there is no connection.
func withDeadlines(now func() time.Time, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// The deadline also covers a body that the handler leaves unread. net/http lifts it at the body's end.
		if r.Body != http.NoBody {
			_ = http.NewResponseController(w).SetReadDeadline(now().Add(bodyTimeout))
		}

		deadline := func() time.Time { return now().Add(writeTimeout) }
		if isUpload(r) { // its whole response has one deadline, since others may be waiting for a large table's turn
			deadline = sync.OnceValue(deadline)
		}
		next.ServeHTTP(deadlineWriter{w, deadline}, r)
	})
}

func isUpload(r *http.Request) bool {
	media, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")) // the handler refuses a malformed one
	return media == "multipart/form-data"
}

// deadlineWriter is a ResponseWriter that sets a deadline for each chunk.
type deadlineWriter struct {
	http.ResponseWriter
	deadline func() time.Time
}

func (w deadlineWriter) Write(b []byte) (written int, _ error) {
	for chunk := range slices.Chunk(b, writeChunk) {
		_ = http.NewResponseController(w).SetWriteDeadline(w.deadline())
		n, err := w.ResponseWriter.Write(chunk)
		written += n
		if err != nil {
			return written, err
		}
	}
	return written, nil
}

// Unwrap lets http.ResponseController reach the connection.
func (w deadlineWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
