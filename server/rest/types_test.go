package rest

import (
	"io"
	"log/slog"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"
)

func TestOnlyAFailureOfTheFileIsLoggedAsAnError(t *testing.T) {
	t.Parallel()
	logged := func(client io.Writer, content io.Reader) string {
		var lines strings.Builder
		SendContent(t.Context(), slog.New(slog.NewTextHandler(&lines, nil)), client, content)
		return lines.String()
	}
	reader, gone := io.Pipe()
	require.NoError(t, reader.Close())

	require.Contains(t, logged(gone, strings.NewReader("whole")), "level=INFO")
	require.Contains(t, logged(io.Discard, iotest.ErrReader(io.ErrUnexpectedEOF)), "level=ERROR")
}
