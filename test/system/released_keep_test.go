package system

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"flag"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/calendar"
	"gongzhi/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/catalog"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/refusal"
	"gongzhi/procedure/revision"
	"gongzhi/rules"
	"gongzhi/store/storetest"
)

// With these flags a release is kept for the tests of what is promised for good; CONTRIBUTING says when.
var (
	keepFlag = flag.String("keep", "", "the name under which a release is kept in testdata/released")
	ofFlag   = flag.String("of", "", "a checkout of that release, with its programs in bin (default: this one)")
)

// kept is what a later program needs to know of a folder of data, beside which it lies.
type kept struct {
	At    time.Time         `json:"at"`    // the demonstration's time when it was put away
	Cases map[string]string `json:"cases"` // numbers of the running cases, by what is to be done next
	Codes []string          `json:"codes"` // of voters who have not voted yet in the vote under way
	Key   string            `json:"key"`   // that the export and the receipt are signed with

	// Empty in the oldest release, which has no archive and no backup either.
	Stories    map[string]string `json:"stories,omitempty"`     // numbers of the cases of releasedStories
	ArchiveKey string            `json:"archive_key,omitempty"` // that archive.zip is signed with

	// Nil in releases without service accounts. Cases["report"] is its report.
	Hotline *hotline `json:"hotline,omitempty"`
}

// The people of the votes of 听雨花园.
const (
	organiser = "ywh0103.wan"
	witness   = "sq0103.mei"
)

// keep has the programs of a release make a folder of data in which much is under way, and notes what
// the release offers.
func keep(t *testing.T, name, release string) {
	t.Helper()
	if release == "" {
		release = checkout
	} else {
		defer func(today string) { binaries = today }(binaries)
		binaries = filepath.Join(release, "bin")
	}
	into := filepath.Join("testdata", "released", name)
	require.NoError(t, os.MkdirAll(into, 0o755))
	dir := t.TempDir()
	data := filepath.Join(dir, "data")
	receiver := newReceiver(t)
	p, w := startDemo(t, receiver.settings(), data, "--metrics", "127.0.0.1:0")
	w.script = releasedStories()
	kept := w.live(t, dir)
	morning := keptOn.Start().Add(9 * time.Hour)
	w.script.play(t, w, morning)
	require.False(t, t.Failed())
	w.jump(t, morning)
	connected := w.connectHotline(t, receiver)
	kept.Hotline = &connected
	kept.Cases["report"] = connected.fileReport(t, w)
	kept.Stories = w.script.numbers
	kept.ArchiveKey = w.archive(t, kept.Stories["election ended"], filepath.Join(dir, "archive.zip"))
	lists := map[string][]string{
		offeredMeasures: measures(t, p),
		offeredPackages: exported(t, release),
		offeredCommands: commandsOf(t),
		offeredSettings: settingsOf(t),
		offeredAPI:      {strings.TrimSpace(apiOf(t, release).String())},
	}
	for file, lines := range lists {
		require.NoError(t, os.WriteFile(filepath.Join(into, file), []byte(strings.Join(lines, "\n")+"\n"), 0o644))
	}
	kept.At = w.now(t)
	lengths := map[string]int64{}
	running := map[stepsVersion]bool{}
	for _, c := range w.allCases(t) {
		if c.State.Open() {
			lengths[c.Number] = w.inside(t, c.Number).Events
			running[w.stepsOf(t, c)] = true
		}
	}
	for _, p := range catalog.All() {
		for _, steps := range stepsVersions(p) {
			require.True(t, running[steps], "no case of %+v is running: add one to releasedStories", steps)
		}
	}
	p.stop(t)
	requireContinued(t, data, kept.Stories[fromCheckpoint], true)
	requireContinued(t, data, kept.Stories[fromJournal], false)

	// The folder will be opened in some months or years, and nothing may be overdue then: the cases are told
	// that it is ten years ago, and sleep until they are told otherwise. Somebody must have been in office
	// then, to see that they do.
	execOn(t, filepath.Join(data, "gongzhi.db"), "UPDATE posts SET from_day = '2010-01-01' WHERE user_id = 'ops.bai'")
	setTime(t, data, kept.At.AddDate(-10, 0, 0))
	p, w = startDemo(t, nil, data) // the sessions of the others begin in the future
	for number, length := range lengths {
		eventually(t, number+" sleeps", settleLimit, func() bool { return w.inside(t, number).Events >= length+4 })
	}
	p.stop(t)
	compact(t, data)
	must(t, "backup", filepath.Join(dir, "backup.zip"), "--data", data)
	require.NoError(t, os.Remove(filepath.Join(data, "lock")))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kept.json"), mustJSON(t, kept), 0o644))
	pack(t, dir, filepath.Join(into, "data.tar.gz"))
}

// stepsVersion is one version of the steps of a procedure.
type stepsVersion struct {
	kind    procedure.Kind
	version int
}

