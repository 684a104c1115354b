package count

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// CountKeepingWinners counts the ballot so that the announced winners keep their seats, which it notes in b.Election.
// now is the election as the case's current form has it. revised is Opening.Revised.
func (b *Ballot) CountKeepingWinners(
	earlier []Ballot, sheets []Sheet, now rules.Election, disqualified []string, revised bool,
) (Result, error) {
	b.Election.Retired = now.Retired
	announced := b.keepAnnouncedWinners(earlier, sheets, now, disqualified, revised)
	r, err := b.Count(earlier, sheets, now.Barred)
	if err != nil {
		return r, err
	}

	r.Day, r.Announced = b.Day, announced
	if last := b.LastDay(); last != r.Day {
		r.LaterDay = last
	}
	return r, nil
}

// Judge adds the ballot's incidents to its result r, and returns the summary for the workflow.
func (b Ballot) Judge(earlier []Ballot, sheets []Sheet, r *Result) Judged {
	j := Judged{Counted: r.summary(b), Excess: len(r.Excess), Unlisted: len(r.Unlisted), Doubtful: len(r.Doubts)}

	r.Incidents, r.Voided = b.incidentNotes(earlier, sheets)
	notes, tooEarly := b.earlyCloseNotes(sheets)
	r.Incidents = append(notes, r.Incidents...)
	if b.Tie != nil && r.Result.State == rules.ElectionValid {
		r.Incidents = append(r.Incidents, "本次仅对得票相同的人员投票；应选和当选人数包括此前投票已确定的人数。")
	}

	j.Voided, j.ClosedTooEarly = r.Voided, tooEarly
	j.DroppedMayDecide = len(r.Void) > 0 && r.Voided != elections.VoidHarmless
	return j
}

// Opening is the input of OpenBallot and CountBallot.
type Opening struct {
	Number  string           `json:"number"`
	N       int              `json:"n"`
	Kind    Kind             `json:"kind"`
	Day     calendar.Date    `json:"day"`
	Figures map[string]int64 `json:"figures,omitempty"` // the case's legal figures, for the first ballot
	AsOf    procedure.AsOf   `json:"as_of,omitzero"`
	// Revised marks the count of a ballot whose result is published, after a person has left or was found unfit.
	Revised bool `json:"revised,omitempty"`
}

// Judged is the result of CountBallot.
type Judged struct {
	procedure.Counted
	Why string `json:"why,omitempty"` // what users must correct before the ballot can be counted
	// Excess is how many stations returned more ballots than they issued.
	Excess int `json:"excess,omitempty"`
	// Doubtful is how many stations have an implausible sheet.
	Doubtful int `json:"doubtful,omitempty"`
	// ClosedTooEarly is true if the polls were closed, or counting began, while people could still vote.
	ClosedTooEarly bool `json:"closed_too_early,omitempty"`
	// Unlisted is how many of the elected are not on the voters' roll.
	Unlisted int `json:"unlisted,omitempty"`
	// Voided is the effect of the void boxes on the result; empty if there are none.
	Voided elections.VoidEffect `json:"voided,omitempty"`
	// DroppedMayDecide is true if an over-full mobile box is left out, and the result may depend on that.
	DroppedMayDecide bool `json:"dropped_may_decide,omitempty"`
	// Organisers is how many of the elected write-ins have the name of a member of the election committee.
	Organisers int `json:"organisers,omitempty"`
	// Strangers is how many write-ins have votes, are not elected, and are not on the voters' roll.
	Strangers int `json:"strangers,omitempty"`
	// Unvetted is how many of the elected are write-ins whom nobody has vetted.
	Unvetted int `json:"unvetted,omitempty"`
	// Changed is true if a revised count differs from the published result.
	Changed bool `json:"changed,omitempty"`
}

// ForWitness returns the Chinese summary of the count for the witness to confirm, with warnings of void boxes
// and doubtful sheets.
func (j Judged) ForWitness() string {
	text := j.Text()
	if j.Voided != "" {
		text += "；有票箱作废，" + j.Voided.Text()
	}
	if j.Organisers > 0 {
		text += "；" + j.OrganisersWarning()
	}
	if j.Strangers > 0 {
		text += fmt.Sprintf("；有 %d 位得票的另选人不在选民名单上，请核对姓名", j.Strangers)
	}
	if j.ClosedTooEarly {
		text += "；登记投票结束时尚有选民未投票，请查明是否有选民因此未能投票"
	}

	switch {
	case j.Excess > 0 && j.State != rules.ElectionVoid:
		return text + fmt.Sprintf("；有 %d 个投票站收回的选票多于发出的，请查明原因后确认", j.Excess)
	case j.Doubtful > 0:
		return text + fmt.Sprintf("；有 %d 个投票站的计票单有疑点，请查明原因后确认", j.Doubtful)
	}

	return text
}

// OrganisersWarning returns the warning that members of the election committee are elected, or "" if none is.
func (j Judged) OrganisersWarning() string {
	if j.Organisers == 0 {
		return ""
	}
	return fmt.Sprintf("经另选当选的人员中有 %d 位是选举委员会成员，请查明是否影响投票和计票", j.Organisers)
}

// Ready returns a refusal if a case has no ballot, or if its last ballot fails CheckReady. Both the API and
// the workflow use it.
func Ready(ctx context.Context, r Reader, number string) error {
	ballots, err := r.ElectionBallots(ctx, number)
	if err != nil {
		return err
	}
	if len(ballots) == 0 {
		return procedure.Errorf(procedure.Conflict, CodeBallot, "尚未投票。")
	}
	last := ballots[len(ballots)-1]
	sheets, err := r.CountSheets(ctx, number, last.N)
	if err != nil {
		return err
	}
	return last.CheckReady(sheets)
}

// Counted returns the summary of a counted ballot.
func (b Ballot) Counted() procedure.Counted { return b.Result.summary(b) }

// summary returns the result of ballot b in numbers, without names.
func (r Result) summary(b Ballot) procedure.Counted {
	c := procedure.Counted{
		Ballot:           b.N,
		State:            r.Result.State,
		Next:             r.Result.Next,
		Voters:           b.Election.Voters,
		Issued:           r.Sheet.Issued,
		Returned:         r.Sheet.Returned,
		Sitting:          int64(len(r.Result.Seated)),
		TooFewCandidates: slices.ContainsFunc(r.Open, rules.Contest.Short),
	}
	for _, o := range r.Result.Offices {
		c.Recall = o.Office == rules.Recalled
		c.Seats += o.Seats
		c.Filled += int64(len(o.Elected))
	}
	return c
}
