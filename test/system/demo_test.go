package system

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/demo"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// TestDemoPlaysTheSample: the player asserts every date and state of the worked example itself.
func TestDemoPlaysTheSample(t *testing.T) {
	t.Parallel()
	p, _ := systemtest.Demonstration(t)
	out, code := systemtest.Run(t, "", "demo", "admission", "--url", p.URL)
	require.Zero(t, code, "%s", out)
	require.Contains(t, out, "XW-ZR-2026-014")
	require.Contains(t, out, "2026-12-21")
	require.NotContains(t, out, "✗")
	// What has been played cannot be played again on the same folder: it says so instead of pretending.
	out, code = systemtest.Run(t, "", "demo", "admission", "--url", p.URL)
	require.NotZero(t, code)
	require.Contains(t, out, "演示时间已是")
}

// TestDemoPlayerNoticesWrongDates is the control of the test above: two days later other dates hold, and the
// player must say so.
func TestDemoPlayerNoticesWrongDates(t *testing.T) {
	t.Parallel()
	p, _ := systemtest.Demonstration(t, "--now", "2026-09-09T08:00:00+08:00")
	out, code := systemtest.Run(t, "", "demo", "admission", "--url", p.URL)
	require.NotZero(t, code, "%s", out)
	require.Contains(t, out, "错误：")

	// A speed at which the story's days run away between two requests makes a deadline come out otherwise,
	// or the story late.
	fast, _ := systemtest.Demonstration(t, "--speed", "1000000")
	out, code = systemtest.Run(t, "", "demo", "admission", "--url", fast.URL)
	require.NotZero(t, code, "%s", out)
}

// TestDemoPlaysAPurchase: from August on, because the intention is public thirty days before. Later it says how
// to begin earlier.
func TestDemoPlaysAPurchase(t *testing.T) {
	t.Parallel()
	p, _ := systemtest.Demonstration(t, "--now", demo.PurchaseFrom)
	diary := systemtest.Must(t, "demo", "procurement", "--url", p.URL)
	require.Contains(t, diary, "✓ 质疑答复以前不能签订合同：true")
	require.Contains(t, diary, "✓ 结果：服务已完成")
	out, code := systemtest.Run(t, "", "demo", "procurement", "--url", p.URL)
	require.NotZero(t, code)
	require.Contains(t, out, "--now "+demo.PurchaseFrom)
}

// TestDemoPlaysWhatIsWrittenAsData: 我要报事, a procedure of one's own, and every other template from its
// filing to its end.
func TestDemoPlaysWhatIsWrittenAsData(t *testing.T) {
	t.Parallel()
	p, w := systemtest.Demonstration(t)
	diary := systemtest.Must(t, "demo", "report", "--url", p.URL)
	require.Contains(t, diary, "✓ 全程时限（5 个工作日）：2026-11-27")
	require.Contains(t, diary, "✓ 仍按第 1 版办理的件数：1")
	require.Equal(t, 10, strings.Count(systemtest.Must(t, "demo", "library", "--url", p.URL), "✓ 结束状态：completed"))
	var registers json.RawMessage
	w.As(t, "sq0101.tao").Get(t, "/registers", &registers)
	for _, title := range []string{"驻区单位", "需求清单", "资源清单", "项目清单"} {
		require.Contains(t, string(registers), title)
	}
}

// TestDemoFlagsNeedDemo: virtual time exists in a demonstration only.
func TestDemoFlagsNeedDemo(t *testing.T) {
	t.Parallel()
	for _, flag := range []string{"--now=2026-09-07T09:00:00+08:00", "--speed=2", "--speed=1", "--empty"} {
		dir := filepath.Join(t.TempDir(), "data")
		out, code := systemtest.Run(t, "", "up", "--data", dir, "--listen", "127.0.0.1:0", flag)
		require.NotZero(t, code, flag)
		require.Contains(t, out, "只能与 --demo 一起使用", flag)
		require.NoDirExists(t, dir, "nothing is made before the flags are judged")
	}
	for flag, text := range map[string]string{
		"--speed=0":        "--speed 须在",
		"--now=tomorrow":   "--now 的格式应为",
		"--listen=nowhere": "--listen",
	} {
		out, code := systemtest.Run(t, "", "up", "--data", t.TempDir(), "--demo", flag)
		require.NotZero(t, code, flag)
		require.Contains(t, out, text, flag)
	}
}

