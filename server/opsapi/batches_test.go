package opsapi

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestABatchGivesAwayOneSeatOfARound(t *testing.T) {
	t.Parallel()
	seat, single := record.Task{Case: "A", Sign: procedure.All}, record.Task{Case: "A"}
	var items []ops.BatchItem
	var acts []cases.Prepared
	for _, task := range []record.Task{seat, seat, {Case: "B", Sign: procedure.All}, single, single} {
		items = append(items, ops.BatchItem{State: ops.ItemPlanned})
		acts = append(acts, cases.Prepared{
			Task:    &task,
			Command: procedure.Command{Action: procedure.ActTransfer, Target: &procedure.Holder{User: "director"}},
		})
	}

	skipDoubleSignatures(items, acts)
	for i, item := range items {
		require.Equal(t, i == 1, item.State == ops.ItemSkipped, i)
	}
}
