package authtests

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

func TestMe_May(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	for login, want := range map[string]auth.MeRights{
		"operator":  {Operate: true},
		"office":    {KeepList: true},
		"street":    {Buy: true},
		"inspector": {},
		"clerk":     {},
	} {
		require.Equal(t, want, servertest.Read[auth.Me](t, w.As(login).Do(http.MethodGet, "/session", nil)).May, login)
	}
}
