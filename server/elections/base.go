package elections

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file applies the base of an election, the people who may vote (elections.Base), to its imported roll.

// loadBase returns the base of a case as it stands after its count, and the size of its imported roll. A by-election
// has a base even if it has no roll of its own.
func (s *Service) loadBase(ctx context.Context, kase record.Case) (elections.Base, int64, error) {
	readBase := s.Hooks[kase.Kind].Base
	if readBase == nil {
		return elections.Base{}, 0, nil
	}
	_, form, err := s.Cases.FiledForm(ctx, kase.Number)
	if err != nil {
		return elections.Base{}, 0, err
	}
	base, err := readBase(form)
	if err != nil {
		return base, 0, err
	}

	roll, err := s.Electorates.Electorate(ctx, kase.Number)
	imported := int64(roll.Voters)
	if err != nil || base.Listed() == 0 {
		return base, imported, err
	}

	state, err := procedure.ReadState(ctx, s.Cases.Reader, kase.Number, elections.Fold)
	return base.AsCounted(state.CountedVoters(), imported), imported, err
}

// listRepresentatives returns a line of the imported roll for each representative who votes. It returns nil if
// everybody on the roll votes, or if none was imported.
func (s *Service) listRepresentatives(ctx context.Context, kase record.Case) ([]elections.RollLine, error) {
	base, imported, err := s.loadBase(ctx, kase)
	if err != nil || imported == 0 || !base.IsList() {
		return nil, err
	}
	lines, err := s.Electorates.Namesakes(ctx, kase.Number, base.Representatives)
	return base.LinesIn(elections.IndexRoll(lines)), err
}

// loadAttendance returns how many of those who may vote have collected a ballot paper.
func (s *Service) loadAttendance(ctx context.Context, kase record.Case, ballot int) (electorate.Attendance, error) {
	attendance, err := s.Electorates.Attendance(ctx, kase.Number, ballot)
	if err != nil {
		return attendance, err
	}

	representatives, err := s.listRepresentatives(ctx, kase)
	if len(representatives) > 0 {
		attendance = attendance.Among(representatives)
	}
	return attendance, err
}

// findVotersAtTable returns the first of the people on the roll who match text, those who may vote before the others.
func (s *Service) findVotersAtTable(ctx context.Context, f rollAccess, text string) ([]electorate.Elector, error) {
	filter := electorate.Filter{Text: text}
	if !f.rules.Base.IsList() {
		return s.Electorates.RollVoters(ctx, f.kase.Number, filter, "", maxAtTable)
	}

	roll, err := s.Electorates.Electorate(ctx, f.kase.Number)
	if err != nil {
		return nil, err
	}
	found, err := s.Electorates.RollVoters(ctx, f.kase.Number, filter, "", roll.Voters)
	if err != nil {
		return nil, err
	}
	lines, err := s.Electorates.Namesakes(ctx, f.kase.Number, f.rules.Base.Representatives)
	listed := elections.IndexRoll(lines)

	var voters, others []electorate.Elector
	for _, v := range found {
		if f.rules.Base.MayVote(v.No, listed) {
			voters = append(voters, v)
		} else {
			others = append(others, v)
		}
	}
	return append(voters, others...)[:min(len(found), maxAtTable)], err
}

// describeRefusal says why the person with a roll number gets no ballot paper, or returns "". See Base.MayVote.
func describeRefusal(base elections.Base, no string, roll elections.RollIndex) string {
	if base.MayVote(no, roll) {
		return ""
	}
	return fmt.Sprintf("本次由居民代表选举，该居民不是已公布的居民代表，不得领票（%s第十四条）。", elections.LawCommittee)
}

// checkMayVote refuses a ballot paper to the resident with this roll number if only representatives vote, and he is
// none of them.
func (s *Service) checkMayVote(ctx context.Context, f rollAccess, no string) error {
	if !f.rules.Base.IsList() {
		return nil
	}

	lines, err := s.Electorates.Namesakes(ctx, f.kase.Number, f.rules.Base.Representatives)
	if err != nil {
		return err
	}
	if refusal := describeRefusal(f.rules.Base, no, elections.IndexRoll(lines)); refusal != "" {
		return procedure.Conflictf(electorate.CodeHandout, "%s", refusal)
	}
	return nil
}

