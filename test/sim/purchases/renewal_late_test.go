package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// answerAsOf answers the open task of a stage with an earlier day, as the console does.
func (s *ScriptedTender) answerAsOf(
	day calendar.Date, c *sim.Case, stage string, answer procedure.Answer, form sim.Object,
) {
	s.Helper()
	task := sim.OpenTask(c, stage)
	body := sim.Object{
		"action":   procedure.ActAnswer,
		"answer":   answer,
		"opinion":  "已在纸面办理。",
		"happened": sim.Object{"day": day.String(), "reason": "事后一并登记"},
	}
	if form != nil {
		body["form"] = sim.WholeForm(c, form)
	}
	sim.Act(s.W.Actor(task.Holder.Unit, task.Holder.Role), task.ID, body).Must()
}

func TestARenewalThatWasFundedBeforeItsSigningIsEnteredInOneSitting(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(withoutDeposit(sim.Object{"renewals": 2, "steady": true}))
		s.evaluateOnPaper()
		s.award(s.C)
		s.Answer(s.C, "signed", "submit", s.contractOf(s.W.Today())).Must()
		s.Answer(s.C, "contract_notice", "publish", nil).Must()

		until, err := calendar.ParseDate(s.C.Form()["until"].(string))
		require.NoError(t, err)
		from := until.AddDays(1)
		s.advanceTo(from.AddDays(52))
		s.answerAsOf(until.AddDays(-10), s.C, "renewal_appraisal", procedure.Agree, nil)
		next := s.W.Cases[len(s.W.Cases)-1]
		s.answerAsOf(from.AddDays(32), next, "renewal_terms", procedure.Submit,
			sim.Object{"budget_line": "下一年度的居家养老"})
		s.answerAsOf(from.AddDays(33), next, "renewal_funding", procedure.Accept, nil)
		s.signWithAdvance(next, from.AddDays(46), from, from.AddMonths(12).AddDays(-1))

		contract := s.ContractOf(next)
		require.Contains(t, contract.Lines[0].Demands, "才签订")
		require.NotContains(t, contract.Lines[0].Demands, "预算")
		require.Empty(t, contract.Cautions)

		sim.Correct(next, s.Clerk(), sim.Object{"budget_line": "居家养老经费"}).Must()
		sim.RequireWords(t, s.ContractOf(next).Cautions[0], "尚待确认")
		sim.ConfirmCorrection(next)
		require.Empty(t, s.ContractOf(next).Cautions)
	})
}
