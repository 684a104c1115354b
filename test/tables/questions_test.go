package tables

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
)

func TestWhatCouldChangeTheCountNeedsAnAnswer(t *testing.T) {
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
	}{
		"a retirement": {
			who:      "staff",
			rows:     people + ",备注;槐荫社区,王建国,网格员,2031年退休;槐荫社区,李秀兰,网格员,",
			subjects: both,
		},
		"a coming post": {
			who:      "staff",
			rows:     people + ",备注;槐荫社区,王建国,网格员,;槐荫社区,李秀兰,网格员,拟任",
			subjects: both,
		},
		"a column of retired": {
			who:      "staff",
			rows:     people + ",是否退休;槐荫社区,王建国,网格员,否;槐荫社区,李秀兰,网格员,是",
			subjects: both,
		},
		"other staff": {
			who:      "staff",
			rows:     people + ",联系人;槐荫社区,王建国,网格员,王建国;槐荫社区,李秀兰,网格员,张海燕",
			subjects: []string{"王建国", "张海燕"},
		},
		"a contact": {
			who:      "households",
			rows:     "楼栋,房号,户主,联系人;1幢,101,王建国,王建国;1幢,102,李秀兰,张海燕",
			subjects: []string{"王建国", "张海燕"},
		},
		"a floor in a footer": {who: "owners", rows: two + "注：1层不计入费用分摊", subjects: both},
		"a house in a footer": {who: "owners", rows: two + "注：二号楼另行通知", subjects: both},
		"a name in a footer":  {who: "owners", rows: two + "填表说明：有问题找李秀兰", subjects: both},
		"a word for an owner": {
			who:      "owners",
			rows:     owners + ",身份;1幢,101,王建国,90,房主;1幢,102,李秀兰,90,亲属",
			subjects: both,
		},
		"a word for a stair": {
			who:      "owners",
			rows:     "单元号,梯号," + owners + ";1,东,1幢,101,王建国,90;1,西,1幢,102,李秀兰,90",
			subjects: both,
		},
		"a kind of home": {
			who:      "owners",
			rows:     owners + ",房源;1幢,101,王建国,90,回迁房;1幢,102,李秀兰,90,经济适用房;1幢,103,张海燕,90,公房",
			subjects: append(both[:2:2], "张海燕"),
		},
		"two departments": {
			who:      "list",
			rows:     "事项,类别,责任部门,指导部门;人口普查,协助,统计局,民政局",
			subjects: []string{"人口普查"},
		},
		"a ditto": {
			who:      "list",
			rows:     "事项,类别,主要依据;人口普查,协助,统计法;经济普查,协助,同上",
			subjects: []string{"人口普查", "经济普查"},
		},
		"a remark": {
			who:      "list",
			rows:     "事项,类别,主要依据;人口普查,协助,旧办法已收回",
			subjects: []string{"人口普查"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i := importers[test.who]
			f := gridOf(test.rows).csv(t)

			got := i.readWith(t, f, nil)
			require.Equal(t, 1, spreadsheet.CountUnanswered(got.Questions))

			q := got.Questions[0]
			answered := i.readWith(t, f, map[string]string{q.ID: q.Choices[0].Value})
			require.Empty(t, answered.Doubts)
			require.Equal(t, test.subjects, answered.subjects)

			refused := i.readWith(t, f, map[string]string{q.ID: spreadsheet.Stop})
			require.Equal(t, 1, spreadsheet.CountUnanswered(refused.Questions))
		})
	}
}

func TestADepartureOrADittoNeedsAnAnswer(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ who, rows string }{
		"a departure":      {"staff", "单位,姓名,岗位,备注;槐荫社区,王建国,网格员,已调离;槐荫社区,李秀兰,网格员,"},
		"a column of both": {"staff", "单位,姓名,岗位,状态;槐荫社区,王建国,网格员,在职;槐荫社区,李秀兰,网格员,退休"},
		"a footer":         {"owners", "楼栋,房号,业主,建筑面积;1幢,101,王建国,90;注：1层的已迁出"},
		"a further ditto":  {"list", "事项,类别,主要依据,频次;人口普查,协助,统计法,每年;经济普查,协助,同上,;农业普查,协助,,每月;文明创建,协助,,同上"},
	} {
		got := importers[c.who].readWith(t, gridOf(c.rows).csv(t), nil)
		require.Equal(t, 1, spreadsheet.CountUnanswered(got.Questions), name)
	}
}
