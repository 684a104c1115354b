package definitions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
)

// The control of the evaluator: it is given a definition with one approval more than the product runs.
func TestASkippedApprovalIsReported(t *testing.T) {
	t.Parallel()
	r := sim.PlayRound(t, templatesModel(), func(w *sim.World) {
		v := w.PublishTemplate("simple")
		d := w.Library().Newest(v.Kind)
		d.Order = slices.Insert(d.Order, 1,
			newAuthor(w, procedure.CommunityDirector).stage("head", flow.Who{}, verdicts("")...))
		for range 2 { // at most one of them is turned down
			fileDefinition(w, v.Kind)
			w.PlayOut()
		}
	})
	require.NotEmpty(t, r.Violations)
	require.Equal(t, "definition.skipped", r.Violations[0].Rule)
}

// Each template that needs binding is copied, published and filed, and its case comes to an end. TestLibrary
// plays all their ways.
func TestBoundTemplatesArePublishedAndRun(t *testing.T) {
	t.Parallel()
	for _, name := range templateNames(true) {
		t.Run(name, func(t *testing.T) {
			sim.Story(t, func(w *sim.World) {
				fileDefinition(w, publishBound(w, name))
				w.Observe()
				w.PlayOut()
				require.NotEqual(t, procedure.Running, w.Cases[0].Case.State)
			})
		})
	}
}