// stepsVersions returns the versions that a filing of p can ask for.
func stepsVersions(p procedure.Procedure) (all []stepsVersion) {
	for n := range int(p.Versions().Latest()) {
		all = append(all, stepsVersion{p.Kind, n + 1})
	}
	return all
}

// stepsOf returns the version of the steps that a case was filed with.
func (w *town) stepsOf(t *testing.T, c record.Case) stepsVersion {
	t.Helper()
	var d struct {
		Filing struct{ Form struct{ Version int } }
	}
	w.as(t, "audit.dou").get(t, "/cases/"+c.Number, &d)
	return stepsVersion{c.Kind, max(d.Filing.Form.Version, 1)}
}

// requireContinued checks in a stopped folder that a case has continued as new, with or without a checkpoint.
func requireContinued(t *testing.T, data, number string, hasCheckpoint bool) {
	t.Helper()
	engine, own := openFile(t, filepath.Join(data, "temporal.db")), openFile(t, filepath.Join(data, "gongzhi.db"))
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
		db := openFile(t, filepath.Join(data, file))
		for _, statement := range []string{"VACUUM", "PRAGMA journal_mode = DELETE"} {
			_, err := db.ExecContext(t.Context(), statement)
			require.NoError(t, err, "%s: %s", file, statement)
		}
		require.NoError(t, db.Close())
	}
}

// archive exports a case, and returns the key of its signature.
func (w *town) archive(t *testing.T, number, file string) string {
	t.Helper()
	r := w.as(t, "audit.dou").post(t, "/cases/"+number+"/archive.zip", fields{}, nil)
	require.NoError(t, os.WriteFile(file, r.Body, 0o644))
	var public struct{ Key string }
	stranger(w.base).get(t, "/public/archive-keys/"+number, &public)
	return public.Key
}

func (w *town) allCases(t *testing.T) []record.Case {
	t.Helper()
	var all record.Page[record.Case]
	w.as(t, "audit.dou").get(t, "/cases?limit=200", &all)
	return all.Items
}

// live lets some months go by in 星梧区. In the end two admissions, a refusal, a revision and a vote are under way; the
// export and a receipt of another vote lie in a folder.
func (w *town) live(t *testing.T, dir string) (kept kept) {
	t.Helper()
	long := application("长期协助网点登记", "0101", "0201")
	long.Term, long.End = admission.LongTerm, calendar.Date{}
	carried := w.file(t, "tjj.sun", admission.Kind, long)
	w.approve(t, carried, "sq0101.tao", "sq0201.xie")
	w.answer(t, "tjj.sun", carried, "funding", procedure.Paid, "", w.attach(t, "tjj.sun"))
	w.answer(t, "sq0101.tao", carried, "handover", procedure.Received, "")
	w.answer(t, "sq0201.xie", carried, "handover", procedure.Received, "")

	passed, codes := w.openVote(t, "外墙与屋面改造")
	var last ballot.Receipt
	for i, code := range codes {
		last = w.cast(t, code, map[bool]ballot.Choice{true: ballot.No, false: ballot.Yes}[i%10 == 0])
	}
	w.pass(t, passed, "voting")
	w.settle(t, passed)
	w.answer(t, organiser, passed, "permit", procedure.Submit, "", w.attach(t, organiser))
	var public struct{ Verifier string }
	resident := stranger(w.base)
	resident.get(t, "/public/polls/"+passed, &public)
	for name, path := range map[string]string{"export.ndjson": "/export", "receipt.json": "/receipts/" + last.Tracker} {
		r := resident.expect(t, http.StatusOK, request{Method: "GET", Path: "/public/polls/" + passed + path})
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), r.Body, 0o644))
	}

	open, codes := w.openVote(t, "地下车库照明改造")
	for _, code := range codes[:5] {
		last = w.cast(t, code, ballot.Yes)
	}
	eventually(t, "the ledger of the vote under way is signed", sweepLimit, func() bool {
		return resident.do(t, request{
			Method: "GET",
			Path:   "/public/polls/" + open + "/receipts/" + last.Tracker,
		}).Status == http.StatusOK
	})

	today := calendar.DateOf(w.now(t))
	reviewed := w.file(t, "tjj.sun", admission.Kind, sampleform.AdmissionOn(today, "春季网点登记", "0101"))
	w.answer(t, "office.qian", reviewed, "formal-review", procedure.Accept, "")
	w.answer(t, "jd01.jin", reviewed, "street-hearing", procedure.Agree, "")
	w.answer(t, "sq0101.tao", reviewed, "community-hearing", procedure.Agree, "")
	for _, login := range []string{"zzb.he", "sgb.lv", "mzj.shi"} {
		w.answer(t, login, reviewed, "joint-review", procedure.Agree, "")
	}
	refused := w.file(t, "sq0101.tao", refusal.Kind, sampleform.Refusal("XW-SWJ", today))
	w.answer(t, "office.qian", refused, "office-knows", procedure.Known, "")
	revised := w.file(t, "office.qian", revision.Kind, sampleform.Revision())
	w.answer(t, "jd01.jin", revised, "hearing", procedure.Agree, "")
	w.answer(t, "jd02.wei", revised, "hearing", procedure.Agree, "")
	w.task(t, revised, "decision", "lxh.zhao")
	kept.Codes, kept.Key = codes[5:], public.Verifier
	kept.Cases = map[string]string{
		"progress":         carried,
		"works":            passed,
		"voting":           open,
		"joint-review":     reviewed,
		"department-knows": refused,
		"decision":         revised,
	}
	return kept
}

