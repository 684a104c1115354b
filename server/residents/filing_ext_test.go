package residents_test

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/server/residents"
	"gongzhi/server/servertest"
)

// photo is a JPEG whose camera has written whose it is.
func photo(t *testing.T) []byte {
	var b bytes.Buffer
	require.NoError(t, jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 8, 8)), nil))
	return append([]byte("\xff\xd8\xff\xe1\x00\x10Exif\x00\x00WangFang"), b.Bytes()[2:]...)
}

func TestAReportIsFiledOnceAndNamesNobody(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.TakesReports()
	official := w.As("director") // whoever is signed in on that phone reports as a resident all the same

	first := servertest.Read[residents.PublicReceipt](t,
		official.Reports(servertest.LampKey, "xw-report", servertest.LampForm, photo(t)))
	require.Regexp(t, `^\d{16}$`, first.Code)
	require.Equal(t,
		first,
		servertest.Read[residents.PublicReceipt](t,
			w.Client().Reports(servertest.LampKey, "xw-report", servertest.LampForm, photo(t))),
	)

	servertest.RefusedWith(t,
		w.Client().Reports(servertest.LampKey, "xw-report",
			strings.Replace(servertest.LampForm, "3-1", "3-2", 1), photo(t)),
		409,
		"idempotency.conflict",
	)
	require.Len(t, w.Commands(), 1)
	for id, c := range w.Commands() {
		require.Equal(t, procedure.ResidentOf("0101"), c.Actor)
		require.NotContains(t, id+w.Kept(), servertest.LampKey, "who reads the record cannot make the code")
		require.NotContains(t, w.Kept(), first.Code)
		picture := w.File(c.Files[0])
		require.Equal(t, "照片1.jpg", picture.Name)
		require.NotContains(t, string(w.Blobs[picture.SHA256]), "WangFang")
		_, err := jpeg.Decode(bytes.NewReader(w.Blobs[picture.SHA256]))
		require.NoError(t, err)
	}
}

func TestWhatAResidentCannotFile(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.TakesReports()
	w.Defines("xw-simple", library.Template("simple"), true)
	var b bytes.Buffer
	require.NoError(t, png.Encode(&b, image.NewGray(image.Rect(0, 0, 1, 1))))
	huge := bytes.Clone(b.Bytes()) // it says that it is 5,000 by 5,000
	binary.BigEndian.PutUint64(huge[16:], 5000<<32|5000)
	binary.BigEndian.PutUint32(huge[29:], crc32.ChecksumIEEE(huge[12:29]))
	c, p := w.Client(), photo(t)
	servertest.RefusedWith(t, c.Reports(servertest.NewKey(), "xw-simple", `{"matter":"借","reason":"用"}`), 404,
		"procedure.not_found")
	servertest.RefusedWith(t,
		c.Reports(servertest.NewKey(), "xw-report", strings.Replace(servertest.LampForm, "0101", "XW-01", 1)),
		422,
		"case.blocked",
	)
	servertest.RefusedWith(t,
		c.Reports(servertest.NewKey(), "xw-report",
			`{"topic":"投诉单位或工作人员","what":"态度差","community":"0101","place":"大厅","share":true}`),
		422,
		"case.blocked",
	)
	servertest.RefusedWith(t, c.Reports(servertest.NewKey(), "xw-report", `[]`), 422, "form.malformed")
	servertest.RefusedWith(t, c.Reports(servertest.NewKey(), "xw-report", servertest.LampForm, []byte("<script>")), 422,
		"picture.unreadable")
	servertest.RefusedWith(t, c.Reports(servertest.NewKey(), "xw-report", servertest.LampForm, p[:len(p)-20]), 422,
		"picture.unreadable")
	servertest.RefusedWith(t, c.Reports(servertest.NewKey(), "xw-report", servertest.LampForm, huge), 422,
		"picture.large")
	servertest.RefusedWith(t, c.Reports(servertest.NewKey(), "xw-report", servertest.LampForm, p, p, p, p), 422,
		"picture.many")
	require.Empty(t, w.Commands())
	require.Equal(t, http.StatusOK,
		c.Reports(servertest.NewKey(), "xw-report", servertest.LampForm, p, p, b.Bytes()).Code)

	another := servertest.Object{"kind": "xw-report", "form": json.RawMessage(servertest.LampForm)}
	w.Hires("grid2", "示例-别处", "XW-02", procedure.GridWorker)
	servertest.RefusedWith(t, w.As("grid2").Do(http.MethodPost, "/cases", another), 422, "case.blocked")
	require.Equal(t, http.StatusCreated, w.As("director").Do(http.MethodPost, "/cases", another).Code)

	require.Len(t, servertest.Read[[]residents.PublicForm](t, c.Do(http.MethodGet, "/public/forms", nil)), 1)
	require.Equal(t,
		http.StatusOK,
		w.As("admin").Do(http.MethodPut, "/definitions/xw-report/retirement",
			servertest.Object{"revision": 1, "retired": true}).Code,
	)
	servertest.RefusedWith(t, c.Reports(servertest.NewKey(), "xw-report", servertest.LampForm), 409,
		"procedure.retired")
	require.Empty(t, servertest.Read[[]residents.PublicForm](t, c.Do(http.MethodGet, "/public/forms", nil)))
}

