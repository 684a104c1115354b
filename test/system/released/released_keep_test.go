package released

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"flag"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/sampleform"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/system/systemtest"
)

// With these flags a release is kept for the tests of what is promised for good; CONTRIBUTING says when.
var (
	keepFlag = flag.String("keep", "", "the name under which a release is kept in testdata/released")
	ofFlag   = flag.String("of", "", "a checkout of that release, with its programs in bin (default: this one)")
)

// keep has the programs of a release make a folder of data in which much is under way, and notes its metrics.
func keep(t *testing.T, name, release string) {
	t.Helper()
	if release != "" {
		restore := systemtest.UsePrograms(filepath.Join(release, "bin"))
		defer restore()
	}
	into := systemtest.Release(name)
	require.NoError(t, os.MkdirAll(into, 0o755))
	dir := t.TempDir()
	data := filepath.Join(dir, "data")
	receiver := NewReceiver(t)
	p, w := systemtest.StartDemo(t, receiver.Settings(), data, "--metrics", "127.0.0.1:0")
	stories := releasedStories()
	stories.playDuringPeriods(w)
	kept := live(t, w, dir)
	morning := KeptOn.Start().Add(9 * time.Hour)
	stories.Play(t, w, morning)
	require.False(t, t.Failed())
	w.Jump(t, morning)
	connected := ConnectHotline(t, w, receiver)
	kept.Hotline = &connected
	kept.Cases["report"] = connected.fileReport(t, w)
	kept.Stories = stories.Numbers
	kept.ArchiveKey = archive(t, w, kept.Stories["election ended"], filepath.Join(dir, "archive.zip"))
	metrics := strings.Join(measures(t, p), "\n") + "\n"
	require.NoError(t, os.WriteFile(filepath.Join(into, metricsFile), []byte(metrics), 0o644))
	kept.At = w.Now(t)
	lengths := map[string]int64{}
	running := map[procedure.Kind]bool{}
	for _, c := range allCases(t, w) {
		if c.State.Open() {
			lengths[c.Number] = w.Inside(t, c.Number).Events
			running[c.Kind] = true
		}
	}
	for _, p := range catalog.All() {
		require.True(t, running[p.Kind], "no case of %s is running: add one to releasedStories", p.Kind)
	}
	p.Stop(t)
	requireContinued(t, data, kept.Stories[fromCheckpoint], true)
	requireContinued(t, data, kept.Stories[fromJournal], false)

	// The folder will be opened in some months or years, and nothing may be overdue then: the cases are told
	// that it is ten years ago, and sleep until they are told otherwise. Somebody must have been in office
	// then, to see that they do.
	systemtest.ExecOn(t, filepath.Join(data, "gongzhi.db"),
		"UPDATE posts SET from_day = '2010-01-01' WHERE user_id = 'ops.bai'")
	setTime(t, data, kept.At.AddDate(-10, 0, 0))
	p, w = systemtest.StartDemo(t, nil, data) // the sessions of the others begin in the future
	for number, length := range lengths {
		systemtest.Eventually(t, number+" sleeps", systemtest.SettleLimit,
			func() bool { return w.Inside(t, number).Events >= length+4 })
	}
	p.Stop(t)
	compact(t, data)
	systemtest.Must(t, "backup", filepath.Join(dir, "backup.zip"), "--data", data)
	require.NoError(t, os.Remove(filepath.Join(data, "lock")))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kept.json"), systemtest.MustJSON(t, kept), 0o644))
	pack(t, dir, filepath.Join(into, "data.tar.gz"))
}

// requireContinued checks in a stopped folder that a case has continued as new, with or without a checkpoint.
func requireContinued(t *testing.T, data, number string, hasCheckpoint bool) {
	t.Helper()
	engine, own := systemtest.OpenFile(t, filepath.Join(data, "temporal.db")), systemtest.OpenFile(
		t,
		filepath.Join(data, "gongzhi.db"),
	)
	runs := storetest.QueryRows(t, engine, "SELECT hex(run_id) FROM executions WHERE workflow_id = $1",
		procedure.WorkflowID(number))
	require.Greater(t, len(runs), 1, number)
	first := storetest.QueryRows(t, own, "SELECT min(seq) FROM case_inputs WHERE case_number = $1", number)
	require.Equal(t, hasCheckpoint, first[0] != "1", "the journal of %s begins at %s", number, first)
	require.NoError(t, errors.Join(engine.Close(), own.Close()))
}

// compact makes each database of a stopped program one small file.
func compact(t *testing.T, data string) {
	t.Helper()
	for _, file := range []string{"gongzhi.db", "temporal.db"} {
		db := systemtest.OpenFile(t, filepath.Join(data, file))
		for _, statement := range []string{"VACUUM", "PRAGMA journal_mode = DELETE"} {
			_, err := db.ExecContext(t.Context(), statement)
			require.NoError(t, err, "%s: %s", file, statement)
		}
		require.NoError(t, db.Close())
	}
}

// archive exports a case, and returns the key of its signature.
func archive(t *testing.T, w *systemtest.Town, number, file string) string {
	t.Helper()
	r := w.As(t, "audit.dou").Post(t, "/cases/"+number+"/archive.zip", fields{}, nil)
	require.NoError(t, os.WriteFile(file, r.Body, 0o644))
	var public struct{ Key string }
	systemtest.Stranger(w.Base).Get(t, "/public/archive-keys/"+number, &public)
	return public.Key
}

