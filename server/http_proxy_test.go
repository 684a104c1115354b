package server

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/rest"
)

func TestHTTPSBindsOnlyOurName(t *testing.T) {
	t.Parallel()
	h := http.Header{}
	setSecurityHeaders(h, rest.Site{}, true)
	require.Equal(t, "max-age=31536000", h.Get("Strict-Transport-Security"))
}
