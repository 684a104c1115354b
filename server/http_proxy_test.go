package server

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHTTPSBindsOnlyOurName(t *testing.T) {
	t.Parallel()
	h := http.Header{}
	secure(h, true)
	require.Equal(t, "max-age=31536000", h.Get("Strict-Transport-Security"))
}
