package sim

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// keepNotices keeps a copy of each notice as the program has written it.
const keepNotices = `CREATE TABLE written (line TEXT);
CREATE TRIGGER keep AFTER INSERT ON events WHEN NEW.type = 'notice.posted' BEGIN
	INSERT INTO written VALUES (NEW.case_number || ' ' || NEW.data || ' ' || NEW.note || ' ' || NEW.fields);
END`

// otherWords replace every title, text and block of a notice.
const otherWords = "另一种说法"

// rewordNotices replaces the words of each notice as it is stored, in its event and in its projection. Its codes, days and facts stay.
// So does the plain text in the event that calls a vote: the simulated voters read their days from it, as residents do.
var rewordNotices = strings.NewReplacer("WORDS", "'"+otherWords+"'", "BLOCKS", `json('[{"kind":"text","text":"`+otherWords+`"}]')`).Replace(`
CREATE TRIGGER reword_event AFTER INSERT ON events WHEN NEW.type = 'notice.posted' BEGIN
	UPDATE events SET note = WORDS,
		data = json_replace(data, '$.title', WORDS, '$.subject', WORDS, '$.body', BLOCKS,
			'$.text', CASE WHEN data ->> 'what' IN ('vote', 'extended') THEN data ->> 'text' ELSE WORDS END),
		fields = CASE WHEN json_valid(fields) THEN json_replace(fields, '$.title', WORDS, '$.text', WORDS, '$.body', BLOCKS) ELSE fields END
	WHERE case_number = NEW.case_number AND seq = NEW.seq;
END;
CREATE TRIGGER reword_notice AFTER INSERT ON notices BEGIN
	UPDATE notices SET body = json_replace(body, '$.title', WORDS, '$.subject', WORDS, '$.text', WORDS, '$.body', BLOCKS) WHERE id = NEW.id;
END`)

// TestNoResultDependsOnTheWordingOfANotice plays each story twice. The second time, whatever reads a notice finds other words in it.
// Records, forms, states, later notices, papers, registers and open data must be the same.
func TestNoResultDependsOnTheWordingOfANotice(t *testing.T) {
	t.Parallel()
	type story struct {
		model Model
		play  func(*testing.T, *World)
	}
	toItsEnd := func(m Model) story {
		return story{m, func(_ *testing.T, w *World) {
			m.File(w)
			w.Observe()
			w.PlayOut()
		}}
	}
	tender := func(script func(*scriptedTender)) story {
		m := Model{Name: "script", Kinds: []procedure.Kind{"purchase", "purchase-challenge"}}
		return story{m, func(t *testing.T, w *World) { script(&scriptedTender{T: t, w: w, street: w.Streets[0].Code}) }}
	}
	for name, s := range map[string]story{
		"a replaced result, with deposits": tender(replaceAResult),
		"lots":                             tender(awardALot),
		"a corrected acceptance":           tender(correctAnAcceptance),
		"grants":                           toItsEnd(grantModel()),
		"an election with a complaint":     {electionScriptModel, complainAboutAnElection},
		"a Party election":                 toItsEnd(partyModel()),
		"a vote":                           toItsEnd(consentModel()),
		"an admission":                     toItsEnd(admissionModel()),
		"a corrected admission":            {admissionModel(), correctAListedWork},
		"a corrected vote":                 {consentModel(), correctTheNameOfAVote},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play := func(triggers ...string) (results []string) {
				// The simulator's invariants read the notices, so their violations are expected here.
				r, finished := runScript(t, scriptSeed, s.model, func(w *World) {
					db, err := sql.Open("sqlite", strings.TrimPrefix(w.config.DatabaseURL, "sqlite:"))
					require.NoError(t, err)
					defer func() { require.NoError(t, db.Close()) }()
					_, err = db.ExecContext(t.Context(), strings.Join(triggers, ";"))
					require.NoError(t, err)
					s.play(t, w)
					results = resultsOf(t, w, db)
				})
				require.True(t, finished, "%s", lastViolation(r))
				return results
			}
			want, got := play(keepNotices), play(keepNotices, rewordNotices)
			for i := range min(len(want), len(got)) {
				require.Equal(t, withoutIncidentals(want[i]), withoutIncidentals(got[i]))
			}
			require.Len(t, got, len(want))
		})
	}
}

