package system

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/test/filetest"
)

// TestReleasedDataGoesOn opens a folder that the program of each release has left, as whoever updates does: every
// record is whole, what is under way takes its next step, and what was given to others is still good.
func TestReleasedDataGoesOn(t *testing.T) {
	if *keepFlag != "" {
		keep(t, *keepFlag, *ofFlag)
	}
	t.Parallel()
	for _, release := range releases(t) {
		t.Run(filepath.Base(release), func(t *testing.T) {
			t.Parallel()
			goesOn(t, release, func(string) {})
		})
	}
}

// countsMatchLists checks the counts that a migration has stored against the lists.
func countsMatchLists(t *testing.T, w *town) {
	t.Helper()
	var sum record.Counts
	for _, login := range []string{"office.qian", "jd01.jin", "sq0101.tao", "tjj.sun"} {
		var counts record.Counts
		var done, unread record.Page[any]
		w.as(t, login).get(t, "/tasks/counts", &counts)
		w.as(t, login).get(t, "/tasks?box=done&limit=200", &done)
		w.as(t, login).get(t, "/copies?unread=true&limit=200", &unread)
		require.Equal(t, []int{len(done.Items), len(unread.Items)}, []int{counts.Done, counts.Copied}, login)
		sum.Done, sum.Copied = sum.Done+counts.Done, sum.Copied+counts.Copied
	}
	require.Positive(t, min(sum.Done, sum.Copied))
}

// goesOn starts the program on the data of a release, after prepare has had its folder.
func goesOn(t *testing.T, release string, prepare func(data string)) {
	t.Helper()
	dir, k := openKept(t, filepath.Join(release, "data.tar.gz"))
	require.Contains(t, must(t, "verify", "vote", filepath.Join(dir, "export.ndjson"), "--key", k.Key), "重新计票的结论：通过")
	require.Contains(t, must(t, "verify", "receipt", filepath.Join(dir, "receipt.json"), "--key", k.Key), "回执有效")
	if k.ArchiveKey != "" {
		must(t, "verify", "archive", filepath.Join(dir, "archive.zip"), "--key", k.ArchiveKey)
		require.Contains(t,
			must(t, "restore", filepath.Join(dir, "backup.zip"), "--data", filepath.Join(dir, "restored")), "记录完整")
	}

	data := filepath.Join(dir, "data")
	named := func() int { // people on a roll, in the file of the database
		file := filetest.Read(t, filepath.Join(data, "gongzhi.db"))
		return bytes.Count(file, []byte(demo.TingyuRoll()[0].Owners[0].Name))
	}
	require.Equal(t, filepath.Base(release) == "2805cae", named() > 0,
		"the control: that release alone stored rolls unencrypted")
	private := []string{"示例-林迁", `"judges":[`} // a Party member, and the experts of a purchase
	for _, text := range private {
		require.Equal(t, filepath.Base(release) == "b10c125", inFolder(t, data, text),
			"the control: that release alone stored %s unencrypted", text)
	}
	if k.Hotline != nil {
		renewTokens(t, data)
	}
	prepare(data)
	receiver := newReceiver(t)
	p, w := startDemo(t, receiver.settings(), data, "--metrics", "127.0.0.1:0")
	var numbers []string
	for _, c := range w.allCases(t) {
		numbers = append(numbers, c.Number)
		w.requireWhole(t, c.Number)
	}
	require.Subset(t, numbers, slices.Collect(maps.Values(k.Cases)))
	countsMatchLists(t, w)

	if k.Hotline != nil {
		k.Hotline.finishReport(t, w, k.Cases["report"], receiver)
	}
	w.continueReleased(t, k)

	var gone []string
	eventually(t, "every metric that was offered is shown", settleLimit, func() bool {
		gone = missing(readLines(t, filepath.Join(release, offeredMeasures)), measures(t, p))
		t.Log(gone)
		return len(gone) == 0
	})
	p.stopCleanly(t)
	require.Zero(t, named())
	for _, text := range private {
		require.False(t, inFolder(t, data, text), text)
	}
	require.Contains(t, must(t, "verify", "case", numbers[0], "--data", data), "记录完整")
	require.Contains(t, must(t, "verify", "all", "--data", data), "记录完整")
	// Rows from before are searched as they were written, and do not say in which post a case was filed, when
	// admitted work starts, how many rounds have lapsed or when a task was transferred; otherwise they are what the
	// record makes of them today.
	rows := func() string {
		text := addedSince.ReplaceAllString(record.NormalizeForSearch(dump(t, filepath.Join(data, "gongzhi.db"))), "$1")
		return filingPost.ReplaceAllString(text, "$1")
	}
	before := rows()
	must(t, "rebuild", "--data", data)
	require.Equal(t, before, rows(), "rebuilding changed something")
}

