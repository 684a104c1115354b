package purchasestest

import (
	"context"
	"time"

	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/server/servertest"
)

// Evaluates turns the open task of the world's sample case into the report of a committee.
func Evaluates(w *servertest.World) {
	stage := &w.Kind.Stages[0]
	stage.EditsForm, stage.Asks = true, []string{"judges"}
	w.Kind.Schema = []byte(`{"properties":{"judges":{}}}`)
	Invites(w)
	Hook(w, w.Kind.Kind, func(h *purchasing.Hooks) {
		h.EvaluationStage = stage.Name
		h.Standings = func(context.Context, string, []byte, time.Time) (purchasing.Standings, error) {
			return purchasing.Standings{
				Criteria: []purchasing.Criterion{},
				Experts:  []string{},
				Bidders:  []purchasing.Standing{},
			}, nil
		}
	})
}
