package party

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Refill is a further meeting of the members, from version 2 on. It is held if seats stay open after the street (the
// subdistrict office) has decided which majority counts. The members vote on those seats, or agree to leave them
// open.
var Refill = procedure.Stage{
	Name:       "refill",
	Title:      "缺额再次投票",
	Segment:    "选举",
	Does:       "再次召开会议，就缺额进行投票，或经半数以上到会党员同意减少名额",
	AbsentIn:   NoRefill,
	Seat:       secretary,
	EscalateTo: street,
	Basis:      newBasis(law+"：当选人少于应选名额的，对不足的名额重新选举，或者经同意减少名额", rules.ExcerptRead),
	Undated:    "认定后尽快召开，日期由党组织确定",
	Editing: procedure.Editing{
		EditsForm: true,
		Asks: []string{
			"runoff_held", "runoff_present", "runoff_issued", "runoff_returned", "refill", "refill_again",
			"refill_fewer",
		},
		DayField: "runoff_held",
	},
	Options: []procedure.Option{{
		Answer:     procedure.Submit,
		Label:      "登记再次开会的结果",
		Said:       "已登记",
		Effect:     procedure.Forward,
		Attachment: true,
	}},
}

// RefillVotes are the decisions of the meeting of the stage Refill. Its attendance is in RunoffMeeting.
type RefillVotes struct {
	Refill      []Vote `json:"refill,omitempty"`
	RefillAgain []Vote `json:"refill_again,omitempty"` // the votes of its tie-breaks
	RefillFewer int64  `json:"refill_fewer,omitempty"` // how many members agreed to leave seats open
}

// hasConsentToFewer reports whether enough of those present have agreed to leave seats open.
func (m Meeting) hasConsentToFewer() bool {
	return m.Fewer > 0 && rules.FewerSeats(m.Fewer, m.Present).Pass
}

// refillMeeting returns the meeting of the stage Refill as an election of its own, for the seats that the
// elected leave open.
func (f Form) refillMeeting(elected []string) Form {
	return Form{
		Seats:   f.Seats - int64(len(elected)),
		People:  f.People,
		Leavers: f.Leavers,
		Meeting: Meeting{
			Held:     f.RunoffHeld,
			Due:      f.Due,
			Present:  f.RunoffPresent,
			Issued:   f.RunoffIssued,
			Returned: f.RunoffReturned,
			Votes:    f.Refill,
			Again:    f.RefillAgain,
			Fewer:    f.RefillFewer,
		},
	}
}

// listRefilled returns those who were elected at the later meeting, to the seats that the first one left open. Under
// the street's ruling, they need the votes of a majority of all members.
func (f Form) listRefilled(figures map[string]int64, elected []string) []string {
	later := f.refillMeeting(elected)
	if len(later.Votes) == 0 || later.Seats < 1 {
		return nil
	}
	return without(later.countVotes(figures, later.Present).elected, elected)
}

// checkRefill checks and counts the meeting that decides on the seats which the street's ruling has left open.
func (ch *checker) checkRefill() {
	elected := ch.form.countVotes(ch.figures, ch.form.Due).elected
	later := ch.form.refillMeeting(elected)
	if later.Seats < 1 || !ch.checkRefillEntries(later, elected) {
		return
	}
	if len(later.Votes) > 0 {
		ch.requireRows("refill", later.Votes, without(later.standing(), elected))
	}

	t := later.countVotes(ch.figures, later.Present)
	switch open := later.Seats - int64(len(t.elected)); {
	case t.fault != nil:
		ch.Block(t.fault.Code, "refill", "%s", t.fault.Text)
	case !t.countable:
		ch.Block("party.invalid", "runoff_present", "%s", t.failure)
	case t.field == "again":
		ch.Block("party.open", "refill_again", "%s", t.pending)
	case t.extra != "":
		ch.blockUnneededVotingRound("refill_again")
	case open > 0 && !later.hasConsentToFewer():
		ch.Block("party.open", "refill_fewer",
			"尚有 %d 个名额未选出：请填写再次投票的得票（超过应到会人数的一半当选），或经半数以上到会党员同意减少名额",
			open)
	case len(t.elected) > 0:
		ch.Fine("party.elected", "refill", "%s当选", strings.Join(t.elected, "、"))
	}
}

// checkRefillEntries checks the day and the rows of the later meeting, and reports whether it blocked nothing.
func (ch *checker) checkRefillEntries(later Form, elected []string) bool {
	names := slicex.Map(later.Votes, func(v Vote) string { return v.Name })
	barred := without(names, without(names, slices.Concat(elected, later.droppedOut())))
	switch {
	case later.Held.IsZero():
		ch.Block("form.required", "runoff_held", "请填写再次召开会议的日期")
	case later.Held.After(ch.today) || later.Held.Before(ch.form.Held):
		ch.Block("party.held", "runoff_held", "再次召开会议的日期不得晚于今天，也不得早于上一次会议（%s）",
			ch.form.Held.Long())
	case later.Fewer > later.Present:
		ch.Block("party.fewer", "refill_fewer", "同意减少名额的人数（%d 人）多于到会人数（%d 人），请核对",
			later.Fewer, later.Present)
	case len(barred) > 0:
		ch.Block("party.votes", "refill", "%s已当选或不再是候选人，请删除该行", barred[0])
	default:
		return ch.requireAllVotes()
	}

	return false
}
