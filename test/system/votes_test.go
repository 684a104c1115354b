package system

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/api/enums/v1"

	"gongzhi/internal/procedure"
	"gongzhi/test/system/systemtest"
)

// TestVotesOfTheDemonstration plays the three votes against the real program. From the opening of the window to its
// close a vote of 1,230 ballots leaves no longer a history in the engine than one of 59: no ballot passes through it.
// Paper ballots add one task.
func TestVotesOfTheDemonstration(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	p := systemtest.Up(t, nil, dir, "--demo")
	t.Log(systemtest.Must(t, "demo", "consent", "--url", p.URL))
	p.StopCleanly(t)

	c := systemtest.DialEngine(t, systemtest.StartEngine(t, dir, nil))
	length := func(number string) (n int) {
		counting, closed := false, false
		history := c.GetWorkflowHistory(t.Context(), procedure.WorkflowID(number), "", false,
			enums.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT)
		for history.HasNext() {
			e, err := history.Next()
			require.NoError(t, err)
			activity := e.GetActivityTaskScheduledEventAttributes().GetActivityType().GetName()
			counting = (counting || activity == "OpenPoll") && activity != "EndVoting"
			closed = closed || activity == "EndVoting"
			if counting {
				n++
			}
		}
		require.True(t, closed && n > 0, "the window of %s is not in its history", number)
		return n
	}
	few, many := length("XW-BJ-2026-001"), length("XW-BJ-2026-003")
	t.Logf("59 ballots: %d events; 1,230 ballots: %d events", few, many)
	require.LessOrEqual(t, many, few+12, "updates may share a workflow task, ballots may not show")
}

// TestElectionsOfTheDemonstration plays a Party organisation's election and those of three residents' committees
// against the real program.
func TestElectionsOfTheDemonstration(t *testing.T) {
	t.Parallel()
	p := systemtest.Up(t, nil, t.TempDir(), "--demo")
	diary := systemtest.Must(t, "demo", "election", "--url", p.URL)
	require.Contains(t, diary, "委员应选 1 人：示例-范亮当选")
	require.Contains(t, diary, "灯塔社区：参加投票的人数未达到规定")
	require.Contains(t, diary, "✓ 灯塔社区：新一届居民委员会已产生")
	p.StopCleanly(t)
}
