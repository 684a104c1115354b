package notify_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func at(t *testing.T, text string) time.Time {
	t.Helper()
	moment, err := time.ParseInLocation("2006-01-02 15:04", text, calendar.Zone)
	require.NoError(t, err)
	return moment
}

func TestHold(t *testing.T) {
	t.Parallel()
	usual := notify.DefaultQuietHours()
	texted := usual
	texted.Channels = []notify.Channel{notify.SMS}
	never := usual

	never.Quiet = false
	noon := usual
	noon.From, noon.To = "12:00", "14:00"
	for name, test := range map[string]struct {
		choice    notify.Choice
		kind      notify.Kind
		channel   notify.Channel
		now, want string
	}{
		"by day": {
			choice:  usual,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-07 10:00",
			want:    "2026-09-07 10:00",
		},
		"at night": {
			choice:  usual,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-07 22:00",
			want:    "2026-09-08 08:00",
		},
		"after midnight": {
			choice:  usual,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-08 03:00",
			want:    "2026-09-08 08:00",
		},
		"the first quiet minute": {
			choice:  usual,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-07 21:00",
			want:    "2026-09-08 08:00",
		},
		"the minute before": {
			choice:  usual,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-07 20:59",
			want:    "2026-09-07 20:59",
		},
		"the first minute of the morning": {
			choice:  usual,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-08 08:00",
			want:    "2026-09-08 08:00",
		},
		"a red card does not wait": {
			choice:  usual,
			kind:    notify.Red,
			channel: notify.Mail,
			now:     "2026-09-08 00:00",
			want:    "2026-09-08 00:00",
		},
		"nor does what goes to a superior": {
			choice:  texted,
			kind:    notify.Escalated,
			channel: notify.SMS,
			now:     "2026-09-08 00:00",
			want:    "2026-09-08 00:00",
		},
		"but the district's SMS does": {
			choice:  notify.DefaultChoice(),
			kind:    notify.Red,
			channel: notify.SMS,
			now:     "2026-09-08 00:00",
			want:    "2026-09-08 08:00",
		},
		"in the platform": {
			choice:  usual,
			kind:    notify.Early,
			channel: notify.InApp,
			now:     "2026-09-08 00:00",
			want:    "2026-09-08 00:00",
		},
		"without quiet hours": {
			choice:  never,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-08 03:00",
			want:    "2026-09-08 03:00",
		},
		"the start of noon": {
			choice:  noon,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-08 12:00",
			want:    "2026-09-08 14:00",
		},
		"after noon": {
			choice:  noon,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-08 14:01",
			want:    "2026-09-08 14:01",
		},
		"a reset does not wait": {
			choice:  usual,
			kind:    notify.Reset,
			channel: notify.Mail,
			now:     "2026-09-08 03:00",
			want:    "2026-09-08 03:00",
		},
		"to a supplier": {
			choice:  usual,
			kind:    notify.ToExternal,
			channel: notify.SMS,
			now:     "2026-09-08 03:00",
			want:    "2026-09-08 03:00",
		},
		"over noon": {
			choice:  noon,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-08 12:30",
			want:    "2026-09-08 14:00",
		},
		"at night, quiet at noon": {
			choice:  noon,
			kind:    notify.Urged,
			channel: notify.Mail,
			now:     "2026-09-08 03:00",
			want:    "2026-09-08 03:00",
		},
	} {
		got := test.choice.EarliestSendTime(notify.Message{Kind: test.kind}, test.channel, at(t, test.now))
		require.Equal(t, at(t, test.want), got.In(calendar.Zone), name)
	}

	night := at(t, "2026-09-07 22:00")
	require.Equal(t,
		night,
		notify.DefaultChoice().EarliestSendTime(notify.Message{Kind: notify.Opened, Emergency: true},
			notify.SMS, night),
	)
}

