package notifyapi_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/notifyapi"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

func TestMessages(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.StockMessages()
	c := w.As("member")
	require.Equal(t, 1, servertest.Read[auth.Me](t, c.Do(http.MethodGet, "/session", nil)).Counts.Messages)
	require.Equal(t, 1, servertest.Read[record.Counts](t, c.Do(http.MethodGet, "/tasks/counts", nil)).Messages)
	page := servertest.Read[record.Page[notifyapi.MessageView]](t,
		c.Do(http.MethodGet, "/me/messages?unread=true", nil))
	require.Len(t, page.Items, 1)
	at := page.Items[0].At
	require.True(t, w.Now.Equal(at))
	require.Equal(t, notifyapi.MessageView{
		ID:        servertest.InPlatform,
		Kind:      notify.Urged,
		KindTitle: "催办",
		Case:      "XW-ZR-2026-014",
		Task:      "XW-ZR-2026-014.7",
		Subject:   "催办：摸底登记",
		Text:      "示例-李四，示例-钱二请您尽快办理 XW-ZR-2026-014「摸底登记」的「会审」。",
		At:        at,
		Unread:    true,
	}, page.Items[0])
	require.Empty(t,
		servertest.Read[record.Page[notifyapi.MessageView]](t,
			w.As("colleague").Do(http.MethodGet, "/me/messages", nil)).Items,
		"another's messages are not shown",
	)

	for range 2 {
		require.Equal(t, 204, c.Keyed("", http.MethodPost, "/me/messages/"+servertest.InPlatform+"/read", nil).Code,
			"without a key, and as often as one likes")
	}
	require.Zero(t, servertest.Read[record.Counts](t, c.Do(http.MethodGet, "/tasks/counts", nil)).Messages)
	page = servertest.Read[record.Page[notifyapi.MessageView]](t, c.Do(http.MethodGet, "/me/messages", nil))
	require.False(t, page.Items[0].Unread)
	require.True(t, w.Now.Equal(*page.Items[0].ReadAt))
	// that is not read here
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/me/messages/"+servertest.OverRobot+"/read", nil), 404,
		"message.not_found")
}

// TestMessagesLive: a new message changes the numbers of whoever it is for, and of nobody else.
func TestMessagesLive(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	mine, other := w.Listen("member", ""), w.Listen("colleague", "")
	for _, l := range []*servertest.Listener{mine, other} {
		require.Equal(t, ": ok", l.First())
	}
	w.Urged("member", "XW-ZR-2026-014", "one")
	require.Contains(t, mine.Next().Data, `"messages":1`)
	w.Urged("colleague", "XW-ZR-2026-014", "two")
	require.Contains(t, other.Next().Data, `"messages":1`, "the first it hears is of its own")
}

func TestCaseDeliveries(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.StockMessages()

	list := servertest.Read[record.Page[notifyapi.DeliveryView]](t,
		w.As("operator").Do(http.MethodGet, "/cases/XW-ZR-2026-014/deliveries", nil)).Items
	require.Len(t, list, 2)
	require.Equal(t, "站内", list[0].ChannelTitle)
	require.NotNil(t, list[0].SentAt)
	require.Equal(t, notify.Failed, list[1].State)
	require.Equal(t, "机器人拒收（关键词不符）", list[1].Reason)
	require.Equal(t, 9, list[1].Attempts)

	newest := servertest.Read[record.Page[notifyapi.DeliveryView]](t,
		w.As("clerk").Do(http.MethodGet, "/cases/XW-ZR-2026-014/deliveries?newest=true&limit=1", nil)).Items
	require.Equal(t, list[1].ID, newest[0].ID)

	n := "/cases/XW-ZR-2026-014/deliveries/"
	servertest.RefusedWith(t, w.As("operator").Do(http.MethodPost, n+servertest.InPlatform+"/retry", nil), 409,
		"delivery.not_failed")
	require.Equal(t, 204, w.As("operator").Do(http.MethodPost, n+servertest.OverRobot+"/retry", nil).Code)
	list = servertest.Read[record.Page[notifyapi.DeliveryView]](t,
		w.As("operator").Do(http.MethodGet, "/cases/XW-ZR-2026-014/deliveries", nil)).Items
	require.Equal(t, notify.Queued, list[1].State)
}

