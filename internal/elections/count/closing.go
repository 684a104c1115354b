package count

import (
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Counting may begin only after the polls have closed. This file enforces that, and lets the polls close before the
// announced hour if everybody has voted.

// CodePolling refuses a count sheet before the polls close.
const CodePolling = "count.polling"

// CheckPollsClosed returns a refusal before b.ClosesAt; it passes if that time is unknown or everybody has voted. The
// boxes are opened together after the polls close (四川 art. 29), so no sheet and no result exists earlier.
func (b Ballot) CheckPollsClosed(now time.Time) error {
	closes := b.ClosesAt()
	if !now.Before(closes) || b.ClosedEarly != nil {
		return nil
	}
	return procedure.Errorf(procedure.Conflict, CodePolling,
		"投票于%s结束。各票箱在投票结束后集中当众开箱，此后方可录入计票单。", closes.In(calendar.Zone).Format("1月2日 15:04 "))
}

// EarlyClose records that everybody has voted before the announced hour.
type EarlyClose struct {
	By   string    `json:"by"`
	Name string    `json:"name"`
	At   time.Time `json:"at"`
}

// CloseEarly records that everybody has voted. issued is how many ballot papers the stations report, and came how many
// handouts are on record; 0: none is. It refuses unless they are all voters. Representatives vote at one meeting, which
// ends when those present have voted, if they are enough for a valid vote. It does nothing once the polls are closed.
func (b *Ballot) CloseEarly(c EarlyClose, issued, came int64) error {
	switch voters := b.Election.Voters; {
	case b.CheckPollsClosed(c.At) == nil:
		return nil
	case b.Election.Mode == rules.ResidentReps && issued < voters:
		if err := b.checkMeeting(issued, came); err != nil {
			return err
		}
		b.Present = issued
	case issued != voters:
		return procedure.Errorf(procedure.Conflict, CodePolling,
			"名单共 %d 人，发出选票 %d 张。全部人员投票后方可提前结束。", voters, issued)
	case came > 0 && came != voters:
		return procedure.Errorf(procedure.Conflict, CodePolling,
			"名单共 %d 人，仅 %d 人登记领票。请先补登，全部人员投票后方可提前结束。", voters, came)
	}
	b.ClosedEarly = &c
	return nil
}

// checkMeeting refuses to close a meeting of representatives that lacks its quorum, or whose handouts differ.
func (b Ballot) checkMeeting(present, came int64) error {
	quorum, required := b.Election.Quorum(rules.CountSheet{Issued: present, Returned: present})
	switch {
	case required && !quorum.Pass:
		return procedure.Errorf(procedure.Conflict, CodePolling,
			"名单共 %d 位代表，发出选票 %d 张，未达到法定人数，不得提前结束。", b.Election.Voters, present)
	case came > 0 && came != present:
		return procedure.Errorf(procedure.Conflict, CodePolling, "发出选票 %d 张，登记领票 %d 人。请先核对、补登。",
			present, came)
	}
	return nil
}

// MistakenClose is an early close that was taken back.
type MistakenClose struct {
	Close    EarlyClose `json:"close"`
	TakeBack EarlyClose `json:"take_back"`
	Counted  bool       `json:"counted,omitempty"` // a count sheet was entered meanwhile
}

// MayReopenPolls reports whether an early close can still be taken back.
func (b Ballot) MayReopenPolls(now time.Time) bool {
	return b.ClosedEarly != nil && b.Result == nil && b.Reopened == nil && now.Before(b.ClosesAt())
}

// ReopenPolls takes an early close back, and sets aside the sheets that were entered since. It does nothing
// without an early close.
func (b *Ballot) ReopenPolls(by EarlyClose, sheets []Sheet) error {
	if b.ClosedEarly == nil {
		return nil
	}
	if !b.MayReopenPolls(by.At) {
		return procedure.Errorf(procedure.Conflict, CodeClosed,
			"公布的投票时间已过或已计票，无法恢复投票。请如实计票；尚有选民未投票的，由监票人和街道查明。")
	}

	b.MistakenCloses = append(b.MistakenCloses, MistakenClose{
		Close:    *b.ClosedEarly,
		TakeBack: by,
		Counted:  len(sheets) > 0,
	})

	b.ClosedEarly, b.Present = nil, 0
	if len(sheets) > 0 {
		b.Round++
	}
	return nil
}

// CheckEarlyClose returns a refusal before b.ClosesAt if the agreed sheets contradict the early close.
func (b Ballot) CheckEarlyClose(sheets []Sheet, now time.Time) error {
	doubt := b.DoubtOnEarlyClose(sheets)
	if doubt == "" || !now.Before(b.ClosesAt()) {
		return nil
	}
	return procedure.Errorf(procedure.Conflict, CodePolling,
		"%s请在计票页点击「撤销登记，继续投票」；已开箱的，请同时报告街道。", doubt)
}

// DoubtOnEarlyClose returns the sentence that the sheets contradict the early close. It is empty if they do
// not, or one is missing.
func (b Ballot) DoubtOnEarlyClose(sheets []Sheet) string {
	issued, _, stations := Held{Ballot: b, Sheets: sheets}.Turnout()
	if b.ClosedEarly == nil || stations < len(b.Stations) {
		return ""
	}
	if b.Present > 0 && issued != b.Present {
		return fmt.Sprintf("投票在 %s 登记提前结束，当时发出选票 %d 张，但计票单记载为 %d 张。",
			formatHour(b.ClosedEarly.At), b.Present, issued)
	}
	if b.Present > 0 || issued >= b.Election.Voters {
		return ""
	}
	return fmt.Sprintf("投票在 %s 登记提前结束，但计票单记载发出选票 %d 张，名单共 %d 人，尚有选民未投票。",
		formatHour(b.ClosedEarly.At), issued, b.Election.Voters)
}

// earlyCloseNotes returns the sentences that a result includes about polls that were closed early by mistake.
// doubtful is true if the sheets contradict an early close that was not taken back, or if voting resumed
// after counting had begun.
func (b Ballot) earlyCloseNotes(sheets []Sheet) (notes []string, doubtful bool) {
	for _, m := range b.MistakenCloses {
		note := fmt.Sprintf("投票在 %s 误登记为结束，%s 撤销登记，继续投票。",
			formatHour(m.Close.At), formatHour(m.TakeBack.At))
		if m.Counted {
			note, doubtful = note+"其间录入的计票单已作废。", true
		}
		notes = append(notes, note)
	}
	if doubt := b.DoubtOnEarlyClose(sheets); doubt != "" {
		return append(notes, doubt), true
	}
	return notes, doubtful
}

func formatHour(t time.Time) string { return t.In(calendar.Zone).Format("15:04") }

// ClosesAt returns when the last station closes on the ballot's day, including later hours that a decision gave it;
// zero if unknown. It ignores void boxes and stations that vote on another day, because the other boxes are opened on
// the ballot's day.
func (b Ballot) ClosesAt() time.Time {
	last := b.Closes
	for _, s := range b.Stations {
		box := b.Box(s.Name)
		closes, known := elections.ClosingTime(box.Hours, box.Day)
		if known && box.Day == b.Day && box.State != elections.BoxVoid && closes.After(last) {
			last = closes
		}
	}
	return last
}
