package system

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/demo"
	"gongzhi/internal/cases"
	"gongzhi/internal/events"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/filetest"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

var shellBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")

// TestAHotlineFilesAReportAndReceivesItsResult runs the handbook's example as it is printed, with a
// subscription beside it.
func TestAHotlineFilesAReportAndReceivesItsResult(t *testing.T) {
	t.Parallel()
	receiver := released.NewReceiver(t)
	p := systemtest.Up(t, receiver.Settings(), t.TempDir(), "--demo")
	w, dir := systemtest.NewTown(p.URL, demo.Password), t.TempDir()
	issued := released.ConnectHotline(t, w, receiver)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "hotline.token"), []byte(issued.Token+"\n"), 0o600))

	page := filetest.Read(t, "../../docs/handbook/systems.md")
	example := strings.ReplaceAll(shellBlock.FindStringSubmatch(string(page))[1], "http://127.0.0.1:8080", p.URL)
	programs := systemtest.FolderWith(t, "gongzhi")
	hotline := systemtest.Launch(t, []string{"PATH=" + programs + ":" + os.Getenv("PATH")}, "/bin/sh", "-ec",
		"cd \"$0\"\n"+example, dir)
	var listed []string
	systemtest.Eventually(t, "the report is listed", systemtest.SettleLimit, func() bool {
		listed = regexp.MustCompile(`(?m)^(XW-BS-\S+) +RX-0001`).FindStringSubmatch(hotline.Out.String())
		return listed != nil
	})
	number := listed[1]
	w.Answer(t, "wg0101.gu", number, "grid", "solved", "已更换灯泡")
	w.Answer(t, "cy.ye", number, "callback", "satisfied", "")
	require.Zero(t, hotline.Ends(t), "%s", hotline.Out)
	moment := regexp.MustCompile(`\d{4}-\d\d-\d\d \d\d:\d\d`)
	printed := regexp.MustCompile("(?s)```text\n(.*?)```").FindStringSubmatch(string(page))[1]
	require.Contains(t, moment.ReplaceAllString(hotline.Out.String(), ""), moment.ReplaceAllString(printed, ""))
	var result struct {
		Case    record.Case
		Replies []cases.Reply
	}
	require.NoError(t, json.Unmarshal(filetest.Read(t, filepath.Join(dir, "result.json")), &result))
	require.Equal(t, "12345 热线", result.Case.InitiatorName)
	require.Equal(t, "已更换灯泡", result.Replies[0].Text)

	e := receiver.Next(t, issued.Secret)
	require.Equal(t, events.FeedEventData{
		Case:      number,
		Seq:       e.Data.Seq,
		Kind:      "xw-report",
		Reference: "RX-0001",
		State:     procedure.Completed,
	}, e.Data)
	require.NotRegexp(t, "gzs_|whsec_", p.Out.String()+hotline.Out.String())
}
