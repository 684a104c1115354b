package revision

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestTheMatterNamesTheItems(t *testing.T) {
	t.Parallel()
	f := Form{Changes: []procedure.ListChange{{Op: "remove", Item: procedure.ListItem{Title: "开具证明"}}}}
	for _, title := range []string{"甲", "乙", "丙", "丁"} {
		f.Changes = append(f.Changes, procedure.ListChange{Op: "add", Item: procedure.ListItem{Title: title}})
	}
	require.Equal(t, "开具证明", f.nameItems("删除", "remove").Text)
	require.Equal(t, "甲、乙、丙等 4 项", f.nameItems("增加", "add").Text)
	require.Empty(t, f.nameItems("修改", "change").Text)
}