// openVote takes a vote of the owners of 听雨花园 to its open window, and returns the codes of the voters.
func (w *town) openVote(t *testing.T, title string) (number string, codes []string) {
	t.Helper()
	number = w.file(t, organiser, consent.Kind, sampleform.OwnersVote(title, "工期 30 日，预算 60 万元，从住宅专项维修资金列支。"))
	w.answer(t, "sq0103.qi", number, "committee-advice", procedure.Agree, "")
	w.answer(t, "sq0103.fu", number, "advice", procedure.Agree, "")
	w.importOwners(t, number)
	w.answer(t, organiser, number, "roll", procedure.Publish, "")
	w.pass(t, number, "roll")
	w.answer(t, organiser, number, "roll-objections", procedure.Submit, "")
	w.answer(t, organiser, number, "scheme", procedure.Submit, "", w.attach(t, organiser))
	w.pass(t, number, "notice")
	return number, w.votingCodes(t, number)
}

// importOwners gives a vote the owners of 听雨花园 as its roll.
func (w *town) importOwners(t *testing.T, number string) {
	t.Helper()
	roll, err := ballot.RollFile(demo.TingyuRoll(), rules.ByOwner)
	require.NoError(t, err)
	host := w.as(t, organiser)
	require.NoError(t, host.Upload(t.Context(), "/polls/"+number+"/roll", "清册.csv", roll,
		map[string]string{"accept": "true", "why": "首次导入"}, nil))
}

// votingCodes waits until a vote is open, and returns the codes of its letters.
func (w *town) votingCodes(t *testing.T, number string) (codes []string) {
	t.Helper()
	eventually(t, "the vote is open", settleLimit, func() bool { return w.poll(t, number).State == ballot.Open })
	var letters struct{ Items []struct{ Code string } }
	w.as(t, organiser).post(t, "/polls/"+number+"/letters", map[string]any{"limit": 200}, &letters)
	for _, l := range letters.Items {
		codes = append(codes, l.Code)
	}

	return codes
}

func (w *town) poll(t *testing.T, number string) ballot.Poll {
	t.Helper()
	var board struct{ Poll ballot.Poll }
	w.as(t, organiser).get(t, "/polls/"+number, &board)
	return board.Poll
}

func (w *town) cast(t *testing.T, code string, c ballot.Choice) (r ballot.Receipt) {
	t.Helper()
	stranger(w.base).post(t, "/vote/cast", map[string]any{"code": code, "choice": c}, &r)
	return r
}

// pass lets a period of a case go by, and waits until the case has noticed.
func (w *town) pass(t *testing.T, number, clock string) {
	t.Helper()
	period := func(state string) (due time.Time) {
		eventually(t, clock+" of "+number+" is "+state, settleLimit, func() bool {
			d := w.look(t, number).Deadlines
			i := slices.IndexFunc(d, func(d record.Deadline) bool { return d.Clock == clock && d.State == state })
			if i >= 0 {
				due = d[i].Deadline.Due
			}
			return i >= 0
		})
		return due
	}

	end := period("running").Add(time.Minute)
	if w.script != nil {
		w.script.play(t, w, end)
	}
	w.jump(t, end)
	period("stopped")
}

// settle takes a vote whose window is over to its final result.
func (w *town) settle(t *testing.T, number string) {
	t.Helper()
	w.answer(t, organiser, number, "count", procedure.Submit, "")
	w.answer(t, witness, number, "witness", procedure.Agree, "")
	w.pass(t, number, "opinions")
	w.answer(t, organiser, number, "settle", procedure.Submit, "")
	eventually(t, "the result is final", settleLimit, func() bool { return w.poll(t, number).State == ballot.Final })
}

// now is the demonstration's time.
func (w *town) now(t *testing.T) time.Time {
	t.Helper()
	var clock struct{ Now time.Time }
	w.as(t, "ops.bai").get(t, "/clock", &clock)
	return clock.Now
}

// setTime gives a stopped demonstration another time. Its next start finds that the speed has changed, and
// tells every open case.
func setTime(t *testing.T, data string, at time.Time) {
	t.Helper()
	db := openFile(t, filepath.Join(data, "gongzhi.db"))
	clock := mustJSON(t, procedure.Clock{Since: time.Now(), At: at, Speed: 2})
	r, err := db.ExecContext(t.Context(), "UPDATE settings SET value = $1 WHERE id = 'demo.clock'", string(clock))
	require.NoError(t, err)
	changed, err := r.RowsAffected()
	require.NoError(t, err)
	require.EqualValues(t, 1, changed)
	require.NoError(t, db.Close())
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
