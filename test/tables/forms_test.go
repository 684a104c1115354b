package tables

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
)

// outcome is what becomes of the second of the four rows. The others are always read as in the clean table.
type outcome int

const (
	taken outcome = iota
	leftOut
	rejected
)

// form is one way in which offices keep a table.
type form struct {
	applies func(importer) bool // nil: to every importer
	make    func(*testing.T, importer, grid) file
	answers []string
	want    outcome
}

func ofPeople(i importer) bool    { return i.people }
func ofOnePerson(i importer) bool { return i.people && !i.joint }
func hasDocument(i importer) bool { return i.document > 0 }
func ofCommunity(i importer) bool { return i.partial }
func hasWord(i importer) bool     { return i.word > 0 }

// remarked adds a column that says something of the second row.
func remarked(head, others, text string) func(*testing.T, importer, grid) file {
	return func(t *testing.T, _ importer, g grid) file { return g.with(head, others, text, others, others).csv(t) }
}

// named writes the subject of the second row otherwise.
func named(text string) func(*testing.T, importer, grid) file {
	return func(t *testing.T, i importer, g grid) file { return g.set(2, i.subject, text).xlsx(t) }
}

// twoHeadingRows puts the heading of the subject and the one before it below a common heading.
func twoHeadingRows(i importer, g grid) grid {
	lower := slices.Repeat([]string{up}, len(i.heads))
	copy(lower[i.subject-1:], i.heads[i.subject-1:i.subject+1])
	return slices.Insert(g.set(0, i.subject-1, "基本情况").set(0, i.subject, left), 1, lower)
}

func withBanners(i importer, g grid) grid {
	return slices.Concat(grid{i.banner("示例区登记表"), g[0], i.banner("第一居民小组")}, g[1:3], grid{i.banner("第二居民小组")}, g[3:],
		grid{i.banner("以下空白"), i.banner("制表人：示例甲    审核人：示例乙    日期：2026年9月1日")})
}

func struckRow(t *testing.T, _ importer, g grid) file {
	for at, text := range g[2] {
		g[2][at] = strike + text
	}
	return g.xlsx(t)
}

func mistyped(t *testing.T, i importer, g grid) file {
	return g.set(2, i.document, strings.Replace(card(1), "1951", "1961", 1)).csv(t)
}

func unknownWord(t *testing.T, i importer, g grid) file {
	return g.set(2, i.word, "不属于"+g[2][i.word]).csv(t)
}

