package elections

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// This file works out the turnout and the outcome that the pages show for a ballot (a round of voting) and for a
// whole election. A result is final only after the witness (监票人), who supervises the count, has confirmed it.

// QuorumView is a ballot's turnout against the threshold.
type QuorumView struct {
	Voters  int64  `json:"voters" doc:"the number of voters on the roll"`
	Took    int64  `json:"took" doc:"the number of voters who took part, by the local rule; during the count, at the stations whose sheets are agreed"`
	Basis   string `json:"basis" doc:"the Chinese name of the number that counts as taking part, such as 收回的选票"`
	Share   string `json:"share" doc:"the turnout as a percentage, rounded down to two places: 50.04%"`
	Rule    string `json:"rule,omitempty" doc:"the required turnout, such as 超过 1/2; empty if this ballot requires no turnout"`
	Need    int64  `json:"need" doc:"the least turnout that makes the ballot valid; 0 if it requires none"`
	Missing int64  `json:"missing" doc:"the number of further voters who must take part to reach need; 0 if it is reached, or none is required"`
}

var turnoutBases = map[rules.TurnoutBasis]string{rules.ByIssued: "发出的选票", rules.BySignedIn: "签到人数"}

// quorumView compares a ballot's turnout with its threshold. Before the count it uses the agreed sheets.
func quorumView(b count.Ballot, sheets []count.Sheet) QuorumView {
	t, required := b.Quorum(sheets)
	v := QuorumView{Voters: t.Whole, Took: t.Part, Basis: "收回的选票", Share: rules.PercentFloor(t.Part, t.Whole)}
	if basis, other := turnoutBases[b.Election.Rule.Basis]; other {
		v.Basis = basis
	}
	if need := t.Least(t.Whole); required && need != rules.Unreachable {
		v.Rule = t.Ratio.String()
		v.Need = need
		v.Missing = max(need-t.Part, 0)
	}
	return v
}

// BallotOutcome is the outcome of a ballot or of an election.
type BallotOutcome struct {
	State string `json:"state" enum:"counting,unconfirmed,failed,open,decided" doc:"the state of the ballot or the election; open: it is valid, and another ballot is needed"`
	Label string `json:"label" doc:"the outcome in a few Chinese words: 当选 7 人"`
}

const (
	outcomeCounting    = "counting"
	outcomeUnconfirmed = "unconfirmed"
	outcomeFailed      = "failed"
	outcomeOpen        = "open"
	outcomeDecided     = "decided"
)

// unconfirmedLabel stands in the place of a result until the witness has confirmed it.
const unconfirmedLabel = "待监票人确认"

// confirmedResults is what the event log says about the ballots of a case.
type confirmedResults struct {
	// ballots are those whose results the witness has confirmed, in order.
	ballots []count.Ballot
	// underWay is true if a further ballot has begun.
	underWay bool
	// isOnFile is true once the street has filed the result.
	isOnFile bool
}

// loadConfirmedResults returns the ballots whose results the witness has confirmed, and whether a further ballot has
// begun. It asks the event log, because a result is stored before it is confirmed and logged only afterwards.
func (s *Service) loadConfirmedResults(ctx context.Context, number string) (a confirmedResults, err error) {
	events, err := s.Cases.Reader.Events(ctx, number, 0, 0)
	if err != nil {
		return a, err
	}

	state, err := elections.Fold(events)
	if err != nil {
		return a, err
	}
	last := 0
	for _, c := range state.Standing() {
		last = c.Ballot
	}

	ballots, err := s.Counting.ElectionBallots(ctx, number)
	a.isOnFile = state.IsOnFile()
	a.underWay = len(ballots) > 0 && ballots[len(ballots)-1].N > last
	a.ballots = slices.DeleteFunc(ballots, func(b count.Ballot) bool { return b.Result == nil || b.N > last })
	return a, err
}

