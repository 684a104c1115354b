package election

import (
	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// The task of the candidates' meeting ends when the poll begins. This file lets the organisers record a meeting that
// they had not entered by then.

// LateMeeting is the amendment that records the candidates' meeting after the poll has begun, with its true day.
var LateMeeting = procedure.Stage{
	Name:        "late_meeting",
	Title:       "补登候选人见面会",
	Segment:     "投票",
	Does:        "登记已经召开、投票前未及登记的候选人见面会",
	Shows:       []string{"day"},
	Undated:     "需要时办理，备案后不再办理",
	AbsentIn:    NoLateMeeting,
	Basis:       Meeting.Basis,
	Seat:        organisers,
	EscalateTo:  street,
	RecusalRule: candidatesRecuse,
	Editing:     procedure.Editing{EditsForm: true, Asks: []string{"met_on"}},
	Optional:    true,
	Binding:     true,
	Options:     lateMeetingOptions(),
	Amends: &procedure.Amendment{
		During: []string{
			Count.Name, PollRuling.Name, WaitStationPoll, Witnessing.Name, Arrange.Name, WaitNextBallot, NewDay.Name,
			WriteInVetting.Name, Review.Name,
		},
		Closed: "仅可在投票开始后、备案前补登。投票开始前，请办理「候选人见面会」待办",
	},
}

func lateMeetingOptions() []procedure.Option {
	options := procedure.AmendmentOptions("写明地点和问答情况，补登见面会")
	options[0].Said, options[0].After = "已补登", ""
	return options
}

// checkLateMeeting checks the day of a candidates' meeting that is recorded afterwards. It blocks the form if a
// meeting is on record, because it would replace that meeting's day.
func (ch *checker) checkLateMeeting(h *history) {
	listed := calendar.DateOf(h.LastExit(procedure.Submit, Final.Name).At)
	switch held := ch.form.MetOn; {
	case h.met:
		ch.Block("election.meeting_recorded", "met_on", "候选人见面会已登记，无需补登")
	case held.IsZero() || held.After(ch.today):
		ch.Block("election.meeting", "met_on", "请填写见面会的召开日期，不得晚于今天")
	case held.After(ch.form.Day):
		ch.Irregular("election.meeting_after_poll", "met_on", "候选人见面会于%s召开，晚于选举日（%s第十八条）。",
			held.Long(), elections.LawCommittee)
	case held.Before(listed):
		ch.Warn("election.meeting_before_list", "met_on", "所填日期早于正式候选人的公布日期%s，请核对", listed.Long())
	}
}

// adviseOnLateMeeting says how an unrecorded meeting is recorded, or returns "" in a version that cannot.
func (f Form) adviseOnLateMeeting() string {
	if f.Has(NoLateMeeting) {
		return ""
	}
	return "已举行的，由社区在办件的「更多」中办理「" + LateMeeting.Title + "」。"
}
