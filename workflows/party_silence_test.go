package workflows

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/party"
)

func TestSilent_AnObjectionAsksForANewListWithoutTheOtherDepartments(t *testing.T) {
	t.Parallel()
	c := electionFamily.perform(t, withoutScene(t, partyScripts()[0], "2026-09-18 10:00"))
	require.Equal(t, []string{"2026-09-08 10:00", "2026-09-18 11:00"}, c.enteredAt(party.Recommend.Name))
	require.Equal(t, "2026-09-21 10:00", when(c.of(procedure.TaskClosed)[0]))
	require.Equal(t, "人选已经更换，按新名单重新联审", one[procedure.Dropped](c, procedure.TaskClosed).Why)
	require.Empty(t, c.ledger().faults)
}

func TestSilent_ADepartmentCanAnswerUntilTheListIsReplaced(t *testing.T) {
	t.Parallel()
	second := says("2026-09-20 10:00", party.Vetting.Name, procedure.Object, member("XW-ZZB"))
	c := electionFamily.perform(t, withScenes(withoutScene(t, partyScripts()[0], "2026-09-18 10:00"), second))
	require.Equal(t, []string{"2026-09-08 10:00", "2026-09-18 11:00"}, c.enteredAt(party.Recommend.Name))
	require.Zero(t, c.count(procedure.TaskClosed))
}
