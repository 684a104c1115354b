package count

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Activities holds the Temporal activities of an election's count. Recorded histories depend on the method names.
// Every activity is idempotent. A problem that people must fix is returned as a result (Why), not as an error, which
// the engine would retry for ever. No name passes through the engine.
type Activities struct {
	Store Store
	// Filed returns a case with its current application.
	Filed  func(ctx context.Context, number string) (*procedure.Filed, error)
	Events procedure.EventReader
	Hooks  map[procedure.Kind]elections.Hooks
	// Voters returns the number of voters on an election's settled roll. It is 0 if there is no roll; the application
	// then gives the number.
	Voters func(ctx context.Context, number string) (int64, error)
	// Directors returns who holds the director's post of a community today.
	Directors func(ctx context.Context, community string) ([]procedure.Person, error)
	Now       func() time.Time // case time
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

// OpenBallot builds ballot o.N from the case's current form and stores it, unless it exists, so that its
// sheets can be entered.
func (a *Activities) OpenBallot(ctx context.Context, o Opening) error {
	ctx = o.AsOf.Context(ctx)
	ballots, err := a.Store.ElectionBallots(ctx, o.Number)
	if err != nil {
		return err
	}
	if len(ballots) > 0 && ballots[len(ballots)-1].N >= o.N {
		return nil // a repeated call
	}

	e, stations, err := a.loadElection(ctx, o.Number, o.Figures)
	if err != nil {
		return err
	}
	b, err := Prepare(ballots, o.Kind, e, stations)
	if err != nil {
		return fmt.Errorf("%s: %w", o.Number, err)
	}

	b.Day, b.Unreturned = o.Day, o.Figures[UnreturnedFigure]
	if b.Closes, err = a.closingTime(ctx, o.Number, o.Day); err != nil {
		return err
	}
	return a.Store.OpenBallot(ctx, o.Number, b)
}

// loadCase returns the hooks of a case's procedure, and its form.
func (a *Activities) loadCase(ctx context.Context, number string) (elections.Hooks, []byte, error) {
	filed, err := a.Filed(ctx, number)
	if err != nil {
		return elections.Hooks{}, nil, err
	}
	if filed == nil {
		return elections.Hooks{}, nil, fmt.Errorf("there is no case %s", number)
	}
	return a.Hooks[filed.Kind], filed.Form, nil
}

// findUnlistedWinners returns the winners so far whose eligibility the voters' roll puts in doubt.
func (a *Activities) findUnlistedWinners(ctx context.Context, number string, seated []rules.Seated) ([]string, error) {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil || hooks.Unlisted == nil {
		return nil, err
	}
	return hooks.Unlisted(ctx, number, form, electedNames(seated))
}

// listDisqualified returns the people of a case whom the street has disqualified.
func (a *Activities) listDisqualified(ctx context.Context, number string) ([]string, error) {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil || hooks.Disqualified == nil {
		return nil, err
	}
	return hooks.Disqualified(form)
}

// loadElection reads the election's terms and stations from a case's form and legal figures. Those who may
// vote of a settled roll override the voter count.
func (a *Activities) loadElection(
	ctx context.Context, number string, figures map[string]int64,
) (rules.Election, []elections.Station, error) {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil {
		return rules.Election{}, nil, err
	}
	if hooks.Elect == nil {
		return rules.Election{}, nil, fmt.Errorf("%s elects nobody", number)
	}

	e, stations, err := hooks.Elect(form, figures)
	if err != nil {
		return e, stations, err
	}
	if err := hooks.MarkStruck(ctx, number, form, stations); err != nil {
		return e, stations, err
	}

	voters, err := a.Voters(ctx, number)
	if err != nil || voters == 0 {
		return e, stations, err
	}
	e.Voters, err = hooks.CountVoters(form, voters)
	return e, stations, err
}

// ReadyBallot returns why a count cannot end yet, or the zero value if it can.
func (a *Activities) ReadyBallot(ctx context.Context, number string) (procedure.BlockReason, error) {
	return procedure.AsBlockReason(Ready(ctx, a.Store, number))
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

// CountBallot counts the ballot opening.N and stores the result. If the sheets are not ready, it returns the reason in
// judged.Why instead. If their sum is impossible, it also sets them aside to be entered again. It may be called again
// after a winner's election has become void.
func (a *Activities) CountBallot(ctx context.Context, opening Opening) (judged Judged, err error) {
	ctx = opening.AsOf.Context(ctx)
	ballots, err := a.Store.ElectionBallots(ctx, opening.Number)
	if err != nil {
		return judged, err
	}

	at := slices.IndexFunc(ballots, func(b Ballot) bool { return b.N == opening.N })
	if at < 0 {
		return judged, fmt.Errorf("there is no ballot %d of %s", opening.N, opening.Number)
	}
	sheets, err := a.Store.CountSheets(ctx, opening.Number, opening.N)
	if err != nil {
		return judged, err
	}

	// the current form says who is barred or retired
	now, _, err := a.loadElection(ctx, opening.Number, opening.Figures)
	if err != nil {
		return judged, err
	}
	disqualified, err := a.listDisqualified(ctx, opening.Number)
	if err != nil {
		return judged, err
	}

	ballots[at].Election.Retired = now.Retired
	announced := ballots[at].keepAnnouncedWinners(ballots[:at], sheets, now, disqualified, opening.Revised)
	r, err := ballots[at].Count(ballots[:at], sheets, now.Barred)
	h, err := procedure.AsBlockReason(err)
	if h.Code == CodeResult { // agreed sheets are locked, and the witness is not asked without a result
		err = a.Store.ReopenSheets(ctx, opening.Number, opening.N, ballots[at].Round)
	}

	judged.Why = h.Why
	if err != nil || judged.Why != "" {
		return judged, err
	}
	r.At = a.Now()
	r.Day = ballots[at].Day
	r.Announced = announced
	if last := ballots[at].LastDay(); last != r.Day {
		r.LaterDay = last
	}
	if old := ballots[at].Result; old != nil {
		r.At = old.At
	}

	if r.Unlisted, err = a.findUnlistedWinners(ctx, opening.Number, r.Result.Seated); err != nil {
		return judged, err
	}
	judged.Counted = r.summary(ballots[at])
	judged.Excess = len(r.Excess)
	judged.Unlisted = len(r.Unlisted)
	judged.Doubtful = len(r.Doubts)
	r.Incidents, r.Voided = ballots[at].incidentNotes(ballots[:at], sheets)
	notes, tooEarly := ballots[at].earlyCloseNotes(sheets)
	r.Incidents = append(notes, r.Incidents...)
	if ballots[at].Tie != nil && r.Result.State == rules.ElectionValid {
		r.Incidents = append(r.Incidents, "本次仅对得票相同的人员投票；应选和当选人数包括此前投票已确定的人数。")
	}

	judged.Voided, judged.ClosedTooEarly = r.Voided, tooEarly
	judged.DroppedMayDecide = len(r.Void) > 0 && r.Voided != elections.VoidHarmless
	if err := a.compareWriteIns(ctx, opening.Number, ballots[at], &r, &judged); err != nil {
		return judged, err
	}
	if err := a.assessCandidates(ctx, opening, ballots[at], now, &r, &judged); err != nil {
		return judged, err
	}

	return judged, a.Store.SettleBallot(ctx, opening.Number, opening.N, &r)
}

// RecountBallot drops ballot n's result and sets aside the sheets that the witness has chosen, or all, to
// be entered again.
func (a *Activities) RecountBallot(ctx context.Context, number string, n int) error {
	return a.Store.SettleBallot(ctx, number, n, nil)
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
