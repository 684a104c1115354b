package rest

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/gin-gonic/gin"
	"github.com/stretchr/testify/require"
)

func TestOversizedFormHoldsNoFile(t *testing.T) {
	t.Parallel()
	const limit = 1 << 20
	for files, held := range map[int]int{2: 2, 3: 0} {
		var body bytes.Buffer
		w := multipart.NewWriter(&body)
		require.NoError(t, w.WriteField("price", "5"))
		for range files {
			part, err := w.CreateFormFile("files", "a.txt")
			require.NoError(t, err)
			_, err = part.Write(make([]byte, limit/2))
			require.NoError(t, err)
		}
		require.NoError(t, w.Close())
		g, _ := gin.CreateTestContext(httptest.NewRecorder())
		g.Request = httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", &body)
		g.Request.Header.Set("Content-Type", w.FormDataContentType())
		form, err := ReadForm(g, time.Time{}, limit)
		require.Equal(t, held == 0, err != nil)
		require.Len(t, form.Files, held)
		require.Equal(t, "5", form.Get("price"))
	}
}