// filingPost matches the last column of a row of the table cases.
var filingPost = regexp.MustCompile(`(?m)("version":\d+\} \d+) [a-z._]*\]$`)

// continueReleased has each running case of a release take its next steps, and plays the stories to their ends.
func (w *town) continueReleased(t *testing.T, k kept) {
	w.script = releasedStories()
	w.script.resume(k.Stories, k.At)
	w.correctReleased(t, k)
	for _, login := range []string{"czj.zhang", "sfj.kong", "jw.cao"} {
		w.answer(t, login, k.Cases["joint-review"], "joint-review", procedure.Agree, "")
	}
	w.task(t, k.Cases["joint-review"], "decision", "lxh.zhao")
	w.answer(t, "sq0101.tao", k.Cases["progress"], "progress", procedure.Report, "已走访 40 户。")
	w.answer(t, "swj.zhou", k.Cases["department-knows"], "department-knows", procedure.Known, "")
	w.answer(t, "dc.hua", k.Cases["department-knows"], "supervision-knows", procedure.Known, "")
	w.ends(t, k.Cases["department-knows"], procedure.Completed)
	w.answer(t, "lxh.zhao", k.Cases["decision"], "decision", procedure.Agree, "")
	w.answer(t, "office.xu", k.Cases["decision"], "publication", procedure.Publish, "")
	w.ends(t, k.Cases["decision"], procedure.Completed)
	w.answer(t, organiser, k.Cases["works"], "works", consent.Disclose, "已完成一半。")

	// The vote goes on: ballots from before count beside those from now.
	vote := k.Cases["voting"]
	var everybody, building record.Page[ballot.Voter]
	w.as(t, organiser).get(t, "/polls/"+vote+"/voters?limit=200", &everybody)
	w.as(t, organiser).get(t, "/polls/"+vote+"/voters?limit=200&building=2", &building)
	require.NotEmpty(t, building.Items[0].Names)
	require.Equal(t, slices.DeleteFunc(everybody.Items, func(v ballot.Voter) bool { return v.Building != "2" }),
		building.Items)
	earlier := w.poll(t, vote).Leaves
	require.Positive(t, earlier)
	for _, code := range k.Codes {
		w.cast(t, code, ballot.Yes)
	}
	require.EqualValues(t, len(k.Codes), w.poll(t, vote).Leaves-earlier)
	w.pass(t, vote, "voting")
	w.settle(t, vote)
	w.script.play(t, w, k.At.AddDate(1, 0, 0))
	export := stranger(w.base).expect(t, http.StatusOK, request{
		Method: "GET",
		Path:   "/public/polls/" + vote + "/export",
	})
	file := filepath.Join(t.TempDir(), "export.ndjson")
	require.NoError(t, os.WriteFile(file, export.Body, 0o644))
	require.Contains(t, must(t, "verify", "vote", file), "重新计票的结论：通过")
}

// correctReleased corrects a value in a running admission of a release, and in a closed departure if the release has
// one. The story of the Party election has a correction that goes back.
func (w *town) correctReleased(t *testing.T, k kept) {
	t.Helper()
	w.correct(t, "tjj.sun", k.Cases["joint-review"], "contact", "示例-孙更正", procedure.Agree)
	if closed := k.Stories["departure ended"]; closed != "" {
		w.correct(t, chaosheng.street, closed, "proof", "辞职书（更正）", procedure.Agree)
	}
}

