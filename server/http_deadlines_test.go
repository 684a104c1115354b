package server

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// stall sends request to a server on which a limit has a moment left, and returns the connection.
func stall(t *testing.T, limit time.Duration, request string, handler http.HandlerFunc) net.Conn {
	t.Helper()
	nearlyOver := func() time.Time { return time.Now().Add(50*time.Millisecond - limit) }
	server := httptest.NewServer(withDeadlines(nearlyOver, handler))
	t.Cleanup(server.Close)

	conn, err := net.Dial("tcp", server.Listener.Addr().String())
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	require.NoError(t, conn.SetDeadline(time.Now().Add(time.Minute)))

	_, err = io.WriteString(conn, request)
	require.NoError(t, err)
	return conn
}

func TestAClientThatStopsSendingIsAnsweredAndDisconnected(t *testing.T) {
	t.Parallel()
	const request = "POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 900\r\n\r\n{"
	for _, reads := range []bool{true, false} {
		conn := stall(t, bodyTimeout, request, func(w http.ResponseWriter, r *http.Request) {
			if reads {
				_, _ = io.ReadAll(r.Body)
			}
			w.WriteHeader(http.StatusBadRequest)
		})

		answer, err := io.ReadAll(conn)
		require.NoError(t, err)
		require.Contains(t, string(answer), "400 Bad Request")
	}
}

func TestADownloadThatNobodyTakesEnds(t *testing.T) {
	t.Parallel()
	ended := make(chan error, 1)
	stall(t, writeTimeout, "GET / HTTP/1.1\r\nHost: h\r\n\r\n", func(w http.ResponseWriter, _ *http.Request) {
		_, err := w.Write(make([]byte, 64<<20))
		ended <- err
	})

	require.ErrorIs(t, <-ended, os.ErrDeadlineExceeded)
}

// deadlineRecorder notes the distinct write deadlines of a response.
type deadlineRecorder struct {
	http.ResponseWriter
	deadlines map[time.Time]bool
}

func (r deadlineRecorder) SetWriteDeadline(at time.Time) error {
	r.deadlines[at] = true
	return nil
}

func TestASlowClientCannotProlongTheResponseToAnUpload(t *testing.T) {
	t.Parallel()
	var now time.Time
	passing := func() time.Time {
		now = now.Add(time.Minute)
		return now
	}
	handler := withDeadlines(passing, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write(make([]byte, 3*writeChunk))
	}))

	for media, want := range map[string]int{"application/json": 3, "Multipart/Form-Data; boundary=x": 1} {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", http.NoBody)
		r.Header.Set("Content-Type", media)
		w := deadlineRecorder{httptest.NewRecorder(), map[time.Time]bool{}}
		handler.ServeHTTP(w, r)
		require.Len(t, w.deadlines, want, media)
	}
}
