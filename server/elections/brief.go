package elections

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// completeBrief adds to a task's brief, the summary that its holder reads before deciding. Every stage is warned if
// the election counts people who may not vote.
func (s *Service) completeBrief(ctx context.Context, kase record.Case, stage string, b *hook.Brief) error {
	if err := s.completeStageBrief(ctx, kase, stage, b); err != nil {
		return err
	}
	if err := s.warnOfEligible(ctx, kase, b); err != nil {
		return err
	}
	wrongBase, err := s.describeWrongBase(ctx, kase)
	if wrongBase != "" {
		b.Findings.Warn(codeWrongBase, "", "%s", wrongBase)
	}
	return err
}

// completeStageBrief adds what depends on the stage: a link to the page on which the work is done, the objections to
// the voters' roll, or the count that the witness must confirm.
func (s *Service) completeStageBrief(ctx context.Context, kase record.Case, stage string, b *hook.Brief) error {
	switch stage {
	case "roll":
		b.AddLink("导入和核对选民名单", "%s/roll", electionLink(kase.Number))
		return s.warnOfDuplicates(ctx, kase, b)
	case "decision":
		b.AddLink("登记和答复申诉", "%s/roll", electionLink(kase.Number))
		return s.addRollObjections(ctx, kase.Number, b)
	case elections.CorrectRollStage:
		b.AddLink("选民名单", "%s/roll", electionLink(kase.Number))
	case elections.ReviewStage:
		return errors.Join(s.addStruckToBrief(ctx, kase, b), s.warnOfObjections(ctx, kase.Number, b))
	case "count":
		b.AddLink("登记领票，录入计票单", "%s", electionLink(kase.Number))
	case "handover", elections.LeadersStage:
		return s.warnOfOutgoingDirector(ctx, kase, stage, b)
	case "witness":
		ballots, err := s.Counting.ElectionBallots(ctx, kase.Number)
		if err != nil || len(ballots) == 0 || ballots[len(ballots)-1].Result == nil {
			return err
		}
		counted := slices.DeleteFunc(slices.Clone(ballots), func(b count.Ballot) bool { return b.Result == nil })
		conceal := s.newConcealer(ctx, kase.Number)
		tallies := slicex.Map(counted, func(b count.Ballot) elections.Tally {
			return elections.Tally(b.Result.Concealed(conceal))
		})
		*b = elections.BriefOfTallies(tallies, ballots[len(ballots)-1].Election.Mode)
		b.Headline = "待您确认：" + b.Headline
		b.AddLink("各投票站的计票单", "%s", electionLink(kase.Number))
	}
	return nil
}

// warnOfDuplicates says how many voters are also on another community's roll. It names nobody.
func (s *Service) warnOfDuplicates(ctx context.Context, kase record.Case, b *hook.Brief) error {
	franchise, err := s.loadFranchise(ctx, kase)
	if err != nil {
		return err
	}

	place := electorate.Place{District: kase.District, Community: franchise.Community, Day: franchise.Day.String()}
	twice, err := electorate.FindDuplicates(ctx, s.Electorates, kase.Number, place)
	if len(twice) > 0 {
		b.Findings.Warn(electorate.CodeTwice, "",
			"有 %d 人同时列入其他社区的选民名单。每人只能在一个社区登记，请在公布前到「选民名单」页核对更正，否则名单无法确定。", len(twice))
	}
	return err
}

// addRollObjections adds how many objections to the roll there are, and how many are open or upheld. It names nobody.
func (s *Service) addRollObjections(ctx context.Context, number string, b *hook.Brief) error {
	all, err := s.Electorates.RollObjections(ctx, number)
	if err != nil {
		return err
	}
	upheld := slices.DeleteFunc(slices.Clone(all), func(a electorate.Appeal) bool { return !a.Upheld })
	b.Headline = "无选民名单申诉记录"
	if len(all) > 0 {
		b.Headline = fmt.Sprintf("收到 %d 件申诉，%d 件成立", len(all), len(upheld))
	}
	return s.warnOfObjections(ctx, number, b)
}

// listSecondEntries returns the stations of a ballot whose count sheet somebody else has entered once, if the user
// may enter it again.
func (s *Service) listSecondEntries(ctx context.Context, kase record.Case, ballot int) ([]string, error) {
	by, err := s.requireCountActor(ctx, kase)
	if procedure.AsError(err) != nil {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	sheets, err := s.Counting.CountSheets(ctx, kase.Number, ballot)
	stations := slicex.FilterMap(sheets, func(sheet count.Sheet) (string, bool) {
		isEnteredOnce := sheet.First != nil && sheet.Second == nil && sheet.EnteredOn == ""
		return sheet.Station, isEnteredOnce && sheet.First.By != by.User
	})
	return stations, err
}
