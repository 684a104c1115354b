package tables

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSectionsDecideTheKindBeforeTopics(t *testing.T) {
	t.Parallel()
	const heads = "序号,类别,事项名称"
	const duty, assist, negative = "1,平安建设,调解纠纷", "2,未成年人保护,探访儿童", "3,平安建设,消防执法;4,居民自治,代办选举"
	sections := func(first, second, third string) file {
		return gridOf(fmt.Sprintf("%s;%s;%s;%s;%s;%s;%s", heads, first, duty, second, assist, third, negative)).csv(t)
	}
	sheets := func(title func(int) string, names ...string) file {
		var all []grid
		for n, rows := range []string{duty, assist, "3,平安建设,消防执法;4,城市管理,拆除违建"} {
			all = append(all, gridOf(title(n)+heads+";"+rows))
		}
		return workbook(t, names, all...)
	}
	titles := []string{"某区社区依法履行职责事项清单;", "某区社区协助政府工作事项清单;", "某区社区工作负面事项清单;"}

	for name, f := range map[string]file{
		"sections":         sections("一、依法履职事项", "二、依法协助事项", "三、负面事项"),
		"a longer wording": sections("一、职责事项", "二、协助事项", "三、不应由社区承担的事项"),
		"longer wordings":  sections("一、社区依法履行职责的事项", "二、社区协助政府办理的事项", "三、不应由社区承担的事项"),
		"sheets":           sheets(func(int) string { return "" }, "职责清单", "协助清单", "负面清单"),
		"titles of sheets": sheets(func(n int) string { return titles[n] }, "附件1", "附件2", "附件3"),
	} {
		t.Run(name, func(t *testing.T) {
			got := importers["list"].readWith(t, f, nil)
			require.Empty(t, got.Questions)
			require.Equal(t, "duty assist negative negative", got.total)
		})
	}
}

func TestAColumnOfKindsCountsUnderSections(t *testing.T) {
	t.Parallel()
	const rows = "类别,事项名称;一、职责事项;%s,调解纠纷;%s,居务公开;%s,消防执法;二、协助事项;%s,人口普查"
	for cells, want := range map[[4]any]string{
		{"职责", "职责", "负面", "协助"}:            "填写为“负面”",
		{"职责", "职责", "其他", "协助"}:            "为“其他”",
		{"平安建设", "基层治理", "负面", "民生保障"}:      "填写为“负面”",
		{"平安建设", "基层治理", "不再由社区承担", "民生保障"}: "为“不再由社区承担”",
	} {
		got := importers["list"].readWith(t, gridOf(fmt.Sprintf(rows, cells[:]...)).csv(t), nil)
		require.Len(t, got.Questions, 1, cells)
		require.Contains(t, got.Questions[0].Text, want)
	}
}
