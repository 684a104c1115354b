package elections

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file says who may have the count of a ballot (a round of voting) corrected, and when. The correction reopens
// the ballot, so that the count sheets of its polling stations are entered again. Somebody proposes it, and the
// street (the subdistrict office) confirms it.

// RecountProposer returns the actor as which the user may have count sheets corrected: whoever may enter them.
func (s *Service) RecountProposer(ctx context.Context, c record.Case) (procedure.Actor, error) {
	return s.requireCountActor(ctx, c)
}

// RecountConfirmer returns the street's office, which confirms that a ballot is counted again, or why that
// cannot be done now.
func (s *Service) RecountConfirmer(ctx context.Context, c record.Case, ballot int) (procedure.Confirmer, error) {
	state, err := procedure.ReadState(ctx, s.Cases.Reader, c.Number, elections.Fold)
	if err != nil {
		return procedure.Confirmer{}, err
	}

	rulings, err := s.Terms.Rulings(ctx)
	if err != nil {
		return procedure.Confirmer{}, err
	}
	if err := rulings.About(c.Number).CheckReadable(); err != nil {
		return procedure.Confirmer{}, err
	}
	if no := checkReopening(state, rulings.About(c.Number), ballot); no != nil {
		return procedure.Confirmer{}, no
	}

	street, err := s.Cases.People.Holders(ctx, procedure.HolderQuery{
		District:    c.District,
		Communities: []string{elections.CommunityOf(state.Pinned.Facts)},
		Day:         s.Clock.Today(),
		Seat:        procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets},
	})

	street = append(street, procedure.NoPost(c.District, procedure.StreetOffice))
	const why = "更正已公布的计票单，须经街道决定。后续投票尚未进行的，随即取消；已进行的，在结果改变时作废，并以街道名义发布公告"
	return procedure.Confirmer{Holder: street[0], Why: why}, err
}

// checkReopening returns why the sheets of a ballot cannot be entered again, or nil. rulings are those
// about its election.
func checkReopening(s elections.State, rulings elections.Rulings, ballot int) *procedure.Error {
	switch {
	case s.Closing != nil && s.LastCount().Recall:
		return procedure.Conflictf("correction.final", "罢免已办结，计票单无法更正（系统默认：已办结的结果不再变更）。"+
			"误判为未通过的，可以重新登记罢免要求，并在「新的事实」中写明计票有误；误判为通过的，被罢免人员可以参加补选。")
	case s.Closing != nil || s.IsOnFile():
		return procedure.Conflictf(
			"correction.final",
			"选举已备案或已结束，计票单无法更正（系统默认：当选证书在备案时颁发）。"+
				elections.OwnCorrectionAdvice+"。",
		)
	case slices.ContainsFunc(rulings, func(r elections.Ruling) bool { return r.Scope != "" }):
		return procedure.Conflictf(
			"correction.final",
			"已按当前结果认定部分当选无效，计票单无法更正（系统默认：无效认定不可撤销）。"+
				"请发起「选举结果申诉」，备案后按清点结果更正当选人。",
		)
	case s.Reopened != 0:
		return procedure.Conflictf(count.CodeBallot, "第 %d 次投票的计票单正在重新录入，请在监票人确认后更正。",
			s.Reopened)
	case !slices.ContainsFunc(s.Standing(), func(c elections.Count) bool { return c.Ballot == ballot }):
		return procedure.Conflictf(count.CodeBallot,
			"第 %d 次投票尚未公布结果或已作废。结果确认前如需更正，由监票人要求重新清点。", ballot)
	}
	return nil
}

// checkNotHeldBack refuses a ballot that is on hold, or has been discarded, because an earlier ballot was reopened
// for a recount.
func (s *Service) checkNotHeldBack(ctx context.Context, at BallotPath) error {
	ballots, err := s.Counting.ElectionBallots(ctx, at.Number)
	if slices.ContainsFunc(ballots, func(b count.Ballot) bool { return b.N < at.Ballot && at.Ballot <= b.N+b.Skips }) {
		return procedure.Conflictf(count.CodeBallot,
			"此前投票的计票单已退回重新录入，第 %d 次投票已封存或作废，无法录入计票单。", at.Ballot)
	}
	return err
}
