package api_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/pollstest"
)

func TestNoReminderIsPrintedForABallotThatAwaitsItsSecondEntry(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t, inVersion3)
	handInUncounted(w)

	for _, kind := range []string{"letters", "sheets"} {
		text := printedText(w, "director", kind, "&filter=silent%3Dtrue")
		require.NotContains(t, text, "第 0004 号", kind)
		require.Contains(t, text, "第 0003 号", "a household whose ballot was set aside can still vote")
		require.Contains(t, printedText(w, "director", kind, ""), "第 0004 号", kind)
	}
	require.Contains(t, printedText(w, "director", "visits", "&filter=silent%3Dtrue"), "已交票，待复录")
}
