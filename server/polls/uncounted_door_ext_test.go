package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

func TestThoseWhoEnterBallotsLearnWhetherSpoiledOnesAbstain(t *testing.T) {
	t.Parallel()
	for w, abstains := range map[*pollstest.Voting]bool{
		pollstest.Opened(t, pollstest.InVersion(2)): false,
		pollstest.Opened(t):                         true,
	} {
		require.Equal(t, abstains, board(w, "director").Poll.SpoiledAbstains)
		door := servertest.Read[polls.DoorView](t, w.As("director").Do(http.MethodGet, pollPath+"/door", nil))
		require.Equal(t, abstains, door.SpoiledAbstains)
	}
}

func TestACanvasserSeesWhoseBallotWasSetAside(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	handInUncounted(w)

	r := w.As("director").Do(http.MethodGet, pollPath+"/door/homes", nil)
	homes := servertest.Read[record.Page[polls.DoorHome]](t, r).Items
	require.Equal(t, []string{"0003"},
		slicex.FilterMap(homes, func(home polls.DoorHome) (string, bool) { return home.No, home.SetAside }))
}
