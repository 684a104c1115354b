package papers

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestOnlyACandidatesLineCanLackMarks(t *testing.T) {
	t.Parallel()
	contests := []rules.Contest{{Office: rules.Chair, Candidates: []string{"甲"}}}
	count := rules.OfficeCount{Office: rules.Chair, Void: 2, Votes: []rules.Votes{{Name: "甲", For: 60, Against: 38}, {Name: "另选", For: 2}}}
	require.False(t, lacksMarks(count, contests, 100))
	count.Votes[0].Against = 20 // one station has left them out
	require.True(t, lacksMarks(count, contests, 100))
}
