package flow

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNoCommaFollowsASentenceInADifference(t *testing.T) {
	t.Parallel()
	var all statements
	all.add("summary", "说明", "可以补假。", "", "1 日", "诊断书")
	require.Equal(t, "可以补假。1 日，诊断书", all[0].says)
}
