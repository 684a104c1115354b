package rest

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/gin-gonic/gin"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
)

func TestOversizedFormHoldsNoFile(t *testing.T) {
	t.Parallel()
	const limit = 1 << 20
	for files, held := range map[int]int{2: 2, 3: 0} {
		file := apiclient.File{Field: "files", Name: "a.txt", Content: make([]byte, limit/2)}
		body := apiclient.Multipart(map[string]string{"price": "5"}, slices.Repeat([]apiclient.File{file}, files)...)
		g, _ := gin.CreateTestContext(httptest.NewRecorder())
		g.Request = httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", bytes.NewReader(body.Data))
		g.Request.Header.Set("Content-Type", body.Type)
		form, err := ReadForm(g, time.Time{}, limit)
		require.Equal(t, held == 0, err != nil)
		require.Len(t, form.Files, held)
		require.Equal(t, "5", form.Get("price"))
	}
}

func TestTheTextsOfFormsAreNormalised(t *testing.T) {
	t.Parallel()
	fields := apiclient.Multipart(map[string]string{"text": "一\r\n二\r三", "who": "\u200b"}, apiclient.File{
		Field:   "file",
		Name:    "a.txt",
		Content: []byte("\r\n"),
	})
	request := func(kind, body string) *http.Request {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", strings.NewReader(body))
		r.Header.Set("Content-Type", kind)
		return r
	}
	want := url.Values{"text": {"一\n二\n三"}, "who": {""}}

	encoded := url.Values{"text": {"一\r\n二\r三"}, "who": {"\u200b"}}.Encode()
	page, err := readForm(request("application/x-www-form-urlencoded", encoded))
	require.NoError(t, err)
	require.Equal(t, want, page.Values)

	page, err = readForm(request(fields.Type, string(fields.Data)))
	require.NoError(t, err)
	require.Equal(t, want, page.Values)
	require.Equal(t, "\r\n", string(page.Files[0].Content))

	upload := request(fields.Type, string(fields.Data))
	require.NoError(t, parseUpload(upload, &huma.Schema{}))
	require.Equal(t, want, url.Values(upload.MultipartForm.Value))
	file, err := upload.MultipartForm.File["file"][0].Open()
	require.NoError(t, err)
	content, err := Upload(huma.FormFile{File: file}, MaxFile)
	require.NoError(t, err)
	require.Equal(t, "\r\n", string(content))
}
