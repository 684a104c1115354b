package rest

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/gin-gonic/gin"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
)

// readUpload sends plain fields and parts with file names to an operation that takes a file, a list of files,
// a boolean and a text.
func readUpload(t *testing.T, fields map[string]string, parts ...apiclient.File) (*multipart.Form, error) {
	t.Helper()
	file := &huma.Schema{Type: huma.TypeString, Format: "binary"}
	form := &huma.Schema{Properties: map[string]*huma.Schema{
		"file":   file,
		"papers": {Type: huma.TypeArray, Items: file},
		"accept": {Type: huma.TypeBoolean},
		"why":    {Type: huma.TypeString},
	}}
	content := map[string]*huma.MediaType{"multipart/form-data": {Schema: form}}

	body := apiclient.Multipart(fields, parts...)
	g, _ := gin.CreateTestContext(httptest.NewRecorder())
	g.Request = httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", bytes.NewReader(body.Data))
	g.Request.Header.Set("Content-Type", body.Type)
	t.Cleanup(func() { DropUpload(g) })

	_, err := ReadBody(g, &huma.Operation{RequestBody: &huma.RequestBody{Content: content}}, time.Time{})
	return g.Request.MultipartForm, err
}

// blob returns a part as a browser sends it for a Blob in a FormData.
func blob(field, content string) apiclient.File {
	return apiclient.File{Field: field, Name: "blob", Content: []byte(content)}
}

func TestATextFieldWithAFileNameIsReadAsText(t *testing.T) {
	t.Parallel()
	form, err := readUpload(t, nil,
		blob("accept", "true"), blob("file", "a"), blob("why", "一\r\n二"), blob("papers", "b"), blob("unknown", "c"))
	require.NoError(t, err)

	require.Equal(t, map[string][]string{"accept": {"true"}, "why": {"一\n二"}}, form.Value)
	require.Len(t, form.File, 3)
	for _, name := range []string{"file", "papers", "unknown"} {
		require.Len(t, form.File[name], 1, name)
	}
}

func TestAPlainFieldTakesPrecedenceOverOneWithAFileName(t *testing.T) {
	t.Parallel()
	form, err := readUpload(t, map[string]string{"why": "plain"}, blob("why", "named"))
	require.NoError(t, err)
	require.Equal(t, []string{"plain"}, form.Value["why"])
}

func TestTextFieldsWithFileNamesCountTowardTheLimit(t *testing.T) {
	t.Parallel()
	half := strings.Repeat("a", maxFields/2)
	_, err := readUpload(t, map[string]string{"accept": half}, blob("why", half))
	require.NoError(t, err)

	_, err = readUpload(t, map[string]string{"accept": half}, blob("why", half+"a"))
	require.ErrorIs(t, err, errFieldsTooLarge)
}
