package sim

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// fixedSlips are a seed of a model, and how many of its slips are played.
type fixedSlips struct {
	model string
	seed  uint64
	slips int
	// fields has one pattern for each model that the seed stands for. Without any, all fields are spoiled.
	fields map[string]string
}

// quickSlips are those of the models whose cases are short.
var quickSlips = []fixedSlips{
	{"party", 2, 8, nil},
	{"bound-templates", 1025579491695, 2, nil},
	{"small", 97896977907, 4, nil},
	{"refusal", 675629522682, 5, nil},
	{"recall", 400, 3, nil},
}

// slowSlips are those of the other models, which make mutants leaves out. The longest come first.
var slowSlips = []fixedSlips{
	{"purchase", 4, 1, map[string]string{"purchase": "^purchase/title$", "remedy": "^purchase-challenge/by$"}},
	{"election", 2, 2, nil},
	{"ruling", 2, 1, map[string]string{"ruling": "^election-complaint/points$"}},
	{"programme", 2, 1, map[string]string{"programme": "^election-programme/term$"}},
	{"grant", 2, 2, map[string]string{"grant": "^grant/title$", "grant-project": "^grant-project/(communities|mid)$"}},
	{"admission", 2, 2, nil},
	{"templates", 2, 2, nil},
	{"consent", 2, 2, nil},
	{"revision", 2, 2, nil},
	{"convention", 2, 2, nil},
	{"definitions", 2, 2, nil},
	{"departure", 2, 2, nil},
	{"by-election", 2, 2, nil},
}

func TestASlipIsCaughtFinalOrCorrected(t *testing.T) { playSlips(t, quickSlips) }

func TestFixedSlips(t *testing.T) { playSlips(t, slowSlips) }

func TestEveryModelHasFixedSlips(t *testing.T) {
	t.Parallel()
	for _, m := range Models() {
		isOfModel := func(f fixedSlips) bool { return f.model == m.Name || f.fields[m.Name] != "" }
		require.True(t, slices.ContainsFunc(slices.Concat(quickSlips, slowSlips), isOfModel), m.Name)
	}
}

// playSlips expects no slip to fail, and one of each model to be corrected. A field that is named may be final.
func playSlips(t *testing.T, seeds []fixedSlips) {
	t.Helper()
	t.Parallel()
	for _, f := range seeds {
		t.Run(f.model, func(t *testing.T) {
			t.Parallel()
			model := modelNamed(f.model)
			if f.fields == nil {
				f.fields = map[string]string{f.model: ""}
			}
			require.NoError(t, withCleanRun(t.Context(), f.seed, model, func(run *CleanRun) error {
				run.Losses = 10
				for name, fields := range f.fields {
					report := NewSlipReport([]Model{model})
					require.NoError(t,
						report.Explore(t.Context(), run, f.slips, regexp.MustCompile(fields), func(Slip) {}))
					require.Empty(t, report.Failures())
					require.Positive(t, report.Count(Corrected)+report.Count(Final), "%s: %s", name, report.Summary())
					require.True(t, fields != "" || report.Count(Corrected) > 0, "%s: %s", name, report.Summary())
				}
				return nil
			}))
		})
	}
}

// The term of a Party election is mistyped in the filing, published twice, and corrected just before the last answer.
func TestThePropertyNoticesFaultsOfACorrection(t *testing.T) {
	t.Parallel()
	const correction, preview, page = `POST /cases/\S+/corrections `, `POST /cases/\S+/preview`, `GET /cases/[^/]+ `
	faults := map[string]PlantedFault{
		"":                 {On: "nothing"},
		"slip.other-post":  {On: correction, Status: http.StatusOK},
		"slip.one-person":  {after: preview, On: "POST /tasks/", Status: http.StatusOK},
		"slip.unconfirmed": {after: preview, On: "POST /tasks/", Status: http.StatusConflict},
		"slip.preview":     {On: preview, From: `"ok":true`, To: `"ok":false`},
		"slip.confirmers":  {On: preview, From: `"confirmers":`, To: `"others":`},
		"slip.refused":     {On: "/corrections", RequestEdit: [2]string{`"term":\d+`, `"term":-1`}},
		"slip.value":       {On: "/corrections", RequestEdit: [2]string{`"term":\d+`, `"term":17`}},
		"slip.record":      {after: preview, On: "/events", From: `"hash":"`, To: `"hash":"0`},
		"slip.misfit":      {after: preview, On: `"answer":"submit"`, Status: http.StatusConflict},
		"slip.form": {
			On:          "/corrections",
			RequestEdit: [2]string{`"values":\{`, `"values":{"explanation":"另有说明",`},
		},
		"slip.notice.uncorrected": {On: page, From: `"corrects":`, To: `"other":`},
		"slip.notice.missing":     {On: page, From: `现为[^"]*`, To: ""},
		"slip.document":           {On: `GET /cases/\S+/documents`, From: `(?s).+`, To: `{}`},
		"slip.book":               {On: "GET /lists/", Status: http.StatusOK},
	}
	require.NoError(t, withCleanRun(t.Context(), 2, modelNamed("party"), func(run *CleanRun) error {
		term := run.Targets[slices.IndexFunc(run.Targets, func(t Target) bool { return t.Field == "term" })]
		handover := slices.IndexFunc(run.tape.steps, func(s *tapedStep) bool {
			return s.answers && s.task.Stage == "handover"
		})
		for rule, fault := range faults {
			run.prepare = func(s *slipRun) {
				s.moment = handover
				fault.Plant(&Case{W: s.World})
			}
			slips, err := run.Spoil(t.Context(), term, 1)
			require.NoError(t, err)
			last, want := slips[len(slips)-1], Failed
			if rule == "" {
				want = Corrected
			}
			assert.Equal(t, want, last.Verdict, "%s: %s", rule, last)
			assert.True(t, strings.HasPrefix(last.Violation.Rule, rule), "%s: %s", rule, last)
		}

		return nil
	}))
}

