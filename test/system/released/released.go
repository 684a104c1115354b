// Package released tests that today's programs go on with the data of each release. It also has the stories whose
// cases that data holds, which other system tests continue after a move or a recovery.
package released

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
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/demo"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/demorolls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// countsMatchLists checks the counts that a migration has stored against the lists.
func countsMatchLists(t *testing.T, w *systemtest.Town) {
	t.Helper()
	var sum record.Counts
	for _, login := range []string{"office.qian", "jd01.jin", "sq0101.tao", "tjj.sun"} {
		var counts record.Counts
		var done, unread record.Page[any]
		w.As(t, login).Get(t, "/tasks/counts", &counts)
		w.As(t, login).Get(t, "/tasks?box=done&limit=200", &done)
		w.As(t, login).Get(t, "/copies?unread=true&limit=200", &unread)
		require.Equal(t, []int{len(done.Items), len(unread.Items)}, []int{counts.Done, counts.Copied}, login)
		sum.Done, sum.Copied = sum.Done+counts.Done, sum.Copied+counts.Copied
	}
	require.Positive(t, min(sum.Done, sum.Copied))
}

// Earlier names the releases whose data the package earlier tests; this package tests that of all others. All of them
// together would take one package more than half of the default timeout of go test on two cores.
var Earlier = []string{"2805cae", "b10c125", "de3fe92", "a58e6f1", "4fc9676"}

// GoesOn starts the program on the data of a release, after prepare has had its folder.
func GoesOn(t *testing.T, release string, prepare func(data string)) {
	t.Helper()
	dir, k := OpenKept(t, filepath.Join(release, "data.tar.gz"))
	require.Contains(t, systemtest.Must(t, "verify", "vote", filepath.Join(dir, "export.ndjson"), "--key", k.Key),
		"重新计票的结论：通过")
	require.Contains(t, systemtest.Must(t, "verify", "receipt", filepath.Join(dir, "receipt.json"), "--key", k.Key),
		"回执有效")
	if k.ArchiveKey != "" {
		systemtest.Must(t, "verify", "archive", filepath.Join(dir, "archive.zip"), "--key", k.ArchiveKey)
		require.Contains(
			t,
			systemtest.Must(t, "restore", filepath.Join(dir, "backup.zip"), "--data", filepath.Join(dir, "restored")),
			"记录完整",
		)
	}

	data := filepath.Join(dir, "data")
	named := func() int { // people on a roll, in the file of the database
		file := filetest.Read(t, filepath.Join(data, "gongzhi.db"))
		return bytes.Count(file, []byte(demorolls.TingyuRoll()[0].Owners[0].Name))
	}
	require.Equal(t, filepath.Base(release) == "2805cae", named() > 0,
		"the control: that release alone stored rolls unencrypted")
	private := []string{"示例-林迁", `"judges":[`} // a Party member, and the experts of a purchase
	for _, text := range private {
		require.Equal(t, filepath.Base(release) == "b10c125", systemtest.InFolder(t, data, text),
			"the control: that release alone stored %s unencrypted", text)
	}
	if k.Hotline != nil {
		renewTokens(t, data)
	}
	prepare(data)
	receiver := NewReceiver(t)
	p, w := systemtest.StartDemo(t, receiver.Settings(), data, "--metrics", "127.0.0.1:0")
	var numbers []string
	for _, c := range allCases(t, w) {
		numbers = append(numbers, c.Number)
		w.RequireWhole(t, c.Number)
	}
	require.Subset(t, numbers, slices.Collect(maps.Values(k.Cases)))
	countsMatchLists(t, w)

	if k.Hotline != nil {
		k.Hotline.finishReport(t, w, k.Cases["report"], receiver)
	}
	ContinueReleased(t, w, k)
	if filepath.Base(release) == withEveryVersion {
		useClosedCases(t, w)
	}

	requireMetrics(t, p, release)
	p.StopCleanly(t)
	requireReadable(t, data, numbers)
	require.Zero(t, named())
	for _, text := range private {
		require.False(t, systemtest.InFolder(t, data, text), text)
	}
	require.Contains(t, systemtest.Must(t, "verify", "case", numbers[0], "--data", data), "记录完整")
	require.Contains(t, systemtest.Must(t, "verify", "all", "--data", data), "记录完整")
	// Rows from before are searched as they were written, and do not say in which post a case was filed, when
	// admitted work starts, how many rounds have lapsed or when a task was transferred; otherwise they are what the
	// record makes of them today.
	rows := func() string {
		text := addedSince.ReplaceAllString(
			record.NormalizeForSearch(systemtest.Dump(t, filepath.Join(data, "gongzhi.db"))), "$1")
		return filingPost.ReplaceAllString(text, "$1")
	}
	before := rows()
	systemtest.Must(t, "rebuild", "--data", data)
	require.Equal(t, before, rows(), "rebuilding changed something")
}

// requireReadable requires that the sweep would report none of some cases of a data folder as unreadable.
func requireReadable(t *testing.T, data string, numbers []string) {
	t.Helper()
	address := "sqlite:" + filepath.Join(data, datadir.RecordFile)
	s, err := stores.Open(t.Context(), store.Options{URL: address, Catalog: catalog.All()})
	require.NoError(t, err)
	defer func() { require.NoError(t, s.Close()) }()

	_, err = keyring.Unlock(t.Context(), s, keyring.Keys{BallotKeyFile: filepath.Join(data, datadir.KeyFile)})
	require.NoError(t, err)
	for _, number := range numbers {
		require.NoError(t, s.CheckCase(t.Context(), number))
	}
}