func lastViolation(r Result) string {
	if len(r.Violations) == 0 {
		return ""
	}
	v := r.Violations[len(r.Violations)-1]
	return v.Rule + ": " + v.Message
}

// reprints are the kinds of document that print a notice.
var reprints = []string{"notice"}

// linkedTitle matches the title under which the open data link to a notice.
var linkedTitle = regexp.MustCompile(`("documentType":"\w+","format":"text/html","id":"[^"]*","title":")[^"]*`)

// incidental matches what may differ between the two runs: the title by which a correction notice names the notice
// that it corrects, and the random code in a voter's letter.
var incidental = regexp.MustCompile(`更正公告：[^"\n]*|发布的《[^》]*》|投票口令：[0-9A-Z-]+`)

func withoutIncidentals(result string) string { return incidental.ReplaceAllString(steady(result), "") }

// resultsOf returns all that the cases of a world have come to, apart from the stored words of their notices.
func resultsOf(t *testing.T, w *World, db *sql.DB) []string {
	t.Helper()
	var written string
	require.NoError(t, db.QueryRowContext(t.Context(), "SELECT json_group_array(line) FROM written").Scan(&written))
	var results []string
	require.NoError(t, json.Unmarshal([]byte(written), &results))
	require.NotEmpty(t, results, "no notice was published")
	for _, c := range w.Cases {
		events, err := w.program.Store.Events(t.Context(), c.Number, 0, 0)
		require.NoError(t, err)
		for _, e := range events[1:] { // the filing has the wall clock
			if e.Type != procedure.NoticePosted {
				results = append(results, fmt.Sprintf("%s %d %s %s %s %s", c.Number, e.Seq, e.Type, e.Data, e.Note, e.Fields))
			}
		}
		results = append(results, fmt.Sprint(c.Number, c.Case.State, c.Case.Result, c.Form()))
		results = append(results, linkedTitle.ReplaceAllString(string(w.Auditor.Get("/public/ocds/"+c.Number).Body), "$1"))
		results = append(results, papersOf(c)...)
	}
	var rows string
	require.NoError(t, db.QueryRowContext(t.Context(), "SELECT json_group_array(search || state) FROM register_entries").Scan(&rows))
	return append(results, rows)
}

// papersOf returns the text of each document of a case that the auditor or its applicant can download.
func papersOf(c *Case) (texts []string) {
	for _, by := range append(c.W.Holders(c.Case.Unit, c.Case.InitiatorRole), c.W.Auditor) {
		var listed struct{ Items []cases.DocumentView }
		if r := by.Get("/cases/" + c.Number + "/documents"); r.OK() {
			r.Into(&listed)
		}
		for _, d := range listed.Items {
			if !d.At.IsZero() && !slices.Contains(reprints, d.Kind) {
				query := url.Values{"case": {c.Number}, "id": {d.ID}}
				texts = append(texts, d.Kind+" "+wordText(by.Get("/documents/"+d.Kind+"/docx?"+query.Encode()).Body))
			}
		}
		if len(texts) > 0 {
			break
		}
	}
	return texts
}

// replaceAResult has a challenge give the contract to the second supplier.
func replaceAResult(s *scriptedTender) {
	s.announce(nil)
	s.awardTo(s.c, 900_000_00)
	s.answer(s.c, "bond_losers", "submit", nil).Must()
	s.answer(s.challengeOnPaper("outcome"), "answer", "next", nil).Must()
	s.award(s.c)
	task := func(stage string) string { return string(s.clerk().Get("/tasks/" + s.task(s.c, stage).ID).Must().Body) }
	requireWords(s.T, task("bond_losers"), "原成交供应商示例-甲以外")
	s.answer(s.c, "bond_losers", "submit", nil).Must()
	signAndPublish(s, 900_100_00)
	requireWords(s.T, task("bond_winner"), "不要重复退还")
	s.answer(s.c, "bond_winner", "submit", nil).Must()
}

