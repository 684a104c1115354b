package purchase

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

func TestAFailedRoundCountsSuppliersOnlyForThoseWhoReadThem(t *testing.T) {
	t.Parallel()
	failed := State{Setback: TooFewQualified}
	var f Form
	require.Equal(t, "符合要求的供应商不足", f.describeSetback(failed))
	f.Bidders = []Bidder{{Passed: true}, {Passed: true}, {}}
	require.Equal(t, "合格的供应商不足，仅 2 家", f.describeSetback(failed))
}

func TestTheOpeningCitesTheLawOfItsMethod(t *testing.T) {
	t.Parallel()
	for channel, words := range map[rules.Channel]string{
		rules.Tender:      "请先清点、后拆封",
		rules.Talks:       "竞争性磋商",
		rules.Negotiation: "第74号",
		rules.BelowLimit:  "系统默认",
	} {
		b := briefOf(filedAs(t, "CG-1", Form{Channel: channel}), Open)
		require.Contains(t, b.Note+b.Basis, words)
	}
}

func TestTheReviewersSeeTheFactorsAndTheBarriers(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	require.Empty(t, briefOf(filedAs(t, "CG-1", f), Review.Name).Tables)
	f.Criteria = []purchases.Criterion{{Name: "方案", Most: 50}, {Name: "规模", Most: 30, Standard: "注册资本越多越好"}}
	b := briefOf(filedAs(t, "CG-1", f), Counsel.Name)
	findingtest.Require(t, b.Findings, "warn purchase.barrier criteria: 以规模为条件")
	var rows []string
	for _, row := range b.Tables[0].Rows {
		rows = append(rows, strings.Join(row.Cells, " "))
	}
	require.Equal(t, []string{"价格 20 按公式计算，评审价最低的得满分", "方案 50 未填写", "规模 30 注册资本越多越好"}, rows)
}

// rowsOf returns the rows of a brief's tables, each with its cells joined by spaces.
func rowsOf(b hook.Brief) (rows []string) {
	for _, table := range b.Tables {
		for _, row := range table.Rows {
			rows = append(rows, strings.TrimSpace(strings.Join(row.Cells, " ")))
		}
	}
	return rows
}

// asks opens a task for a community. ordinal is the part of the contract that it rates, or 0.
func (l caseLog) asks(stage procedure.Stage, community string, ordinal int) caseLog {
	return l.add(procedure.TaskOpened, procedure.Opened{
		Task:    fmt.Sprint("task ", len(l.events)),
		Stage:   stage.Name,
		Holder:  procedure.Holder{Unit: community, UnitName: community},
		Ordinal: ordinal,
	})
}

// replies answers the task that was opened last.
func (l caseLog) replies(label, note string) caseLog {
	tasks := l.state().Tasks
	task := tasks[len(tasks)-1]
	e := eventOn(l.t, l.today, procedure.TaskAnswered, procedure.Answered{
		Task:   task.Task,
		Stage:  task.Stage,
		Holder: task.Holder,
		Label:  label,
	})
	e.Note = note
	return l.record(e)
}

func TestWhoeverSettlesTheNeedReadsEachCommunitysLastOpinion(t *testing.T) {
	t.Parallel()
	l := filedAs(t, "CG-1", homeCare(t)).
		asks(Voices, "槐荫社区", 0).replies("不需要", "点错了").
		asks(Voices, "听雨社区", 0).
		asks(Voices, "槐荫社区", 0).replies("需要，有要求", "周末也要送餐")
	require.Equal(t, []string{"听雨社区 未反馈", "槐荫社区 需要，有要求 周末也要送餐"}, rowsOf(briefOf(l, Need.Name)))
}

func TestAnAcceptanceShowsTheOpinionsOnItsOwnPart(t *testing.T) {
	t.Parallel()
	l := courseOf(t).signed.
		asks(Opinion, "槐荫社区", 1).replies("不满意", "送餐晚到").
		pass(Payment, procedure.Paid).
		asks(Opinion, "听雨社区", 2).replies("基本满意", "菜偏咸")
	require.Equal(t, []string{"听雨社区 基本满意 菜偏咸"}, rowsOf(briefOf(l, Acceptance.Name)))
}

func TestTheReturnOfDepositsListsTheBiddersOfItsRound(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	returning := c.awarded.enter(Losers)
	require.ElementsMatch(t, []string{"甲 未成交", "乙 未成交", "丙 成交，保证金在签订合同后退还", "丁 未成交"},
		rowsOf(briefOf(returning, Losers.Name)))
	require.Contains(t, rowsOf(briefOf(c.awarded.fail().enter(Losers), Losers.Name)), "丙 未成交")

	for name, l := range map[string]caseLog{
		"the reader may not read them":   returning.typed(func(f *Form) { f.Bidders = nil }),
		"they are of an earlier round":   c.opened.fail().invite().fail().enter(Losers),
		"they are of the round after it": c.opened.fail().enter(Losers).invite().pass(Opening, procedure.Submit),
	} {
		require.Empty(t, briefOf(l, Losers.Name).Tables, name)
	}
}

func TestAForfeitShowsWhatWasRecordedOfTheRefusal(t *testing.T) {
	t.Parallel()
	l := courseOf(t).awarded
	e := eventOn(t, l.today, procedure.TaskAnswered, procedure.Answered{Stage: Signed, Answer: Declined})
	e.Note = "来函称厨房失火"
	require.Equal(t, "拒绝签订的情况：来函称厨房失火", briefOf(l.record(e), Forfeit.Name).Note)
}

func TestAReviewShowsEveryFieldThatItApproves(t *testing.T) {
	t.Parallel()
	for _, stage := range []procedure.Stage{Funding, Counsel} {
		require.Subset(t, stage.Shows, stage.Reviews, stage.Name)
	}
}
