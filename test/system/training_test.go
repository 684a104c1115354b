package system

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/system/systemtest"
)

func TestATrainingDistrictHasItsOwnStaffAndVirtualTime(t *testing.T) {
	t.Parallel()
	const password = demo.Password // not even the published password opens an entry without it
	dir := t.TempDir()
	p := systemtest.Up(t, nil, dir, "--demo", "--empty", "--now", "2026-03-02")
	systemtest.Eventually(t, "it says how to make the first account", systemtest.StartLimit, func() bool {
		return strings.Contains(p.Out.String(), p.URL+"/start#")
	})
	systemtest.Must(t, "unit", "add", "LH", "临河区", "district", "--data", dir)
	out, code := systemtest.Run(t, password+"\n", "user", "add", "boss", "示例-管", "--unit", "LH", "--data", dir)
	require.Zero(t, code, out)

	// The post begins on the district's day, which is earlier than the machine's.
	boss, err := systemtest.SignIn(p.URL, "boss", password)
	require.NoError(t, err)
	boss.Post(t, "/clock/jump", fields{"to": "2026-07-01T09:00:00+08:00"}, nil)
	code = p.Stop(t)
	require.Zero(t, code)

	// Without --empty the folder stays a training district.
	p = systemtest.Up(t, nil, dir, "--demo", "--past")
	boss, err = systemtest.SignIn(p.URL, "boss", password)
	require.NoError(t, err)
	var clock struct{ Now time.Time }
	boss.Get(t, "/clock", &clock)
	require.Equal(t, "2026-07-01", calendar.DateOf(clock.Now).String())
	var units []record.Unit
	boss.Get(t, "/units", &units)
	require.Len(t, units, 1)
	accounts := systemtest.Stranger(p.URL).Do(t, request{Method: "GET", Path: "/demo/accounts"})
	require.Equal(t, http.StatusNotFound, accounts.Status, "real people are not listed to strangers")
	requireNoDemoEntry(t, p.URL, "boss")
	export := boss.Do(t, request{Method: "GET", Path: "/cases.xlsx"})
	require.Contains(t, export.Header.Get("Content-Disposition"), url.QueryEscape("（演练）"))
	out, _ = systemtest.Run(t, "", "demo", "jump", "--url", p.URL)
	require.Contains(t, out, "培训环境请在页面顶部快进时间")
	p.Stop(t)
	require.Contains(t, p.Out.String(), "培训的时间是 2026-07-01")
	require.NotContains(t, p.Out.String(), demo.Password)
	require.NotContains(t, p.Out.String(), "/start#")

	out, code = systemtest.Run(t, "", "up", "--data", dir, "--listen", "127.0.0.1:0")
	require.NotZero(t, code)
	require.Contains(t, out, "gongzhi up --demo")
}

func TestATrainingDistrictBeginsNow(t *testing.T) {
	t.Parallel()
	before := calendar.DateOf(time.Now())
	p := systemtest.Up(t, nil, t.TempDir(), "--demo", "--empty")
	p.Stop(t)
	require.Regexp(t, "培训的时间是 ("+before.String()+"|"+calendar.DateOf(time.Now()).String()+")", p.Out.String())
}

func TestAJumpDeliversTheRemindersThatItMakesOutdated(t *testing.T) {
	t.Parallel()
	_, w := systemtest.Demonstration(t)
	number := w.File(t, "tjj.sun", admission.Kind, systemtest.Application("协助网点登记"))
	due := *w.Task(t, number, "formal-review", "office.qian").Due
	w.Jump(t, due.Add(-time.Hour))
	systemtest.Eventually(t, "the last day's reminder is recorded", systemtest.SettleLimit, func() bool {
		return slices.ContainsFunc(w.Events(t, number), func(e procedure.Event) bool {
			return strings.Contains(string(e.Data), `"rung":"due"`)
		})
	})
	w.Jump(t, due.Add(time.Hour))

	var messages record.Page[struct{ Kind string }]
	w.As(t, "office.qian").Get(t, "/me/messages", &messages)
	require.Contains(t, messages.Items, struct{ Kind string }{"due"})
}
