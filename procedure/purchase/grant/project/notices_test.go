package project

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestResultNamesTerminationAndRefund(t *testing.T) {
	t.Parallel()
	left := func(s procedure.Stage, a procedure.Answer) procedure.Event {
		return procedure.NewEvent(procedure.StageLeft, time.Unix(1, 0), procedure.SystemEngine, "", procedure.Left{Stage: s.Name, Answer: a})
	}
	const money = "资助 1,000.00 元，认定支出 200.00 元"
	for want, events := range map[string][]procedure.Event{
		money:              {left(Termination, procedure.Abandon), left(Midterm, procedure.Agree)},
		"项目提前终止\n" + money: {left(Termination, procedure.Submit)},
		"项目没有通过中期评估，提前终止\n" + money + "\n已拨付而没有用完的资助款已经退回": {left(Midterm, procedure.Revoke), left(Refund, procedure.Received)},
	} {
		text, err := intake{}.WriteNotice(procedure.Posted{}, []byte(`{"fen":100000,"spent":20000}`), events)
		require.NoError(t, err)
		require.Equal(t, want, text.Body.String())
	}
}
