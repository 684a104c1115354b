package tables

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
	"gongzhi/test/filetest"
)

// signed returns the importer's clean table with further rows, whose first cells stand in the column of the subject or,
// if they would not fit there, further left.
func (i importer) signed(rows string) grid {
	g := i.clean()
	for _, cells := range gridOf(rows) {
		indent := min(i.subject, len(i.heads)-len(cells))
		g = append(g, append(make([]string, indent), cells...))
	}
	return g
}

func TestASignatureIsNoRow(t *testing.T) {
	t.Parallel()
	for _, rows := range []string{
		"槐荫社区居民选举委员会;2026年11月20日",
		",;星 梧 区 民 政 局;,;2026 年 9 月 1 日",
		"区政府;2026-09-01",
		"司法局;2026.9.1",
		"中共星梧区委社会工作部;星梧区民政局;二〇二六年九月一日",
		"星梧区民政局,星梧区财政局;2026/9/1",
		"星梧区民政局 2026年9月1日",
		"星梧区民政局,2026年9月1日",
		"槐荫社区居委会（盖章）;年  月  日",
		"示例物业（盖章）",
		",;槐荫社区居民委员会",
		"2026年9月1日;星梧区民政局",
		"制表人：,王强;星梧区民政局;日期：2026年9月1日",
		"填表人,王强,审核人：,刘芳",
		"制表人 王强;2026年9月1日",
		"星梧区民政局;2026年9月1日;注：本表一式两份",
	} {
		for who, i := range importers {
			t.Run(who+" "+rows, func(t *testing.T) {
				t.Parallel()
				for _, f := range []file{i.signed(rows).csv(t), i.signed(rows).xlsx(t)} {
					got := i.readWith(t, f, nil)
					require.Empty(t, got.Questions)
					require.Empty(t, got.Bad)
					require.Equal(t, i.readWith(t, i.clean().csv(t), nil).entries, got.entries)

					for n, cells := range gridOf(rows) {
						isNoted := func(note spreadsheet.Note) bool { return note.Row == len(subjects)+2+n }
						require.Equal(t, cells[0] != "", slices.ContainsFunc(got.Notes, isNoted), "%v", got.Notes)
					}
				}
			})
		}
	}
}

func TestALastRowAboveADayIsNoSignature(t *testing.T) {
	t.Parallel()
	for who, c := range map[string]struct{ rows, lasts string }{
		"voters": {"姓名;陈一;%s;2026年9月1日", "王强 李文科 张中心 欧阳德部 冼小科 阿依古丽·买买提"},
		"list": {
			"协助事项清单;事项名称;人口普查;%s;2026年9月1日",
			"低保调查 指导成立业主委员会 矛盾纠纷调处 政务服务代办 填报人员信息 建设社区服务中心",
		},
	} {
		for last := range strings.FieldsSeq(c.lasts) {
			got := importers[who].readWith(t, gridOf(fmt.Sprintf(c.rows, last)).csv(t), nil)
			require.Contains(t, got.subjects, last)
			require.Len(t, got.subjects, 2)
		}
	}

	company := gridOf("楼栋,房号,面积,业主;1,101,80,陈一;1,102,80,示例置业有限公司;,,,2026年9月1日")
	require.Len(t, importers["owners"].readWith(t, company.csv(t), nil).entries, 2)
}

func TestARowThatWasTakenForASignatureCanBeRestored(t *testing.T) {
	t.Parallel()
	f := gridOf("协助事项清单;事项名称;人口普查;居务监督委员会;2026年9月1日").csv(t)
	got := importers["list"].readWith(t, f, nil)
	require.Equal(t, []string{"人口普查"}, got.subjects)
	require.Contains(t, fmt.Sprint(got.Notes), "“居务监督委员会”为落款")

	assumption := got.Assumed[len(got.Assumed)-1]
	got = importers["list"].readWith(t, f, map[string]string{assumption.ID: "no"})
	require.Equal(t, []string{"人口普查", "居务监督委员会"}, got.subjects)
}

func TestEachPartOfATableMayBeSigned(t *testing.T) {
	t.Parallel()
	const signature = ",槐荫社区居民选举委员会;,2026年11月20日"
	for _, second := range []string{"序号,姓名,性别;2,林二,女", "第二居民小组;2,林二,女", "第二居民小组;姓名,性别,序号;林二,女,2"} {
		g := gridOf(strings.Join([]string{"序号,姓名,性别;第一居民小组;1,陈一,男", signature, second, signature}, ";"))
		got := importers["voters"].readWith(t, g.csv(t), nil)
		require.Equal(t, []string{"陈一", "林二"}, got.subjects, "%s: %v %v", second, got.Bad, got.Notes)
	}
}

func TestSignedSamples(t *testing.T) {
	t.Parallel()
	rows := map[string]int{"voters-signed.csv": 6, "voters-two-blocks.xlsx": 20, "list-signed.xlsx": 3}
	for name, want := range rows {
		who, _, _ := strings.Cut(name, "-")
		got := importers[who].readWith(t, file{name, filetest.Read(t, "testdata/scripts/"+name)}, nil)
		require.Len(t, got.subjects, want, name)
	}
}
