package consent

import (
	"slices"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
)

// A case keeps the version of the steps under which it was filed. This file lists how the earlier versions of a vote
// differ from the current one. The differences of its poll are in package polls.

// The ways in which version 1 differs from version 2.
const (
	// EveryRollRestarts means that each new version of the roll starts its display again.
	EveryRollRestarts procedure.Difference = "every roll restarts"
)

// The ways in which version 2 differs from today's steps.
const (
	// EveryAdviceIsAwaited means that a Party secretary is asked about a proposal that she has filed herself, and that
	// the vote waits for the opinion of the residents' committee.
	EveryAdviceIsAwaited procedure.Difference = "every advice is awaited"
	// EmptyTasksAreLate means that the count has a deadline although there is no paper ballot, and the task for the
	// objections to the result has one although nobody has objected.
	EmptyTasksAreLate procedure.Difference = "empty tasks are late"
	// ExtensionIsNamedBriefly means that the notices say of an extension only that too few have taken part.
	ExtensionIsNamedBriefly procedure.Difference = "the extension is named briefly"
	// CoolOffIsReckoned means that the workflow of a vote that has not passed computes the end of a cooling-off period.
	CoolOffIsReckoned procedure.Difference = "the cooling-off period is reckoned"
)

var versions = procedure.Versions{
	slices.Concat(polls.Versions[0], procedure.Differences{EveryRollRestarts}),
	slices.Concat(polls.Versions[1], procedure.Differences{
		EveryAdviceIsAwaited, EmptyTasksAreLate, ExtensionIsNamedBriefly, CoolOffIsReckoned,
	}),
}

// Has reports whether the form's version of the steps has a difference.
func (f Form) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// Has reports whether the case's version of the steps has a difference.
func (f Facts) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// declareVersion changes today's declaration into that of the version with p's differences.
func declareVersion(p *procedure.Procedure) {
	declareEarlierAnnouncement(p)
	declareEarlierDecisions(p)
}

// declareEarlierAnnouncement gives an earlier version its stages of the roll and the notice, and its flowchart.
func declareEarlierAnnouncement(p *procedure.Procedure) {
	p.Graph = drawFlowchart(p.Differences)

	p.EditStage(polls.NoticeFollowsRoll, Roll, func(s *procedure.Stage) {
		s.Options[0].Then = []string{RollObjections.Name}
	})
	p.EditStage(polls.NoticeFollowsRoll, RollObjections, func(s *procedure.Stage) {
		s.Segment, s.BesideSection = Roll.Segment, false
		s.Undated = "公示期满即可办理；异议全部答复后方可确定清册"
		for i, option := range s.Options {
			if polls.NeedsShownRoll(option.Requires) {
				s.Options[i].Then = []string{Scheme.Name}
			}
		}
	})
	p.EditStage(polls.NoticeFollowsRoll, Scheme, func(s *procedure.Stage) { s.Options[0].Requires = "" })
}

// declareEarlierDecisions gives an earlier version its stages of the witness and the objections.
func declareEarlierDecisions(p *procedure.Procedure) {
	recount := procedure.Option{
		Answer:  Recount,
		Said:    "要求重新核对",
		Effect:  procedure.Forward,
		Opinion: true,
		Danger:  true,
		Then:    []string{Count.Name},
	}
	p.EditStage(polls.WitnessSendsCountBack, Witnessing, func(s *procedure.Stage) {
		s.Options[1] = recount
		s.Options[1].Label = "要求重新核对（已计入的票不可更改）"
	})
	p.EditStage(polls.WitnessSendsCountBack, Settle, func(s *procedure.Stage) {
		recount.Label, recount.Replaced = "重新核对计票表（已计入的票不可更改）", true
		s.Options = append(s.Options, recount)
	})
}