func (a confirmedResults) isConfirmed(b count.Ballot) bool {
	return b.Result != nil && slices.ContainsFunc(a.ballots, func(o count.Ballot) bool { return o.N == b.N })
}

// outcome returns a ballot's state and its Chinese label. A result that the witness has not confirmed is not disclosed.
func (a confirmedResults) outcome(b count.Ballot) BallotOutcome {
	switch {
	case len(b.SuspendedStations()) > 0:
		return BallotOutcome{outcomeCounting, "投票中止，等待处理"}
	case b.Result == nil && b.LastDay() != b.Day:
		return BallotOutcome{outcomeCounting, "有投票站在" + b.LastDay().Long() + "再投票"}
	case b.Result == nil:
		return BallotOutcome{outcomeCounting, "投票计票中"}
	case !a.isConfirmed(b):
		return BallotOutcome{outcomeUnconfirmed, unconfirmedLabel}
	}

	r := b.Result.Result
	recall := len(r.Offices) == 1 && r.Offices[0].Office == rules.Recalled
	switch {
	case r.State == rules.ElectionVoid:
		return BallotOutcome{outcomeFailed, "投票无效"}
	case recall && r.State == rules.ElectionTooFew:
		return BallotOutcome{outcomeFailed, "人数不够，罢免没有通过"}
	case r.State == rules.ElectionTooFew && b.Election.Second:
		return BallotOutcome{outcomeFailed, "另行选举不成立"}
	case r.State != rules.ElectionValid:
		return BallotOutcome{outcomeFailed, "选举不成立"}
	case recall && len(r.Offices[0].Elected) == 0:
		return BallotOutcome{outcomeDecided, "罢免没有通过"}
	case recall:
		return BallotOutcome{outcomeDecided, fmt.Sprintf("%d 人被罢免", len(r.Offices[0].Elected))}
	case r.Next == rules.NextRevote:
		return BallotOutcome{outcomeOpen, "得票相同，须重新投票"}
	}

	elected := fmt.Sprintf("当选 %d 人",
		len(slices.DeleteFunc(slices.Clone(r.Seated), func(s rules.Seated) bool { return s.Sitting })))
	if b.Election.Second { // the number includes those of earlier ballots
		elected = "累计" + elected
	}

	switch r.Next {
	case rules.NextSecond:
		return BallotOutcome{outcomeOpen, elected + "，须另行选举"}
	case rules.NextMayRest:
		return BallotOutcome{outcomeDecided, elected + "，缺额暂缺"}
	}

	return BallotOutcome{outcomeDecided, elected}
}

// mainBallot returns the last confirmed ballot that is neither a tie-break nor a second ballot, and the
// confirmed ones after it.
func (a confirmedResults) mainBallot() (b count.Ballot, further []count.Ballot, ok bool) {
	for i, b := range slices.Backward(a.ballots) {
		if b.Tie == nil && !b.Election.Second {
			return b, a.ballots[i+1:], true
		}
	}
	return b, nil, false
}

// countSeats counts the seats that were put to the vote, and those of members who stayed.
func (a confirmedResults) countSeats() int {
	b, _, _ := a.mainBallot()
	seats := len(b.Election.Seated)
	for _, c := range b.Election.Contests {
		seats += int(c.Seats)
	}
	return seats
}

// The states of a planned day that are derived from results.
const (
	dayFailed  = "failed"
	daySkipped = "skipped"
	dayRunning = "running"
	dayHeld    = "held"
)

