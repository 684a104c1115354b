package casetests

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

// TestWhoDecidesAVote: owners and residents vote under the same procedure, and its card names both.
func TestWhoDecidesAVote(t *testing.T) {
	t.Parallel()
	for _, card := range servertest.Read[[]caseapi.ProcedureCard](
		t, votetest.New(t).As("director").Do(http.MethodGet, "/procedures", nil),
	) {
		if card.Kind == consent.Kind {
			require.Equal(t, []string{"由业主或居民决定"}, card.WhoDecides)
			return
		}
	}
	t.Fatal("there is no card for votes")
}