// TestWithoutDemoNothingOfItWorks: no known password, no clock, no list of accounts; and a demonstration's
// folder is refused.
func TestWithoutDemoNothingOfItWorks(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	p := systemtest.Up(t, nil, dir)
	require.NotContains(t, p.Out.String(), demo.Password)
	nobody := systemtest.Stranger(p.URL)
	for _, login := range []string{"ops.bai", "admin.shui", "admin", "root"} {
		r := nobody.Do(t, request{
			Method: "POST",
			Path:   "/session",
			Body:   map[string]string{"login": login, "password": demo.Password},
		})
		require.Equal(t, http.StatusUnauthorized, r.Status, "%s", r)
		require.Equal(t, "login.failed", r.Refusal().Code)
	}
	require.Equal(t, http.StatusNotFound, nobody.Do(t, request{Method: "GET", Path: "/demo/accounts"}).Status)
	code := p.Stop(t)
	require.Zero(t, code)

	// The first administrator comes from the command line, with a password of a real one's strength.
	out, code := systemtest.Run(t, "", "unit", "add", "YT", "云汀市", "city", "--data", dir)
	require.Zero(t, code, out)
	out, code = systemtest.Run(t, "", "unit", "add", "XW", "星梧区", "district", "YT", "--data", dir)
	require.Zero(t, code, out)
	out, code = systemtest.Run(t, "short\n", "user", "add", "boss", "示例-管", "--unit", "XW", "--data", dir)
	require.NotZero(t, code)
	require.Contains(t, out, "密码至少 12 位")
	const secret = "Nine-Rivers-2026"
	out, code = systemtest.Run(t, secret+"\n", "user", "add", "boss", "示例-管", "--unit", "XW", "--data", dir)
	require.Zero(t, code, out)

	p = systemtest.Up(t, nil, dir)
	boss, err := systemtest.SignIn(p.URL, "boss", secret)
	require.NoError(t, err)
	requireNoDemoEntry(t, p.URL, "boss")
	r := boss.Do(t, request{Method: "POST", Path: "/clock/jump", Body: map[string]string{"to": "next"}})
	require.Equal(t, http.StatusNotFound, r.Status, "virtual time does not exist here: %s", r)
	var clock struct {
		Now     time.Time
		Virtual bool
	}
	boss.Get(t, "/clock", &clock)
	require.False(t, clock.Virtual)
	require.WithinDuration(t, time.Now(), clock.Now, time.Minute)
}

// requireNoDemoEntry requires that nobody gets a session of an existing account without its password.
func requireNoDemoEntry(t *testing.T, url, login string) {
	t.Helper()
	stranger := systemtest.Stranger(url)
	entry := stranger.Do(t, request{Method: "POST", Path: "/demo/session", Body: fields{"login": login}})
	require.Equal(t, http.StatusNotFound, entry.Status, "%s", entry)
	require.Equal(t, http.StatusUnauthorized, stranger.Do(t, request{Method: "GET", Path: "/session"}).Status)
}

func TestADemoLogsIntoItsFolder(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	p := systemtest.Launch(t, nil, "gongzhi", "up", "--demo", "--data", dir, "--listen", "127.0.0.1:0")
	p.Ready(t, "共治已启动").StopCleanly(t)

	require.Contains(t, string(filetest.Read(t, filepath.Join(dir, "gongzhi.log"))), "level=INFO")
	require.NotContains(t, p.Out.String(), "level=INFO")
}

// TestDemoFolderIsRefusedWithoutDemo: cases that lived in virtual time never become real ones.
func TestDemoFolderIsRefusedWithoutDemo(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	p := systemtest.Up(t, nil, dir, "--demo")
	code := p.Stop(t)
	require.Zero(t, code)
	out, code := systemtest.Run(t, "", "up", "--data", dir, "--listen", "127.0.0.1:0")
	require.NotZero(t, code)
	require.Contains(t, out, "为演示数据库")
	require.NotContains(t, out, "共治已启动")
}

// TestStopAndStartAgain: SIGTERM ends everything cleanly, also with an open stream and an open case, and
// the folder goes on.
func TestStopAndStartAgain(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	p := systemtest.Up(t, nil, dir, "--demo")
	w := systemtest.NewTown(p.URL, demo.Password)
	number := w.File(t, "tjj.sun", "admission", systemtest.Application("停机再启"))
	systemtest.Listen(t, w.As(t, "ops.bai"), "")

	second, code := systemtest.Run(t, "", "up", "--demo", "--data", dir, "--listen", "127.0.0.1:0")
	require.NotZero(t, code)
	require.Contains(t, second, "正被另一个进程使用")

	p.StopCleanly(t)

	again := systemtest.Up(t, nil, dir, "--demo")
	w = w.Moved(again.URL)
	require.Equal(t, number, w.Look(t, number).Case.Number, "sessions and cases are still there")
	w.Answer(t, "office.qian", number, "formal-review", "accept", "")
}