func TestThePropertyNoticesAWrongRefusalQuestionOrOutcome(t *testing.T) {
	t.Parallel()
	final := &Response{
		Response: apiclient.Response{Status: http.StatusConflict},
		Problem:  apiclient.Problem{Code: "correction.final"},
	}

	street := procedure.Holder{Unit: "LH-01", Role: procedure.StreetOffice}
	for rule, check := range map[string]func(*slipRun){
		"slip.final.remedy": func(s *slipRun) { s.checkFinal(final, "已经交接，不能再更正。", caseState{}) },
		"slip.final.changed": func(s *slipRun) {
			s.checkFinal(final, "不能再更正。请申诉。", caseState{form: Object{"term": 1}})
		},
		"slip.alone": func(s *slipRun) {
			s.made.preview.Notices = []cases.CorrectionNoticePreview{{}}
			s.checkConfirmers(nil)
		},
		"slip.clerical": func(s *slipRun) {
			s.made.preview.Confirmers = []procedure.Confirmer{{Holder: street}}
			s.checkConfirmers([]procedure.Holder{street})
		},
		"slip.outcome": func(s *slipRun) {
			comparison{w: s.World}.compareOutcomes(CaseEnding{}, CaseEnding{
				caseState: caseState{Case: record.Case{State: procedure.Rejected}},
			})
		},
		"slip.asked-again.decision": func(s *slipRun) { s.checkAskedAgain(record.Task{Stage: "decision"}) },
	} {
		w := newWorld(1, Model{}, nil)
		w.guard(func() {
			check(&slipRun{
				replay: &replay{World: w},
				Target: Target{Procedure: "admission", Field: "contact"},
				made:   &madeCorrection{},
			})
		})
		require.Len(t, w.Violations, 1, rule)
		require.Equal(t, rule, w.Violations[0].Rule)
	}
}

var reviewedOutcomes = []string{correctionConfirmed, correctionRefused, correctionWithdrawn, correctionForbidden}

// correctAnAdmission has random people correct texts of a reviewed admission, until a rule is broken or each
// outcome has occurred.
func correctAnAdmission(w *World, fault PlantedFault) {
	FileSampleAdmission(w, false)
	c := StepTo(w.Cases[0], "joint-review")
	fault.Plant(c)
	isMissing := func(outcome string) bool { return w.Coverage[outcome] == 0 }
	for n := 0; n < 60 && len(w.Violations) == 0 && slices.ContainsFunc(reviewedOutcomes, isMissing); n++ {
		c.correctText()
	}
}

func TestRandomCorrectionsKeepTheirInvariants(t *testing.T) {
	t.Parallel()
	r := PlayScript(t, ScriptSeed, modelNamed("admission"), func(w *World) {
		correctAnAdmission(w, PlantedFault{On: "nothing"})
		w.PlayOut()
	})
	for _, outcome := range reviewedOutcomes {
		require.Positive(t, r.Coverage[outcome], outcome)
	}
}

func TestRandomCorrectionsNoticeFaults(t *testing.T) {
	t.Parallel()
	for rule, fault := range map[string]PlantedFault{
		"correction.forbidden": {On: `GET /cases/\S+/corrections`, From: `"allowed":true`, To: `"allowed":false`},
		"correction.preview":   {On: "/preview", From: `"ok":false`, To: `"ok":true`},
		"correction.effect":    {On: "POST /tasks/", RequestEdit: [2]string{`"object"`, `"agree"`}},
	} {
		t.Run(rule, func(t *testing.T) {
			t.Parallel()
			r, _ := RunScript(t, ScriptSeed, modelNamed("admission"), func(w *World) { correctAnAdmission(w, fault) })
			require.Contains(t, slicex.Map(r.Violations, func(v Violation) string { return v.Rule }), rule)
		})
	}
}
