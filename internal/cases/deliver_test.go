package cases

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow promise 3: retrying a request is safe.

func TestARepeatedAnswerIsGivenOnce(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name      string
		meanwhile func(*workplace)
	}{
		{"the record does not show the first answer yet", func(*workplace) {}},
		{"the first answer has closed the task", func(w *workplace) { w.Agreed(w.Review(), "li") }},
		{
			"the case has ended",
			func(w *workplace) {
				w.Agreed(w.Review(), "li")
				w.Case.State = procedure.Completed
			},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			first, err := w.act(t, "li", w.Review(), agreement())
			require.NoError(t, err)
			c.meanwhile(w)

			second, err := w.act(t, "li", w.Review(), agreement())

			require.NoError(t, err)
			assert.Equal(t, record.CommandDone, second.State)
			assert.Equal(t, first.Seq, second.Seq)
			assert.Len(t, w.Sent, 1)
		})
	}
}

func TestAKeyServesOneRequestOfOneUser(t *testing.T) {
	t.Parallel()
	objection := TaskAction{Action: procedure.ActAnswer, Answer: procedure.Object, Opinion: "材料不全"}
	for _, c := range []struct {
		name   string
		user   string
		action TaskAction
	}{
		{"the same user sends another answer", "li", objection},
		{"a colleague sends the same answer", "wang", agreement()},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.Appoint("wang", "street", procedure.StreetOffice)
			_, err := w.act(t, "li", w.Review(), agreement())
			require.NoError(t, err)
			w.Agreed(w.Review(), "li")

			_, err = w.act(t, c.user, w.Review(), c.action)

			assert.Equal(t, "idempotency.conflict", casestest.RefusalCode(t, err))
			assert.Len(t, w.Sent, 1)
			assert.Empty(t, w.Drafts)
		})
	}
}

func TestAnAnswerThatTheEngineDoesNotConfirmStaysPending(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	w.EngineError = errors.New("the connection is lost")

	result, err := w.act(t, "li", w.Review(), agreement())
	require.NoError(t, err)
	assert.Equal(t, record.CommandPending, result.State)

	w.EngineError = nil
	result, err = w.act(t, "li", w.Review(), agreement())
	require.NoError(t, err)
	assert.Equal(t, record.CommandDone, result.State)
	assert.Len(t, w.Stored, 1, "the retry has sent the stored command")
}

func TestARefusalOfTheCaseIsRepeated(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	w.EngineError = procedure.Conflictf("task.closed", "同事已经办理。")
	answer := agreement()
	answer.Opinion = "同意"
	_, first := w.act(t, "li", w.Review(), answer)
	require.Equal(t, "task.closed", casestest.RefusalCode(t, first))

	w.EngineError = nil
	_, second := w.act(t, "li", w.Review(), answer)

	assert.Equal(t, first, second)
	assert.Len(t, w.Sent, 1)
	assert.Len(t, w.Drafts, 1)
}

func TestWhichRefusalsKeepTheOpinionAsADraft(t *testing.T) {
	t.Parallel()
	answered := func(w *workplace) { w.Agreed(w.Review(), "wang") }
	for _, c := range []struct {
		name    string
		user    string
		opinion string
		change  func(*workplace)
		isKept  bool
	}{
		{"it is kept if a colleague was faster", "li", "同意", answered, true},
		{"a blank opinion is not kept", "li", " ", answered, false},
		{"that of somebody who may not answer is not kept", "zhao", "同意", func(*workplace) {}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			c.change(w)
			answer := agreement()
			answer.Opinion = c.opinion

			_, err := w.act(t, c.user, w.Review(), answer)

			refusal := procedure.AsError(err)
			require.NotNil(t, refusal)
			assert.Equal(t, c.isKept, refusal.Kept != "", "the user is told")
			require.Equal(t, c.isKept, len(w.Drafts) == 1, "a draft is saved")
			if c.isKept {
				assert.Equal(t, c.opinion, w.Drafts[0].Opinion)
				assert.Equal(t, w.Review().ID, w.Drafts[0].Task)
			}
		})
	}
}

func TestOfTwoEqualRequestsAtOnceBothGetTheStoredCommand(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	ctx := w.As(t, "sun")
	call := idempotency.Call{User: "sun", Key: "key", Digest: "filing"}
	losesTheRace := func() (*record.Command, error) {
		_, err := w.service.Store(ctx, call, record.Command{Command: procedure.Command{Actor: w.Case.Filer()}})
		require.NoError(t, err)
		return nil, procedure.Conflictf("reference.used", "这个编号已经用过。")
	}

	stored, err := w.service.StoredOnce(ctx, call, losesTheRace)

	require.NoError(t, err)
	assert.Equal(t, call.Key, stored.ID)
}
