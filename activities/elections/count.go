package elections

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Counts holds the Temporal activities of an election's count. Recorded histories depend on the method names.
// Every activity is idempotent. A problem that people must fix is returned as a result (Why), not as an error, which
// the engine would retry for ever. No name passes through the engine.
type Counts struct {
	Store count.Store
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

// OpenBallot builds ballot o.N from the case's current form and stores it, unless it exists, so that its
// sheets can be entered.
func (a *Counts) OpenBallot(ctx context.Context, o count.Opening) error {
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
	b, err := count.Prepare(ballots, o.Kind, e, stations)
	if err != nil {
		return fmt.Errorf("%s: %w", o.Number, err)
	}

	b.Day, b.Unreturned = o.Day, o.Figures[count.UnreturnedFigure]
	if b.Closes, err = a.closingTime(ctx, o.Number, o.Day); err != nil {
		return err
	}
	return a.Store.OpenBallot(ctx, o.Number, b)
}

// loadCase returns the hooks of a case's procedure, and its form.
func (a *Counts) loadCase(ctx context.Context, number string) (elections.Hooks, []byte, error) {
	filed, err := a.Filed(ctx, number)
	if err != nil {
		return elections.Hooks{}, nil, err
	}
	if filed == nil {
		return elections.Hooks{}, nil, fmt.Errorf("there is no case %s", number)
	}
	return a.Hooks[filed.Kind], filed.Form, nil
}

// loadElection reads the election's terms and stations from a case's form and legal figures. Those who may
// vote of a settled roll override the voter count.
func (a *Counts) loadElection(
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
func (a *Counts) ReadyBallot(ctx context.Context, number string) (procedure.BlockReason, error) {
	return procedure.AsBlockReason(count.Ready(ctx, a.Store, number))
}

// CountBallot counts the ballot opening.N and stores the result. If the sheets are not ready, it returns the reason in
// judged.Why instead. If their sum is impossible, it also sets them aside to be entered again. It may be called again
// after a winner's election has become void.
func (a *Counts) CountBallot(ctx context.Context, opening count.Opening) (judged count.Judged, err error) {
	ctx = opening.AsOf.Context(ctx)
	ballots, err := a.Store.ElectionBallots(ctx, opening.Number)
	if err != nil {
		return judged, err
	}

	at := slices.IndexFunc(ballots, func(b count.Ballot) bool { return b.N == opening.N })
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

	b, earlier := ballots[at], ballots[:at]
	r, err := b.CountKeepingWinners(earlier, sheets, now, disqualified, opening.Revised)
	h, err := procedure.AsBlockReason(err)
	if h.Code == count.CodeResult { // agreed sheets are locked, and the witness is not asked without a result
		err = a.Store.ReopenSheets(ctx, opening.Number, opening.N, b.Round)
	}

	judged.Why = h.Why
	if err != nil || judged.Why != "" {
		return judged, err
	}
	r.At = a.Now()
	if b.Result != nil {
		r.At = b.Result.At
	}

	if r.Unlisted, err = a.findUnlistedWinners(ctx, opening.Number, r.Result.Seated); err != nil {
		return judged, err
	}
	judged = b.Judge(earlier, sheets, &r)
	if err := a.compareWriteIns(ctx, opening.Number, b, &r, &judged); err != nil {
		return judged, err
	}
	b.AssessCandidates(now, opening.Revised, &r, &judged)
	if judged.Unvetted, err = a.countUnvetted(ctx, opening.Number, r.Result.Seated); err != nil {
		return judged, err
	}

	return judged, a.Store.SettleBallot(ctx, opening.Number, opening.N, &r)
}

// RecountBallot drops ballot n's result and sets aside the sheets that the witness has chosen, or all, to
// be entered again.
func (a *Counts) RecountBallot(ctx context.Context, number string, n int) error {
	return a.Store.SettleBallot(ctx, number, n, nil)
}

// closingTime returns when the polls of a case close on a day. It is zero where the published hours cannot be read.
func (a *Counts) closingTime(ctx context.Context, number string, day calendar.Date) (time.Time, error) {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil || hooks.Hours == nil {
		return time.Time{}, err
	}
	hours, err := hooks.Hours(form)
	closes, _ := elections.ClosingTime(hours, day)
	return closes, err
}

// Deciding is the input of DecideStations.
type Deciding struct {
	Number   string             `json:"number"`
	N        int                `json:"n"`
	Decision elections.Decision `json:"decision"`
	Figures  map[string]int64   `json:"figures,omitempty"`
	AsOf     procedure.AsOf     `json:"as_of"` // its command identifies the decision
}

// DecideStations stores a decision about polling stations on ballot d.N, and drops the ballot's unannounced result.
// It is idempotent.
func (a *Counts) DecideStations(ctx context.Context, d Deciding) error {
	ctx = d.AsOf.Context(ctx)
	_, stations, err := a.loadElection(ctx, d.Number, d.Figures)
	if err != nil {
		return err
	}
	return a.Store.AddIncident(ctx, d.Number, d.N, elections.Incident{
		Decision: d.Decision,
		ID:       d.AsOf.Command,
		At:       a.Now(),
	}, stations)
}
