package count

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// When something goes wrong at a polling station, a decision (stored as an incident) can suspend its voting, declare
// its ballot box void, or have it vote again. This file derives each station's state from those decisions.

// Error codes for stations that are subject to a decision.
const (
	CodeSuspended = "count.suspended" // its poll is suspended
	CodeVoid      = "count.void"      // its box is void
	CodeRepoll    = "count.repoll"    // it polls on another day, or for other voters
)

// decisionsInForce returns the decisions about a station that have not been revoked, oldest first.
func (b Ballot) decisionsInForce(station string) (list []elections.Incident) {
	for _, i := range b.Incidents {
		switch {
		case !slices.Contains(i.Stations, station):
		case i.Measure != elections.Revoke:
			list = append(list, i)
		case len(list) > 0:
			list = list[:len(list)-1]
		}
	}
	return list
}

// LatestDecision returns the latest decision in force about a station, of the given measures or of any;
// zero if there is none.
func (b Ballot) LatestDecision(station string, measures ...elections.Measure) elections.Incident {
	for _, i := range slices.Backward(b.decisionsInForce(station)) {
		if len(measures) == 0 || slices.Contains(measures, i.Measure) {
			return i
		}
	}
	return elections.Incident{}
}

// Box returns the state of a station's ballot box under the decisions in force. Day and Hours are set only if a
// decision gave them.
func (b Ballot) Box(station string) elections.BallotBox {
	box, voting := elections.BallotBox{Name: station}, elections.BoxOpen
	for _, i := range b.decisionsInForce(station) {
		switch i.Measure {
		case elections.Suspend:
			box.State = elections.BoxSuspended
		case elections.VoidBox:
			box.State = elections.BoxVoid
		case elections.Repoll:
			voting, box.State = elections.BoxRepolled, elections.BoxRepolled
		default:
			box.State = voting
		}
		if !i.Day.IsZero() {
			box.Day, box.Hours = i.Day, i.Hours
		}
		box.Latest, box.Decided = string(i.Measure), calendar.DateOf(i.At)
	}
	return box
}

// Boxes returns the Box of every station, with whether its sheet was entered and how many ballot papers it issued.
// handed is the number of handouts by station.
func (b Ballot) Boxes(sheets []Sheet, handed map[string]int) []elections.BallotBox {
	boxes := make([]elections.BallotBox, len(b.Stations))
	for i, station := range b.Stations {
		sheet := SheetAt(sheets, station.Name)
		boxes[i] = b.Box(station.Name)
		boxes[i].Entered, boxes[i].Issued = sheet.First != nil, int64(handed[station.Name])
		boxes[i].Mobile = station.Mobile > 0
		boxes[i].MixedWith = mixedWith(sheets, station.Name)
		if sheet.Agreed() {
			boxes[i].Issued = sheet.First.Count.Issued
		}
	}
	return boxes
}

// SheetAt returns the sheet of a station; it has no entries if nobody has made one.
func SheetAt(sheets []Sheet, station string) Sheet {
	if i := slices.IndexFunc(sheets, func(s Sheet) bool { return s.Station == station }); i >= 0 {
		return sheets[i]
	}
	return Sheet{Station: station}
}

func (b Ballot) stationsInState(state elections.BoxState) []string {
	return slicex.FilterMap(b.Stations, func(s elections.Station) (string, bool) {
		return s.Name, b.Box(s.Name).State == state
	})
}

// VoidStations returns the stations whose boxes are void.
func (b Ballot) VoidStations() []string { return b.stationsInState(elections.BoxVoid) }

func (b Ballot) isVoid(station string) bool { return b.Box(station).State == elections.BoxVoid }

// SuspendedStations returns the stations whose poll is suspended until a further decision.
func (b Ballot) SuspendedStations() []string { return b.stationsInState(elections.BoxSuspended) }