// filingPost matches the last column of a row of the table cases.
var filingPost = regexp.MustCompile(`(?m)("version":\d+\} \d+) [a-z._]*\]$`)

// ContinueReleased has each running case of a release take its next steps, and plays the stories to their ends.
func ContinueReleased(t *testing.T, w *systemtest.Town, k Kept) {
	stories := releasedStories()
	stories.formerStories()
	stories.playDuringPeriods(w)
	stories.resume(k.Stories, k.At)
	correctReleased(t, w, k)
	for _, login := range []string{"czj.zhang", "sfj.kong", "jw.cao"} {
		w.Answer(t, login, k.Cases["joint-review"], "joint-review", procedure.Agree, "")
	}
	w.Task(t, k.Cases["joint-review"], "decision", "lxh.zhao")
	w.Answer(t, "sq0101.tao", k.Cases["progress"], "progress", procedure.Report, "已走访 40 户。")
	setAsideReleased(t, w, endRefusal(t, w, k))
	w.Answer(t, "lxh.zhao", k.Cases["decision"], "decision", procedure.Agree, "")
	w.Answer(t, "office.xu", k.Cases["decision"], "publication", procedure.Publish, "")
	Ends(t, w, k.Cases["decision"], procedure.Completed)
	w.Answer(t, Organiser, k.Cases["works"], "works", consent.Disclose, "已完成一半。")

	// The vote goes on: ballots from before count beside those from now.
	vote := k.Cases["voting"]
	var everybody, building record.Page[ballot.Voter]
	w.As(t, Organiser).Get(t, "/polls/"+vote+"/voters?limit=200", &everybody)
	w.As(t, Organiser).Get(t, "/polls/"+vote+"/voters?limit=200&building=2", &building)
	require.NotEmpty(t, building.Items[0].Names)
	require.Equal(t, slices.DeleteFunc(everybody.Items, func(v ballot.Voter) bool { return v.Building != "2" }),
		building.Items)
	earlier := Poll(t, w, vote).Leaves
	require.Positive(t, earlier)
	for _, code := range k.Codes {
		Cast(t, w, code, ballot.Yes)
	}
	require.EqualValues(t, len(k.Codes), Poll(t, w, vote).Leaves-earlier)
	pass(t, w, vote, "voting")
	settle(t, w, vote)
	stories.Play(t, w, k.At.AddDate(1, 0, 0))
	export := systemtest.Stranger(w.Base).Expect(t, http.StatusOK, request{
		Method: "GET",
		Path:   "/public/polls/" + vote + "/export",
	})
	file := filepath.Join(t.TempDir(), "export.ndjson")
	require.NoError(t, os.WriteFile(file, export.Body, 0o644))
	require.Contains(t, systemtest.Must(t, "verify", "vote", file), "重新计票的结论：通过")
}

// correctReleased corrects a value in a running admission of a release, and in a closed departure if the release has
// one. The story of the Party election has a correction that goes back.
func correctReleased(t *testing.T, w *systemtest.Town, k Kept) {
	t.Helper()
	correct(t, w, "tjj.sun", k.Cases["joint-review"], "contact", "示例-孙更正", procedure.Agree)
	if closed := k.Stories["departure ended"]; closed != "" {
		correct(t, w, Chaosheng.street, closed, "proof", "辞职书（更正）", procedure.Agree)
	}
}

// corrects is town.correct as an act of a story.
func corrects(login, field string, value any, confirmation procedure.Answer) ScriptAct {
	return func(t *testing.T, c ScriptCase) { correct(t, c.Town, login, c.Number(), field, value, confirmation) }
}

// correct has a user correct a field, and everybody who is asked give the confirmation. The form must
// then have the value.
func correct(t *testing.T, w *systemtest.Town, login, number, field string, value any, confirmation procedure.Answer) {
	t.Helper()
	w.As(t, login).Post(t, "/cases/"+number+"/corrections", fields{
		"values": fields{field: value},
		"reason": "录入时写错了。",
	}, nil)
	confirm(t, w, number, confirmation)
	var d struct {
		Filing struct{ Form map[string]json.RawMessage }
	}
	w.As(t, login).Get(t, "/cases/"+number, &d)
	require.JSONEq(t, string(systemtest.MustJSON(t, value)), string(d.Filing.Form[field]))
	w.RequireWhole(t, number)
}

// confirm has everybody who is asked to confirm a correction give an answer.
func confirm(t *testing.T, w *systemtest.Town, number string, confirmation procedure.Answer) {
	t.Helper()
	for _, task := range w.Look(t, number).Tasks {
		if task.Stage == procedure.ConfirmationStage && task.Unfinished() {
			w.Answer(t, loginOf(t, task.Holder), number, task.Stage, confirmation, "")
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

// OpenKept unpacks what a release has left. Its folder data has the time at which it was kept.
func OpenKept(t *testing.T, archive string) (dir string, k Kept) {
	t.Helper()
	dir = unpack(t, archive)
	require.NoError(t, json.Unmarshal(filetest.Read(t, filepath.Join(dir, "kept.json")), &k))
	setTime(t, filepath.Join(dir, "data"), k.At)
	return dir, k
}

var addedSince = regexp.MustCompile(
	`"initiator_role":"[^"]*",|"lapsed":\d+,|"transferred":"[^"]*",|("case":"[^"]*"),"start":"[^"]*"`,
)

// Ends waits until a case has ended, and how.
func Ends(t *testing.T, w *systemtest.Town, number string, state procedure.CaseState) {
	t.Helper()
	systemtest.Eventually(t, number+" is "+string(state), systemtest.SettleLimit, func() bool {
		return w.Look(t, number).Case.State == state
	})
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
