package election

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// A case keeps the version of the steps under which it was filed. This file lists how the earlier versions of an
// election differ from the current one, and adapts the stages for them.

// The ways in which version 1 differs from version 2. Version 1 gives an official a task for every step of the
// timetable, whereas later versions do so only if there is something to decide or to enter. For a by-election, a
// recall and a departure, see MidtermVersions.
const (
	// MeetingNoticeWithoutPlace: the notice of the residents' meeting does not say when and where it is held.
	MeetingNoticeWithoutPlace procedure.Difference = "meeting notice without place"
	// ObjectionsByTask: Objections is asked even about an imported roll that nobody has challenged.
	ObjectionsByTask procedure.Difference = "objections by task"
	// NomineesByTask: the stage Nominees publishes the nominees, not the street's vetting.
	NomineesByTask procedure.Difference = "nominees by task"
	// DroppedWithoutGround: a stored list may lack a vetted nominee for no recorded reason. No new answer may.
	DroppedWithoutGround procedure.Difference = "dropped without ground"
	// RollChangesWithFinalList: Final may change the number of voters and the representatives, without naming anybody.
	RollChangesWithFinalList procedure.Difference = "roll changes with the final list"
	// ArrangementsByTask: Place and Proxies always publish the polling places and the proxies, and Final does not.
	ArrangementsByTask procedure.Difference = "arrangements by task"
	// WithdrawalsByTask: StandDown is a task that stays open until the poll, not an amendment.
	WithdrawalsByTask procedure.Difference = "withdrawals by task"
	// CountEndsByAnswer: the count goes to the witness when the organisers say so, not as soon as the sheets agree.
	CountEndsByAnswer procedure.Difference = "count ends by answer"
	// BarWithoutReason: the street voids a winner's election without publishing why.
	BarWithoutReason procedure.Difference = "bar without reason"
	// HandoverAfterReview: the handover waits for the street's review, and the election committee records it.
	HandoverAfterReview procedure.Difference = "handover after review"
	// AddedSigners: an official can add a co-signer to a task, before (前加签) or after (后加签) their own answer.
	AddedSigners procedure.Difference = "added signers"
	// RepresentativesRegister: a by-election has a registration and a roll even if the sitting representatives vote.
	RepresentativesRegister procedure.Difference = "representatives register"
)

// The ways in which version 2 differs from version 3.
const (
	// NoWaitForChair: the new committee's tasks go at once to the director's post, whoever holds it. Appointment is
	// not asked.
	NoWaitForChair procedure.Difference = "no wait for the chair"
)

// The ways in which version 3 differs from today's steps.
const (
	// NoClerk: the street names no clerk, and the election committee's tasks wait for the post of its chair.
	NoClerk procedure.Difference = "no clerk"
	// AdditionsByTask: Nomination, Place and Proxies stay open as optional tasks until their last days. MoreNominees,
	// ChangePlace and MoreProxies are not offered.
	AdditionsByTask procedure.Difference = "additions by task"
	// NoLateMeeting: LateMeeting is not offered, and the task of Review says if no meeting was recorded before the
	// poll.
	NoLateMeeting procedure.Difference = "no late meeting"
	// MeetingDueByPlan: Meeting is due on its planned day, and not on election day.
	MeetingDueByPlan procedure.Difference = "meeting due by plan"
	// RollCorrectionNeedsOpinion: a correction of the roll is published only with an opinion, even if the record says
	// what has changed.
	RollCorrectionNeedsOpinion procedure.Difference = "roll correction needs opinion"
	// WaitForChair: the new committee's tasks wait in Appointment, unless the version has NoWaitForChair too.
	WaitForChair procedure.Difference = "wait for the chair"
	// NoParticulars: the nominees' identity numbers are neither asked nor stored.
	NoParticulars procedure.Difference = "no particulars"
	// OpenBirths: whoever sees the case reads a typed month of birth, and the filing form prints that of the roll.
	OpenBirths procedure.Difference = "open births"
	// DatedByEntry: a step cannot name a day before the filing, or before the wait that it follows has ended here. A
	// notice that was posted on paper first bears the day of its entry, and its periods end as if they began then.
	// A step that sets the day of a ballot names no earlier day at all. The limit for a new election runs
	// from the entry of the count.
	DatedByEntry procedure.Difference = "dated by entry"
)

