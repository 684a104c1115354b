package project

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestResultNamesTerminationAndRefund(t *testing.T) {
	t.Parallel()
	left := func(s procedure.Stage, a procedure.Answer) procedure.Event {
		return procedure.NewEvent(procedure.StageLeft, time.Unix(1, 0), procedure.SystemEngine, "",
			procedure.Left{Stage: s.Name, Answer: a})
	}

	const money = "资助 1,000.00 元，认定支出 200.00 元"
	for want, events := range map[string][]procedure.Event{
		money:              {left(Termination, procedure.Abandon), left(Midterm, procedure.Agree)},
		"项目提前终止\n" + money: {left(Termination, procedure.Submit)},
		"项目未通过中期评估，提前终止\n" + money +
			"\n已拨付但未使用的资助款已退回": {left(Midterm, procedure.Revoke), left(Refund, procedure.Received)},
	} {
		text, err := intake{}.WriteNotice(procedure.Posted{}, []byte(`{"fen":100000,"spent":20000}`), events)
		require.NoError(t, err)
		require.Equal(t, want, text.Body.String())
	}
}

func TestResultQuotesTheOpinionsOfEveryNewProject(t *testing.T) {
	t.Parallel()
	filedToday, err := json.Marshal(Form{}.Facts("助餐", "望潮街道"))
	require.NoError(t, err)

	said := procedure.NewEvent(procedure.TaskAnswered, time.Unix(2, 0), procedure.SystemEngine, "", procedure.Answered{
		Stage:  Opinion.Name,
		Holder: procedure.Holder{UnitName: "听雨社区"},
		Answer: procedure.Dissatisfied,
		Label:  "不满意",
	})

	said.Note = "只来了三次"
	for facts, want := range map[string]string{
		string(filedToday): "听雨社区：不满意，只来了三次",
		`{"version":2}`:    "听雨社区：不满意，只来了三次",
		`{}`:               "听雨社区：不满意",
	} {
		filed := procedure.NewEvent(procedure.CaseStarted, time.Unix(1, 0), procedure.SystemEngine, "",
			procedure.Started{Filing: procedure.Filing{Facts: []byte(facts)}})
		text, err := intake{}.WriteNotice(procedure.Posted{}, []byte(`{}`), []procedure.Event{filed, said})
		require.NoError(t, err)
		require.Equal(t, want, text.Body.String(), facts)
	}
}

func TestResultNamesWhatWasAcceptedAndItsCall(t *testing.T) {
	t.Parallel()
	text, err := intake{}.WriteNotice(procedure.Posted{},
		[]byte(`{"call":"CT-1","checked":[{"item":"公益创投","passed":true}]}`), nil)
	require.NoError(t, err)
	require.Equal(t, "项目验收：合格\n征集编号：CT-1", text.Body.String())
}
