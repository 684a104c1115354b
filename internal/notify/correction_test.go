package notify_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
)

func TestWhoHearsOfACorrection(t *testing.T) {
	t.Parallel()
	opinion := []procedure.CorrectedOpinion{{Task: "N.1"}}
	for name, c := range map[string]struct {
		change func(*story, *procedure.Corrected)
		want   string
	}{
		"the form": {func(*story, *procedure.Corrected) {}, "统计局 财政局 考勤"},
		"no work to hand out": {
			func(s *story, _ *procedure.Corrected) { s.Procedure.WorkAcceptance = nil },
			"统计局 财政局 考勤 街道",
		},
		"after a proposal": {func(_ *story, p *procedure.Corrected) { p.Proposal = 7 }, "提出人 统计局 财政局 考勤"},
		"an opinion":       {func(_ *story, p *procedure.Corrected) { p.Opinions = opinion }, "统计局 财政局"},
		"opinion and form": {
			func(_ *story, p *procedure.Corrected) { p.Opinions, p.Fields = opinion, []string{"title"} },
			"统计局 财政局 考勤",
		},
		"a missing post": {
			func(s *story, _ *procedure.Corrected) { s.Tasks[2].Holder.UnitName = "未设岗位" },
			"统计局 考勤",
		},
		"a program": {
			func(s *story, _ *procedure.Corrected) { s.Tasks[2].Holder.Role = procedure.Service },
			"统计局 考勤",
		},
		"its confirmer": {
			func(s *story, _ *procedure.Corrected) { s.Tasks[2].Stage = procedure.ConfirmationStage },
			"统计局 考勤",
		},
	} {
		s := newStory(t, admission.Procedure())
		s.Settled = &procedure.PendingCorrection{By: procedure.Actor{User: "li", Unit: "提出人"}}
		s.copyTo(procedure.SystemEngine, "考勤", procedure.StreetOffice)
		s.copyTo(procedure.SystemEngine, "街道", procedure.StreetOffice)
		s.answer(admission.FormalReview, "准入办", 1, procedure.Accept)
		s.answer(admission.StreetHearing, "街道", 1, procedure.Agree)
		s.open(admission.JointReview, "财政局", 1)
		var p procedure.Corrected
		c.change(s, &p)
		require.Equal(t, c.want, unitsOf(s.messages(procedure.CaseCorrected, procedure.Actor{User: "zhou"}, p)), name)
	}
}

// The outbox is read in the order of the sources, and a person gets only the first message with a shared source.
func TestACorrectionGivesWayToItsCopy(t *testing.T) {
	t.Parallel()
	for command, isShared := range map[string]bool{"c1": true, "": false} {
		s := newStory(t, admission.Procedure())
		s.command = command
		corrected := s.messages(procedure.CaseCorrected, procedure.Actor{User: "li"}, procedure.Corrected{})[0]
		copied := s.ownMessage(procedure.CaseCopied, procedure.SystemEngine, procedure.Copied{})
		require.Equal(t, isShared, copied.SharedSource() == corrected.SharedSource())
		require.Less(t, copied.Source, corrected.Source)
	}
}

func TestTheProposerHearsWhyACorrectionIsNotMade(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	drop := func(p procedure.Abandoned) []notify.Message {
		return s.messages(procedure.CorrectionDropped, procedure.Actor{User: "zhou", Name: "周"}, p)
	}
	require.Empty(t, drop(procedure.Abandoned{}), "none was pending")

	s.Settled = &procedure.PendingCorrection{
		By:     procedure.Actor{User: "li", Role: procedure.StreetOffice},
		Titles: []string{"金额"},
	}

	for why, p := range map[string]procedure.Abandoned{
		"已由周撤回": {},
		"未获确认":  {Refused: true},
		"因办件结束": {CaseEnded: true},
	} {
		m := drop(p)[0]
		require.Contains(t, render(t, m, "李").Text, "您对「金额」的更正"+why)
		require.Equal(t, "li", m.To.User)
		require.Equal(t, []string{"zhou"}, m.Except)
		require.Equal(t, procedure.StreetOffice, m.FiledAs)
	}

	s.Case.Confined = true
	require.Empty(t, drop(procedure.Abandoned{})[0].FiledAs, "no successor hears of a confined case")
	s.Case.Confined, s.Settled.By.Role = false, procedure.Member
	require.Empty(t, drop(procedure.Abandoned{})[0].FiledAs, "nor of a member's own matter")
}

func TestTheCorrectedOpinionOfAReopenedTaskIsToldToItsHolder(t *testing.T) {
	t.Parallel()
	s := newStory(t, procedure.Procedure{})
	reopened := s.open(procedure.Stage{Name: "review"}, "街道", 1).ID
	s.open(procedure.Stage{Name: "decision"}, "区政府办", 1)

	var correction procedure.Corrected
	correction.Opinions = []procedure.CorrectedOpinion{{Task: reopened}}
	require.Contains(t, unitsOf(s.messages(procedure.CaseCorrected, procedure.SystemEngine, correction)), "街道")
}
