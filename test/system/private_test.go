package system

import (
	"bytes"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/archive"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// inFolder searches every file of a data folder: both databases, their logs and the attachments.
func inFolder(t *testing.T, dir, text string) (found bool) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(path)
		found = found || bytes.Contains(content, []byte(text))
		return err
	}))
	return found
}

// TestPrivateFieldsAreEncryptedAndErased follows a complainer's telephone from the filing to the end of its
// retention period.
func TestPrivateFieldsAreEncryptedAndErased(t *testing.T) {
	t.Parallel()
	const phone, drafted, place = "13900000846", "13900000957", "西侧第九窗口"
	// The SMS gateway is given the number, and the demonstration's default for it is a file in the data folder.
	dir, env := t.TempDir(), []string{"GONGZHI_PRIVATE_DAYS=30", "GONGZHI_SMS_DIR=" + t.TempDir()}
	p, w := startDemo(t, env, dir)
	form := map[string]any{"topic": "投诉单位或工作人员", "what": "态度差", "community": "0101", "place": place, "phone": phone}
	r, err := stranger(p.url).FileReport(t.Context(), "xw-report", form)
	require.NoError(t, err)
	form["phone"] = drafted
	w.as(t, "sq0101.tao").post(t, "/drafts", map[string]any{"kind": "xw-report", "title": drafted, "form": form}, nil)
	reads := func(login, path string) string {
		got := w.as(t, login).expect(t, http.StatusOK, request{Method: http.MethodGet, Path: path})
		return string(got.Body)
	}
	w.answer(t, "cy.ye", r.Number, "dispatch", procedure.Answer("refuse"), "不属于受理范围")
	w.ends(t, r.Number, procedure.Refused)
	require.Contains(t, reads("sq0101.tao", "/drafts"), drafted)
	require.Contains(t, reads("audit.dou", "/cases/"+r.Number), phone)
	require.Contains(t, reads("audit.dou", "/cases/"+r.Number), "投诉单位或工作人员："+place)

	exported := func(name string, black bool) string {
		file := w.as(t, "audit.dou").post(t, "/cases/"+r.Number+"/archive.zip",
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
		w.as(t, "audit.dou").get(t, "/cases/"+r.Number, &d)
		w.jump(t, d.Case.ClosedAt.AddDate(0, 0, days))
		require.Contains(t, reads("audit.dou", "/cases/"+r.Number+"/retention"), sentence)
		p.stopCleanly(t)
		for _, secret := range []string{phone, drafted} {
			require.False(t, inFolder(t, dir, secret), secret)
			require.NotContains(t, p.out.String(), secret)
		}
		require.False(t, contains(t, dir, place), "the engine has no title")
		require.True(t, inFolder(t, dir, place), "the control: the search finds what is not private")
		p, w = startDemo(t, env, dir)
	}
	restartAfter(32, "后删除")
	require.Contains(t, reads("audit.dou", "/cases/"+r.Number), phone, "only announced")
	restartAfter(64, "已于")
	require.NotContains(t, reads("audit.dou", "/cases/"+r.Number), phone)
	require.Contains(t, exported("目录.txt", false), "保密字段：保存期满，已于")
	p.stopCleanly(t)
	must(t, "rebuild", "--data", dir)
	require.Contains(t, must(t, "verify", "all", "--data", dir), "记录完整")
}