func TestCheckChoice(t *testing.T) {
	t.Parallel()
	good := notify.DefaultQuietHours()
	good.Channels = notify.ExternalChannels()
	good.Address = "li@example.cn"
	good.Phone = "13800000000"
	good.URL = "https://qyapi.example.cn/send?key=1"
	good.Form = notify.WeCom
	good.Workplace = "LiSi"
	require.NoError(t, good.Check())
	require.NoError(t, notify.DefaultQuietHours().Check())

	for name, spoil := range map[string]func(*notify.Choice){
		"邮件地址":     func(c *notify.Choice) { c.Address = "示例 <li@example.cn>" },
		"未填写地址":    func(c *notify.Choice) { c.Address = "" },
		"免打扰时段":    func(c *notify.Choice) { c.From = "25:00" },
		"手机号":      func(c *notify.Choice) { c.Phone = "13800000000\nBcc" },
		"机器人地址":    func(c *notify.Choice) { c.URL = "ftp://example.cn" },
		"不带账号":     func(c *notify.Choice) { c.URL = "https://a:b@example.cn" },
		"不支持机器人种类": func(c *notify.Choice) { c.Form = "slack" },
		"不支持渠道":    func(c *notify.Choice) { c.Channels = []notify.Channel{"fax"} },
		"须有签名密钥":   func(c *notify.Choice) { c.Form = notify.Plain },
	} {
		bad := good
		spoil(&bad)
		require.ErrorContains(t, bad.Check(), name)
	}
}

func TestSettle(t *testing.T) {
	t.Parallel()
	now := at(t, "2026-09-07 10:00")
	began := now
	delivery := notify.Delivery{
		ID:       "d",
		Kind:     notify.Urged,
		Attempts: 1,
		Began:    &began,
		Held:     now,
		Choice:   notify.DefaultQuietHours(),
	}

	require.Equal(t, notify.Sent,
		notify.Settle(delivery, notify.Retries.Judge(delivery.History(), nil, now), now).State)

	var gaps []time.Duration
	for delivery.Attempts = 1; delivery.Attempts <= 12; delivery.Attempts++ {
		r := notify.Settle(delivery, notify.Retries.Judge(delivery.History(), errors.New("连接失败"), now), now)
		require.Equal(t, notify.Queued, r.State)
		require.Equal(t, "连接失败", r.Reason)
		gaps = append(gaps, r.Next.Sub(now))
	}
	require.Equal(t, []time.Duration{
		10 * time.Second,
		20 * time.Second,
		40 * time.Second,
		80 * time.Second,
		160 * time.Second,
		320 * time.Second,
		640 * time.Second,
		1280 * time.Second,
		30 * time.Minute,
		30 * time.Minute,
		30 * time.Minute,
		30 * time.Minute,
	}, gaps)

	delivery.Attempts = 40
	r := notify.Settle(delivery,
		notify.Retries.Judge(delivery.History(), errors.New("连接失败"), now.Add(23*time.Hour)), now)
	require.Equal(t, notify.Queued, r.State, "the last one within a day")
	r = notify.Settle(delivery,
		notify.Retries.Judge(delivery.History(), errors.New("连接失败"), now.Add(23*time.Hour+31*time.Minute)), now)
	require.Equal(t, notify.Failed, r.State, "given up after a day")

	delivery.Attempts = 1
	require.Equal(t,
		notify.Failed,
		notify.Settle(delivery,
			notify.Retries.Judge(delivery.History(), &retry.PermanentError{Reason: "拒收"}, now), now).State,
		"no repetition helps",
	)
	r = notify.Settle(delivery, notify.Retries.Judge(delivery.History(), &retry.Postponed{Reason: "连接失败"}, now), now)
	require.Equal(t, notify.Queued, r.State)
	require.Zero(t, r.Attempts, "it was not tried")

	night := at(t, "2026-09-07 21:10")
	r = notify.Settle(delivery, notify.Retries.Judge(delivery.History(), errors.New("连接失败"), now), night)
	require.Equal(t, at(t, "2026-09-08 08:00"), r.Held.In(calendar.Zone), "a repetition keeps the quiet hours")
	delivery.Kind = notify.Red
	require.Equal(t, now,
		notify.Settle(delivery, notify.Retries.Judge(delivery.History(), errors.New("连接失败"), now), night).Held)
}

