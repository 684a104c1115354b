package sim

import (
	"archive/zip"
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// ExportedText returns the files of the archive that a person exports, or "" if he is refused.
func ExportedText(t *testing.T, c *Case, by *Actor, options Object) string {
	r := by.Post("/cases/"+c.Number+"/archive.zip", options)
	if r.Status == http.StatusForbidden {
		return ""
	}
	files, err := zip.NewReader(bytes.NewReader(r.Must().Body), int64(len(r.Body)))
	require.NoError(t, err)
	var all strings.Builder
	for _, f := range files.File {
		content, err := f.Open()
		require.NoError(t, err)
		_, err = io.Copy(&all, content)
		require.NoError(t, err)
	}
	return all.String()
}
