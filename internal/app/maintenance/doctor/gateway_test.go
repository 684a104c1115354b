package doctor

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/platform/outbound"
	"gongzhi/server/rest"
)

func TestDoctorTriesTheGateway(t *testing.T) {
	t.Parallel()
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Content-Security-Policy", "frame-ancestors https://portal.example.cn")
		switch r.URL.Path {
		case "/good/healthz", "/strict/healthz":
		case "/good/api/v1/session/post", "/denies/api/v1/session/post":
			if r.Method == http.MethodPost && r.URL.Query().Get(rest.MethodParameter) == http.MethodPut &&
				r.Header.Get(rest.MethodOverride) == "" {
				w.WriteHeader(http.StatusUnauthorized)
			}
		case "/denies/healthz":
			w.Header().Set("X-Frame-Options", "SAMEORIGIN")
		default:
			http.NotFound(w, r)
		}
	}))

	t.Cleanup(gateway.Close)
	for _, c := range []struct {
		base, frames, says string
		level              Level
	}{
		{"/good", "", "打得开", OK},
		{"/strict", "", rest.MethodParameter, Warning},
		{"/other", "", "没有把 /other/healthz 转给本系统", Warning},
		{"/denies", "https://portal.example.cn", "不允许门户嵌入", Warning},
		{"/good", "https://new.example.cn", "不允许门户嵌入", Warning},
		{"/good", "https://portal.example.cn", "没有用 https", Warning},
	} {
		site, err := rest.ReadSite(gateway.URL+c.base, c.frames)
		require.NoError(t, err)
		f := tryGateway(t.Context(), site, outbound.Proxy{}, false)
		require.Contains(t, f.Text, c.says)
		require.Equal(t, c.level, f.Level)
	}

	require.Contains(t,
		tryGateway(t.Context(), rest.Site{
			Origin: "https://" + gateway.Listener.Addr().String(),
		}, outbound.Proxy{}, false).Advice,
		"GONGZHI_TRUSTED_PROXIES",
	)
	require.Len(t,
		(&examination{Diagnosis: Diagnosis{Config: config.Config{PublicURL: gateway.URL}}}).gatewayChecks(), 1)
	require.Empty(t, new(examination).gatewayChecks(), "without a public URL")
}
