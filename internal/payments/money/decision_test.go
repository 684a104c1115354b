package money

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

func TestThePayerReadsOnlyTheMeetingsDecisionWithItsTrueDay(t *testing.T) {
	t.Parallel()
	p := sampleProcedure()
	p.Definition = ""
	p.Stages[1].Advises, p.Stages[2].Decides = true, true
	describe := func(events ...procedure.Event) []string {
		payment := NewPayment(p, hook.Intake{}, filed(five, events...), p.Stages[3],
			procedure.Set{}, person("payer"), nil)
		return slicex.Map(payment.DescribeApprovals(), func(f procedure.Finding) string { return f.Message })
	}

	held := calendar.Date{Year: 2027, Month: 3, Day: 19}
	advice := answer("adviser", "first", five)
	decision := event(procedure.TaskAnswered, "chair", procedure.Answered{
		Task:     "last",
		Stage:    "last",
		Title:    "审定",
		Answer:   procedure.Agree,
		Amends:   &procedure.Amends{},
		Happened: &procedure.Happened{Day: held},
	}, nine)
	redated := event(procedure.OpinionCorrected, "chair", procedure.CorrectedOpinion{
		Task:   "last",
		Answer: 3,
		Day:    &procedure.CorrectedDay{Was: held, Is: held.AddDays(-1)},
	}, "")

	require.Empty(t, describe(advice), "the meeting has not agreed")
	require.Equal(t, []string{"chair于2027年3月19日在「审定」批准：sum 9.00 元"}, describe(advice, decision))
	require.Equal(t, []string{"chair于2027年3月18日在「审定」批准：sum 9.00 元"}, describe(advice, decision, redated))
}

func TestTheAdviserOfAMeetingIsASecondPerson(t *testing.T) {
	t.Parallel()
	p := sampleProcedure()
	p.Definition = ""
	p.Stages[1].Advises, p.Stages[2].Decides = true, true
	p.Stages[3].Pays = &procedure.Payout{Amount: "sum"}
	doubts := func(events ...procedure.Event) []string {
		payment := NewPayment(p, hook.Intake{}, filed(five, events...), p.Stages[3],
			procedure.Set{}, person("payer"), nil)
		return slicex.Map(payment.Doubts(), func(f procedure.Finding) string { return f.Code })
	}

	advice := answer("adviser", "first", five)
	require.Equal(t, []string{CodeUnapproved}, doubts())
	require.Empty(t, doubts(advice), "the case has ended without a decision")
	require.Empty(t, doubts(advice, answer("payer", "last", five)), "the payer has only recorded the decision")
	require.Equal(t, []string{CodeOwnApproval}, doubts(advice, answer("payer", "last", nine)))
}
