package admissions

import (
	"encoding/json"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// The guard itself: code whose steps have changed places does not replay.
func TestReplay_NoticesChangedSteps(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(caserun.Case, revision.Form){
		"two steps have changed places": func(c caserun.Case, f revision.Form) {
			c.Chain(caserun.One(revision.Decision), caserun.One(revision.Hearing))
			c.Decide(revision.Publication)
			c.WorkList().Publish(f.Title, f.Changes)
		},
		"a step is left out": func(c caserun.Case, f revision.Form) {
			c.Chain(caserun.One(revision.Hearing), caserun.One(revision.Decision))
			c.WorkList().Publish(f.Title, f.Changes)
		},
		"a step is new": func(c caserun.Case, f revision.Form) {
			c.Chain(caserun.One(revision.Hearing), caserun.One(revision.Publication), caserun.One(revision.Decision))
			c.Decide(revision.Publication)
			c.WorkList().Publish(f.Title, f.Changes)
		},
		"the end comes before the list": func(c caserun.Case, _ revision.Form) {
			c.Chain(caserun.One(revision.Hearing), caserun.One(revision.Decision))
			c.Decide(revision.Publication)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			changed := func(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
				var f revision.Form
				if err := json.Unmarshal(filing.Facts, &f); err != nil {
					return procedure.Outcome{}, err
				}
				c := caserun.NewCase(ctx, revision.Procedure(), filing, caserun.Facts{Title: f.Title})
				change(c, f)
				return c.Close(procedure.Completed, "新版清单已公布")
			}
			file := filepath.Join(wt.HistoriesFolder, "revision.json.gz")
			require.FileExists(t, file)
			err := wt.Replay(file, map[procedure.Kind]caserun.Func{revision.Kind: changed})
			require.Error(t, err)
		})
	}
}

// Two steps whose answers are the same words make the same activities and timers: only the mark of the step
// tells them apart.
func TestReplay_NoticesLikeStepsInAnotherOrder(t *testing.T) {
	t.Parallel()
	changed := func(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
		c := caserun.NewCase(ctx, admission.Procedure(), filing, caserun.Facts{
			Title:       "换序",
			Communities: []string{"0101", "0102"},
		})
		c.Chain(
			admissionCase{Case: c, facts: &admission.Facts{}}.formalReview(),
			caserun.Side(admission.StreetHearing, admission.CommunityHearing),
			caserun.One(admission.Decision),
			caserun.One(admission.JointReview),
		)
		return c.Close(procedure.Completed, "办成")
	}

	err := wt.Replay(filepath.Join(wt.HistoriesFolder, "admission-exit.json.gz"), map[procedure.Kind]caserun.Func{
		admission.Kind: changed,
	})

	require.ErrorContains(t, err, "the history goes on with joint-review#1, the code with decision#1")
}
