package tables

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheChecksOfRollsRaiseNoQuestionAboutStaff(t *testing.T) {
	t.Parallel()
	t.Run("former names", func(t *testing.T) {
		g := gridOf("单位,姓名,职务,曾用名;槐荫社区,王强,书记,王强;槐荫社区,刘芳,网格员,刘芳;槐荫社区,张伟,网格员,张军")
		got := importers["staff"].readWith(t, g.csv(t), nil)
		require.Empty(t, got.Questions)
		require.Equal(t, []string{"王强", "刘芳", "张伟"}, got.subjects)
		require.Contains(t, fmt.Sprint(got.Assumed), "请选择以哪一列为准。")
	})

	t.Run("a building in a footer", func(t *testing.T) {
		g := gridOf("单位,姓名,职务;槐荫社区,王强,书记;注：3号楼办公人员有调整，不计入本表。")
		require.Empty(t, importers["staff"].readWith(t, g.csv(t), nil).Questions)
	})

	t.Run("a secondment", func(t *testing.T) {
		g := gridOf("单位,姓名,职务,备注;槐荫社区,王强,书记,;槐荫社区,刘芳,网格员,借调街道")
		first := importers["staff"].readWith(t, g.csv(t), nil).Assumed[0]
		got := importers["staff"].readWith(t, g.csv(t), map[string]string{first.ID: first.Choices[1].Value})
		require.Equal(t, []string{"王强"}, got.subjects)
	})
}