// warnOfUnchangedBase says that a correction of the roll does not change who votes, if it strikes off a listed
// representative or adds a person.
func (s *Service) warnOfUnchangedBase(ctx context.Context, f rollAccess, in CorrectionInput) ([]string, error) {
	const advice = "请在办件的「更正选民名单」中修改居民代表。"
	representatives, err := s.listRepresentatives(ctx, f.kase)
	var warnings []string
	if listed := len(representatives); listed > 0 && len(in.Add) > 0 {
		warnings = append(warnings, fmt.Sprintf("本次由已公布的 %d 位居民代表投票。补登的人员是居民代表的，%s", listed, advice))
	}

	struck := slicex.FilterMap(representatives, func(l elections.RollLine) (string, bool) {
		return l.Name + "是居民代表，除名后仍计入名单人数。" + advice, slices.Contains(in.Strike, l.No)
	})
	return append(warnings, struck...), err
}

// codeWrongBase marks the warning of describeWrongBase.
const codeWrongBase = "election.wrong_base"

// describeWrongBase says that an election may count other people than those who vote, and how to put that right. It
// returns "" if it does not, and once the result is on file.
func (s *Service) describeWrongBase(ctx context.Context, kase record.Case) (string, error) {
	if !kase.State.Open() {
		return "", nil
	}
	base, imported, err := s.loadBase(ctx, kase)
	if err != nil || base.Mode == "" || base.Mode == rules.AllVoters {
		return "", err
	}
	state, err := procedure.ReadState(ctx, s.Cases.Reader, kase.Number, elections.Fold)
	if err != nil || state.IsOnFile() {
		return "", err
	}

	switch text := base.DescribeMismatch(imported); {
	case base.Mode == rules.HouseholdReps:
		return s.describeExcessOfHouseholds(ctx, kase.Number)
	case text != "":
		return text + "投票日前，请办理「更正选民名单」，列出全体居民代表后提交；投票日起，请在计票期间点击「更正」，改正居民代表和名单人数；" +
			"已有计票结果的，请先重新清点或「更正计票单」。", nil
	case !base.IsList() || imported == 0 || state.CountedVoters() > 0:
		return "", nil
	}

	text, err := s.describeRepresentativesOffRoll(ctx, kase)
	if err != nil || text != "" || imported <= base.Listed() || state.HasEntered(elections.CountStage) {
		return text, err
	}
	return s.describeRollBesideList(ctx, kase.Number, state, base.Listed())
}

// describeRepresentativesOffRoll names the listed representatives who have no line of their own on the imported roll.
func (s *Service) describeRepresentativesOffRoll(ctx context.Context, kase record.Case) (string, error) {
	lines, err := s.listRepresentatives(ctx, kase)
	names := slicex.FilterMap(lines, func(l elections.RollLine) (string, bool) { return l.Name, l.No == "" })
	if err != nil || len(names) == 0 {
		return "", err
	}
	return fmt.Sprintf("有 %d 位居民代表不在选民名单上或与他人同名（%s），选举是否有效仍按列出的 %d 位居民代表计算。"+
		"请核对居民代表：投票日前，办理「更正选民名单」；投票日起，在计票期间点击「更正」。",
		len(names), strings.Join(names[:min(len(names), 5)], "、"), len(lines)), nil
}

// describeRollBesideList finds a roll that held only the listed representatives when their number was last published,
// and is larger now. Earlier releases have published that size as the number of voters.
func (s *Service) describeRollBesideList(
	ctx context.Context, number string, state elections.State, listed int64,
) (string, error) {
	editions, err := s.Electorates.ElectorateVersions(ctx, number)
	published := state.LastPassed(elections.RollStage, elections.CorrectRollStage)
	then := slicex.First(editions, func(e electorate.Edition) bool { return !e.At.After(published) })
	if err != nil || int64(then.Voters) != listed {
		return "", err
	}
	return fmt.Sprintf("选民名单由 %d 人改为 %d 人，居民代表未随之修改，选举是否有效按列出的 %[1]d 位居民代表计算。"+
		"请办理「更正选民名单」，核对居民代表后提交。", listed, editions[0].Voters), nil
}

// describeExcessOfHouseholds finds a roll of all residents in an election by households. An import takes one person of
// each household, so such a roll was imported before the mode was corrected.
func (s *Service) describeExcessOfHouseholds(ctx context.Context, number string) (string, error) {
	voters, err := electorate.AllVoters(ctx, s.Electorates, number)
	if err != nil || !electorate.HasSeveralPerHousehold(voters) {
		return "", err
	}
	return fmt.Sprintf("本次由每户派一名代表选举，但名单的 %d 人中有同户人员或未写明住户的人员，选举是否有效仍按 %[1]d 人计算。"+
		"请在「选民名单」页重新导入户代表名单；名单已确定的，请在投票日前将户代表以外的人员除名。", len(voters)), nil
}
