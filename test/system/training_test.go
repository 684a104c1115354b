package system

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

func TestATrainingDistrictHasItsOwnStaffAndVirtualTime(t *testing.T) {
	t.Parallel()
	const password = "Nine-Rivers-2026"
	dir := t.TempDir()
	p := up(t, nil, dir, "--demo", "--empty", "--now", "2026-03-02")
	eventually(t, "it says how to make the first account", startLimit, func() bool {
		return strings.Contains(p.out.String(), p.url+"/start#")
	})
	must(t, "unit", "add", "LH", "临河区", "district", "--data", dir)
	out, code := runs(t, password+"\n", "user", "add", "boss", "示例-管", "--unit", "LH", "--data", dir)
	require.Zero(t, code, out)

	// The post begins on the district's day, which is earlier than the machine's.
	boss, err := signIn(p.url, "boss", password)
	require.NoError(t, err)
	boss.post(t, "/clock/jump", fields{"to": "2026-07-01T09:00:00+08:00"}, nil)
	code = p.stop(t)
	require.Zero(t, code)

	// Without --empty the folder stays a training district.
	p = up(t, nil, dir, "--demo", "--past")
	boss, err = signIn(p.url, "boss", password)
	require.NoError(t, err)
	var clock struct{ Now time.Time }
	boss.get(t, "/clock", &clock)
	require.Equal(t, "2026-07-01", calendar.DateOf(clock.Now).String())
	var units []record.Unit
	boss.get(t, "/units", &units)
	require.Len(t, units, 1)
	accounts := stranger(p.url).do(t, request{Method: "GET", Path: "/demo/accounts"})
	require.Equal(t, http.StatusNotFound, accounts.Status, "real people are not listed to strangers")
	out, _ = runs(t, "", "demo", "jump", "--url", p.url)
	require.Contains(t, out, "培训环境请在页面顶部快进时间")
	p.stop(t)
	require.Contains(t, p.out.String(), "培训的时间是 2026-07-01")
	require.NotContains(t, p.out.String(), demo.Password)
	require.NotContains(t, p.out.String(), "/start#")

	out, code = runs(t, "", "up", "--data", dir, "--listen", "127.0.0.1:0")
	require.NotZero(t, code)
	require.Contains(t, out, "gongzhi up --demo")
}

func TestATrainingDistrictBeginsNow(t *testing.T) {
	t.Parallel()
	before := calendar.DateOf(time.Now())
	p := up(t, nil, t.TempDir(), "--demo", "--empty")
	p.stop(t)
	require.Regexp(t, "培训的时间是 ("+before.String()+"|"+calendar.DateOf(time.Now()).String()+")", p.out.String())
}

func TestAJumpDeliversTheRemindersThatItMakesOutdated(t *testing.T) {
	t.Parallel()
	_, w := demonstration(t)
	number := w.file(t, "tjj.sun", admission.Kind, application("协助网点登记"))
	due := *w.task(t, number, "formal-review", "office.qian").Due
	w.jump(t, due.Add(-time.Hour))
	eventually(t, "the last day's reminder is recorded", settleLimit, func() bool {
		return slices.ContainsFunc(w.events(t, number), func(e procedure.Event) bool {
			return strings.Contains(string(e.Data), `"rung":"due"`)
		})
	})
	w.jump(t, due.Add(time.Hour))

	var messages record.Page[struct{ Kind string }]
	w.as(t, "office.qian").get(t, "/me/messages", &messages)
	require.Contains(t, messages.Items, struct{ Kind string }{"due"})
}
