package roll

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
)

func TestImportPreconditions(t *testing.T) {
	t.Parallel()
	i := Import{Name: "清册", NotAccepted: "accept", NoReason: "why", Unanswered: "questions", BadRows: "bad"}
	require.NoError(t, i.CheckAccepted(true))
	require.Equal(t, "accept", procedure.AsError(i.CheckAccepted(false)).Code)

	why, err := i.Reason("", 0)
	require.NoError(t, err)
	require.Equal(t, "导入", why)
	why, err = i.Reason("补登一户", 2)
	require.NoError(t, err)
	require.Equal(t, "补登一户", why)
	_, err = i.Reason("", 1)
	require.Equal(t, "why", procedure.AsError(err).Code)

	require.NoError(t, i.CheckReport([]spreadsheet.Question{{Answer: "是"}}, 0, false))
	require.NoError(t, i.CheckReport(nil, 1, true))
	require.Equal(t, "bad", procedure.AsError(i.CheckReport(nil, 1, false)).Code)
	require.Equal(t, "questions", procedure.AsError(i.CheckReport([]spreadsheet.Question{{}}, 1, true)).Code)
}

func TestAnObjectionIsAnsweredOnce(t *testing.T) {
	t.Parallel()
	first := ObjectionAnswer{Answer: "已更正", Upheld: true}
	require.NoError(t, first.Repeat(first, "roll.objection", "异议"))
	for _, other := range []ObjectionAnswer{{Answer: "已更正"}, {Answer: "不更正", Upheld: true}} {
		require.Equal(t, "roll.objection", procedure.AsError(first.Repeat(other, "roll.objection", "异议")).Code)
	}
}
