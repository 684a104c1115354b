package rest

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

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