func TestTemplates(t *testing.T) {
	t.Parallel()
	for _, k := range notify.Kinds() {
		require.NotEmpty(t, k.Title())
		words, err := notify.Default(k).Parse()
		require.NoError(t, err, k)
		for _, f := range notify.Samples(k) {
			l, err := words.Render(f)
			require.NoError(t, err)
			require.NotContains(t, l.Subject+l.Text, "<no value>")
			require.NotContains(t, l.Text, "（）")
		}
	}

	good := notify.Template{
		Kind:    notify.Urged,
		Subject: "催办：{{.Title}}",
		Text:    "{{.Name}}，{{if and .Day (ne .Day \"\")}}{{.Day}}{{else}}尽快{{end}}",
	}

	_, err := good.Parse()
	require.NoError(t, err)
	for bad, why := range map[string]string{
		"{{.Name":         "正文语法有误：{{ 未以 }} 结束。",
		"{{.Name}":        "{{ 未以 }} 结束",
		"{{.Password}}":   "正文无法生成：字段「Password」不存在。",
		"{{Name}}":        "无法识别「Name」；字段名前须加点号",
		"{{if .Name}}x":   "缺少 {{end}}",
		"x{{end}}":        "存在多余的 {{end}}",
		"{{}}":            "{{ }} 中的内容为空",
		"{{len .Silent}}": "「len」不可用于此处",
		"{{range .Items}}{{.Name.X}}{{end}}x{{.Name.X}}": "字段「X」不存在",
		"{{$y}}":                                "未定义「$y」",
		"{{.Name .Name}}":                       "无法识别该语法",
		"{{range 1000000000}}{{end}}x":          "range 只能用于",
		"{{printf \"%1000000000d\" 1}}":         "不能使用函数 printf",
		"{{call .Name}}":                        "不能使用函数 call",
		"{{define \"a\"}}{{end}}x":              "不得定义其他模板",
		"{{template \"正文\" .}}":                 "不能使用",
		"{{$x := .Name}}{{$x}}":                 "不能定义变量",
		"{{with .For}}{{.}}{{end}}":             "代入示例数据后为空",
		"{{.Name | html}}":                      "不能使用函数 html",
		"{{block \"b\" .}}x{{end}}":             "不得定义其他模板",
		"   ":                                   "正文未填写",
		strings.Repeat("长", 4001):               "最多",
		"{{if (index .Items 7)}}a{{end}}":       "不能使用函数 index",
		"{{range .Items}}{{break}}{{end}}{{.}}": "不能使用",
	} {
		_, err := notify.Template{Kind: notify.Urged, Subject: "x", Text: bad}.Parse()
		var refusal *procedure.Error
		require.ErrorAs(t, err, &refusal, bad)
		require.Equal(t, notify.CodeTemplate, refusal.Code, bad)
		require.Contains(t, refusal.Message, why, bad)
		require.NotContains(t, refusal.Message, "notify.", "nothing of our own code is shown")
		var part *notify.PartError
		require.ErrorAs(t, err, &part, bad)
		require.Equal(t, notify.TextPart, part.Part, bad)

		_, err = notify.Template{Kind: notify.Urged, Subject: bad, Text: "x"}.Parse()
		require.ErrorAs(t, err, &part, bad)
		require.Equal(t, notify.SubjectPart, part.Part, "the same words in the subject are refused there: %s", bad)
	}
}

// TestMarkup: a name with markup stays text, and no line end of it reaches a header.
func TestMarkup(t *testing.T) {
	t.Parallel()
	words, err := notify.Default(notify.Urged).Parse()
	require.NoError(t, err)

	l, err := words.Render(notify.Fields{
		Name:  "<script>alert(1)</script>",
		Case:  "XW-ZR-2026-014",
		From:  "a&b\"'",
		Task:  "会审",
		Title: "[点我](https://evil.example)\r\nBcc: x@y.z\u2028<b>粗</b>",
	})
	require.NoError(t, err)
	require.NotContains(t, l.Subject, "\n")
	require.NotContains(t, l.Subject, "\r")
	require.NotContains(t, l.Subject, "\u2028")

	html := l.HTML("https://gongzhi.example/cases/XW-ZR-2026-014")
	require.NotContains(t, html, "<script")
	require.NotContains(t, html, "<b>")
	require.Contains(t, html, "&lt;script&gt;alert(1)&lt;/script&gt;")
	require.Contains(t, html, `<a href="https://gongzhi.example/cases/XW-ZR-2026-014">`)

	markdown := l.Markdown("https://gongzhi.example/cases/XW-ZR-2026-014")
	require.NotContains(t, markdown, "](https://evil.example)")
	require.NotContains(t, markdown, "<script")
	require.Equal(t, 1, strings.Count(markdown, "]("), "the only link is ours")
	require.Contains(t, l.PlainText(""), "<script>alert(1)</script>", "the control: in plain text it is just text")
}