// LastDay returns the last day on which a station of the ballot votes.
func (b Ballot) LastDay() calendar.Date {
	last := b.Day
	for _, s := range b.Stations {
		if box := b.Box(s.Name); box.State != elections.BoxVoid && box.Day.After(last) {
			last = box.Day
		}
	}
	return last
}

// BoxNote says in one Chinese sentence what has been decided about a station, or returns "" if nothing has.
func (b Ballot) BoxNote(station string) string {
	box := b.Box(station)
	switch {
	case box.State == elections.BoxSuspended:
		return "投票已中止，票箱封存，等待处理决定。"
	case box.State == elections.BoxVoid:
		return "票箱已作废，其中的选票不计入；" +
			elections.DescribeVoidVoters(
				b.LatestDecision(station).Issued[station],
				b.LatestDecision(station).TakePart,
			) +
			"。"
	case box.State == elections.BoxRepolled:
		return fmt.Sprintf("原投票作废，%s %s重新投票。", box.Day.Long(), box.Hours)
	case !box.Day.IsZero():
		return fmt.Sprintf("投票曾中止，%s %s继续投票。", box.Day.Long(), box.Hours)
	case box.Latest != "":
		return "投票曾中止，现已恢复。"
	}
	return ""
}

// checkBoxUsable returns an error if a station's poll is suspended or its box is void.
func (b Ballot) checkBoxUsable(station string) error {
	switch b.Box(station).State {
	case elections.BoxSuspended:
		return procedure.Errorf(procedure.Conflict, CodeSuspended,
			"%s的投票已中止，票箱已封存。作出处理决定前，不得领票或计票。", station)
	case elections.BoxVoid:
		return procedure.Errorf(procedure.Conflict, CodeVoid,
			"%s的票箱已作废，不得领票，也无需录入计票单。如属误作废，请由作出决定的单位办理「撤销票箱决定」。", station)
	}
	return nil
}

// CheckIssuing returns an error unless the decisions in force let a station issue ballot papers today. A station that
// is not named in a decision stays closed while others vote on a later day.
func (b Ballot) CheckIssuing(station string, today calendar.Date) error {
	if err := b.checkBoxUsable(station); err != nil {
		return err
	}
	own := b.Box(station).Day
	switch day := cmp.Or(own, b.Day); {
	case today.Before(own):
		return procedure.Errorf(procedure.Conflict, CodeRepoll, "%s定于%s投票，当前无法领票。", station, day.Long())
	case today.After(day) && b.LastDay().After(day):
		return procedure.Errorf(procedure.Conflict, CodeClosed,
			"%s的投票已在%s结束，不在本次重新投票或继续投票的范围内。", station, day.Long())
	}
	return nil
}

// CheckAdmission refuses a voter whom a repeated poll excludes from a station. discarded is the station whose repeated
// poll discarded the voter's ballot paper, or "". Such a voter may vote only there, and other voters may join a
// repeated poll only if it is Open.
func (b Ballot) CheckAdmission(station, discarded string) error {
	repoll := b.LatestDecision(station, elections.Repoll)
	switch {
	case discarded != "" && discarded != station:
		return procedure.Errorf(procedure.Conflict, CodeRepoll, "该选民原在%s领票，只能参加%[1]s的重新投票。",
			discarded)
	case discarded == "" && repoll.Measure != "" && !repoll.Open:
		return procedure.Errorf(procedure.Conflict, CodeRepoll,
			"%s的重新投票仅限原在本站领票的选民参加，该选民未在本站领票。", station)
	}
	return nil
}

// CheckCounting returns an error unless the decisions in force let a station's sheet be entered now.
func (b Ballot) CheckCounting(station string, now time.Time) error {
	if err := b.checkBoxUsable(station); err != nil {
		return err
	}
	box := b.Box(station)
	if closes, known := elections.ClosingTime(box.Hours, box.Day); known && now.Before(closes) {
		return procedure.Errorf(procedure.Conflict, CodeRepoll, "%s的投票时间为%s %s，投票结束后方可录入计票单。",
			station, box.Day.Long(), box.Hours)
	}
	return nil
}
