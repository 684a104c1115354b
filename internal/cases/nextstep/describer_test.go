package nextstep

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/record"
)

func TestAnAnswerThatNamesNoStageTakesItsNextStepFromTheGraph(t *testing.T) {
	t.Parallel()
	describer := Describer{
		Proc: procedure.Procedure{
			Graph: &procedure.Graph{
				Steps: []procedure.GraphStep{
					{ID: "review", Stages: []string{"review"}},
					{ID: "pay", Kind: procedure.StepTask, Title: "发放", Who: "街道社区办"},
					{ID: "end", Kind: procedure.StepEnd, Title: "不予发放"},
				},
				Edges: []procedure.GraphEdge{
					{From: "review", To: "pay", Answers: []procedure.Answer{procedure.Agree}},
					{From: "review", To: "end", Answers: []procedure.Answer{procedure.Object}},
				},
			},
		},
	}
	task := record.Task{Stage: "review"}
	agree := procedure.Option{Answer: procedure.Agree, Label: "同意", Effect: procedure.Forward}
	require.Equal(t, "下一步：发放（街道社区办）。", describer.Describe(agree, task))
	require.Equal(t, "同意，转入发放", describer.NameConsequence(agree, task))
	require.Equal(
		t,
		"不同意，结束办件",
		describer.NameConsequence(procedure.Option{Answer: procedure.Object, Label: "不同意"}, task),
	)
	require.Empty(t, describer.NameConsequence(agree, record.Task{Stage: "review", Sign: procedure.All}),
		"one of several decides nothing alone")

	describer.Proc.Graph.Edges = append(describer.Proc.Graph.Edges[:1], procedure.GraphEdge{
		From:      "review",
		To:        "end",
		AnyAnswer: true,
	})
	require.Equal(t, "下一步：通常为发放（街道社区办）。也可能为办件结束（不予发放）。", describer.Describe(agree, task))
	require.Empty(t, describer.NameConsequence(agree, task))

	describer.Proc.Stages = []procedure.Stage{{Name: "pay", Title: "发放"}}
	agree.Then = []string{"pay"}
	require.Contains(t, describer.Describe(agree, task), "通常为发放",
		"a stage that the answer names is no more certain")
}

func TestStepsThatMayBeSkippedAreSummedUp(t *testing.T) {
	t.Parallel()
	describer := Describer{
		Proc: procedure.Procedure{
			Graph: &procedure.Graph{
				Steps: []procedure.GraphStep{
					{ID: "scheme", Stages: []string{"scheme"}}, {ID: "register", Title: "选民登记", When: "另行编制名单时"},
					{ID: "roll", Title: "选民名单", When: "另行编制名单时"}, usualEnd(),
				},
				Edges: []procedure.GraphEdge{
					{From: "scheme", To: "register", Answers: []procedure.Answer{procedure.Agree}},
					{From: "register", To: "roll", Passes: true}, {From: "roll", To: "end", Passes: true},
				},
			},
		},
	}
	said := describer.Describe(procedure.Option{Answer: procedure.Agree}, record.Task{Stage: "scheme"})
	require.Equal(t, "下一步：视情况先经过选民登记等环节，随后为办结。", said)

	detour := procedure.GraphEdge{From: "scheme", To: "scheme", Label: "人数不足", AnyAnswer: true}
	describer.Proc.Graph.Steps[0].Title = "方案"
	describer.Proc.Graph.Edges = append(describer.Proc.Graph.Edges, detour)
	said = describer.Describe(procedure.Option{Answer: procedure.Agree}, record.Task{Stage: "scheme"})
	require.Equal(t, "下一步：视情况先经过选民登记等环节，随后为办结。也可能为方案（人数不足）。", said)
}