func TestOnlyALinkToACaseSaysThatItOpensOne(t *testing.T) {
	t.Parallel()
	for link, text := range map[string]string{
		"https://gongzhi.example/cases/XW-ZR-2026-014": "打开办件",
		"https://gongzhi.example/ops/7":                "查看详情",
	} {
		require.Contains(t, notify.Letter{}.HTML(link), ">"+text+"</a>")
		require.Contains(t, notify.Letter{}.Markdown(link), "["+text+"]("+link+")")
	}
}

func TestOf(t *testing.T) {
	t.Parallel()
	office := procedure.Holder{Unit: "XW-SG", UnitName: "准入办", Role: procedure.AdmissionOffice}
	above := procedure.Holder{Unit: "XW-ZF", UnitName: "区政府办", Role: procedure.GovernmentOffice}
	by := procedure.Actor{User: "sun", Name: "示例-孙一", Unit: "XW-TJ"}
	task := record.Task{ID: "XW-ZR-2026-014.4", Title: "会审", Day: "2026-09-28", Holder: office}
	kase := record.Case{
		Number:        "XW-ZR-2026-014",
		Title:         "摸底登记",
		Kind:          "admission",
		Unit:          "XW-TJ",
		Initiator:     "sun",
		InitiatorName: "示例-孙一",
		State:         procedure.Completed,
	}
	for _, test := range []struct {
		kind    procedure.EventType
		payload any
		want    notify.Kind
		to      procedure.Holder
	}{
		{
			kind:    procedure.TaskOpened,
			payload: procedure.Opened{Task: task.ID, Holder: office},
			want:    notify.Opened,
			to:      office,
		},
		{
			kind:    procedure.TaskMoved,
			payload: procedure.Moved{Task: task.ID, Holder: office},
			want:    notify.Moved,
			to:      office,
		},
		{kind: procedure.TaskReopened, payload: procedure.Tasked{Task: task.ID}, want: notify.Reopened, to: office},
		{kind: procedure.TaskUrged, payload: procedure.Urged{Task: task.ID}, want: notify.Urged, to: office},
		{
			kind:    procedure.TaskReminded,
			payload: procedure.Reminded{Task: task.ID, Rung: procedure.RungEarly},
			want:    notify.Early,
			to:      office,
		},
		{
			kind:    procedure.TaskReminded,
			payload: procedure.Reminded{Task: task.ID, Rung: procedure.RungYellow},
			want:    notify.Yellow,
			to:      office,
		},
		{
			kind:    procedure.TaskReminded,
			payload: procedure.Reminded{Task: task.ID, Rung: procedure.RungDue},
			want:    notify.Due,
			to:      office,
		},
		{
			kind:    procedure.TaskReminded,
			payload: procedure.Reminded{Task: task.ID, Rung: procedure.RungRed},
			want:    notify.Red,
			to:      office,
		},
		{
			kind:    procedure.TaskReminded,
			payload: procedure.Reminded{Task: task.ID, Rung: procedure.RungEscalate, To: &above},
			want:    notify.Escalated,
			to:      above,
		},
		{kind: procedure.CaseCopied, payload: procedure.Copied{Copy: "c", To: above}, want: notify.Copied, to: above},
		{
			kind:    procedure.CaseClosed,
			payload: procedure.Closed{},
			want:    notify.Closed,
			to:      procedure.Holder{Unit: "XW-TJ", User: "sun", UserName: "示例-孙一"},
		},
	} {
		require.True(t, notify.CausesMessage(test.kind))
		e := procedure.NewEvent(test.kind, time.Now(), by, "", test.payload)
		e.Case = kase.Number
		e.Seq = 9
		e.Note = "机密意见"

		m, err := notify.MessageOf(e, kase, func(id string) (record.Task, error) {
			require.Equal(t, task.ID, id)
			return task, nil
		})
		require.NoError(t, err)
		require.Equal(t, test.want, m.Kind)
		require.Equal(t, test.to, m.To)
		require.Equal(t, "XW-ZR-2026-014.9", m.Source)

		if test.want == notify.Escalated {
			require.Equal(t, "准入办", m.Who)
		}
		words, err := notify.Default(m.Kind).Parse()
		require.NoError(t, err)
		l, err := words.Render(notify.FieldsOf(m, notify.Person{Name: "示例-李四"}))
		require.NoError(t, err)
		require.NotContains(t, l.Text, "机密", "no opinions")
		require.Contains(t, l.Text, kase.Number)
	}
	require.False(t, notify.CausesMessage(procedure.TaskAnswered))

	// A period in hours ends within a day, and the message says when.
	for due, want := range map[time.Time]string{
		time.Date(2026, 9, 28, 12, 0, 0, 0, calendar.Zone): "将于 2026年9月28日（周一） 12:00 到期",
		time.Date(2026, 9, 29, 0, 0, 0, 0, calendar.Zone):  "将于 2026年9月28日（周一） 到期",
	} {
		e := procedure.NewEvent(procedure.TaskReminded, time.Now(), by, "", procedure.Reminded{
			Task: task.ID,
			Rung: procedure.RungYellow,
		})
		m, err := notify.MessageOf(e, kase, func(string) (record.Task, error) {
			hourly := task
			hourly.Due = &due
			return hourly, nil
		})
		require.NoError(t, err)
		words, err := notify.Default(m.Kind).Parse()
		require.NoError(t, err)
		l, err := words.Render(notify.FieldsOf(m, notify.Person{Name: "示例-李四"}))
		require.NoError(t, err)
		require.Contains(t, l.Text, want)
	}
}

