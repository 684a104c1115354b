package consent

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
)

// This file adapts a vote's organiser, stages and legal citations to its legal kind. Votes of residents and votes of
// home owners are governed by different laws.

// IsResidentsVote reports whether the vote is governed by the residents' committee law rather than the law of owners.
func (f Facts) IsResidentsVote() bool { return f.LegalKind == Resident }

const (
	ownersCommittee    = "业主委员会"
	residentsCommittee = "居民委员会"
)

// partOfEstate matches the end of a place's name that names a building or a stairway: 3号楼2单元, A栋.
var partOfEstate = regexp.MustCompile(
	`[\s·，,]*第?[0-9０-９A-Za-z一二三四五六七八九十、至~-]+\s*(号楼|#楼?|栋|幢|座|单元).*$`,
)

// HostName returns the name that signs the notices of a vote which the post r of a unit organises. Unless the form
// gives one, it is the owners' committee of the estate, or the residents' committee of the unit.
func (f Form) HostName(unit string, r procedure.Role) string {
	switch host := strings.TrimSpace(f.Host); {
	case host != "":
		return host
	case r == procedure.OwnersCommittee:
		return partOfEstate.ReplaceAllString(strings.TrimSpace(f.Estate), "") + ownersCommittee
	}
	return unit + residentsCommittee
}

// Stage returns s with this vote's organiser and legal basis. In a vote of residents, agreeing at Advice
// leads to Deliberation.
func (f Facts) Stage(s procedure.Stage) procedure.Stage {
	if s.Seat == organiser {
		s.Seat.Role = f.Organiser
	}
	s.Basis = f.chooseBasis(s.Name, s.Basis)
	if f.IsResidentsVote() && s.Name == Advice.Name {
		s.Options = slices.Clone(s.Options)
		s.Options[0].Label, s.Options[0].Then = "同意，组织协商", []string{Deliberation.Name}
	}
	return s
}

var disclosure = procedure.Basis{Text: "城市居民委员会组织法（2025年修订）第三十四条：居务公开不少于 15 日", Tag: rules.TextRead}

// residentBases replace the owners' legal bases in a vote of residents, by stage name.
var residentBases = map[string]procedure.Basis{
	Advice.Name: {
		Text: "城市居民委员会组织法（2025年修订）第三十条：重要事项先经社区党组织研究；期限为系统默认的 5 日",
		Tag:  rules.Default,
	},
	Roll.Name:           {Text: "系统默认：居民（户）清册在表决前核定并公示，比照业主清册", Tag: rules.Default},
	RollObjections.Name: {Text: "系统默认：有异议的，表决前复核并答复，比照业主清册", Tag: rules.Default},
	Scheme.Name:         {Text: "系统默认：居民表决前公示方案 7 日", Tag: rules.Default, Figure: SchemePublicity},
	opinions:            {Text: "系统默认：初步结果征求意见 7 日，比照业主表决", Tag: rules.Default},
	Settle.Name:         {Text: "系统默认：征求意见期满后 3 日内公布，比照业主表决", Tag: rules.Default},
	Works.Name:          disclosure,
	Accounts.Name:       disclosure,
}

const opinions = "opinions" // 异议期

// chooseBasis returns the legal basis of the named stage or period. It is ofOwners, unless residents vote and
// residentBases has one.
func (f Facts) chooseBasis(name string, ofOwners procedure.Basis) procedure.Basis {
	if b, ok := residentBases[name]; ok && f.IsResidentsVote() {
		return b
	}
	return ofOwners
}

// RollDisplay returns how long the roll is displayed before the vote, and the legal basis.
func (f Facts) RollDisplay() (procedure.Span, procedure.Basis) {
	if f.IsResidentsVote() && !f.Has(polls.NoticeFollowsRoll) {
		return *procedure.Days(ResidentsRoll), procedure.Basis{
			Text: "系统默认：居民（户）清册在表决前公示 7 日，与方案同时公示",
			Tag:  rules.Default,
		}
	}
	return *procedure.Days(RollPublication), f.chooseBasis(Roll.Name, procedure.Basis{
		Text: "业主大会和业主委员会指导规则（建房〔2009〕274号）：业主身份、面积核定后，在首次会议 15 日前公示",
		Tag:  rules.TextRead,
	})
}

// Display returns how long the vote's notice is displayed before voting opens, and the legal basis. Both depend
// on the legal kind.
func (f Facts) Display() (procedure.Span, procedure.Basis) {
	switch f.LegalKind {
	case Resident:
		return *procedure.Days(SchemePublicity), procedure.Basis{Text: "系统默认：居民表决前公示方案 7 日", Tag: rules.Default}
	case UnitLift:
		return *procedure.Days(LiftPublicity), procedure.Basis{Text: "系统默认：加装电梯的方案公示 15 日", Tag: rules.Default}
	}
	return *procedure.Days(AgendaNotice), procedure.Basis{
		Text: "物业管理条例第十四条：会议召开 15 日前通知全体业主，同时告知居委会",
		Tag:  rules.TextRead,
	}
}

// Opinions returns how long the provisional result is open to objections (异议期), and the legal basis.
func (f Facts) Opinions() (procedure.Span, procedure.Basis) {
	return *procedure.Days(ResultOpinions), f.chooseBasis(opinions, procedure.Basis{
		Text: "系统默认：初步结果征求业主意见 7 日",
		Tag:  rules.Default,
	})
}

// ResultDisplay returns the final result's minimum display period and its basis. No locality can shorten the legal
// one for residents.
func (f Facts) ResultDisplay() (procedure.Span, procedure.Basis) {
	if f.IsResidentsVote() {
		return *procedure.Days(Disclosure), disclosure
	}
	return *procedure.Days(ResultDisplay), procedure.Basis{Text: "系统默认：结果公示不少于 30 日", Tag: rules.Default}
}

// SeatsToInform returns the bodies that are notified of the agenda in addition to the owners: the residents' committee
// (物业管理条例第十四条) unless it organises the vote itself, and the street. A vote of residents has no such duty.
func (f Facts) SeatsToInform() []procedure.Seat {
	switch {
	case f.IsResidentsVote():
		return nil
	case f.Organiser == committee.Role:
		return []procedure.Seat{street}
	}
	return []procedure.Seat{committee, street}
}

// Schedule returns the lengths of the notice period and of the voting, from the figures pinned at the start. A vote on
// an official platform has no voting period here.
func (f Facts) Schedule(figures map[string]int64) (voting.Schedule, error) {
	var s voting.Schedule
	span, _ := f.Display()
	var err error
	if s.Notice, err = span.Period(figures); err != nil || f.Platform != "" {
		return s, err
	}
	s.Voting, err = procedure.Days(VotingPeriod).Period(figures)
	return s, err
}