func TestEachNextStepHasItsOwnPeriod(t *testing.T) {
	t.Parallel()
	steps := []string{"甲", "乙"}
	require.Equal(t, "甲、乙，5 日内", joinWithPeriods(steps, []string{"，5 日内", "，5 日内"}))
	require.Equal(t, "甲，5 日内；乙，3 日内", joinWithPeriods(steps, []string{"，5 日内", "，3 日内"}))
}

func TestTheEndIsNotPromisedWhileSomethingElseRuns(t *testing.T) {
	t.Parallel()
	report := procedure.Option{Answer: procedure.Report, Label: "报送"}
	own := record.Task{ID: "1", Stage: "progress", State: record.TaskOpen}
	describer := Describer{
		Proc: procedure.Procedure{
			Graph: &procedure.Graph{
				Steps: []procedure.GraphStep{
					{ID: "progress", Stages: []string{"progress"}, Group: "work"},
					usualEnd(),
				},
				Edges: []procedure.GraphEdge{
					{From: "progress", To: "end", Answers: []procedure.Answer{procedure.Report}},
				},
			},
		},
	}
	describer.Tasks = []record.Task{own}
	require.Equal(t, "下一步：办结。", describer.Describe(report, own))

	describer.Tasks = append(describer.Tasks, record.Task{ID: "2", Stage: "progress", State: record.TaskOpen})
	describer.Proc.Graph.Steps = append(describer.Proc.Graph.Steps, procedure.GraphStep{
		Kind:  procedure.StepWait,
		Title: "执行期",
		Group: "work",
	})
	require.Equal(t, "下一步：待「执行期」结束、其他待办全部完成后，办结。", describer.Describe(report, own))
	require.Empty(t, describer.NameConsequence(report, own))
}

func TestOnlyTheLastOfSeveralReviewsLeadsOn(t *testing.T) {
	t.Parallel()
	agree := procedure.Option{Answer: procedure.Agree, Label: "同意"}
	describer := Describer{
		Proc: procedure.Procedure{
			Graph: &procedure.Graph{
				Steps: []procedure.GraphStep{
					{ID: "fire", Stages: []string{"fire"}, Group: "joint"},
					{ID: "site", Stages: []string{"site"}, Group: "joint"},
					{ID: "works", Title: "施工"},
				},
				Edges: []procedure.GraphEdge{{From: "fire", To: "works", Answers: []procedure.Answer{procedure.Agree}}},
			},
		},
	}
	describer.Tasks = []record.Task{
		{Stage: "fire", State: record.TaskOpen},
		{Stage: "site", Title: "城管审查", State: record.TaskOpen},
	}
	require.Empty(t, describer.NameConsequence(agree, describer.Tasks[0]))
	require.Equal(t, "下一步：待「城管审查」办理完成后，施工。", describer.Describe(agree, describer.Tasks[0]))

	describer.Tasks[1].State = record.TaskDone
	require.Equal(t, "同意，转入施工", describer.NameConsequence(agree, describer.Tasks[0]))
}

func TestTiersAreNamedAsAlternatives(t *testing.T) {
	t.Parallel()
	agree := []procedure.Answer{procedure.Agree}
	describer := Describer{
		Proc: procedure.Procedure{
			Graph: &procedure.Graph{
				Steps: []procedure.GraphStep{
					{ID: "check", Stages: []string{"check"}},
					{ID: "low", Title: "副主任审批", When: "500 元以下"},
					{ID: "high", Title: "主任审批", When: "超过 500 元"},
				},
				Edges: []procedure.GraphEdge{
					{From: "check", To: "low", Answers: agree},
					{From: "check", To: "high", Answers: agree},
				},
			},
		},
	}

	said := describer.Describe(procedure.Option{Answer: procedure.Agree}, record.Task{Stage: "check"})
	require.Equal(t, "下一步：副主任审批（500 元以下），或主任审批（超过 500 元）。", said)
}

