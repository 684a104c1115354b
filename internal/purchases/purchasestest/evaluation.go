package purchasestest

import (
	"context"
	"time"

	"gongzhi/internal/purchases"
	"gongzhi/server/servertest"
)

// Evaluates turns the open task of the world's sample case into the report of a committee.
func Evaluates(w *servertest.World) {
	stage := &w.Kind.Stages[0]
	stage.EditsForm, stage.Asks = true, []string{"judges"}
	w.Kind.Schema = []byte(`{"properties":{"judges":{}}}`)
	Invites(w)
	Hook(w, w.Kind.Kind, func(h *purchases.Hooks) {
		h.EvaluationStage = stage.Name
		h.Standings = func(context.Context, string, []byte, time.Time) (purchases.Standings, error) {
			return purchases.Standings{
				Criteria: []purchases.Criterion{},
				Experts:  []string{},
				Bidders:  []purchases.Standing{},
			}, nil
		}
	})
}
