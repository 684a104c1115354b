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
)

// quickSlips are the seeds whose slips every test run plays, with how many each.
var quickSlips = []struct {
	model string
	seed  uint64
	slips int
}{
	{"party", 2, 8},
	{"bound-templates", 1025579491695, 2},
	{"small", 97896977907, 4},
	{"refusal", 675629522682, 5},
	{"recall", 400, 3},
}

func TestASlipIsCaughtFinalOrCorrected(t *testing.T) {
	t.Parallel()
	for _, q := range quickSlips {
		t.Run(q.model, func(t *testing.T) {
			t.Parallel()
			model := Models()[slices.IndexFunc(Models(), func(m Model) bool { return m.Name == q.model })]
			report := NewSlipReport([]Model{model})
			require.NoError(t, withCleanRun(t.Context(), q.seed, model, func(run *CleanRun) error {
				run.Losses = 10
				return report.Explore(t.Context(), run, q.slips, regexp.MustCompile(""), func(Slip) {})
			}))
			require.Empty(t, report.Failures())
			require.Positive(t, report.Count(Corrected), report)
		})
	}
}

// The term of a Party election is mistyped in the filing, published twice, and corrected just before the last answer.
func TestThePropertyNoticesFaultsOfACorrection(t *testing.T) {
	t.Parallel()
	const correction, preview, page = `POST /cases/\S+/corrections `, `POST /cases/\S+/preview`, `GET /cases/[^/]+ `
	faults := map[string]plantedFault{
		"":                        {on: "nothing"},
		"slip.other-post":         {on: correction, status: http.StatusOK},
		"slip.one-person":         {after: preview, on: "POST /tasks/", status: http.StatusOK},
		"slip.unconfirmed":        {after: preview, on: "POST /tasks/", status: http.StatusConflict},
		"slip.preview":            {on: preview, from: `"ok":true`, to: `"ok":false`},
		"slip.confirmers":         {on: preview, from: `"confirmers":`, to: `"others":`},
		"slip.refused":            {on: "/corrections", requestEdit: [2]string{`"term":\d+`, `"term":-1`}},
		"slip.value":              {on: "/corrections", requestEdit: [2]string{`"term":\d+`, `"term":17`}},
		"slip.record":             {after: preview, on: "/events", from: `"hash":"`, to: `"hash":"0`},
		"slip.misfit":             {after: preview, on: `"answer":"submit"`, status: http.StatusConflict},
		"slip.form":               {on: "/corrections", requestEdit: [2]string{`"values":\{`, `"values":{"explanation":"另有说明",`}},
		"slip.notice.uncorrected": {on: page, from: `"corrects":`, to: `"other":`},
		"slip.notice.missing":     {on: page, from: `现为[^"]*`, to: ""},
		"slip.document":           {on: `GET /cases/\S+/documents`, from: `(?s).+`, to: `{}`},
		"slip.book":               {on: "GET /lists/", status: http.StatusOK},
	}
	require.NoError(t, withCleanRun(t.Context(), 2, partyModel(), func(run *CleanRun) error {
		term := run.Targets[slices.IndexFunc(run.Targets, func(t Target) bool { return t.Field == "term" })]
		handover := slices.IndexFunc(run.tape.steps, func(s *tapedStep) bool { return s.answers && s.task.Stage == "handover" })
		for rule, fault := range faults {
			run.prepare = func(s *slipRun) {
				s.moment = handover
				fault.plant(&Case{W: s.World})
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
	final := &Response{Response: apiclient.Response{Status: http.StatusConflict}, Problem: apiclient.Problem{Code: "correction.final"}}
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
			comparison{w: s.World}.compareOutcomes(caseEnding{}, caseEnding{caseState: caseState{Case: record.Case{State: procedure.Rejected}}})
		},
		"slip.asked-again.decision": func(s *slipRun) { s.checkAskedAgain(record.Task{Stage: "decision"}) },
	} {
		w := newWorld(1, Model{}, nil)
		w.guard(func() {
			check(&slipRun{replay: &replay{World: w}, Target: Target{Procedure: "admission", Field: "contact"}, made: &madeCorrection{}})
		})
		require.Len(t, w.violations, 1, rule)
		require.Equal(t, rule, w.violations[0].Rule)
	}
}

var reviewedOutcomes = []string{correctionConfirmed, correctionRefused, correctionWithdrawn, correctionForbidden}

// correctAnAdmission has random people correct texts of a reviewed admission, until a rule is broken or each outcome has occurred.
func correctAnAdmission(w *World, fault plantedFault) {
	fileSampleAdmission(w, false)
	c := stepTo(w.Cases[0], "joint-review")
	fault.plant(c)
	isMissing := func(outcome string) bool { return w.coverage[outcome] == 0 }
	for n := 0; n < 60 && len(w.violations) == 0 && slices.ContainsFunc(reviewedOutcomes, isMissing); n++ {
		c.correctText()
	}
}

func TestRandomCorrectionsKeepTheirInvariants(t *testing.T) {
	t.Parallel()
	r := playScript(t, scriptSeed, admissionModel(), func(w *World) {
		correctAnAdmission(w, plantedFault{on: "nothing"})
		w.PlayOut()
	})
	for _, outcome := range reviewedOutcomes {
		require.Positive(t, r.Coverage[outcome], outcome)
	}
}

func TestRandomCorrectionsNoticeFaults(t *testing.T) {
	t.Parallel()
	for rule, fault := range map[string]plantedFault{
		"correction.forbidden": {on: `GET /cases/\S+/corrections`, from: `"allowed":true`, to: `"allowed":false`},
		"correction.preview":   {on: "/preview", from: `"ok":false`, to: `"ok":true`},
		"correction.effect":    {on: "POST /tasks/", requestEdit: [2]string{`"object"`, `"agree"`}},
	} {
		t.Run(rule, func(t *testing.T) {
			t.Parallel()
			r, _ := runScript(t, scriptSeed, admissionModel(), func(w *World) { correctAnAdmission(w, fault) })
			require.Contains(t, procedure.Map(r.Violations, func(v Violation) string { return v.Rule }), rule)
		})
	}
}
