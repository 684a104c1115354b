package caseforms

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/history"
	"gongzhi/internal/document"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
)

// printApproval returns the text of an approval form. template is its markup.
func printApproval(t *testing.T, template string, d history.Summary, of document.Case) string {
	t.Helper()
	d.HasLapsed = func(string) bool { return false }
	a, err := newApproval(&d, of)
	require.NoError(t, err)
	kind := Approval(nil)
	kind.Template = template
	return documenttest.Text(t, kind, a)
}

func TestTheProgramsOwnTasksAreNotPrinted(t *testing.T) {
	t.Parallel()
	of := document.Case{Procedure: procedure.Procedure{Stages: []procedure.Stage{{Name: "count", EndsWhenReady: true}}}}
	for name, tc := range map[string]struct {
		task    record.Task
		printed bool
	}{
		"second entry": {
			record.Task{Stage: voting.SecondEntryStage, State: record.TaskClosed, DropCause: procedure.DropUnneeded},
			false,
		},
		"second entry without a code": {
			record.Task{Stage: voting.SecondEntryStage, State: record.TaskClosed, WhyClosed: "没有票了"},
			false,
		},
		"missing post":      {record.Task{State: record.TaskClosed, DropCause: procedure.DropSeated}, false},
		"ended when ready":  {record.Task{Stage: "count", State: record.TaskDone}, false},
		"ended late":        {record.Task{Stage: "count", State: record.TaskDone, Late: true}, true},
		"ended by a person": {record.Task{Stage: "count", State: record.TaskDone, ActorUser: "ding"}, true},
		"silence":           {record.Task{State: record.TaskClosed, DropCause: procedure.DropSilent}, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tc.task.Title = "这一步"
			tc.task.ClosedAt = new(time.Unix(0, 0))
			var d history.Summary
			d.Tasks = []cases.TaskView{{Task: tc.task}, {Task: tc.task}, {Task: tc.task}} // three are summed up too
			text := printApproval(t, approvalTemplate, d, of)
			if tc.printed {
				require.Contains(t, text, "这一步")
			} else {
				require.NotContains(t, text, "这一步")
			}
		})
	}
}

func TestDeadlinesArePrintedOnRequestOrByADistrictsTemplate(t *testing.T) {
	t.Parallel()
	var d history.Summary
	d.Deadlines = []cases.DeadlineView{{StateName: "按期结束"}}
	require.NotContains(t, printApproval(t, approvalTemplate, d, document.Case{}), "期限")
	require.Contains(t, printApproval(t, approvalTemplate, d, document.Case{
		Filter: map[string]string{"deadlines": "true"},
	}), "按期结束")
	const own = "{{办理情况}}{{#栏目}}{{内容}}{{/栏目}}{{#意见}}{{内容}}{{/意见}}{{#期限}}{{状态}}{{/期限}}"
	require.Contains(t, printApproval(t, own, d, document.Case{}), "按期结束")
}

func TestAResultTableHasItsOwnColumns(t *testing.T) {
	t.Parallel()
	narrow := hook.BriefTable{Columns: []hook.BriefColumn{{Title: "姓名"}, {Title: "得票"}}, BarHead: "需 ≥ 5 票"}
	narrow.AddRow("丁一", "7")
	wide := hook.BriefTable{Columns: make([]hook.BriefColumn, 5)}
	wide.AddRow("一", "二", "三", "四", "五")
	text := printApproval(t, approvalTemplate, history.Summary{
		Brief: hook.Brief{Tables: []hook.BriefTable{narrow, wide}},
	}, document.Case{})
	require.Contains(t, text, "\n姓名 | 得票（需 ≥ 5 票）\n丁一 | 7\n")
	require.Contains(t, text, "\n一 | 二 | 三 | 四 | 五\n")
}

func TestAChoiceIsPrintedAsTheBodyThatItStandsFor(t *testing.T) {
	t.Parallel()
	d := history.Summary{ChoiceNames: map[string]string{"by": "望潮街道"}}
	d.Filing.Schema = []byte(`{"properties":{"by":{"title":"提议人","oneOf":[{"const":"street","title":"街道或者乡镇"}]}}}`)
	d.Filing.Form = []byte(`{"by":"street"}`)
	require.Contains(t, printApproval(t, approvalTemplate, d, document.Case{}), "提议人 | 望潮街道")
	d.ChoiceNames["by"] = ""
	require.Contains(t, printApproval(t, approvalTemplate, d, document.Case{}), "提议人 | 街道或者乡镇")
}

func TestAFinishedStageIsNotPrintedAsTheCurrentOne(t *testing.T) {
	t.Parallel()
	d := cases.CaseDetail{Case: record.Case{State: procedure.Executing, Segment: "下达"}}
	d.Waits = []cases.WaitView{
		{Wait: record.Wait{For: "公示期届满", Closed: new(time.Unix(0, 0))}},
		{Wait: record.Wait{For: "等待事项开始"}},
	}
	require.Equal(t, "已批准，执行中；当前等待：事项开始", describeProgress(procedure.Procedure{}, &d))

	d.Tasks = []cases.TaskView{{Task: record.Task{Title: "进展报送", State: record.TaskOpen}}}
	require.Equal(t, "已批准，执行中；当前环节：进展报送", describeProgress(procedure.Procedure{}, &d))
}

func TestTheFilerIsNotCalledTheClerkWhereClerksAreNamed(t *testing.T) {
	t.Parallel()
	var d history.Summary
	d.Case.InitiatorName = "崔一"
	var of document.Case
	require.Regexp(t, `经办人\W+崔一`, printApproval(t, approvalTemplate, d, of))

	of.Procedure.Clerks.NamedBy = []procedure.Role{procedure.CommunityDirector}
	require.Regexp(t, `发起人\W+崔一`, printApproval(t, approvalTemplate, d, of))
}