func TestChoice(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("member")
	v := servertest.Read[notifyapi.ChoiceView](t, c.Do(http.MethodGet, "/me/notify", nil))
	require.Equal(t, []notifyapi.ChannelView{
		{Channel: notify.Workplace, Title: "企业微信或钉钉", Why: "企业微信或钉钉渠道未配置"},
		{Channel: notify.Mail, Title: "邮件", Ready: true},
		{Channel: notify.Webhook, Title: "机器人", Ready: true},
		{Channel: notify.SMS, Title: "短信", Why: "短信渠道未配置"},
	}, v.Available)
	require.True(t, v.Quiet)
	require.Empty(t, v.Channels)

	put := func(body string) *notifyapi.ChoiceView {
		t.Helper()
		r := c.Do(http.MethodPut, "/me/notify", body)
		require.Equal(t, 200, r.Code, r.Body.String())
		require.NotContains(t, r.Body.String(), "秘密")
		v := servertest.Read[notifyapi.ChoiceView](t, r)
		return &v
	}
	same := `,"quiet":false,"from":"21:00","to":"08:00","digest":true}`
	robot := `{"channels":["webhook"],"url":"https://robot.example/send","form":"dingtalk"`
	require.True(t, put(robot+`,"secret":"秘密"`+same).HasSecret)
	require.True(t, put(robot+same).HasSecret, "a secret that is left out stays")
	kept, err := w.NotifyChoice(t.Context(), "member")
	require.NoError(t, err)
	require.Equal(t, "秘密", kept.Secret)
	require.False(t, put(robot+`,"secret":""`+same).HasSecret)
	require.NoError(t, w.EncryptWith(t.Context(), [32]byte{2})) // the key of another installation
	v = servertest.Read[notifyapi.ChoiceView](t, c.Do(http.MethodGet, "/me/notify", nil))
	require.True(t, v.Lost, "what cannot be read any more is said to be lost")
	require.False(t, v.HasSecret)
	require.False(t, put(robot+`,"secret":"秘密"`+same).Lost)
	require.Zero(t, w.Rows("onces"), "an answer that holds the address of a robot is not kept for repetitions")
	for body, code := range map[string]string{
		`{"channels":["sms"],"phone":"13800000000"` + same:                            "notify.unconfigured",
		`{"channels":["mail"]` + same:                                                 notify.CodeChoice,
		`{"channels":["webhook"],"url":"https://evil.example/","form":"wecom"` + same: notify.CodeChoice,
		`{"channels":["mail"],"address":"li@example.cn\r\nBcc: x@example.cn"` + same:  "input.invalid",
		`{"channels":["fax"]` + same:                                                  "input.invalid",
		`{"channels":[],"quiet":true,"from":"21:00","to":"25:00","digest":false}`:     notify.CodeChoice,
		`{"channels":["mail"],"address":"示例 <li@example.cn>"` + same:                  notify.CodeChoice,
	} {
		r := c.Do(http.MethodPut, "/me/notify", body)
		require.GreaterOrEqual(t, r.Code, 400, body)
		require.Equal(t, code, servertest.Read[rest.Problem](t, r).Code, body)
	}
}

// TestRobotTrial: whoever has set up a robot can try it, and reads on the same page what it refuses.
func TestRobotTrial(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("member")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/me/notify/trial", nil), 409, "notify.no_robot")
	w.Chooses("member", notify.Webhook)
	require.Equal(t, notifyapi.RobotTrial{Sent: true},
		servertest.Read[notifyapi.RobotTrial](t, c.Do(http.MethodPost, "/me/notify/trial", nil)))
	require.Len(t, w.Robot.Took, 1)
	require.Equal(t, "秘密", w.Robot.Took[0].Choice.Secret, "as it was saved")
	require.Empty(t, servertest.Read[notifyapi.ChoiceView](t, c.Do(http.MethodGet, "/me/notify", nil)).Refusal)

	w.Robot.Refuses = "关键词不符"
	require.Equal(t, notifyapi.RobotTrial{Reason: "关键词不符"},
		servertest.Read[notifyapi.RobotTrial](t, c.Do(http.MethodPost, "/me/notify/trial", nil)))
	require.Equal(t, "关键词不符", servertest.Read[notifyapi.ChoiceView](t, c.Do(http.MethodGet, "/me/notify", nil)).Refusal)
}