// markMilestones sets, from the confirmed results, the states of the vote and all later milestones in line, the
// election's schedule. Dates and stages are not enough: the witness's stage is also completed for a ballot that has
// failed, or that is counted again.
func (a confirmedResults) markMilestones(line []dayplan.DayMark, today calendar.Date) {
	at := slices.IndexFunc(line, func(m dayplan.DayMark) bool { return m.Key == elections.VoteMilestone })
	if at < 0 {
		return
	}

	vote := &line[at]
	first, further, voted := a.mainBallot()
	var last string
	if voted {
		last = a.outcome(a.ballots[len(a.ballots)-1]).State
	}

	valid := voted && a.outcome(first).State != outcomeFailed
	switch {
	case valid:
		vote.State = "done"
	case a.underWay && vote.Day.Before(today): // a station may vote on a later day; a late count has an overdue task
		vote.State = dayRunning
	case voted && !a.underWay && !first.Day.Before(vote.Day):
		vote.State = dayFailed
	default: // nobody has voted yet, or another election day is set
		vote.State = pendingState(vote.Day, today)
	}

	for i := at + 1; i < len(line); i++ {
		m := &line[i]
		switch second := m.Key == elections.SecondBallotMilestone; {
		case second && last == outcomeDecided && len(further) == 0:
			m.State, m.Risk = daySkipped, ""
		case second && last == outcomeDecided:
			held := further[len(further)-1].Day
			step := schedule.DayStep{Key: m.Key, Title: m.Title, Day: held, Chosen: true, Basis: m.Basis}
			*m = dayplan.DayMark{DayStep: step, State: "done"}
		case second && valid:
			m.State, m.Stage = pendingState(m.Day, today), vote.Stage // it belongs to the voting now
		case last != outcomeDecided && (second || m.State != "done") &&
			(vote.State == dayFailed || m.Day.Before(today)):
			m.State, m.Risk = dayHeld, ""
		}
	}
	slices.SortStableFunc(line, func(a, b dayplan.DayMark) int { return a.Day.Compare(b.Day) })
}

// pendingState returns "late", "today" or "coming" for an unfinished step that is planned for day.
func pendingState(day, today calendar.Date) string {
	switch {
	case day.Before(today):
		return "late"
	case day == today:
		return "today"
	}
	return "coming"
}

// addLastBallot sets the turnout, quorum, outcome and station notes of row from the last ballot.
func (p plannedElection) addLastBallot(row *ElectionRow, h count.Held) {
	b := h.Ballot
	issued, returned, counted := h.Turnout()
	void := len(b.VoidStations()) // nobody checks their sheets
	row.Turnout = &TurnoutView{
		Day:      b.Day.String(),
		Voters:   b.Election.Voters,
		Stations: len(b.Stations) - void,
		Issued:   issued,
		Returned: returned,
		Counted:  counted - void,
	}

	row.Ballot = b.Kind.Title()
	row.Quorum = new(quorumView(b, h.Sheets))
	row.Outcome = new(p.announced.outcome(b))
	row.Boxes = nil
	for _, s := range b.Stations {
		note := b.BoxNote(s.Name)
		if note == "" && b.Result != nil && slices.Contains(b.Result.Void, s.Name) {
			note = "收回的选票多于公布的人数，不予计票。"
		}
		if note != "" {
			row.Boxes = append(row.Boxes, s.Name+"："+note)
		}
	}
}

// addVerdict sets v.Confirmed, and the votes that each office needs and each person lacks. Unless confirmed, it
// rewrites v.Text to say so.
func (v *CountedView) addVerdict(b count.Ballot, confirmed bool) {
	r := b.Result.Result
	v.Confirmed = confirmed
	if !confirmed {
		text := "计票结果" + unconfirmedLabel + "，尚未公布。"
		if r.State != rules.ElectionValid {
			text += "根据已录入的数据，" + v.Text
		} else if r.Revote != nil {
			text += "根据已录入的数据，" + r.Revote.String()
		}
		v.Text = text
	}

	if r.State != rules.ElectionValid || b.Tie != nil {
		return
	}

	for i, o := range v.Offices {
		at := slices.IndexFunc(r.Offices, func(c rules.OfficeResult) bool { return c.Office == o.Office })
		if at < 0 || r.Offices[at].Need == rules.Unreachable {
			continue
		}
		v.Offices[i].Need = r.Offices[at].Need
		for j, p := range o.Votes {
			o.Votes[j].Missing = max(r.Offices[at].Need-p.For, 0)
		}
	}
}
