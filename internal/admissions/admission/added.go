package admission

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// The joint meeting may add a community to the work. This file adapts the hearing and the decision to that, and
// recognises those steps in the events of a case.

// DirectorsOf returns the seat of the directors of some communities, or of their successors.
func DirectorsOf(communities []string) procedure.Seat {
	return procedure.Seat{Role: community.Role, Where: procedure.AtNamed, Units: procedure.ListUnits(communities...)}
}

// AfterDecision edits StreetHearing or CommunityHearing for communities that the joint meeting has added.
func AfterDecision(s procedure.Stage) procedure.Stage {
	s.Basis.Text = "系统默认：审定时新增的社区，公布前听取其意见，期限为 5 个工作日；不同意的，由联席会议重新审定"
	for i, o := range s.Options {
		s.Options[i].Then = []string{Publication.Name}
		if o.Answer == procedure.Object {
			s.Options[i].Then = []string{Decision.Name}
		}
	}
	return s
}

// AfterObjection edits Decision for the round that follows an objection to an added community.
func AfterObjection(s procedure.Stage) procedure.Stage {
	s.Does = "审定是否保留新增的社区"
	s.Basis.Text = "系统默认：新增的社区或其街道不同意的，由联席会议在 15 个工作日内重新审定"
	s.Options = slices.DeleteFunc(s.Options, func(o procedure.Option) bool { return o.Answer == procedure.Return })
	for i, o := range s.Options {
		switch o.Answer {
		case procedure.Agree:
			s.Options[i].Label, s.Options[i].Said = "保留新增的社区并转入公布", "维持原决定"
		case procedure.AgreeIf:
			s.Options[i].Label = "调整社区或条件并转入公布"
		}
	}
	return s
}

// addedHearings is what a State knows of the hearings of added communities.
type addedHearings struct {
	// isDecided is set from a decision until the case goes on to the publication, or back.
	isDecided bool
	// hasBegun is set if such a hearing has followed that decision.
	hasBegun bool
	// entries are the events that have opened any such hearing.
	entries []int64
}

// follow updates h with one event. The list's entry is folded from the answers and corrections alone, so isDecided and
// hasBegun must not depend on other events.
func (h *addedHearings) follow(m procedure.Moment, payload any) {
	made, _ := m.AsCorrected()
	entered, isEntry := payload.(procedure.Entered)
	answered, _ := payload.(procedure.Answered)
	switch stage := cmp.Or(entered.Stage, answered.Stage); {
	case made.GoesBack, answered.Answer == procedure.Return:
		h.isDecided, h.hasBegun = false, false
	case stage == Decision.Name:
		h.isDecided = h.isDecided || answered.Answer == procedure.AgreeIf
	case h.isDecided && isHearing(stage):
		h.hasBegun = true
		if isEntry {
			h.entries = append(h.entries, m.Seq)
		}
	case stage != "":
		h.isDecided, h.hasBegun = false, false
	}
}

func isHearing(stage string) bool {
	return stage == StreetHearing.Name || stage == CommunityHearing.Name
}

// warnOfObjections tells the joint meeting who has objected to the communities that it has added, and why.
func (s State) warnOfObjections(b *hook.Brief) {
	if !s.added.hasBegun {
		return
	}

	decided, _ := s.LastAnswer(Decision.Name)
	for _, a := range s.Answers {
		if a.Seq > decided.Seq && isHearing(a.Stage) && a.Answer == procedure.Object && !s.isAddedSigner(a.Task) {
			b.Findings.Warn("admission.added_objects", "communities", "审定时新增社区后，%s不同意：%s",
				a.Holder.UnitName, a.Note)
		}
	}
}
