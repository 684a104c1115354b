package wording

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestANameHasOnePairOfBrackets(t *testing.T) {
	for want, by := range map[string]procedure.Actor{
		"吴敏（新华社区）":           {Name: "吴敏"},
		"吴敏（社区主任，新华社区）":      {Name: "吴敏（社区主任）"},
		"吴敏（副主任，新华社区）":       {Name: "吴敏（副主任）", Post: "副主任"},
		"吴敏（新华社区，副主任，赵某 代拟）": {Name: "吴敏（新华社区）", Post: "副主任", Preparer: "zhao", PreparerName: "赵某"},
	} {
		text, _ := EventText(
			procedure.NewEvent(
				procedure.TaskAnswered,
				time.Time{},
				by,
				"",
				procedure.Answered{Holder: procedure.Holder{UnitName: "新华社区"}},
			),
		)
		require.Contains(t, text, want+"办理")
	}
	require.Equal(t, "吴敏（社区主任，新华社区）", procedure.Holder{User: "wu", UserName: "吴敏（社区主任）", UnitName: "新华社区"}.Title())
}
