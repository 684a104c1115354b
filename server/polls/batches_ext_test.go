package polls_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
)

// A worker carries out a batch on the case of a vote that waits for its roll: what the answers stand on
// is asked there too.
func TestBatch_Vote(t *testing.T) {
	t.Parallel()
	w := pollstest.NewVoting(t)
	w.Prepare()
	task := w.Awaits(consent.Roll)
	c := w.As("operator")
	b := w.Decide(c, w.Make(c, `{"cases":{"kind":"consent"},"remedy":"urge","reason":"群众来电"}`), "run")
	_, _, err := w.App.Ops.RunItems(t.Context(), b.ID, 2, func() bool { return true })
	require.NoError(t, err)
	require.Len(t, w.Sent, 1)
	require.Equal(t, task, w.Sent[0].Task)
}
