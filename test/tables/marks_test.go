package tables

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// votersWith returns a roll of people with a further column, whose value is usual in the first six rows and odd
// in the next ones.
func votersWith(head, usual, odd string, odds int) grid {
	g := grid{{"姓名", "身份证号", "居民小组", head}}
	for n := range 6 + odds {
		value := usual
		if n >= 6 {
			value = odd
		}
		g = append(g, []string{"陈" + string([]rune("建文晓志春国丽海军华梅东")[n]), card(n), "1组", value})
	}
	return g
}

func (r result) doubtfulRows() (rows []int) {
	for _, d := range r.Doubts {
		rows = append(rows, d.Row)
	}
	return rows
}

func TestPeopleWhoDifferInAnUnusedColumnAreMarked(t *testing.T) {
	t.Parallel()
	i := importers["voters"]
	for _, c := range []struct {
		head, usual, odd string
		odds, marked     int
	}{
		{"资格审查", "合格", "不合格", 2, 2}, {"审核结果", "通过", "未通过", 6, 6}, {"核查结果", "属实", "查无此人", 2, 2},
		{"片区", "东片", "西片", 5, 0}, {"学位", "学士", "硕士", 2, 0}, {"户籍类型", "居民", "农业", 2, 0},
	} {
		f := votersWith(c.head, c.usual, c.odd, c.odds).csv(t)
		got := i.readWith(t, f, nil)
		require.Empty(t, got.Questions, c.head)
		require.Equal(t, c.marked, got.DoubtRows, c.head)
		if c.marked > 0 {
			require.Len(t, i.answered(t, f, "~none").subjects, 6, c.head)
		}
	}
}

func TestEachFindingOfACheckIsMarked(t *testing.T) {
	t.Parallel()
	g := votersWith("核查情况", "属实", "", 5)
	for i, finding := range []string{"人户分离", "查无此人", "联系不上", "长期外出", "外嫁"} {
		g[7+i][3] = finding
	}
	require.Equal(t, 5, importers["voters"].readWith(t, g.csv(t), nil).DoubtRows)
}

func TestThoseWithoutARightCanBeLeftOut(t *testing.T) {
	t.Parallel()
	i, f := importers["voters"], votersWith("选民资格", "有", "无", 2).csv(t)
	require.Equal(t, []int{8, 9}, i.readWith(t, f, nil).doubtfulRows())
	require.Len(t, i.answered(t, f, "not:1").subjects, 6)
}

func TestWhatSurroundsARollMarksItsRows(t *testing.T) {
	t.Parallel()
	i, g := importers["voters"], votersWith("性别", "女", "男", 2)
	rest := append(grid{g[0]}, g[7:]...)
	require.Equal(t, 2, i.readWith(t, workbook(t, []string{"2026年", "2021年"}, g[:7], rest), nil).DoubtRows)
	require.Len(t, i.answered(t, workbook(t, []string{"槐荫", "灯塔"}, g[:7], rest), "none").subjects, 6)
	for name, marked := range map[string]int{"灯塔社区选民名单.csv": 8, "2026年槐荫社区选民名单.csv": 0} {
		require.Equal(t, marked, i.readWith(t, file{name, g.csv(t).content}, nil).DoubtRows, name)
	}
	require.Contains(t, fmt.Sprint(i.readWith(t, append(g, []string{"合计：9人"}).csv(t), nil).Notes), "合计为 9 人，实际读取 8 人")
}

func TestAHugeHomeIsMarked(t *testing.T) {
	t.Parallel()
	i := importers["owners"]
	require.Equal(t, []int{3}, i.readWith(t, i.clean().set(2, 3, "8000").csv(t), nil).doubtfulRows())
}