var versions = procedure.Versions{
	{
		MeetingNoticeWithoutPlace, ObjectionsByTask, NomineesByTask, DroppedWithoutGround,
		RollChangesWithFinalList, ArrangementsByTask, WithdrawalsByTask, CountEndsByAnswer, BarWithoutReason,
		HandoverAfterReview, AddedSigners, RepresentativesRegister, elections.ObjectorEnrolledByHand,
	},
	{NoWaitForChair},
	{
		NoClerk, WaitForChair,
		AdditionsByTask, RollCorrectionNeedsOpinion, NoParticulars, OpenBirths,
		DatedByEntry, NoLateMeeting, MeetingDueByPlan,
	},
}

// versionsOf returns the earlier versions of a by-election if partial is set, and otherwise those of an election.
func versionsOf(partial bool) procedure.Versions {
	if partial {
		return MidtermVersions
	}
	return versions
}

// Has reports whether the form's version of the steps has a difference.
func (f Form) Has(d procedure.Difference) bool { return versionsOf(f.Partial).Of(f.Version).Has(d) }

// Has reports whether the case's version of the steps has a difference.
func (f Facts) Has(d procedure.Difference) bool { return versionsOf(f.Partial).Of(f.Version).Has(d) }

// WaitsForChair reports whether the case's version asks Appointment.
func (f Facts) WaitsForChair() bool { return waitsForChair(versionsOf(f.Partial).Of(f.Version)) }

func waitsForChair(all procedure.Differences) bool {
	return all.Has(WaitForChair) && !all.Has(NoWaitForChair)
}

// DeclareClerks gives p the clerks of its version: the street names them, and they hold the community's tasks.
func DeclareClerks(p *procedure.Procedure) {
	p.Clerks = procedure.Clerking{}
	if !p.Differences.Has(NoClerk) {
		p.Clerks = procedure.CommunityClerking(p.Stages, procedure.StreetOffice)
	}
}

// InTodaysSteps returns the form with the version that a new election or by-election gets.
func (f Form) InTodaysSteps() Form {
	f.Version = versionsOf(f.Partial).Latest()
	return f
}

// MidtermVersions are the earlier versions of a by-election, a recall and a departure. In versions 1, 2 and 3, the
// stages that they share with an election behave as in the election's versions 1, 2 and 4. Each passes its version to
// the by-election that it opens. The versions of a departure differ in nothing else.
var MidtermVersions = procedure.Versions{versions[0], slices.Concat(versions[1], versions[2])}

// sharedVersions gives, for each of MidtermVersions, the version of the election whose stages it asks.
var sharedVersions = []struct{ midterm, election procedure.StepsVersion }{
	{midterm: 1, election: 1},
	{midterm: 2, election: 2},
}

// SharedBy returns the version of the election whose stages p asks. p has one of MidtermVersions, or today's steps.
func SharedBy(p procedure.Procedure) procedure.Procedure {
	for _, shared := range sharedVersions {
		if slices.Equal(p.Differences, MidtermVersions.Of(shared.midterm)) {
			return Procedure().InVersion(shared.election)
		}
	}
	return Procedure().InVersion(versions.Latest())
}

// HandOnVersion adds the version that a filing names, if any, to the form of the by-election that its case opens.
func HandOnVersion(form map[string]any, from procedure.Filing) map[string]any {
	if version := from.StepsVersion(); version != 0 {
		form[procedure.VersionField] = version
	}
	return form
}

// Nominees is asked only with NomineesByTask.
var Nominees = procedure.Stage{
	Name:        "nominees",
	Title:       "被提名人名单",
	Segment:     "候选人",
	Does:        "公布被提名人名单",
	Undated:     undatedPlanned,
	RecusalRule: candidatesRecuse,
	Basis:       procedure.DefaultBasis("nominees_notice", "选举日的 15 日前公布"),
	Seat:        organisers,
	EscalateTo:  street,
	Options: []procedure.Option{
		{Answer: procedure.Publish, Label: "公布被提名人名单", Effect: procedure.Forward, Requires: elections.OnDays},
	},
}

