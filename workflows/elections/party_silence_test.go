package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func TestSilent_AnObjectionAsksForANewListWithoutTheOtherDepartments(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, wt.WithoutScene(t, partyScripts()[0], "2026-09-18 10:00"))
	require.Equal(t, []string{"2026-09-08 10:00", "2026-09-18 11:00"}, c.EnteredAt(party.Recommend.Name))
	require.Equal(t, "2026-09-21 10:00", wt.When(c.Of(procedure.TaskClosed)[0]))
	require.Equal(t, "人选已更换，按新名单重新联审", wt.One[procedure.Dropped](c, procedure.TaskClosed).Why)
	require.Empty(t, c.Ledger().Faults)
}

func TestSilent_ADepartmentCanAnswerUntilTheListIsReplaced(t *testing.T) {
	t.Parallel()
	second := wt.Says("2026-09-20 10:00", party.Vetting.Name, procedure.Object, wt.Member("XW-ZZB"))
	c := family.Perform(t, wt.WithScenes(wt.WithoutScene(t, partyScripts()[0], "2026-09-18 10:00"), second))
	require.Equal(t, []string{"2026-09-08 10:00", "2026-09-18 11:00"}, c.EnteredAt(party.Recommend.Name))
	require.Zero(t, c.Count(procedure.TaskClosed))
}