func TestABranchIsNamedOnlyIfTheCaseCanTakeIt(t *testing.T) {
	t.Parallel()
	agree := procedure.Option{Answer: procedure.Agree, Effect: procedure.Forward}
	check := procedure.Stage{Name: "check", Segment: "审批", Options: []procedure.Option{agree}}
	head := procedure.Stage{Name: "head", Title: "主任审批", Segment: "审批", Options: []procedure.Option{agree}}
	isLarge := graph.Facts(func(f struct{ Large bool }) bool { return f.Large })
	g := graph.New(graph.Step(check), graph.Step(head).When("大额的", isLarge), graph.End())

	hint := func(facts string) string {
		describer := Describer{Proc: procedure.Procedure{Stages: []procedure.Stage{check, head}, Graph: g}}
		describer.Branches = NewBranches(g, procedure.Filing{Facts: []byte(facts)})
		return describer.Describe(agree, record.Task{Stage: check.Name})
	}
	require.Contains(t, hint(`{"large": true}`), head.Title)
	require.Equal(t, "下一步：办结。", hint(`{}`))

	check.EditsForm = true
	require.Contains(t, hint(`{}`), head.Title, "the answer may raise the amount")
}

func TestNextStepsOfADefinitionAreInAClerksWords(t *testing.T) {
	t.Parallel()
	describer := Describer{Proc: procedure.Procedure{ExecutionName: "已准假", Graph: &procedure.Graph{}}}
	describer.Proc.Definition = "1"
	head := procedure.GraphStep{Kind: procedure.StepTask, Title: "审批", Who: "主任", When: "「起止天数」不少于 2"}
	require.Equal(t, "下一步：审批（主任）。", describer.describeFollowing("", "", []procedure.GraphStep{head}))
	rest := []procedure.GraphStep{{Kind: procedure.StepWait, Title: "假期结束"}, usualEnd()}
	require.Equal(t, "下一步：无需再审批，假期结束后自动办结。", describer.describeFollowing("", "", rest))
}

func TestOnlyAReferralAnnouncesTheRuling(t *testing.T) {
	t.Parallel()
	describer := Describer{Proc: consent.Procedure()}
	hint := func(answer procedure.Answer) string {
		option, _ := consent.Settle.Option(answer)
		return describer.Describe(option, record.Task{Stage: consent.Settle.Name})
	}
	require.NotContains(t, hint(procedure.Submit), "认定表决效力")
	require.Contains(t, hint(consent.Refer), "下一步：认定表决效力")
}

func TestASupplementIsTheResidentsOwn(t *testing.T) {
	t.Parallel()
	describer := Describer{Proc: library.Template("lift").Expand().Procedure()}
	stage, _ := describer.Proc.Stage("screen")
	option, _ := stage.Option(flow.AskSupplement)
	require.Contains(t, describer.Describe(option, record.Task{Stage: stage.Name}), "补正（申请人，可由社区主任代办）")
}

// usualEnd returns the step at which a case is completed.
func usualEnd() procedure.GraphStep {
	states := []procedure.CaseState{procedure.Completed}
	return procedure.GraphStep{ID: "end", Kind: procedure.StepEnd, Title: "办结", States: states}
}

func TestTheNextStepHasTheTitleThatItHasInThisCase(t *testing.T) {
	t.Parallel()
	next := func(stage procedure.Stage, facts admission.Facts) string {
		text, err := json.Marshal(facts)
		require.NoError(t, err)

		describer := Describer{Proc: admission.Procedure()}
		describer.Branches = NewBranches(describer.Proc.Graph, procedure.Filing{Facts: text})
		return describer.Describe(stage.Options[0], record.Task{Stage: stage.Name})
	}

	require.Contains(t, next(admission.Publication, admission.Facts{NoMoney: true, Version: 3}), "下一步：接收任务")
	require.Contains(t, next(admission.Publication, admission.Facts{NoMoney: true, Version: 1}), "下一步：交办任务")
	require.Contains(t, next(admission.Funding, admission.Facts{}), "下一步：经费到位确认")
}