// declareVersion changes today's declaration into that of the version with p's differences.
func declareVersion(p *procedure.Procedure) {
	p.EditStage(MeetingNoticeWithoutPlace, MeetingNotice, func(s *procedure.Stage) {
		s.Options[0].Label, s.Options[0].Opinion = "公布会议通知", false
	})

	p.EditStage(NomineesByTask, Vetting, func(s *procedure.Stage) {
		s.Does = "审查被提名人的资格"
		agree := &s.Options[0]
		agree.Label = "提交审查结论"
		agree.Requires = ""
		agree.Then = []string{Nominees.Name}
	})

	p.EditStage(RollCorrectionNeedsOpinion, CorrectRoll, func(s *procedure.Stage) {
		s.Options[0].Label, s.Options[0].Opinion = "写明核实的情况，公布更正", true
	})
	p.EditStage(RollChangesWithFinalList, Final, func(s *procedure.Stage) {
		s.Writes = slices.Concat(s.Writes, []string{"voters", "roll_note", "representatives", "women"})
	})

	p.EditStage(ArrangementsByTask, Final, func(s *procedure.Stage) {
		s.Title = "正式候选人"
		s.Does = "确定并公布正式候选人"
		s.Asks = nil
		s.Options[0].Label, s.Options[0].After = "公布正式候选人", ""
	})

	p.EditStage(WithdrawalsByTask, StandDown, func(s *procedure.Stage) {
		s.Does += "（如无，无需办理）"
		s.Amends = nil
		s.Binding = false
		s.Options = singleSubmitOption(s.Options[0].Label)
	})
	p.EditStage(CountEndsByAnswer, Count, func(s *procedure.Stage) { s.EndsWhenReady = false })
	p.EditStage(BarWithoutReason, Bar, func(s *procedure.Stage) {
		s.Options[0].Label, s.Options[0].Opinion = "公布当选无效，重新确定结果", false
	})
	p.EditStage(HandoverAfterReview, Review, func(s *procedure.Stage) {
		s.Options[0].Then, s.Options[0].After = []string{Handover.Name}, ""
	})
	p.EditStage(HandoverAfterReview, Handover, func(s *procedure.Stage) {
		s.Seat, s.RecusalRule = organisers, candidatesRecuse
		s.Does, s.Options = "主持新旧两届居民委员会移交工作和选举档案", singleSubmitOption("已移交，移交清单随附")
	})
	if waitsForChair(p.Differences) { // the street has chosen in Appointment who reports for the new committee
		for _, stage := range []procedure.Stage{Handover, Leaders} {
			p.EditStage(WaitForChair, stage, func(s *procedure.Stage) { s.Excludes = nil })
		}
	}
	RefuseEarlierDays(p, Arrange, NewDay)
	if p.Differences.Has(NoParticulars) {
		p.UnusedFields = []string{particularsField}
	}
	if p.Differences.Has(OpenBirths) {
		p.Withheld.Names = slices.DeleteFunc(slices.Clone(p.Withheld.Names), elections.IsBirthColumn)
	}
	DeclareClerks(p)
	p.NoAddedSigners = !p.Differences.Has(AddedSigners)
	p.Graph = newFlowchart(*p)
}

// RefuseEarlierDays lets the answers to some stages name no earlier day, if p has DatedByEntry.
func RefuseEarlierDays(p *procedure.Procedure, stages ...procedure.Stage) {
	for _, stage := range stages {
		p.EditStage(DatedByEntry, stage, func(s *procedure.Stage) { s.NoEarlierDay = true })
	}
}

// reportDropped blocks a returned list that lacks a vetted nominee. A stored list with DroppedWithoutGround was
// accepted with a doubt, and keeps it when it is checked again for a correction.
func (ch *checker) reportDropped(format string, args ...any) {
	report := ch.Block
	if ch.past && ch.form.Has(DroppedWithoutGround) {
		report = ch.Doubt
	}
	report("election.withdrawn", "people", format, args...)
}
