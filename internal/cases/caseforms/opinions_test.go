package caseforms

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestAnInstructionOnAButtonIsNotPrinted(t *testing.T) {
	t.Parallel()
	for label, want := range map[string]string{"写明理由，公布新的选举日": "已变更", "公布新的选举日": "公布新的选举日"} {
		task := record.Task{Answer: procedure.Submit, Label: label, Options: procedure.AmendmentOptions(label)}
		require.Equal(t, want, describeOutcome(cases.TaskView{Task: task}))
	}
}
