package cases

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhoReadsAPrivateOpinion(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		return s.readsOpinion(procedure.PrivateOpinion{Stage: "decide", Readers: []string{"review"}})
	})
	rule.gives(true, "its author", asHead)
	rule.gives(true, "a named reader")
	rule.gives(false, "the post of another stage", func(s *sample) { s.task.Stage = "accept" })
	rule.gives(false, "a recused reader", userIsParty)
	rule.gives(false, "he was handed the reader's task", taskHandedOn)
	rule.gives(true, "the filing post", asFilersColleague)
	rule.gives(false, "a party in that post", asFilersColleague, userIsParty)
	rule.gives(true, "an auditor", asAuditor)
}

func TestWhereAPrivateOpinionIsWithheld(t *testing.T) {
	t.Parallel()
	private := func(stage string, answer procedure.Answer) func(*sample) {
		return func(s *sample) {
			s.Proc.Withheld.Opinions = []procedure.PrivateOpinion{{Stage: stage, Answer: answer}}
			s.Withheld = s.Proc.Withheld
		}
	}
	refusals := private("review", procedure.Object)
	all := private("review", procedure.NoAnswer)
	filing := private("", procedure.NoAnswer)
	filesOf := func(kind procedure.EventType, payload any) sampleRule[bool] {
		return ruleOf(t, func(s *sample) bool { return s.withholdsFiles(eventWithData(t, kind, payload)) }, asHead)
	}
	agreed := procedure.Answered{Task: "review", Stage: "review", Answer: procedure.Agree}
	corrected := procedure.CorrectedOpinion{Task: "review", Stage: "review"}
	filesOf(procedure.TaskAnswered, agreed).gives(true, "a private answer", all)
	filesOf(procedure.TaskAnswered, agreed).gives(false, "another answer", refusals)
	filesOf(procedure.TaskOpened, agreed).gives(false, "no answer", all)
	filesOf(procedure.TaskMoved, procedure.Moved{Task: "review", How: procedure.ActAnswer}).
		gives(true, "a helper's reply", all)
	filesOf(procedure.TaskMoved, procedure.Moved{Task: "decide", How: procedure.ActAnswer}).
		gives(false, "one in another stage", all)
	filesOf(procedure.TaskMoved, procedure.Moved{Task: "review", How: procedure.ActTransfer}).
		gives(false, "a transfer", all)
	filesOf(procedure.CaseStarted, nil).gives(true, "a private filing", filing)
	filesOf(procedure.CaseStarted, nil).gives(false, "another filing", all)
	filesOf(procedure.CaseCorrected, nil).gives(true, "the correction of a private filing", filing)
	filesOf(procedure.OpinionCorrected, corrected).gives(true, "a corrected opinion", all)
	rule := filesOf(procedure.CorrectionProposed, procedure.CorrectedFields{
		Opinions: []procedure.CorrectedOpinion{corrected},
	})
	rule.gives(true, "the correction of a private answer", refusals, answerIs(procedure.Object))
	rule.gives(false, "that of another answer", refusals, answerIs(procedure.Agree))
	rule.gives(true, "that of one which was taken back", refusals)

	written := func(s *sample) { s.task.Opinion = "患病" }
	rule = ruleOf(t, func(s *sample) bool { return s.redactTask(*s.task).Opinion == withheldOpinion }, all)
	rule.gives(true, "another's task", written, asHead)
	rule.gives(false, "without an opinion", asHead)
	rule.gives(false, "his own task", written)
	rule.gives(true, "from which he is recused", written, userIsParty)

	replied := func(s *sample) { s.task.Handed = &record.Handed{How: procedure.ActAnswer, Text: "患病"} }
	rule = ruleOf(t, func(s *sample) bool { return s.redactTask(*s.task).Handed.Text == withheldOpinion }, all, replied)
	rule.gives(true, "the reply of another's helper", asHead)
	rule.gives(false, "that of his own")
	rule.gives(false, "the reason for a transfer", asHead, func(s *sample) {
		s.task.Handed.How = procedure.ActTransfer
	})
}
