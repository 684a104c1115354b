package server

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

const (
	lampForm = `{"topic":"路灯、楼道灯不亮","what":"不亮","community":"0101","place":"3-1 楼"}`
	lampKey  = "key-of-the-resident-1"
)

func (c *client) reports(key, kind, form string, pictures ...[]byte) *httptest.ResponseRecorder {
	c.t.Helper()
	var b bytes.Buffer
	m := multipart.NewWriter(&b)
	require.NoError(c.t, m.WriteField("kind", kind))
	require.NoError(c.t, m.WriteField("form", form))
	for _, picture := range pictures {
		part, err := m.CreateFormFile("pictures", "王芳的手机.jpg")
		require.NoError(c.t, err)
		_, err = part.Write(picture)
		require.NoError(c.t, err)
	}
	require.NoError(c.t, m.Close())
	return c.keyed(key, http.MethodPost, "/public/cases", b.Bytes(), "Content-Type", m.FormDataContentType())
}

func (w *world) takesReports() { w.defines("xw-report", flow.Template("report"), true) }

// calledBack is a report that waits for the call back, after the grid has handed it up and the community has solved it.
func (w *world) calledBack() {
	w.takesReports()
	number := read[PublicReceipt](w.t, w.client().reports(lampKey, "xw-report", lampForm)).Number
	kase := w.cases[number]
	kase.Version = 1
	w.cases[number] = kase
	kind := flow.Template("report").Procedure()
	for _, t := range []record.Task{
		{ID: "t1", Stage: "grid", State: record.TaskDone, Answer: "up", Opinion: "内部的理由", ActorName: "示例-顾网"},
		{ID: "t2", Stage: "local", State: record.TaskDone, Answer: "solved", Opinion: "已经修好", ActorName: "示例-郑八"},
		{ID: "t3", Stage: "callback", State: record.TaskOpen},
	} {
		stage, _ := kind.Stage(t.Stage)
		t.Case, t.Options, t.ClosedAt, t.Holder.UnitName = number, stage.Options, &w.now, "槐荫社区"
		w.tasks = append(w.tasks, t)
	}
}

func residentSamples() map[string]sample {
	code := `{"code":"` + codeOf(lampKey) + `"`
	return map[string]sample{
		"publicForms":      {path: "/public/forms"},
		"filePublicly":     {path: "/public/cases", prepare: (*world).takesReports, roll: map[string]string{"kind": "xw-report", "form": lampForm}},
		"followCase":       {path: "/public/cases/follow", prepare: (*world).calledBack, body: code + `}`},
		"answerAsResident": {path: "/public/cases/answer", prepare: (*world).calledBack, body: code + `,"task":"t3","answer":"satisfied"}`},
	}
}

// photo is a JPEG whose camera has written whose it is.
func photo(t *testing.T) []byte {
	var b bytes.Buffer
	require.NoError(t, jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 8, 8)), nil))
	return append([]byte("\xff\xd8\xff\xe1\x00\x10Exif\x00\x00WangFang"), b.Bytes()[2:]...)
}

func TestAReportIsFiledOnceAndNamesNobody(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.takesReports()
	official := w.as("director") // whoever is signed in on that phone reports as a resident all the same
	first := read[PublicReceipt](t, official.reports(lampKey, "xw-report", lampForm, photo(t)))
	require.Regexp(t, `^\d{16}$`, first.Code)
	require.Equal(t, first, read[PublicReceipt](t, w.client().reports(lampKey, "xw-report", lampForm, photo(t))))
	refusedWith(t, w.client().reports(lampKey, "xw-report", strings.Replace(lampForm, "3-1", "3-2", 1), photo(t)), 409, "idempotency.conflict")
	require.Len(t, w.commands, 1)
	for id, c := range w.commands {
		require.Equal(t, procedure.ResidentOf("0101"), c.Actor)
		require.NotContains(t, id+w.kept(), lampKey, "who reads the record cannot make the code")
		require.NotContains(t, w.kept(), first.Code)
		picture := w.file(c.Files[0])
		require.Equal(t, "照片1.jpg", picture.Name)
		require.NotContains(t, string(w.blobs[picture.SHA256]), "WangFang")
		_, err := jpeg.Decode(bytes.NewReader(w.blobs[picture.SHA256]))
		require.NoError(t, err)
	}
}