func TestTemplateRoutes(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("admin")
	list := servertest.Read[notifyapi.TemplateList](t, c.Do(http.MethodGet, "/notify/templates", nil))
	require.Len(t, list.Items, len(notify.Kinds()))
	require.NotEmpty(t, list.Fields)
	n := "/notify/templates/urged"
	servertest.RefusedWith(t, c.Do(http.MethodPut, n, `{"subject":"x","text":"{{.Password}}"}`), 422,
		notify.CodeTemplate)
	servertest.RefusedWith(t,
		c.Do(http.MethodPost, n+"/preview", `{"subject":"x","text":"{{range 1000000000}}{{end}}"}`),
		422,
		notify.CodeTemplate,
	)
	require.Zero(t, w.Rows("notify_templates"))
	words := `{"subject":"催办：{{.Title}}","text":"{{.Name}}，请办理。\n谢谢。"}`
	p := servertest.Read[notifyapi.TemplatePreview](t, c.Do(http.MethodPost, n+"/preview", words))
	require.Len(t, p.Samples, 3)
	marked := p.Samples[2]
	require.Contains(t, marked.Text, "<img src=x onerror=alert(1)>")
	require.Contains(t, marked.HTML, "&lt;img src=x onerror=alert(1)&gt;")
	require.NotContains(t, marked.HTML, "<img")
	require.Equal(t, 1, strings.Count(marked.Markdown, "]("))
	require.Zero(t, w.Rows("notify_templates"), "a preview writes nothing")
	require.Nil(t, list.Items[0].At, "nobody has changed it")
	v := servertest.Read[notifyapi.TemplateView](t, c.Do(http.MethodPut, n, words))
	require.True(t, v.Changed)
	require.Equal(t, "示例-陈十", v.ByName)
	require.True(t, w.Now.Equal(*v.At))
	require.NotZero(t, w.Rows("onces"), "the control of TestChoice: other answers are kept")
	require.Equal(t, "{{.Name}}，请办理。\n谢谢。",
		servertest.Read[notifyapi.TemplateView](t, c.Do(http.MethodGet, n, nil)).Text)
	require.Equal(t, notify.Default(notify.Urged).Text, v.Default.Text)
	require.Equal(t, 422, c.Do(http.MethodGet, "/notify/templates/nothing", nil).Code)

	// What is refused is said at its field.
	for field, body := range map[string]string{
		"subject": `{"subject":"{{.Name","text":"x"}`,
		"text":    `{"subject":"x","text":"{{call .Name}}"}`,
	} {
		for _, call := range [][2]string{{http.MethodPut, n}, {http.MethodPost, n + "/preview"}} {
			p := servertest.RefusedWith(t, c.Do(call[0], call[1], body), 422, notify.CodeTemplate)
			require.Len(t, p.Errors, 1)
			require.Equal(t, field, p.Errors[0].Path)
			require.Equal(t, p.Detail, p.Errors[0].Message)
		}
	}

	// The words of the program again: nothing is changed any more, and it is known who has put them back.
	own, err := json.Marshal(v.Default)
	require.NoError(t, err)
	v = servertest.Read[notifyapi.TemplateView](t, c.Do(http.MethodPut, n, string(own)))
	require.False(t, v.Changed)
	require.Equal(t, v.Default.Text, v.Text)
	require.Equal(t, "示例-陈十", v.ByName)
}

func TestNotifyHealth(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.StockMessages()
	h := servertest.Read[notifyapi.NotifyHealth](t, w.As("operator").Do(http.MethodGet, "/notify/health", nil))
	require.Equal(t, 1, h.Failed)
	require.Equal(t, "短信渠道未配置", h.Channels[3].Why)
}