func TestAComplainerHasHisOwnNotice(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.TakesReports()
	form := servertest.Read[[]residents.PublicForm](t, w.Client().Do(http.MethodGet, "/public/forms", nil))[0]
	const readers = "所在社区、街道和承办单位可查看"
	require.Contains(t, form.Notice.Text, readers)
	require.NotContains(t, form.Complaint.Notice.Text, readers)
	require.Contains(t, form.Complaint.Notice.Text, "不经过所在的社区")
	require.Equal(t, []flow.Test{{Of: "topic", Is: []string{"投诉"}}}, form.Complaint.When)
}

func TestAnApplicantIsToldWhatIsPostedAndKept(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.TakesReports()
	d := library.Template("report")
	d.Template = ""
	d.Name = "低保申请"
	d.Retained = "档案保管期限表"
	d.Order = append([]flow.Line{{Name: "post", Show: &flow.Notice{Title: "公示", Text: "{place}"}}}, d.Order...)
	w.Defines("xw-own", d, true)
	forms := servertest.Read[[]residents.PublicForm](t, w.Client().Do(http.MethodGet, "/public/forms", nil))

	report, application := forms[0], forms[1]
	require.Equal(t, []bool{false, true}, []bool{report.Application, application.Application})
	require.NotContains(t, report.Notice.Text, "将予以公开")
	require.Contains(t, application.Notice.Text, "永久保存。如办理中需要公示，「"+d.Field("place").Title+"」将予以公开。")
	for _, text := range []string{report.Notice.Text, report.Complaint.Notice.Text, application.Notice.Text} {
		require.Contains(t, text, "监督和系统管理人员")
	}
}

func TestOneAddressHasToPause(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.TakesReports()
	c := w.Client()
	for range residents.MaxReports {
		require.Equal(t, http.StatusOK, c.Reports(servertest.NewKey(), "xw-report", servertest.LampForm).Code)
	}

	servertest.RefusedWith(t, c.Reports(servertest.NewKey(), "xw-report", servertest.LampForm), 429, "resident.paced")
	for range residents.MaxWrongCodes {
		servertest.RefusedWith(t, c.Do(http.MethodPost, "/public/cases/follow", servertest.Object{"code": "1"}), 404,
			"resident.code")
	}

	servertest.RefusedWith(t, c.Do(http.MethodPost, "/public/cases/follow", servertest.Object{"code": "1"}), 429,
		"resident.paced")
	w.Now = w.Now.Add(residents.ResidentPause)
	require.Equal(t, http.StatusOK, c.Reports(servertest.NewKey(), "xw-report", servertest.LampForm).Code)
}

func TestAResidentFollowsAndAnswers(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.CalledBack()
	c, code := w.Client(), residents.CodeOf(servertest.LampKey)
	typed := " " + code[:4] + "－" + code[4:8] + "　" + string(rune(code[8])-'0'+'０') + code[9:]
	page := c.Do(http.MethodPost, "/public/cases/follow", servertest.Object{"code": typed})
	require.Len(t, servertest.Read[residents.Followed](t, page).Asks, 2)
	require.Contains(t, page.Body.String(), "已经修好")
	require.NotContains(t, page.Body.String(), "内部的理由")
	require.NotContains(t, page.Body.String(), "示例-", "units, never persons")

	answer := func(task, answer, opinion string) *httptest.ResponseRecorder {
		return c.Do(http.MethodPost, "/public/cases/answer", servertest.Object{
			"code":    code,
			"task":    task,
			"answer":  answer,
			"opinion": opinion,
		})
	}
	servertest.RefusedWith(t, answer("t3", "explained", "不是他的"), 409, "resident.not_asked")
	servertest.RefusedWith(t, answer(w.TaskID, "satisfied", ""), 409, "resident.not_asked")
	servertest.RefusedWith(t, answer("t3", "unsolved", " "), 422, "opinion.required")
	require.Equal(t, http.StatusOK, answer("t3", "unsolved", "又灭了").Code)
	last := w.Sent[len(w.Sent)-1]
	require.Equal(t, procedure.ResidentOf("0101"), last.Actor)
	require.Equal(t, "又灭了", last.Opinion)

	w.OnSend = func(record.Command) error {
		return procedure.Conflictf("task.closed", "示例-叶运已先一步办理。")
	}
	require.NotContains(t,
		servertest.RefusedWith(t, answer("t3", "satisfied", ""), 409, "resident.not_asked").Detail, "叶运")
}

func TestAnOversizedReportIsRefusedAsItArrives(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.TakesReports()
	report := func(form string, size int) *httptest.ResponseRecorder {
		return w.Client().Reports(servertest.LampKey, "xw-report", form, append(photo(t), make([]byte, size)...))
	}
	servertest.RefusedWith(t, report(strings.Repeat(" ", 2<<20), 0), 413, "input.too_large")
	servertest.RefusedWith(t, report(servertest.LampForm, 6<<20), 422, "picture.large")
	servertest.RefusedWith(t, report(servertest.LampForm, 21<<20), 413, "file.too_large")
	require.Empty(t, w.Commands())
	require.Equal(t, 200, report(servertest.LampForm, 4<<20).Code)
}
