package system

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	webhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/demo"
	"gongzhi/internal/events"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// TestAHotlineFilesAReportAndReceivesItsResult runs the handbook's example as it is printed, with a subscription beside it.
func TestAHotlineFilesAReportAndReceivesItsResult(t *testing.T) {
	t.Parallel()
	type push struct {
		header http.Header
		body   []byte
	}
	pushes := make(chan push, 10)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // a part fails the signature
		pushes <- push{r.Header, body}
	}))
	t.Cleanup(receiver.Close)
	p := up(t, []string{"GONGZHI_WEBHOOK_HOSTS=" + receiver.URL + ",127.0.0.1/32"}, t.TempDir(), "--demo")
	w, dir := newTown(p.url, demo.Password), t.TempDir()

	w.as(t, "admin.shui").post(t, "/service-accounts", map[string]any{"code": "hotline", "name": "12345 热线", "unit": "XW-CY", "responsible": "cy.ye",
		"scopes": []string{record.ScopeStart}, "kinds": []string{"xw-report"}}, nil)
	var issued struct{ Token, Secret string }
	w.as(t, "cy.ye").post(t, "/service-accounts/hotline/tokens", map[string]any{}, &issued)
	w.as(t, "cy.ye").post(t, "/service-accounts/hotline/subscriptions", map[string]any{"url": receiver.URL, "types": []string{"case.closed"}}, &issued)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "hotline.token"), []byte(issued.Token+"\n"), 0o600))

	page, err := os.ReadFile("../../docs/handbook/systems-api.md")
	require.NoError(t, err)
	example := strings.ReplaceAll(shellBlock.FindStringSubmatch(string(page))[1], "http://127.0.0.1:8080", p.url)
	hotline := launch(t, []string{"PATH=" + binaries + ":" + os.Getenv("PATH")}, "/bin/sh", "-ec", "cd \"$0\"\n"+example, dir)
	var listed []string
	eventually(t, "the report is listed", settleLimit, func() bool {
		listed = regexp.MustCompile(`(?m)^(XW-BS-\S+) +RX-0001`).FindStringSubmatch(hotline.out.String())
		return listed != nil
	})
	number := listed[1]
	w.answer(t, "wg0101.gu", number, "grid", "solved", "已更换灯泡")
	w.answer(t, "cy.ye", number, "callback", "satisfied", "")
	require.Zero(t, hotline.ends(t), "%s", hotline.out)
	moment := regexp.MustCompile(`\d{4}-\d\d-\d\d \d\d:\d\d`)
	printed := regexp.MustCompile("(?s)```text\n(.*?)```").FindStringSubmatch(string(page))[1]
	require.Contains(t, moment.ReplaceAllString(hotline.out.String(), ""), moment.ReplaceAllString(printed, ""))
	var result struct {
		Case    record.Case
		Replies []cases.Reply
	}
	raw, err := os.ReadFile(filepath.Join(dir, "result.json"))
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(raw, &result))
	require.Equal(t, "12345 热线", result.Case.InitiatorName)
	require.Equal(t, "已更换灯泡", result.Replies[0].Text)

	select {
	case got := <-pushes:
		verifier, err := webhooks.NewWebhook(issued.Secret)
		require.NoError(t, err)
		require.NoError(t, verifier.Verify(got.body, got.header))
		var e events.FeedEvent
		require.NoError(t, json.Unmarshal(got.body, &e))
		require.Equal(t, events.FeedEventData{Case: number, Seq: e.Data.Seq, Kind: "xw-report", Reference: "RX-0001", State: procedure.Completed}, e.Data)
	case <-time.After(settleLimit):
		t.Fatal("no event was pushed")
	}
	require.NotRegexp(t, "gzs_|whsec_", p.out.String()+hotline.out.String())
}
