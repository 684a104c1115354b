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

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/documents"
	"gongzhi/internal/procedure"
)

// keepNotices keeps a copy of each notice as the program has written it.
const keepNotices = `CREATE TABLE written (line TEXT);
CREATE TRIGGER keep AFTER INSERT ON events WHEN NEW.type = 'notice.posted' BEGIN
	INSERT INTO written VALUES (NEW.case_number || ' ' || NEW.data || ' ' || NEW.note || ' ' || NEW.fields);
END`

// otherWords replace every title, text and block of a notice.
const otherWords = "另一种说法"

// rewordNotices replaces the words of each notice as it is stored, in its event and in its projection. Its codes,
// days and facts stay. So does the plain text in the event that calls a vote: the simulated voters read their days
// from it, as residents do.
var rewordNotices = strings.NewReplacer("WORDS", "'"+otherWords+"'", "BLOCKS",
	`json('[{"kind":"text","text":"`+otherWords+`"}]')`).Replace(`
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

// PlayReworded plays a script twice. The second time, whatever reads a notice finds other words in it. Records, forms,
// states, later notices, papers, registers and open data must be the same. A nil script files one case of the model and
// plays it to its end.
func PlayReworded(t *testing.T, m Model, script func(*testing.T, *World)) {
	t.Helper()
	t.Parallel()
	if script == nil {
		script = func(_ *testing.T, w *World) {
			m.File(w)
			w.Observe()
			w.PlayOut()
		}
	}

	play := func(triggers ...string) (results []string) {
		// The simulator's invariants read the notices, so their violations are expected here.
		r, finished := RunScript(t, ScriptSeed, m, func(w *World) {
			db, err := sql.Open("sqlite", strings.TrimPrefix(w.Config.DatabaseURL, "sqlite:"))
			require.NoError(t, err)
			defer func() { require.NoError(t, db.Close()) }()
			_, err = db.ExecContext(t.Context(), strings.Join(triggers, ";"))
			require.NoError(t, err)
			script(t, w)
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
var incidental = regexp.MustCompile(`更正公告：[^"\n]*|发布的《[^》]*》|投票码：[0-9A-Z-]+`)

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
		events, err := w.Program.Store.Events(t.Context(), c.Number, 0, 0)
		require.NoError(t, err)
		for _, e := range events[1:] { // the filing has the wall clock
			if e.Type != procedure.NoticePosted {
				results = append(results,
					fmt.Sprintf("%s %d %s %s %s %s", c.Number, e.Seq, e.Type, e.Data, e.Note, e.Fields))
			}
		}
		results = append(results, fmt.Sprint(c.Number, c.Case.State, c.Case.Result, c.Form()))
		results = append(results,
			linkedTitle.ReplaceAllString(string(w.Auditor.Get("/public/ocds/"+c.Number).Body), "$1"))
		results = append(results, papersOf(c)...)
	}

	var rows string
	require.NoError(t,
		db.QueryRowContext(t.Context(), "SELECT json_group_array(search || state) FROM register_entries").Scan(&rows))
	return append(results, rows)
}

// papersOf returns the text of each document of a case that the auditor or its applicant can download.
func papersOf(c *Case) (texts []string) {
	for _, by := range append(c.W.Holders(c.Case.Unit, c.Case.InitiatorRole), c.W.Auditor) {
		var listed struct{ Items []documents.DocumentView }
		if r := by.Get("/cases/" + c.Number + "/documents"); r.OK() {
			r.Into(&listed)
		}
		for _, d := range listed.Items {
			if !d.At.IsZero() && !slices.Contains(reprints, d.Kind) {
				query := url.Values{"case": {c.Number}, "id": {d.ID}}
				texts = append(texts, d.Kind+" "+WordText(by.Get("/documents/"+d.Kind+"/docx?"+query.Encode()).Body))
			}
		}
		if len(texts) > 0 {
			break
		}
	}
	return texts
}