func TestWhatAResidentCannotFile(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.takesReports()
	w.defines("xw-simple", flow.Template("simple"), true)
	var b bytes.Buffer
	require.NoError(t, png.Encode(&b, image.NewGray(image.Rect(0, 0, 1, 1))))
	huge := bytes.Clone(b.Bytes()) // it says that it is 5,000 by 5,000
	binary.BigEndian.PutUint64(huge[16:], 5000<<32|5000)
	binary.BigEndian.PutUint32(huge[29:], crc32.ChecksumIEEE(huge[12:29]))
	c, p := w.client(), photo(t)
	refusedWith(t, c.reports(newKey(), "xw-simple", `{"matter":"借","reason":"用"}`), 404, "procedure.not_found")
	refusedWith(t, c.reports(newKey(), "xw-report", strings.Replace(lampForm, "0101", "XW-01", 1)), 422, "case.blocked")
	refusedWith(t, c.reports(newKey(), "xw-report", `{"topic":"投诉单位或工作人员","what":"态度差","community":"0101","place":"大厅","share":true}`), 422, "case.blocked")
	refusedWith(t, c.reports(newKey(), "xw-report", `[]`), 422, "form.malformed")
	refusedWith(t, c.reports(newKey(), "xw-report", lampForm, []byte("<script>")), 422, "picture.unreadable")
	refusedWith(t, c.reports(newKey(), "xw-report", lampForm, p[:len(p)-20]), 422, "picture.unreadable")
	refusedWith(t, c.reports(newKey(), "xw-report", lampForm, huge), 422, "picture.large")
	refusedWith(t, c.reports(newKey(), "xw-report", lampForm, p, p, p, p), 422, "picture.many")
	require.Empty(t, w.commands)
	require.Equal(t, http.StatusOK, c.reports(newKey(), "xw-report", lampForm, p, p, b.Bytes()).Code)

	another := object{"kind": "xw-report", "form": json.RawMessage(lampForm)}
	w.hires("grid2", "示例-别处", "XW-02", procedure.GridWorker)
	refusedWith(t, w.as("grid2").do(http.MethodPost, "/cases", another), 422, "case.blocked")
	require.Equal(t, http.StatusCreated, w.as("director").do(http.MethodPost, "/cases", another).Code)

	require.Len(t, read[[]PublicForm](t, c.do(http.MethodGet, "/public/forms", nil)), 1)
	require.Equal(t, http.StatusOK, w.as("admin").do(http.MethodPut, "/definitions/xw-report/retirement", object{"revision": 1, "retired": true}).Code)
	refusedWith(t, c.reports(newKey(), "xw-report", lampForm), 409, "procedure.retired")
	require.Empty(t, read[[]PublicForm](t, c.do(http.MethodGet, "/public/forms", nil)))
}

func TestOneAddressHasToPause(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.takesReports()
	c := w.client()
	for range mostReports {
		require.Equal(t, http.StatusOK, c.reports(newKey(), "xw-report", lampForm).Code)
	}
	refusedWith(t, c.reports(newKey(), "xw-report", lampForm), 429, "resident.paced")
	for range mostWrongCodes {
		refusedWith(t, c.do(http.MethodPost, "/public/cases/follow", object{"code": "1"}), 404, "resident.code")
	}
	refusedWith(t, c.do(http.MethodPost, "/public/cases/follow", object{"code": "1"}), 429, "resident.paced")
	w.now = w.now.Add(residentPause)
	require.Equal(t, http.StatusOK, c.reports(newKey(), "xw-report", lampForm).Code)
}

func TestAResidentFollowsAndAnswers(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.calledBack()
	c, code := w.client(), codeOf(lampKey)
	typed := " " + code[:4] + "－" + code[4:8] + "　" + string(rune(code[8])-'0'+'０') + code[9:]
	page := c.do(http.MethodPost, "/public/cases/follow", object{"code": typed})
	require.Len(t, read[Followed](t, page).Asks, 2)
	require.Contains(t, page.Body.String(), "已经修好")
	require.NotContains(t, page.Body.String(), "内部的理由")
	require.NotContains(t, page.Body.String(), "示例-", "units, never persons")

	answer := func(task, answer, opinion string) *httptest.ResponseRecorder {
		return c.do(http.MethodPost, "/public/cases/answer", object{"code": code, "task": task, "answer": answer, "opinion": opinion})
	}
	refusedWith(t, answer("t3", "explained", "不是他的"), 409, "resident.not_asked")
	refusedWith(t, answer(w.taskID, "satisfied", ""), 409, "resident.not_asked")
	refusedWith(t, answer("t3", "unsolved", " "), 422, "opinion.required")
	require.Equal(t, http.StatusOK, answer("t3", "unsolved", "又灭了").Code)
	last := w.sent[len(w.sent)-1]
	require.Equal(t, []any{procedure.ResidentOf("0101"), "又灭了"}, []any{last.Actor, last.Opinion})

	w.engine = func(record.Command) (procedure.Receipt, error) {
		return procedure.Receipt{}, conflict("task.closed", "示例-叶运已先一步办理。")
	}
	require.NotContains(t, refusedWith(t, answer("t3", "satisfied", ""), 409, "resident.not_asked").Detail, "叶运")
}
