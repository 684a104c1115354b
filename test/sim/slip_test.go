package sim

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// The term of a Party election is mistyped in the filing, published with the candidates, and corrected just before
// the count is entered for the second time.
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
		"slip.misfit":      {after: preview, On: `"form":`, Status: http.StatusConflict},
		"slip.form": {
			On:          "/corrections",
			RequestEdit: [2]string{`"values":\{`, `"values":{"explanation":"另有说明",`},
		},
		"slip.notice.uncorrected": {On: page, From: `"corrects":`, To: `"other":`},
		"slip.notice.missing":     {On: page, From: `现为[^"]*`, To: ""},
		"slip.document":           {On: `GET /cases/\S+/documents`, From: `(?s).+`, To: `{}`},
		"slip.book":               {On: "GET /lists/", Status: http.StatusOK},
	}
	require.NoError(t, WithCleanRun(t.Context(), 2, ModelNamed("party"), func(run *CleanRun) error {
		term := run.Targets[slices.IndexFunc(run.Targets, func(t Target) bool { return t.Field == "term" })]
		recheck := slices.IndexFunc(run.tape.steps, func(s *tapedStep) bool {
			return s.answers && s.task.Stage == "recheck"
		})
		require.Positive(t, recheck)

		for rule, fault := range faults {
			run.prepare = func(s *slipRun) {
				s.moment = recheck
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
			s.made.preview.Notices = []corrections.CorrectionNoticePreview{{}}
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
		w.Cases = []*Case{{}}
		w.guard(func() {
			check(&slipRun{
				clean:  &CleanRun{w: w},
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
	r := PlayScript(t, ScriptSeed, ModelNamed("admission"), func(w *World) {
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
			r, _ := RunScript(t, ScriptSeed, ModelNamed("admission"), func(w *World) { correctAnAdmission(w, fault) })
			require.Contains(t, slicex.Map(r.Violations, func(v Violation) string { return v.Rule }), rule)
		})
	}
}
