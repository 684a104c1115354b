package cases

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// blockAgreement lets a module say something about the answer 同意.
func (w *workplace) blockAgreement(blocker Blocker) { w.blockAnswer(procedure.Agree, blocker) }

func (w *workplace) blockAnswer(answer procedure.Answer, blocker Blocker) {
	w.service.Extensions = []Extension{{
		Serves: func(procedure.Procedure) bool { return true },
		Blockers: func(context.Context, procedure.Procedure, record.Task) (map[procedure.Answer]Blocker, error) {
			return map[procedure.Answer]Blocker{answer: blocker}, nil
		},
	}}
}

func TestTheSystemEndsATaskOnlyIfItsWorkIsDone(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name   string
		change func(*workplace)
		ends   bool
	}{
		{name: "it ends a task that nothing blocks", change: func(*workplace) {}, ends: true},
		{
			name: "it leaves a stage that does not declare this",
			change: func(w *workplace) {
				w.Stage("review").EndsWhenReady = false
			},
			ends: false,
		},
		{
			name: "it leaves a stage that waits for a prompt",
			change: func(w *workplace) {
				w.Stage("review").EndsOnlyIfPrompted = true
			},
			ends: false,
		},
		{
			name: "it leaves a task whose work is not done",
			change: func(w *workplace) {
				w.blockAgreement(Blocker{Why: procedure.Conflictf("roll.missing", "还没有清册。")})
			},
			ends: false,
		},
		{
			name: "it leaves an answer that a person must give",
			change: func(w *workplace) {
				w.blockAgreement(Blocker{ByHand: true})
			},
			ends: false,
		},
		{
			name: "it leaves an answer that needs an opinion",
			change: func(w *workplace) {
				w.Stage("review").Options[0].Opinion = true
			},
			ends: false,
		},
		{
			name:   "it leaves the advice of an added signer",
			change: func(w *workplace) { w.Review().Added = "before" },
			ends:   false,
		},
		{
			name: "it leaves a task that waits for such advice",
			change: func(w *workplace) {
				w.Review().State = record.TaskBlocked
			},
			ends: false,
		},
		{
			name: "it waits while somebody decides whether the case goes on",
			change: func(w *workplace) {
				w.Stage("decide").Interrupts = true
				w.Open("decide", casestest.StreetHead())
			},
			ends: false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			review := w.Stage("review")
			review.EndsWhenReady, review.Options = true, review.Options[:1]
			test.change(w)

			w.service.EndTasksUnprompted(t.Context(), casestest.GrantNumber)

			if !test.ends {
				assert.Empty(t, w.Sent)
				return
			}
			require.Len(t, w.Sent, 1)
			assert.Equal(t, procedure.Agree, w.Sent[0].Answer)
			assert.Equal(t, procedure.SystemEngine, w.Sent[0].Actor, "no person is named for what the system does")
		})
	}
}