func TestIDs(t *testing.T) {
	t.Parallel()
	id := notify.DeliveryID("XW-ZR-2026-014.9", "li", notify.Mail)
	require.Equal(t, id, notify.DeliveryID("XW-ZR-2026-014.9", "li", notify.Mail))
	require.NotEqual(t, id, notify.DeliveryID("XW-ZR-2026-014.9", "li", notify.InApp))
	require.NotEqual(t, id, notify.DeliveryID("XW-ZR-2026-014.9", "wang", notify.Mail))
	require.Regexp(t, "^[a-z2-7]{26}$", id)
}

func TestWhichKindsArePersonalAndWhichHaveATemplate(t *testing.T) {
	t.Parallel()
	require.ElementsMatch(t, []notify.Kind{
		notify.Daily, notify.Weekly, notify.Incident,
	}, slicex.Filter(notify.Kinds(), notify.Kind.Personal))
	require.Empty(t, slicex.Filter([]notify.Kind{
		notify.Received, notify.Progress, notify.Trial, notify.ToExternal,
	}, notify.Kind.Known))
}

func TestTheTemplateOfAListIsTriedWithItems(t *testing.T) {
	t.Parallel()
	for _, k := range []notify.Kind{notify.Daily, notify.Weekly, notify.Digest, notify.TermEnds} {
		_, err := notify.Template{Kind: k, Subject: "x", Text: "x{{range .Items}}{{.Amount}}{{end}}"}.Parse()
		require.ErrorContains(t, err, "字段「Amount」不存在", k)
	}
}

func TestATemplateHasAtMost4000Characters(t *testing.T) {
	t.Parallel()
	template := notify.Template{Kind: notify.Opened, Subject: "新待办", Text: strings.Repeat("字", 4000)}
	_, err := template.Parse()
	require.NoError(t, err)

	template.Text += "字"
	_, err = template.Parse()
	require.ErrorContains(t, err, "最多 4000 字")
}

func TestASubjectIsOneLine(t *testing.T) {
	t.Parallel()
	for _, lineEnd := range []string{"\r\n", "\u2028", "\u2029"} {
		m := notify.Message{Kind: notify.Opened, Title: "上" + lineEnd + "下"}
		require.Equal(t, "新待办：上 下", render(t, m, "李四").Subject)
	}
}

func TestATemplateIsTriedWithMarkupInNames(t *testing.T) {
	t.Parallel()
	hasMarkup := func(f notify.Fields) bool { return strings.Contains(f.Name, "<") && strings.Contains(f.Title, "](") }
	require.True(t, slices.ContainsFunc(notify.Samples(notify.Opened), hasMarkup))
}

func TestInAppMessagesNeedNoChoiceAndNoSetUp(t *testing.T) {
	t.Parallel()
	require.True(t, notify.Choice{}.Wants(notify.InApp))
	require.True(t, notify.Tick{}.IsConfigured(notify.InApp))
}
