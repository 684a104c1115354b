package admin_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

func TestOperatorListsWhomRemindersDoNotReach(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	read := func() admin.UnreachedList {
		return servertest.Read[admin.UnreachedList](t, w.As("operator").Do(http.MethodGet, "/notify/unreached", nil))
	}
	reasons := func() map[string]string {
		return slicex.Index(read().People, func(p admin.Unreached) (string, string) { return p.User, p.Why })
	}
	require.Contains(t, reasons(), "clerk", "no channel is configured")

	w.App.Admin.Channels = []notify.Channel{notify.Mail}
	servertest.Read[admin.UserContact](t,
		w.As("admin").Do(http.MethodPut, "/users/clerk/contact", `{"mail":"clerk@example.cn"}`))
	require.NotContains(t, reasons(), "clerk")
	require.Equal(t, "未填写邮箱", reasons()["member"])

	vacant := procedure.Holder{Unit: "XW-CZ", Role: procedure.StreetCashier}
	number := w.FileCase(servertest.SampleCase())
	w.Tells(vacant, number, "first")
	w.Tells(vacant, number, "second")
	w.Tells(procedure.Holder{Unit: "HC", UnitName: "邻区", Role: procedure.StreetCashier}, number, "third")
	posts := slicex.Index(read().Posts, func(p notify.VacantAddressee) (string, int) { return p.Name, p.Messages })
	require.Equal(t, map[string]int{"区财政局的" + vacant.PostTitle(): 2}, posts)
}
