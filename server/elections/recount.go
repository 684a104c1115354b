package elections

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// The witness (监票人) supervises the count, and either confirms the result or objects to it. This file lets the
// witness choose which polling stations are counted again after an objection.

type recountInput struct {
	BallotPath
	Body RecountInput
}

// RecountInput names the polling stations that a witness wants counted again.
type RecountInput struct {
	Stations []string `json:"stations" maxItems:"100" doc:"the stations to count again; empty: all. A box that is entered on the sheet of a station stands for that sheet"`
}

// RecountView is a witness's choice of stations. While the ballot has a result, the recount has not begun. If it has
// none, these stations are being counted again.
type RecountView struct {
	Stations []string  `json:"stations" doc:"the names of the stations to be counted again. While the ballot has a result, the recount has not begun"`
	Name     string    `json:"name" doc:"the name of the witness who chose the stations"`
	At       time.Time `json:"at" doc:"the time at which the witness chose them"`
}

// recountView returns the witness's pending or running choice of stations to recount, or nil if there is none.
func recountView(b count.Ballot) *RecountView {
	r := b.RecountOf(b.Round)
	if b.Result == nil {
		r = b.RecountOf(b.Round - 1)
	}
	if len(r.Stations) == 0 {
		return nil
	}
	return &RecountView{Stations: r.Stations, Name: r.Name, At: r.At}
}

// chooseRecount stores a witness's choice of the stations that are counted again if the witness objects to the result.
func (s *Service) chooseRecount(ctx context.Context, in *recountInput) (*rest.Done, error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	kind, _ := s.Cases.Procedure(kase.Kind)
	by, witnesses, err := s.findActor(ctx, kase, kind.Witnesses)
	if err != nil {
		return nil, err
	}
	if !witnesses {
		return nil, procedure.Errorf(procedure.Forbidden, "count.forbidden",
			"仅监票人和街道可选择需重新清点的投票站。")
	}
	if err := s.checkRecusal(ctx, kase, elections.OnSheets); err != nil {
		return nil, err
	}
	if err := s.checkAwaitsWitness(ctx, kind, in.BallotPath); err != nil {
		return nil, err
	}

	sheets, err := s.Counting.CountSheets(ctx, in.Number, in.Ballot)
	if err != nil {
		return nil, err
	}
	stations := slicex.Map(in.Body.Stations, func(station string) string {
		return cmp.Or(count.SheetAt(sheets, station).EnteredOn, station)
	})

	choice := count.Recount{
		Stations: slices.Compact(slices.Sorted(slices.Values(stations))),
		By:       by.User,
		Name:     by.Name,
		At:       s.Clock.Now(),
	}
	return &rest.Done{}, s.Counting.ChangeBallot(ctx, in.Number, in.Ballot, func(b *count.Ballot) error {
		return b.ChooseRecount(choice)
	})
}

// checkAwaitsWitness returns an error unless the ballot's result awaits the witness's confirmation.
func (s *Service) checkAwaitsWitness(ctx context.Context, kind procedure.Procedure, at BallotPath) error {
	desk, err := s.Reader.CaseDesk(ctx, access.From(ctx).Scope, at.Number)
	if err != nil {
		return err
	}

	ballots, err := s.Counting.ElectionBallots(ctx, at.Number)
	if err != nil {
		return err
	}

	open := slices.ContainsFunc(desk.Tasks, func(t record.Task) bool {
		return t.Unfinished() && confirmsCount(kind, t.Stage)
	})
	if !open || len(ballots) == 0 || ballots[len(ballots)-1].N != at.Ballot {
		return procedure.Errorf(procedure.Conflict, count.CodeBallot, "第 %d 次投票当前不在监票环节，无法重新清点。",
			at.Ballot)
	}

	return nil
}

// confirmsCount reports whether the named stage confirms a counting stage, which is one whose answer requires
// the count sheets.
func confirmsCount(kind procedure.Procedure, name string) bool {
	stage, _ := kind.Stage(name)
	return slices.ContainsFunc(stage.Confirms, func(confirmed string) bool {
		s, _ := kind.Stage(confirmed)
		return slices.ContainsFunc(s.Options, func(o procedure.Option) bool { return o.Requires == elections.OnSheets })
	})
}