var forms = map[string]form{
	"a workbook":        {make: func(t *testing.T, _ importer, g grid) file { return g.xlsx(t) }},
	"a page named .xls": {make: func(_ *testing.T, _ importer, g grid) file { return g.html() }},
	"merged rows":       {make: func(t *testing.T, i importer, g grid) file { return withBanners(i, g).xlsx(t) }},
	"a merged footnote": {
		make: func(t *testing.T, i importer, g grid) file {
			return append(g, i.banner("本表一式两份，社区留存一份")).xlsx(t)
		},
	},
	"an end mark below the subjects": {
		make: func(t *testing.T, i importer, g grid) file {
			return append(g, make([]string, len(i.heads))).set(5, i.subject, "（以下空白）").csv(t)
		},
	},
	"two rows of headings": {
		make: func(t *testing.T, i importer, g grid) file { return twoHeadingRows(i, g).xlsx(t) },
	},
	"two rows of headings, not merged": {
		make: func(t *testing.T, i importer, g grid) file { return twoHeadingRows(i, g).csv(t) },
	},
	"two halves": {
		make: func(t *testing.T, _ importer, g grid) file {
			return grid{slices.Concat(g[0], g[0]), slices.Concat(g[1], g[3]), slices.Concat(g[2], g[4])}.csv(t)
		},
	},
	"two halves with a gap and a title": {
		make: func(t *testing.T, i importer, g grid) file {
			gap := []string{""}
			return grid{
				i.banner("示例区登记表"),
				slices.Concat(g[0], gap, g[0]),
				slices.Concat(g[1], gap, g[4]),
				g[2],
				g[3],
			}.xlsx(t)
		},
	},
	"a second table with its columns in another order": {
		make: func(t *testing.T, _ importer, g grid) file {
			second := grid{slices.Clone(g[0]), g[3], g[4]}
			for _, row := range second {
				slices.Reverse(row)
			}
			return slices.Concat(g[:3], second).csv(t)
		},
	},
	"two sheets": {
		make: func(t *testing.T, _ importer, g grid) file {
			return workbook(t, []string{"东", "西"}, g[:3], slices.Concat(g[:1], g[3:]))
		},
	},
	"ditto marks": {
		make: func(t *testing.T, i importer, g grid) file {
			return g.set(2, slices.IndexFunc(g[2], func(s string) bool { return slices.Contains(g[1], s) }), "同上").
				csv(t)
		},
		answers: []string{"yes"},
	},
	"invisible characters": {make: named("\u202d林\u200b二\u202c")},
	"harmless columns": {
		make: func(t *testing.T, _ importer, g grid) file {
			return g.with("特长", "初中", "高中", "本科", "初中").
				with("备注", "", "无", "/", "").
				with("更新日期", "2026-01-02", "2026-01-03", "", "").
				csv(t)
		},
	},

	"a struck row":         {make: struckRow, answers: []string{"none"}, want: leftOut},
	"a struck row, wanted": {make: struckRow, answers: []string{"keep"}},
	"a struck part":        {make: named("林二" + strike + "郑五"), answers: []string{"none"}},
	"an alarming remark":   {make: remarked("备注", "", "已注销"), answers: []string{"none"}, want: leftOut},
	"a remark to correct":  {make: remarked("备注", "", "已注销"), answers: []string{"fix"}, want: rejected},
	"an unknown remark":    {make: remarked("情况说明", "", "上月起不算了"), answers: []string{"~none"}, want: leftOut},
	"a harmless remark":    {make: remarked("情况说明", "", "周末在家")},
	"a remark in unknown words": {
		make:    remarked("情况说明", "", "跟儿子过去了"),
		answers: []string{"~mark", "~none"},
		want:    leftOut,
	},
	"a rare value":          {make: remarked("去向", "", "海南"), answers: []string{"~none"}, want: leftOut},
	"a remark, no heading":  {make: remarked("", "", "走了"), answers: []string{"none"}, want: leftOut},
	"a column of yes or no": {make: remarked("有无资格", "有", "无"), answers: []string{"not:1"}, want: leftOut},
	"a column of ticks":     {make: remarked("是否有效", "√", ""), answers: []string{"not:"}, want: leftOut},
	"a column of codes":     {make: remarked("状态", "1", "0"), answers: []string{"not:1"}, want: leftOut},
	"a sheet of those who have gone": {
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, _ importer, g grid) file {
			return workbook(t, []string{"在册", "已注销"}, slices.Concat(g[:2], g[3:]), grid{g[0], g[2]})
		},
	},
	"a section of those who have gone": {
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, i importer, g grid) file {
			return slices.Concat(g[:2], g[3:], grid{i.banner("以下已注销"), g[2]}).xlsx(t)
		},
	},
	"a sheet of unknown meaning": {
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, _ importer, g grid) file {
			return workbook(t, []string{"在册", "历史数据"}, slices.Concat(g[:2], g[3:]), grid{g[0], g[2]})
		},
	},
	"a second table with a title": {
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, _ importer, g grid) file {
			return slices.Concat(g[:2], g[3:], grid{{"另行处理的"}, g[0], g[2]}).csv(t)
		},
	},
	"a footnote about a row": {
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, i importer, g grid) file {
			return append(g, i.banner("注：林二另行处理")).xlsx(t)
		},
	},
	"a remark within a text": {
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, i importer, g grid) file {
			return g.set(2, i.text, g[2][i.text]+"（已注销）").csv(t)
		},
	},
	"a sheet of deductions": {
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, _ importer, g grid) file {
			return workbook(t, []string{"名册", "核减"}, g, grid{{"林二", "已注销"}})
		},
	},
	"a comment": {
		make:    named("林二" + comment + "示例甲:\n三月已去世"),
		answers: []string{"none"},
		want:    leftOut,
	},
	"a comment in unknown words": {make: named("林二" + comment + "跟儿子过去了"), answers: []string{"~none"}, want: leftOut},
	"a colour without a legend":  {make: named("林二" + fill + "FFFF00"), answers: []string{"~none"}, want: leftOut},
	"a colour with a legend": {
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, i importer, g grid) file {
			return append(g.set(2, i.subject, "林二"+fill+"C6E0B4"), i.banner("注：绿色底的另案办理")).xlsx(t)
		},
	},
	"a legend whose colours are lost": {
		answers: []string{"keep"},
		make: func(t *testing.T, i importer, g grid) file {
			return append(grid{i.banner("登记表（标黄的另案办理）")}, g...).csv(t)
		},
	},
	"a coloured column": {
		make: func(t *testing.T, i importer, g grid) file {
			for _, row := range g {
				row[i.subject] += fill + "FFFF00"
			}
			return append(grid{i.banner("黄色为必填项")}, g...).xlsx(t)
		},
	},
	"a sheet with one remark in all rows": {
		answers: []string{"not:0"},
		want:    leftOut,
		make: func(t *testing.T, _ importer, g grid) file {
			return workbook(t,
				[]string{"Sheet1", "Sheet2"},
				slices.Concat(g[:2], g[3:]),
				grid{g[0], g[2]}.with("去向", "随子女生活"),
			)
		},
	},
	"a sheet with another title": {
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, i importer, g grid) file {
			return workbook(t,
				[]string{"Sheet1", "Sheet2"},
				slices.Concat(grid{i.banner("登记表")}, g[:2], g[3:]),
				grid{i.banner("另案办理的"), g[0], g[2]},
			)
		},
	},
	"a wide sheet beside the table": {
		make: func(t *testing.T, _ importer, g grid) file {
			return workbook(t, []string{"名单", "考勤"}, g, grid{slices.Repeat([]string{"1"}, 250)})
		},
	},
	"a column of communities": {
		applies: ofCommunity,
		make:    remarked("所属社区", "槐荫", "听雨"),
		answers: []string{"none"},
		want:    leftOut,
	},
	"a column of committees": {
		applies: ofCommunity,
		make:    remarked("归属", "槐荫社区居委会", "听雨居委会"),
		answers: []string{"none"},
		want:    leftOut,
	},
	"registered in another community": {applies: ofCommunity, make: remarked("户籍所在社区", "槐荫社区", "听雨社区")},
	"a section of another community": {
		applies: ofCommunity,
		answers: []string{"none"},
		want:    leftOut,
		make: func(t *testing.T, i importer, g grid) file {
			return slices.Concat(grid{i.banner("梧桐里街道槐荫社区第七届居民委员会登记表")}, g[:2], g[3:], grid{i.banner("听雨社区"), g[2]}).
				xlsx(t)
		},
	},
	"an unknown word":             {applies: hasWord, make: unknownWord, answers: []string{"none"}, want: leftOut},
	"an unknown word, to correct": {applies: hasWord, make: unknownWord, answers: []string{"fix"}, want: rejected},
	"an error value":              {make: named("#REF!"), want: rejected},
	"an identity number in a text": {
		want: rejected,
		make: func(t *testing.T, i importer, g grid) file {
			return g.set(2, i.text, "1 "+card(7)).csv(t)
		},
	},

	"a remark behind a name": {
		applies: ofPeople,
		make:    named("林二（已故）"),
		answers: []string{"none"},
		want:    leftOut,
	},
	"a harmless remark behind a name": {applies: ofPeople, make: named("林二(楼长)"), answers: []string{"~keep"}},
	"a remark without brackets": {
		applies: ofPeople,
		make:    named("林二已故"),
		answers: []string{"fix"},
		want:    rejected,
	},
	"a description for a name": {
		applies: ofPeople,
		make:    named("常年在外"),
		answers: []string{"none"},
		want:    leftOut,
	},
	"an unknown text for a name": {
		applies: ofPeople,
		make:    named("问过三次"),
		answers: []string{"fix"},
		want:    rejected,
	},
	"a placeholder for a name":  {applies: ofPeople, make: named("不详"), want: rejected},
	"two names with one number": {applies: ofOnePerson, make: named("林二、郑五"), want: rejected},
	"a wrong check digit":       {applies: hasDocument, make: mistyped, answers: []string{"fix"}, want: rejected},
	"a month of birth": {
		applies: hasDocument,
		make: func(t *testing.T, _ importer, g grid) file {
			return g.with("出生年月", "1950.3", "195103", "52年3月", "1953年03月").csv(t)
		},
	},
}

