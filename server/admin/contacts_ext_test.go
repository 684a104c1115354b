package admin_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/notifyapi"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

func workplaceUser(w *servertest.World, account string) string {
	login, err := w.WorkplaceUser(w.T.Context(), account)
	require.NoError(w.T, err)
	return login
}

func TestAWorkplaceAccountCountsAsAReset(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	administrator := w.As("admin")
	put := func(user, body string) admin.UserContact {
		return servertest.Read[admin.UserContact](t, administrator.Do(http.MethodPut, "/users/"+user+"/contact", body))
	}
	controls := func() []record.Control {
		open, err := w.OpenControls(t.Context(), w.Now)
		require.NoError(t, err)
		return open
	}
	for body, code := range map[string]string{
		`{"phone":"0551-62345678"}`: "contact.phone",
		`{"mail":"a"}`:              "contact.mail",
		`{"workplace":"@all"}`:      "contact.workplace",
	} {
		servertest.RefusedWith(t, administrator.Do(http.MethodPut, "/users/clerk/contact", body), 422, code)
	}
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, "/users/stranger/contact", `{}`), 404, "user.not_found")
	require.Equal(t, record.Contact{Phone: "13800000001", Mail: "c@example.cn"},
		put("clerk", `{"phone":"+86 138-0000-0001","mail":"c@example.cn"}`).Contact)
	require.Empty(t, controls(), "an address signs nobody in")
	require.NotContains(t, w.Kept(), "13800000001")

	require.Equal(t, record.Contact{
		Phone:     "13800000001",
		Workplace: "Clerk",
	}, put("clerk", `{"workplace":"Clerk","mail":""}`).Contact)
	require.Equal(t, "clerk", workplaceUser(w, "CLERK"))
	require.Equal(t, record.ControlWorkplace, controls()[0].Kind)
	require.Equal(t, 1, w.Number("SELECT count(*) FROM outbox WHERE user_id = 'clerk' AND source LIKE 'reset.%'"))
	require.Equal(t, 1, w.Number("SELECT count(*) FROM deeds WHERE by_user = 'admin' AND what = '设置企业微信或钉钉账号'"))
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, "/users/street2/contact", `{"workplace":"clerk"}`), 409,
		"workplace.taken")

	former := w.As("clerk")
	put("clerk", `{"workplace":"Other"}`)
	require.Equal(t, 401, former.Do(http.MethodGet, "/session", nil).Code)
	require.Empty(t, workplaceUser(w, "clerk"))

	for _, want := range []int{2, 0} { // waiting does not end the control; only the first sign-in starts it again
		w.After((record.ControlDays + 1) * 24 * time.Hour)
		require.Empty(t, controls())
		require.NoError(t,
			w.RecordWorkplaceSignIn(record.WithAuditActor(t.Context(), record.AuditActor{At: w.Now}), "clerk"))
		require.Len(t, controls(), want)
	}
}

func TestTheWorkplaceAccountOfAnOfficerWaitsForAnother(t *testing.T) {
	t.Parallel()
	for _, user := range []string{"operator", "admin"} {
		w := servertest.New(t)
		got := servertest.Read[admin.UserContact](t, w.As("admin").Do(http.MethodPut, "/users/"+user+"/contact",
			`{"workplace":"Officer","phone":"13800000001"}`))
		require.Equal(t, admin.UserContact{Contact: record.Contact{Phone: "13800000001"}, Waits: true}, got)
		require.Empty(t, workplaceUser(w, "officer"))
		auditor := w.As("auditor")
		waiting := servertest.Read[[]opsapi.ProposalView](t, auditor.Do(http.MethodGet, "/remedies", nil))
		require.Equal(t, 200,
			auditor.Do(http.MethodPost, "/remedies/"+waiting[0].ID+"/confirm", `{"reason":"已核实"}`).Code)
		require.Equal(t, user, workplaceUser(w, "officer"))
	}
}

func TestImportedContactsAreUsedWithoutOptingIn(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.App.Admin.Channels = []notify.Channel{notify.Mail}
	administrator := w.As("admin")
	why := func() string {
		items := servertest.Read[admin.Setup](t, administrator.Do(http.MethodGet, "/setup?district=XW", nil)).Items
		for _, p := range items[slices.IndexFunc(items, func(i admin.SetupItem) bool {
			return i.Key == "channels"
		})].Unreached {
			if p.User == "clerk" {
				return p.Why
			}
		}
		return ""
	}
	require.Equal(t, "未填写邮箱", why())

	file := "单位,姓名,账号,岗位,邮箱,钉钉账号\n"
	for _, login := range []string{"clerk", "operator"} {
		u, _, err := w.Store.UserByLogin(t.Context(), login)
		require.NoError(t, err)
		file += "槐荫社区," + u.Name + "," + login + ",," + login + "@example.cn,w-" + login + "\n"
	}
	seen := servertest.Read[admin.StaffReport](t, administrator.Brings("/staff/check", file))
	require.Contains(t, seen.Contacts[1].Note, "复核")
	servertest.Read[admin.StaffReport](t, administrator.Brings("/staff", file, "fingerprint", seen.Fingerprint))
	require.Equal(t, []string{"clerk", ""}, []string{workplaceUser(w, "w-clerk"), workplaceUser(w, "w-operator")})
	require.Equal(t, 1, w.Number("SELECT count(*) FROM proposals WHERE request LIKE '%w-operator%'"))
	require.Equal(t, 1,
		w.Number("SELECT count(*) FROM account_controls WHERE user_id = 'clerk' AND kind = 'workplace'"))
	require.Empty(t, why())

	clerk, own := w.As("clerk"), notifyapi.ChoiceInput{Channels: []notify.Channel{}, From: "21:00", To: "08:00"}
	require.False(t, servertest.Read[notifyapi.ChoiceView](t, clerk.Do(http.MethodPut, "/me/notify", own)).Follow,
		"as a client of an earlier release means it")
	require.Contains(t, why(), "仅保留站内消息")
	own.Follow = true
	require.Equal(t, "clerk@example.cn",
		servertest.Read[notifyapi.ChoiceView](t, clerk.Do(http.MethodPut, "/me/notify", own)).Contact.Mail)
	require.Empty(t, why())

	servertest.RefusedWith(t,
		administrator.Do(http.MethodPut, "/notify/channels",
			`{"routes":[{"kind":"received","workplace":true,"mail":false,"sms":"never"}]}`),
		422,
		"notify.route",
	)
	servertest.Read[notifyapi.ChannelPlan](t, administrator.Do(http.MethodPut, "/notify/channels",
		`{"routes":[{"kind":"opened","workplace":true,"mail":false,"sms":"never"}]}`))
	require.Contains(t, why(), "本区尚未为新待办")
}
