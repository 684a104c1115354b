package elections

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file offers the people for adding to a roll whom its import has left out, and who may vote now that election
// day has been put off.

// listEligible returns those people until the voting opens. A ballot that has failed before the day was set anew does
// not end the offer.
func (s *Service) listEligible(
	ctx context.Context, kase record.Case, franchise elections.Franchise,
) ([]electorate.Elector, error) {
	if !kase.State.Open() || franchise.Community == "" {
		return nil, nil
	}
	eligible, err := electorate.ListEligible(ctx, s.Electorates, kase.Number, franchise.Day, franchise.Mode)
	if err != nil || len(eligible) == 0 {
		return nil, err
	}

	ballots, err := s.Counting.ElectionBallots(ctx, kase.Number)
	hasVoted := slices.ContainsFunc(ballots, func(b count.Ballot) bool {
		return !b.Day.Before(franchise.Day) || b.Result == nil || b.Result.Result.State == rules.ElectionValid
	})
	if err != nil || hasVoted {
		return nil, err
	}
	return eligible, nil
}

// addEligible adds the people of listEligible to v, and logs that their names were read.
func (s *Service) addEligible(ctx context.Context, f rollAccess, v *ElectorateView) error {
	eligible, err := s.listEligible(ctx, f.kase, f.rules)
	if err != nil || len(eligible) == 0 {
		return err
	}
	v.Eligible = slicex.Map(eligible, electorate.Elector.ForDisplay)
	return s.Readings.Read(ctx, f.kase)
}

// findAdmitted returns the people of listEligible whom a correction admits.
func (s *Service) findAdmitted(ctx context.Context, f rollAccess, in CorrectionInput) ([]electorate.Elector, error) {
	if len(in.Admit) == 0 {
		return nil, nil
	}
	if len(in.Strike)+len(in.Add)+len(in.Restore) > 0 {
		return nil, procedure.Invalidf("electorate.correction", "补登新符合条件的人员不能与其他更正同时办理。")
	}

	eligible, err := s.listEligible(ctx, f.kase, f.rules)
	admitted := slicex.Filter(eligible, func(v electorate.Elector) bool { return slices.Contains(in.Admit, v.No) })
	if err == nil && len(admitted) < len(in.Admit) {
		err = procedure.Conflictf(electorate.CodeNone, "所选人员已补登，或投票已开始。请刷新页面后核对。")
	}
	return admitted, err
}

// warnOfEligible says how many people could be added to the roll, and links to it. It names nobody.
func (s *Service) warnOfEligible(ctx context.Context, kase record.Case, b *hook.Brief) error {
	franchise, err := s.loadFranchise(ctx, kase)
	if err != nil {
		return err
	}
	eligible, err := s.listEligible(ctx, kase, franchise)
	if len(eligible) > 0 {
		b.Findings.Warn("roll.eligible", "",
			"选举日推迟后，有 %d 人年满 18 周岁或符合其他登记条件，尚未列入选民名单。请在投票日前补登。", len(eligible))
		b.AddLink("补登新符合条件的选民", "%s/roll", electionLink(kase.Number))
	}
	return err
}
