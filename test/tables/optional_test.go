package tables

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/table"
)

// Each table is one that the release 4fc9676 imports without an answer.
func TestAQuestionThatTheFifthReleaseLacksMayStayOpen(t *testing.T) {
	t.Parallel()
	const (
		people = "单位,姓名,岗位"
		owners = "楼栋,房号,业主,建筑面积"
		two    = owners + ";1幢,101,王建国,90;2幢,201,李秀兰,90;"
	)
	both := []string{"王建国", "李秀兰"}

	for name, test := range map[string]struct {
		who, rows string
		subjects  []string
		marked    []int
	}{
		"a retirement": {
			who:      "staff",
			rows:     people + ",备注;槐荫社区,王建国,网格员,2031年退休;槐荫社区,李秀兰,网格员,",
			subjects: both,
			marked:   []int{2},
		},
		"a coming post": {
			who:      "staff",
			rows:     people + ",备注;槐荫社区,王建国,网格员,;槐荫社区,李秀兰,网格员,拟任",
			subjects: both,
			marked:   []int{3},
		},
		"a column of retired": {
			who:      "staff",
			rows:     people + ",是否退休;槐荫社区,王建国,网格员,否;槐荫社区,李秀兰,网格员,是",
			subjects: both,
			marked:   []int{3},
		},
		"other staff": {
			who:      "staff",
			rows:     people + ",联系人;槐荫社区,王建国,网格员,王建国;槐荫社区,李秀兰,网格员,张海燕",
			subjects: both,
			marked:   []int{3},
		},
		"a contact": {
			who:      "households",
			rows:     "楼栋,房号,户主,联系人;1幢,101,王建国,王建国;1幢,102,李秀兰,张海燕",
			subjects: both,
			marked:   []int{3},
		},
		"a floor in a footer": {who: "owners", rows: two + "注：1层不计入费用分摊", subjects: both, marked: []int{2}},
		"a house in a footer": {who: "owners", rows: two + "注：二号楼另行通知", subjects: both, marked: []int{3}},
		"a name in a footer":  {who: "owners", rows: two + "填表说明：有问题找李秀兰", subjects: both, marked: []int{3}},
		"a word for an owner": {
			who:      "owners",
			rows:     owners + ",身份;1幢,101,王建国,90,房主;1幢,102,李秀兰,90,亲属",
			subjects: both,
			marked:   []int{3},
		},
		"a word for a stair": {
			who:      "owners",
			rows:     "单元号,梯号," + owners + ";1,东,1幢,101,王建国,90;1,西,1幢,102,李秀兰,90",
			subjects: both,
			marked:   []int{2, 3},
		},
		"a kind of home": {
			who:      "owners",
			rows:     owners + ",房源;1幢,101,王建国,90,回迁房;1幢,102,李秀兰,90,经济适用房;1幢,103,张海燕,90,公房",
			subjects: append(both[:2:2], "张海燕"),
			marked:   []int{4},
		},
		"two departments": {
			who:      "list",
			rows:     "事项,类别,责任部门,指导部门;人口普查,协助,统计局,民政局",
			subjects: []string{"人口普查"},
			marked:   []int{2},
		},
		"a ditto": {
			who:      "list",
			rows:     "事项,类别,主要依据;人口普查,协助,统计法;经济普查,协助,同上",
			subjects: []string{"人口普查", "经济普查"},
			marked:   []int{3},
		},
		"a remark": {
			who:      "list",
			rows:     "事项,类别,主要依据;人口普查,协助,旧办法已收回",
			subjects: []string{"人口普查"},
			marked:   []int{2},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i := importers[test.who]
			f := gridOf(test.rows).csv(t)

			got := i.readWith(t, f, nil)
			require.Len(t, got.Questions, 1)
			require.Empty(t, got.Questions[0].Answer, "a page still asks")
			require.Zero(t, table.CountUnanswered(got.Questions))
			require.Equal(t, test.subjects, got.subjects)
			require.Equal(t, test.marked, got.doubtfulRows())

			q := got.Questions[0]
			answered := i.readWith(t, f, map[string]string{q.ID: q.Choices[0].Value})
			require.Empty(t, answered.Doubts)

			refused := i.readWith(t, f, map[string]string{q.ID: table.Stop})
			require.Equal(t, 1, table.CountUnanswered(refused.Questions))
		})
	}
}

