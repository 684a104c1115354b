package system

import (
	"bytes"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/archive"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

// TestPrivateFieldsAreEncryptedAndErased follows a complainer's telephone from the filing to the end of its
// retention period.
func TestPrivateFieldsAreEncryptedAndErased(t *testing.T) {
	t.Parallel()
	const phone, drafted, place = "13900000846", "13900000957", "西侧第九窗口"
	// The SMS gateway is given the number, and the demonstration's default for it is a file in the data folder.
	dir, env := t.TempDir(), []string{"GONGZHI_PRIVATE_DAYS=30", "GONGZHI_SMS_DIR=" + t.TempDir()}
	p, w := systemtest.StartDemo(t, env, dir)
	form := map[string]any{"topic": "投诉单位或工作人员", "what": "态度差", "community": "0101", "place": place, "phone": phone}
	r, err := systemtest.Stranger(p.URL).FileReport(t.Context(), "xw-report", form)
	require.NoError(t, err)
	form["phone"] = drafted
	w.As(t, "sq0101.tao").Post(t, "/drafts", map[string]any{"kind": "xw-report", "title": drafted, "form": form}, nil)
	reads := func(login, path string) string {
		got := w.As(t, login).Expect(t, http.StatusOK, request{Method: http.MethodGet, Path: path})
		return string(got.Body)
	}
	w.Answer(t, "cy.ye", r.Number, "dispatch", procedure.Answer("refuse"), "不属于受理范围")
	released.Ends(t, w, r.Number, procedure.Refused)
	require.Contains(t, reads("sq0101.tao", "/drafts"), drafted)
	require.Contains(t, reads("audit.dou", "/cases/"+r.Number), phone)
	require.Contains(t, reads("audit.dou", "/cases/"+r.Number), "投诉单位或工作人员："+place)

	exported := func(name string, black bool) string {
		file := w.As(t, "audit.dou").Post(t, "/cases/"+r.Number+"/archive.zip",
			map[string]any{"black_out": black}, nil).Body
		a, err := archive.Open(bytes.NewReader(file), int64(len(file)), "")
		require.NoError(t, err)
		return string(a.Texts[name])
	}
	require.Contains(t, exported("申请表.json", false), phone)
	require.Contains(t, exported(archive.Private, true), "phone\n")

	// The demo looks for expired data after each jump. The files are searched while it is stopped.
	restartAfter := func(days int, sentence string) {
		var d struct{ Case record.Case }
		w.As(t, "audit.dou").Get(t, "/cases/"+r.Number, &d)
		w.Jump(t, d.Case.ClosedAt.AddDate(0, 0, days))
		require.Contains(t, reads("audit.dou", "/cases/"+r.Number+"/retention"), sentence)
		p.StopCleanly(t)
		for _, secret := range []string{phone, drafted} {
			require.False(t, systemtest.InFolder(t, dir, secret), secret)
			require.NotContains(t, p.Out.String(), secret)
		}
		require.False(t, systemtest.InEngineFiles(t, dir, place), "the engine shows no title")
		require.True(t, systemtest.InFolder(t, dir, place), "the control: the search finds what is not private")
		p, w = systemtest.StartDemo(t, env, dir)
	}
	restartAfter(32, "后删除")
	require.Contains(t, reads("audit.dou", "/cases/"+r.Number), phone, "only announced")
	restartAfter(64, "已于")
	require.NotContains(t, reads("audit.dou", "/cases/"+r.Number), phone)
	require.Contains(t, exported(archive.Sensitive, false), "保密字段：保存期满，已于")
	require.NotContains(t, exported("目录.txt", true)+exported(archive.Sensitive, true), "保密字段：保存期满，已于")
	p.StopCleanly(t)
	systemtest.Must(t, "rebuild", "--data", dir)
	require.Contains(t, systemtest.Must(t, "verify", "all", "--data", dir), "记录完整")
}