// corrects is town.correct as an act of a story.
func corrects(login, field string, value any, confirmation procedure.Answer) scriptAct {
	return func(t *testing.T, c scriptCase) { c.correct(t, login, c.number(), field, value, confirmation) }
}

// correct has a user correct a field, and everybody who is asked give the confirmation. The form must
// then have the value.
func (w *town) correct(t *testing.T, login, number, field string, value any, confirmation procedure.Answer) {
	t.Helper()
	w.as(t, login).post(t, "/cases/"+number+"/corrections", fields{
		"values": fields{field: value},
		"reason": "录入时写错了。",
	}, nil)
	w.confirm(t, number, confirmation)
	var d struct {
		Filing struct{ Form map[string]json.RawMessage }
	}
	w.as(t, login).get(t, "/cases/"+number, &d)
	require.JSONEq(t, string(mustJSON(t, value)), string(d.Filing.Form[field]))
	w.requireWhole(t, number)
}

// confirm has everybody who is asked to confirm a correction give an answer.
func (w *town) confirm(t *testing.T, number string, confirmation procedure.Answer) {
	t.Helper()
	for _, task := range w.look(t, number).Tasks {
		if task.Stage == procedure.ConfirmationStage && task.Unfinished() {
			w.answer(t, loginOf(t, task.Holder), number, task.Stage, confirmation, "")
		}
	}
}

// loginOf returns a person of the demo whose first post is h.
func loginOf(t *testing.T, h procedure.Holder) string {
	t.Helper()
	for _, p := range demo.People() {
		if len(p.Posts) > 0 && p.Posts[0].Unit == h.Unit && p.Posts[0].Role == h.Role {
			return p.Login
		}
	}
	t.Fatalf("nobody is %s", h.Post())
	return ""
}

// openKept unpacks what a release has left. Its folder data has the time at which it was kept.
func openKept(t *testing.T, archive string) (dir string, k kept) {
	t.Helper()
	dir = unpack(t, archive)
	require.NoError(t, json.Unmarshal(filetest.Read(t, filepath.Join(dir, "kept.json")), &k))
	setTime(t, filepath.Join(dir, "data"), k.At)
	return dir, k
}

var addedSince = regexp.MustCompile(
	`"initiator_role":"[^"]*",|"lapsed":\d+,|"transferred":"[^"]*",|("case":"[^"]*"),"start":"[^"]*"`,
)

// ends waits until a case has ended, and how.
func (w *town) ends(t *testing.T, number string, state procedure.CaseState) {
	t.Helper()
	eventually(t, number+" is "+string(state), settleLimit, func() bool {
		return w.look(t, number).Case.State == state
	})
}

// measures lists our own metrics of a running program with their labels.
func measures(t *testing.T, p *program) (all []string) {
	t.Helper()
	eventually(t, "it says where its metrics are", startLimit, func() bool {
		return measuresAt.MatchString(p.out.String())
	})

	for name, labels := range scrape(t, measuresAt.FindStringSubmatch(p.out.String())[1]+"/metrics") {
		if !strings.HasPrefix(name, "gongzhi_") {
			continue
		}
		all = append(all, name)
		for label := range labels {
			all = append(all, name+" "+label)
		}
	}

	slices.Sort(all)
	return all
}

// unpack opens an archive in a new folder.
func unpack(t *testing.T, archive string) string {
	t.Helper()
	file, err := os.Open(archive)
	require.NoError(t, err)
	defer func() { _ = file.Close() }() // it was only read
	content, err := gzip.NewReader(file)
	require.NoError(t, err)

	dir := t.TempDir()
	for in := tar.NewReader(content); ; {
		h, err := in.Next()
		if errors.Is(err, io.EOF) {
			return dir
		}
		require.NoError(t, err)
		path := filepath.Join(dir, filepath.FromSlash(h.Name))
		if h.FileInfo().IsDir() {
			require.NoError(t, os.MkdirAll(path, 0o700))
			continue
		}
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		b, err := io.ReadAll(in)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(path, b, 0o600))
	}
}
