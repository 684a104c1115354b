package systemtest

import (
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Sample is what a scrape shows of one name: the labels that it has.
type Sample map[string]bool

var line = regexp.MustCompile(`^([a-zA-Z_:][a-zA-Z0-9_:]*)(?:\{(.*)\})? [^ ]+$`)

var labelName = regexp.MustCompile(`([a-zA-Z_][a-zA-Z0-9_]*)="`)

// Scrape asks a running program for its measures as Prometheus does.
func Scrape(t *testing.T, address string) map[string]Sample {
	t.Helper()
	names := map[string]Sample{}
	for text := range strings.Lines(Fetch(t, address, http.StatusOK)) {
		m := line.FindStringSubmatch(strings.TrimSpace(text))
		if m == nil {
			require.True(t, strings.HasPrefix(text, "#"), "%q", text)
			continue
		}
		if names[m[1]] == nil {
			names[m[1]] = Sample{}
		}
		for _, l := range labelName.FindAllStringSubmatch(m[2], -1) {
			names[m[1]][l[1]] = true
		}
	}

	return names
}

// AnyStatus makes [Fetch] accept every status.
const AnyStatus = 0

// Fetch returns the body at an address, and requires the status of the answer.
func Fetch(t *testing.T, address string, want int) string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	require.NoError(t, err)
	resp, err := http.DefaultClient.Do(r)
	require.NoError(t, err)
	defer func() { _ = resp.Body.Close() }()
	b, err := io.ReadAll(resp.Body)
	require.NoError(t, err)
	if want != AnyStatus {
		require.Equal(t, want, resp.StatusCode, "%s: %s", address, b)
	}
	return string(b)
}

// MeasuresAt matches the line in which a program announces the address of its metrics.
var MeasuresAt = regexp.MustCompile(`指标：(http://127\.0\.0\.1:\d+)/metrics`)
