package payouts

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

func TestWhomAPayoutNames(t *testing.T) {
	t.Parallel()
	form := Form{
		Fields: []flow.Field{
			{Name: "student", Title: "学生姓名", Type: procedure.FieldText},
			{Name: "card", Title: "学生的号码", Type: procedure.FieldID},
			{Name: "parent", Title: "家长的号码", Type: procedure.FieldID},
			{Name: "account", Title: "账号", Type: procedure.FieldText},
		},
		Values: map[string]json.RawMessage{"student": []byte(`"丁一"`), "card": []byte(`"1"`)},
		Hidden: []string{"parent"},
		Note:   func(...string) {},
	}

	assert.Equal(t, payments.Row{
		Payee:   "丁一",
		Card:    "学生的号码：1\n家长的号码：" + hiddenCell,
		Bank:    absentCell,
		Account: EmptyCell,
		Notes:   []string{"收款人取自「学生姓名」"},
	}, form.describeRecipient(procedure.Payout{Accounts: []string{"account"}}, record.Case{}))

	declared := form.describeRecipient(procedure.Payout{Payees: []string{"student"}}, record.Case{})
	assert.Equal(t, absentCell, declared.Account)
	assert.Empty(t, declared.Notes)
}

func TestAPayoutSaysWhoseIdentityNumberItMayHave(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		payee, other, card string
		isPlain            bool
	}{
		{payee: "家长", other: "学生姓名", card: "学生身份证号"},
		{payee: "家长姓名", other: "学生姓名", card: "身份证号码"},
		{payee: "收款人", other: "学生", card: "身份证号码"},
		{payee: "家长姓名", other: "学生姓名", card: "家长的身份证号码", isPlain: true},
		{payee: "申请人姓名", other: "住址", card: "身份证号码", isPlain: true},
	} {
		form := Form{
			Fields: []flow.Field{
				{Name: "other", Title: c.other, Type: procedure.FieldText},
				{Name: "payee", Title: c.payee, Type: procedure.FieldText},
				{Name: "card", Title: c.card, Type: procedure.FieldID},
				{Name: "blank", Title: c.payee + "身份证号", Type: procedure.FieldID},
			},
			Values: map[string]json.RawMessage{"payee": []byte(`"丁一"`), "card": []byte(`"1"`)},
			Note:   func(...string) {},
		}
		notes := form.describeRecipient(procedure.Payout{Payees: []string{"payee"}}, record.Case{}).Notes
		if c.isPlain {
			assert.Empty(t, notes, c)
		} else {
			assert.Equal(t, []string{"身份证号码取自「" + c.card + "」"}, notes, c)
		}
	}
}

func TestAPayoutNamesBankAndAccountAsABankTakesThem(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ title, typed, bank, account string }{
		{"账号", "6222 0212　3456 ", absentCell, "622202123456"},
		{"账号", "存折 12 34", absentCell, "存折 12 34"},
		{"开户银行和账号", "工商银行东湖支行，6222 0212 3456", "工商银行东湖支行", "622202123456"},
		{"开户银行和账号", "6222 0212 3456 工商银行", "工商银行", "622202123456"},
		{"开户银行和账号", "6222 0212 3456", EmptyCell, "622202123456"},
		{"开户银行和账号", "工商银行 2 支行 622202123456", "（见账号栏）", "工商银行 2 支行 622202123456"},
		{"开户银行和账号", "工商银行 NRA622202123456", "（见账号栏）", "工商银行 NRA622202123456"},
		{"收款户名、开户银行和账号", "丁一 工商银行 622202123456", "（见账号栏）", "丁一 工商银行 622202123456"},
	} {
		form := Form{
			Fields: []flow.Field{{Name: "account", Title: c.title, Type: procedure.FieldText}},
			Values: map[string]json.RawMessage{"account": []byte(`"` + c.typed + `"`)},
			Note:   func(...string) {},
		}
		bank, account := form.describeAccount(procedure.Payout{Accounts: []string{"account"}})
		assert.Equal(t, []string{c.bank, c.account}, []string{bank, account}, c.typed)
	}
}

func TestADayThatAnEarlierReleaseHasMovedBeyondItsEntryIsARepayment(t *testing.T) {
	t.Parallel()
	entered := time.Date(2026, 9, 18, 10, 0, 0, 0, calendar.Zone)
	task := record.Task{ID: "A.5", ClosedAt: &entered}
	move := func(was, is int) procedure.Event {
		first := calendar.DateOf(entered)
		day := procedure.CorrectedDay{Was: first.AddDays(was), Is: first.AddDays(is)}
		return procedure.NewEvent(procedure.OpinionCorrected, entered, procedure.SystemEngine, "",
			procedure.CorrectedOpinion{Task: task.ID, Day: &day})
	}
	events := []procedure.Event{{}, move(-1, 0), move(0, 3), move(3, 2), move(2, 0)}

	for last, want := range []int{0, 0, 2, 2, 0} {
		assert.Equal(t, want, findFormerRepayment(events[:last+1], task, 0), last)
	}

	reworded := procedure.NewEvent(procedure.OpinionCorrected, entered, procedure.SystemEngine, "",
		procedure.CorrectedOpinion{Task: task.ID})
	reworded.Note = "银行退票"
	assert.Empty(t, hintAtFormerReturn(events, Transfer{Task: task, Nth: 1}))
	assert.NotEmpty(t, hintAtFormerReturn(append(events, reworded), Transfer{Task: task, Nth: 1}))
}

func TestTheRemarksOnAPaymentHaveNoIdentityNumber(t *testing.T) {
	t.Parallel()
	notes := describeNewRecipient(payments.Row{Card: "1101A"}, payments.Row{Card: "1101B"}, calendar.Date{})
	assert.Len(t, notes, 1)
	assert.NotContains(t, notes[0], "1101")
}

func TestACosignedPaymentNeedsItsSigners(t *testing.T) {
	t.Parallel()
	paid := record.Task{Stage: "pay", State: record.TaskDone, Answer: procedure.Paid}
	sentBack := record.Task{Stage: "pay", State: record.TaskDone, Answer: procedure.Object}
	dropped := record.Task{Stage: "pay", State: record.TaskClosed, DropCause: procedure.DropUnneeded}
	for i, c := range []struct {
		sign  procedure.Sign
		other record.Task
		want  int
	}{
		{procedure.All, paid, 1},
		{procedure.All, record.Task{Stage: "pay", State: record.TaskOpen}, 1},
		{procedure.All, dropped, 0},
		{procedure.InTurn, sentBack, 0},
		{procedure.Any, dropped, 1},
	} {
		stage := procedure.Stage{Name: "pay", Sign: c.sign, Options: []procedure.Option{{Answer: procedure.Paid}}}
		ledger := Ledger{Proc: procedure.Procedure{Definition: "d", Stages: []procedure.Stage{stage}}}
		ledger.Tasks = []record.Task{paid, c.other}
		assert.Len(t, ledger.PayingTasks(), c.want, i)
	}
}