// TestEveryFormAtEveryImporter compares what is read from each form with what is read from the clean table.
func TestEveryFormAtEveryImporter(t *testing.T) {
	t.Parallel()
	for who, i := range importers {
		t.Run(who, func(t *testing.T) {
			t.Parallel()
			clean := i.answered(t, i.clean().csv(t))
			require.Equal(t, subjects, clean.subjects, "%+v", clean.Bad)
			require.Len(t, clean.Preview.Rows, len(subjects))
			for name, f := range forms {
				if f.applies != nil && !f.applies(i) {
					continue
				}
				t.Run(name, func(t *testing.T) {
					got, want := i.answered(t, f.make(t, i, i.clean()), f.answers...), clean.entries
					if f.want != taken {
						want = slices.Delete(slices.Clone(want), 1, 2)
					}
					require.ElementsMatch(t, want, got.entries, "%+v", got.Summary)
					require.Equal(t, f.want == leftOut, got.LeftRows == 1, "%+v", got.Left)
					require.Equal(t, f.want == rejected, got.BadRows == 1, "%+v", got.Bad)
				})
			}
		})
	}
}

// A rare character is kept, and named.
func TestRareCharacters(t *testing.T) {
	t.Parallel()
	for who, i := range importers {
		got := i.answered(t, named("林\ue863")(t, i, i.clean()))
		require.Contains(t, got.subjects, "林\ue863", who)
		require.Equal(t, i.people, slices.ContainsFunc(got.Notes, func(n spreadsheet.Note) bool {
			return strings.Contains(n.Text, "生僻字")
		}), who)
	}
}

// The file of corrections has the reason, and gives the missing entry once the cell is corrected, without the
// answers to the original.
func TestCorrections(t *testing.T) {
	t.Parallel()
	for who, i := range importers {
		clean := i.answered(t, i.clean().csv(t))
		require.NoError(t, clean.OfferCorrections())
		require.Empty(t, clean.Corrections, who)

		broken := i.clean().set(2, i.subject, "#REF!").with("备注", "", "", "周末在家", "")
		got := i.answered(t, withBanners(i, broken).xlsx(t))
		require.NoError(t, got.OfferCorrections())
		g := opened(t, got.Corrections)
		row := slices.IndexFunc(g, func(cells []string) bool { return slices.Contains(cells, "#REF!") })
		require.Contains(t, g[row][0], "第 5 行", who)
		require.Contains(t, g[row][0], "是错误值", who)
		want := clean.entries
		if i.partial {
			want = want[1:2]
		}
		require.Equal(t, want,
			i.answered(t, g.set(row, slices.Index(g[row], "#REF!"), subjects[1]).xlsx(t)).entries, who)
	}
}