// live lets some months go by in 星梧区. In the end two admissions, a refusal, a revision and a vote are under way; the
// export and a receipt of another vote lie in a folder.
func live(t *testing.T, w *systemtest.Town, dir string) (kept Kept) {
	t.Helper()
	long := systemtest.Application("长期协助网点登记", "0101", "0201")
	long.Term, long.End = admission.LongTerm, calendar.Date{}
	carried := w.File(t, "tjj.sun", admission.Kind, long)
	w.Consult(t, carried, "sq0101.tao", "sq0201.xie")
	admitted := ScriptCase{Town: w, Numbers: map[string]string{"": carried}}
	Fills("lxh.zhao", "decision", procedure.Agree, fields{"reports": admission.MonthlyReports})(t, admitted)
	w.Answer(t, "office.xu", carried, "publication", procedure.Publish, "")
	w.Answer(t, "tjj.sun", carried, "funding", procedure.Paid, "", w.Attach(t, "tjj.sun"))
	w.Answer(t, "sq0101.tao", carried, "handover", procedure.Received, "")
	w.Answer(t, "sq0201.xie", carried, "handover", procedure.Received, "")

	passed, codes := openVote(t, w, "外墙与屋面改造")
	var last ballot.Receipt
	for i, code := range codes {
		last = Cast(t, w, code, map[bool]ballot.Choice{true: ballot.No, false: ballot.Yes}[i%10 == 0])
	}
	pass(t, w, passed, "voting")
	settle(t, w, passed)
	w.Answer(t, Organiser, passed, "permit", procedure.Submit, "", w.Attach(t, Organiser))
	var public struct{ Verifier string }
	resident := systemtest.Stranger(w.Base)
	resident.Get(t, "/public/polls/"+passed, &public)
	for name, path := range map[string]string{"export.ndjson": "/export", "receipt.json": "/receipts/" + last.Tracker} {
		r := resident.Expect(t, http.StatusOK, request{Method: "GET", Path: "/public/polls/" + passed + path})
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), r.Body, 0o644))
	}

	liveUntilNoon(t, w, Civil("2026-11-30")) // so that the next vote is open on KeptOn
	open, codes := openVote(t, w, "地下车库照明改造")
	for _, code := range codes[:5] {
		last = Cast(t, w, code, ballot.Yes)
	}
	systemtest.Eventually(t, "the ledger of the vote under way is signed", systemtest.SweepLimit, func() bool {
		return resident.Do(t, request{
			Method: "GET",
			Path:   "/public/polls/" + open + "/receipts/" + last.Tracker,
		}).Status == http.StatusOK
	})

	liveUntilNoon(t, w, eve)
	reviewed := w.File(t, "tjj.sun", admission.Kind, sampleform.AdmissionOn(eve, "春季网点登记", "0101"))
	w.Answer(t, "office.qian", reviewed, "formal-review", procedure.Accept, "")
	w.Answer(t, "jd01.jin", reviewed, "street-hearing", procedure.Agree, "")
	w.Answer(t, "sq0101.tao", reviewed, "community-hearing", procedure.Agree, "")
	for _, login := range []string{"zzb.he", "sgb.lv", "mzj.shi"} {
		w.Answer(t, login, reviewed, "joint-review", procedure.Agree, "")
	}
	refused := w.File(t, "sq0101.tao", refusal.Kind, sampleform.Refusal("XW-SWJ", eve))
	w.Task(t, refused, "response", "swj.zhou")
	revised := w.File(t, "office.qian", revision.Kind, sampleform.Revision())
	w.Answer(t, "jd01.jin", revised, "hearing", procedure.Agree, "")
	w.Answer(t, "jd02.wei", revised, "hearing", procedure.Agree, "")
	w.Task(t, revised, "decision", "lxh.zhao")
	kept.Codes, kept.Key = codes[5:], public.Verifier
	kept.Cases = map[string]string{
		"progress":     carried,
		"works":        passed,
		"voting":       open,
		"joint-review": reviewed,
		"response":     refused,
		"decision":     revised,
	}
	return kept
}

// liveUntilNoon plays the stories up to the noon of a day, and moves the time there.
func liveUntilNoon(t *testing.T, w *systemtest.Town, day calendar.Date) {
	t.Helper()
	noon := day.Start().Add(12 * time.Hour)
	w.Meanwhile(t, noon)
	w.Jump(t, noon)
}

// openVote takes a vote of the owners of 听雨花园 to its open window, and returns the codes of the voters.
func openVote(t *testing.T, w *systemtest.Town, title string) (number string, codes []string) {
	t.Helper()
	number = w.File(t, Organiser, consent.Kind, sampleform.OwnersVote(title, "工期 30 日，预算 60 万元，从住宅专项维修资金列支。"))
	w.Answer(t, "sq0103.fu", number, "advice", procedure.Agree, "")
	importOwners(t, w, number)
	w.Answer(t, Organiser, number, "roll", procedure.Publish, "")
	w.Answer(t, Organiser, number, "scheme", procedure.Submit, "", w.Attach(t, Organiser))
	pass(t, w, number, "roll")
	w.Answer(t, Organiser, number, "roll-objections", procedure.Submit, "")
	pass(t, w, number, "notice")
	return number, votingCodes(t, w, number)
}

// pack writes a folder into an archive.
func pack(t *testing.T, dir, archive string) {
	t.Helper()
	file, err := os.Create(archive)
	require.NoError(t, err)
	small, err := gzip.NewWriterLevel(file, gzip.BestCompression)
	require.NoError(t, err)
	out := tar.NewWriter(small)
	require.NoError(t, out.AddFS(os.DirFS(dir)))
	require.NoError(t, out.Close())
	require.NoError(t, small.Close())
	require.NoError(t, file.Close())
}