// awardALot awards one of two lots, and publishes its contract.
func awardALot(s *scriptedTender) {
	s.announce(Object{"lots": twoLots()})
	_, lots := s.lots()
	s.c = lots[0]
	s.awardTo(s.c, 650_000_00)
	s.answer(s.c, "bond_losers", "submit", nil).Must()
	signAndPublish(s, 650_000_00)
}

func signAndPublish(s *scriptedTender, fen int64) {
	s.task(s.c, "signed")
	parts := []Object{{"day": s.c.Form()["until"], "price": fen}}
	s.answer(s.c, "signed", "submit", Object{"signed_on": s.w.Today().String(), "parts": parts}).Must()
	s.answer(s.c, "contract_notice", "publish", nil).Must()
}

// correctAnAcceptance publishes an acceptance, and corrects it twice.
func correctAnAcceptance(s *scriptedTender) {
	s.open(Object{"weight": 15, "deduction": 10})
	s.answer(s.c, "report", "submit", scriptedReport(func(Object, []Object) {})).Must()
	s.award(s.c)
	s.task(s.c, "signed")
	last := s.w.Today().AddDays(2)
	parts := []Object{{"day": last.String(), "price": 239_000_000}}
	s.answer(s.c, "signed", "submit", Object{"from": s.w.Today().String(), "until": last.String(), "parts": parts}).Must()
	entries := entriesOf(s.registerContract(Object{"number": "HT-1", "pay_within": 10}))
	s.answer(s.c, "contract_notice", "publish", nil).Must()
	s.answer(s.c, "contract_filing", "submit", nil).Must()
	accept := func(verdict Object) {
		s.clerk().Post(entries, Object{"acceptance": Object{"milestone": 1, "day": s.w.Today().String(), "items": []Object{verdict},
			"asked": 20, "satisfied": 18, "opinion": "满意", "group": []string{"示例-甲"}}}).Must()
	}
	s.w.Advance(last.End().Add(9 * time.Hour))
	s.task(s.c, "accepted")
	accept(Object{"item": 1, "verdict": "passed"})
	s.answer(s.c, "accepted", "submit", Object{"checked": []Object{{"item": "养老服务", "passed": true}}}).Must()
	s.clerk().Post(entries, Object{"undo": Object{"seq": 2, "why": "登记有误"}}).Must()
	s.answer(s.c, "correction", "publish", Object{}).Must()
	accept(Object{"item": 1, "verdict": "reduced", "fen": 200_000_000, "why": "少做一个月"})
	s.answer(s.c, "correction", "publish", Object{}).Must()
}

// complainAboutAnElection has a complaint unseat a winner.
func complainAboutAnElection(t *testing.T, w *World) {
	e := newScriptedElection(t, w)
	e.untilElected()
	complaint := e.complain(nil)
	e.do(e.street, "review", "agree", nil)
	e.handOver()
	complaint.do(e.street, "decide", "annul", nil)
	complaint.try(e.street, "annul", "submit", Object{"scope": "winners", "winners": []string{"委甲"}, "reason": "贿选"}).Must()
}

// correctAListedWork corrects the name of work that is on the district's list.
func correctAListedWork(t *testing.T, w *World) {
	staffDepartments(w)
	c := beginWork(fileSampleAdmission(w, false))
	correctAndConfirm(c, Object{"title": "协助网点核对"})
	require.Len(t, noticeTexts(c, procedure.NoticeOfCorrection), 1)
}

// correctTheNameOfAVote corrects a name that three notices have in their titles.
func correctTheNameOfAVote(t *testing.T, w *World) {
	p := fileMisnamedVote(w)
	reachScheme(p)
	sendAnswer(p.Case, "scheme", procedure.Submit, reply{attach: true}).Must()
	correctAndConfirm(p.Case, Object{"title": "屋面改造"})
	require.Len(t, noticeTexts(p.Case, procedure.NoticeOfCorrection), 3)
}