func TestAQuestionOfTheFifthReleaseStillNeedsAnAnswer(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ who, rows string }{
		"a departure":      {"staff", "单位,姓名,岗位,备注;槐荫社区,王建国,网格员,已调离;槐荫社区,李秀兰,网格员,"},
		"a column of both": {"staff", "单位,姓名,岗位,状态;槐荫社区,王建国,网格员,在职;槐荫社区,李秀兰,网格员,退休"},
		"a footer":         {"owners", "楼栋,房号,业主,建筑面积;1幢,101,王建国,90;注：1层的已迁出"},
		"a further ditto":  {"list", "事项,类别,主要依据,频次;人口普查,协助,统计法,每年;经济普查,协助,同上,;农业普查,协助,,每月;文明创建,协助,,同上"},
	} {
		got := importers[c.who].readWith(t, gridOf(c.rows).csv(t), nil)
		require.Equal(t, 1, table.CountUnanswered(got.Questions), name)
	}
}

// The release 4fc9676 asks these questions under other IDs.
func TestAnswersOfTheFifthRelease(t *testing.T) {
	t.Parallel()
	const people = "单位,姓名,岗位,状态;槐荫社区,王建国,网格员,在职;槐荫社区,李秀兰,网格员,退休"
	idOf := func(column, about string) string {
		var interview table.Interview
		interview.Ask(table.Question{Column: column, About: about})
		return interview.Questions[0].ID
	}

	for name, c := range map[string]struct {
		who, rows string
		answers   map[string]string
		subjects  []string
	}{
		"a whole column": {
			who:      "staff",
			rows:     people,
			answers:  map[string]string{idOf("状态", "remarks\n退休"): "not:1"},
			subjects: []string{"王建国"},
		},
		"each value": {
			who:  "staff",
			rows: people + ";槐荫社区,张海燕,网格员,病假",
			answers: map[string]string{
				idOf("状态", "remarks\n退休\n病假"): "each",
				idOf("状态", "remark\n退休"):      "none",
				idOf("状态", "remark\n病假"):      "keep",
			},
			subjects: []string{"王建国", "张海燕"},
		},
		"two columns of titles": {
			who:      "staff",
			rows:     "单位,姓名,现任岗位,协会职务;槐荫社区,王建国,网格员,会长",
			answers:  map[string]string{idOf("岗位", "\ncommunity"): "new:"},
			subjects: []string{"王建国"},
		},
		"a column that is now read": {
			who:      "list",
			rows:     "事项,类别,主要依据;人口普查,协助,统计法;经济普查,协助,已废止",
			answers:  map[string]string{idOf("主要依据", "remark\n已废止"): "none"},
			subjects: []string{"人口普查"},
		},
	} {
		got := importers[c.who].readWith(t, gridOf(c.rows).csv(t), c.answers)
		require.Zero(t, table.CountUnanswered(got.Questions), "%s: %+v", name, got.Questions)
		require.Equal(t, c.subjects, got.subjects, name)
	}
}

func TestManyOptionalQuestionsRejectNoRow(t *testing.T) {
	t.Parallel()
	g := grid{{"单位", "姓名", "账号", "岗位", "备注"}}
	for n := range 60 {
		g = append(g, []string{community, "王建国", fmt.Sprint("user", n), "网格员", fmt.Sprintf("%d年退休", 2030+n)})
	}

	got := importers["staff"].readWith(t, g.csv(t), nil)
	require.Zero(t, table.CountUnanswered(got.Questions))
	require.Len(t, got.subjects, 60)
}
