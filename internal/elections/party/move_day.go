package party

import (
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// NoticeMoved is the code of the notice of another day for the members' meeting.
const NoticeMoved = "moved"

// MoveDay is the optional step that moves the planned day of the members' meeting, for example when the regular
// elections (换届) are postponed. Assembly comes last in During, so that its task is expected on the new day.
var MoveDay = procedure.Stage{
	Name:        "move_day",
	Title:       "党员大会改期",
	Segment:     "选举",
	Does:        "写明理由，另定党员大会的日期",
	Undated:     "会议召开前需改期时办理",
	Basis:       newBasis("系统默认：党员大会改期由街道党工委同意", rules.Default),
	Seat:        partyOffice,
	Fallback:    street.Role,
	Editing:     procedure.Editing{EditsForm: true, Writes: []string{"day"}},
	Optional:    true,
	Binding:     true,
	RecusalRule: interested,
	Options:     procedure.AmendmentOptions("写明理由，公布新的日期"),
	Amends: &procedure.Amendment{
		During: []string{
			Request.Name, Reply.Name, Recommend.Name, Vetting.Name, Approve.Name, NoticeCandidates, Assembly.Name,
		},
		Closed: "党员大会已完成选举，无法改期。请继续办理后续环节",
	},
}

func (ch *checker) requireFutureMeetingDay() {
	if !ch.form.Day.After(ch.today) {
		ch.Block("party.day", "day", "党员大会的日期须晚于今天")
	}
}
