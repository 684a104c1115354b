package elections

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file handles voters who are struck off (removed from) the voters' roll after its publication. They are listed
// by name, and can object and be restored until voting opens, even after the roll has been made final.

// listPublishedVersions returns the versions of a case's roll, newest first, back to the one that was first published.
// It returns none before that publication.
func (s *Service) listPublishedVersions(ctx context.Context, number string) ([]electorate.Edition, error) {
	state, err := procedure.ReadState(ctx, s.Cases.Reader, number, elections.Fold)
	if err != nil {
		return nil, err
	}

	exit, isPublished := slicex.Find(state.Exits, func(e procedure.StageExit) bool { return e.Stage == "roll" })
	if !isPublished { // a repeated election takes over a settled roll that was published before
		roll, err := s.Electorates.Electorate(ctx, number)
		if err != nil || !roll.Settled {
			return nil, err
		}
	}

	versions, err := s.Electorates.ElectorateVersions(ctx, number)
	if i := slices.IndexFunc(versions, func(v electorate.Edition) bool { return !v.At.After(exit.Typed) }); i >= 0 {
		versions = versions[:i+1]
	}
	return versions, err
}

// listStruck returns who has been struck off a case's roll since its first publication, by a correction or by an import
// that replaces the roll.
func (s *Service) listStruck(ctx context.Context, number string) ([]electorate.Struck, error) {
	versions, err := s.listPublishedVersions(ctx, number)
	if err != nil || len(versions) < 2 {
		return nil, err
	}
	return s.Electorates.StruckSince(ctx, number, versions[len(versions)-1].Version)
}

// measureRollGrowth returns how many more voters a case's roll has than at its first publication. It may be negative.
func (s *Service) measureRollGrowth(ctx context.Context, number string) (int, error) {
	versions, err := s.listPublishedVersions(ctx, number)
	if err != nil || len(versions) == 0 {
		return 0, err
	}
	return versions[0].Voters - versions[len(versions)-1].Voters, nil
}

// reportManyStruck sends the street one message for each tenth of a published roll that has been struck off. left
// is the roll's size.
func (s *Service) reportManyStruck(ctx context.Context, f rollAccess, left int) error {
	struck, err := s.listStruck(ctx, f.kase.Number)
	tenths := 10 * len(struck) / max(left+len(struck), 1)
	if err != nil || tenths == 0 {
		return err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return err
	}

	return s.QueueMessages(ctx, []notify.Message{{
		Source:    fmt.Sprintf("struck.%s.%d", f.kase.Number, tenths),
		Kind:      notify.Copied,
		At:        s.Clock.Now(),
		To:        procedure.Holder{Unit: units[f.rules.Community].Parent, Role: procedure.StreetOffice},
		Case:      f.kase.Number,
		Title:     f.kase.Title,
		Procedure: f.kase.Kind,
		From:      "系统",
		Remark: fmt.Sprintf("选民名单公布后已除名 %d 人，现有 %d 人。请在投票前到「选民名单」页核实除名依据",
			len(struck), left),
	}})
}

// isBeforePoll reports whether no ballot of a case has been opened yet.
func (s *Service) isBeforePoll(ctx context.Context, number string) (bool, error) {
	ballots, err := s.Counting.ElectionBallots(ctx, number)
	return len(ballots) == 0, err
}

// listRestorable returns those of listStruck who can still be restored: all of them, until the first ballot opens.
func (s *Service) listRestorable(ctx context.Context, number string) ([]electorate.Struck, error) {
	early, err := s.isBeforePoll(ctx, number)
	if err != nil || !early {
		return nil, err
	}
	return s.listStruck(ctx, number)
}

// addStruck adds to v the people who were struck off, and whether the user may restore them. It logs that
// their names were read.
func (s *Service) addStruck(ctx context.Context, kase record.Case, v *ElectorateView) error {
	early, err := s.isBeforePoll(ctx, kase.Number)
	if err != nil {
		return err
	}
	v.May.Restore = v.May.Change && kase.State.Open() && early
	if v.Struck, err = s.listStruck(ctx, kase.Number); err != nil || len(v.Struck) == 0 {
		return err
	}
	for i := range v.Struck {
		v.Struck[i].Elector = v.Struck[i].ForDisplay()
	}
	return s.Readings.Read(ctx, kase)
}

// restoreVoters puts people who were struck off back on the roll. If the roll is settled, it publishes that
// in the user's name.
func (s *Service) restoreVoters(ctx context.Context, f rollAccess, in CorrectionInput) (v CorrectionView, err error) {
	number := f.kase.Number
	if len(in.Strike)+len(in.Add) > 0 {
		return v, procedure.Invalidf("electorate.correction", "恢复登记不能与除名、补登同时办理。")
	}

	struck, err := s.listRestorable(ctx, number)
	if err != nil {
		return v, err
	}

	var back []electorate.Elector
	for _, key := range in.Restore {
		i := slices.IndexFunc(struck, func(o electorate.Struck) bool { return o.Key == key })
		if i < 0 {
			return v, procedure.Conflictf(electorate.CodeNone,
				"该选民已恢复登记，或投票已开始。投票后有异议的，请向街道提出「选举结果申诉」。")
		}
		back = append(back, struck[i].Elector)
	}

	if f.rules.Mode == rules.HouseholdReps {
		if err := electorate.CheckHouseholds(ctx, s.Electorates, number, nil, back); err != nil {
			return v, err
		}
	}

	roll, err := s.Electorates.Electorate(ctx, number)
	if err != nil {
		return v, err
	}
	if roll.Settled { // otherwise settling checks it
		if err := s.checkOnNoOtherRoll(ctx, f, back); err != nil {
			return v, err
		}
	}

	if v.Warnings, err = s.warnOfDroppedNominees(ctx, f, back); err != nil {
		return v, err
	}

	v.Edition, err = s.Electorates.RestoreVoters(ctx, number, back, electorate.Edition{
		Why: in.Why,
		By:  f.by.Title(),
		At:  s.Clock.Now(),
	})
	if err != nil || !roll.Settled { // the end of the objections publishes all corrections
		return v, err
	}

	v.Warnings = append(v.Warnings,
		s.publishRollChange(ctx, f, v.Version, fmt.Sprintf("经核实，恢复 %d 人的选民登记。", len(back)))...)
	return v, nil
}

// publishRollChange publishes a new version of a settled roll in the user's name. If it cannot, it returns a warning:
// the roll has changed, so the request must not fail.
func (s *Service) publishRollChange(ctx context.Context, f rollAccess, version int, reason string) (warnings []string) {
	number := f.kase.Number
	refused, err := s.Cases.Amend(ctx, cases.Amendment{
		Key:    fmt.Sprintf("%s.roll.%d", number, version),
		By:     f.by,
		Case:   number,
		Stage:  elections.CorrectRollStage,
		Form:   json.RawMessage("{}"),
		Reason: reason,
	})
	if err != nil {
		s.Logger.WarnContext(ctx, "publish a change of a voters' roll", "case", number, "error", err)
	}

	if err != nil || refused != "" {
		return []string{"名单已更正。请选举委员会核对办件中是否已有本次更正公告；如无，请办理「更正选民名单」予以公布。"}
	}
	return nil
}

// restoreObjector puts back on the roll the person whose removal the open objection id contests, if there is one. A
// refused restoration is no error: the objection is upheld all the same, and warnOfObjections reports that the person
// is still struck off.
func (s *Service) restoreObjector(ctx context.Context, f rollAccess, id string) error {
	number := f.kase.Number
	state, err := procedure.ReadState(ctx, s.Cases.Reader, number, elections.Fold)
	if err != nil || state.Has(s.Hooks, elections.ObjectorEnrolledByHand) {
		return err
	}

	objections, err := s.Electorates.RollObjections(ctx, number)
	i := slices.IndexFunc(objections, func(o electorate.Appeal) bool { return o.ID == id && o.Answered == nil })
	if err != nil || i < 0 {
		return err
	}

	struck, err := s.listRestorable(ctx, number)
	objector, found := electorate.FindObjector(struck, objections[i])
	if err != nil || !found {
		return err
	}

	restored, err := s.restoreVoters(ctx, f, CorrectionInput{Restore: []string{objector.Key}, Why: "申诉成立"})
	isRefused := procedure.AsError(err) != nil
	if err != nil && !isRefused {
		return err
	}

	if isRefused || len(restored.Warnings) > 0 { // their texts name people, so they stay out of the log
		s.Logger.WarnContext(ctx, "restoring an objector to a voters' roll has findings", "case", number,
			"ok", !isRefused)
	}
	return nil
}

// warnOfObjections warns of objections to a roll that are unanswered, or upheld without effect. It names nobody.
func (s *Service) warnOfObjections(ctx context.Context, number string, b *hook.Brief) error {
	objections, err := s.Electorates.RollObjections(ctx, number)
	if err != nil || len(objections) == 0 {
		return err
	}

	struck, err := s.listStruck(ctx, number)
	if err != nil {
		return err
	}
	versions, err := s.Electorates.ElectorateVersions(ctx, number)
	if n := electorate.CountUnheeded(objections, struck, versions); n > 0 {
		b.Findings.Warn("roll.upheld", "",
			"有 %d 件选民名单申诉已采纳，但名单未相应更正。请在「选民名单」页核对。", n)
	}

	open := slices.DeleteFunc(objections, func(a electorate.Appeal) bool { return a.Answered != nil })
	if len(open) > 0 {
		b.Findings.Warn("roll.objections", "", "尚有 %d 件选民名单申诉未答复。", len(open))
	}
	return err
}

// checkOnNoOtherRoll refuses voters of whom one is on the roll of another community.
func (s *Service) checkOnNoOtherRoll(ctx context.Context, f rollAccess, voters []electorate.Elector) error {
	twice, err := s.Electorates.OnRolls(ctx, f.kase.Number, f.place, voters)
	if err != nil || len(twice) == 0 {
		return err
	}
	views, err := s.duplicateViews(ctx, twice)
	if err != nil {
		return err
	}
	return procedure.Conflictf(electorate.CodeTwice,
		"%s已列入%s的选民名单。每人只能在一个社区登记，须由该社区除名后方可在本社区登记。", views[0].Name, views[0].Community)
}

// warnOfDroppedNominees returns a warning for each of the restored voters who was nominated and is no longer on the
// list of nominees.
func (s *Service) warnOfDroppedNominees(
	ctx context.Context, f rollAccess, back []electorate.Elector,
) (warnings []string, err error) {
	if len(f.rules.Nominees) == 0 {
		return nil, nil
	}

	form, err := s.Reader.CaseForm(ctx, f.kase.Number)
	if err != nil {
		return nil, err
	}
	events, err := s.Cases.Reader.Events(ctx, f.kase.Number, 0, 0)
	if err != nil {
		return nil, err
	}

	r, err := s.Hooks[f.kase.Kind].Record(form, events)
	for _, v := range back {
		isVoter := func(name, no string) bool {
			return no == v.No || (no == "" && identity.BareName(name) == identity.BareName(v.Name))
		}
		wasNominated := slices.ContainsFunc(r.People, func(p elections.Person) bool { return isVoter(p.Name, p.No) })
		isNominee := slices.ContainsFunc(f.rules.Nominees, func(p elections.RollLine) bool {
			return isVoter(p.Name, p.No)
		})
		if wasNominated && !isNominee {
			warnings = append(warnings, v.Name+"曾是本次选举的被提名人，恢复登记后不会自动列入候选人名单。"+
				"如其因除名被移出，请在正式候选人公布前补充提名；正式候选人已公布的，请报告街道。")
		}
	}

	return warnings, err
}

// addStruckToBrief adds who was struck off an imported roll, for a user who may see its voters.
func (s *Service) addStruckToBrief(ctx context.Context, kase record.Case, b *hook.Brief) error {
	f, err := s.loadRollAccess(ctx, kase.Number)
	// the case has no roll, or the user may not see it
	if procedure.AsError(err) != nil || (err == nil && !f.may.People) {
		return nil
	}
	if err != nil {
		return err
	}

	var v ElectorateView
	if err := s.addStruck(ctx, kase, &v); err != nil || len(v.Struck) == 0 {
		return err
	}

	table := hook.BriefTable{
		Title:  fmt.Sprintf("选民名单公布后除名 %d 人", len(v.Struck)),
		Folded: true,
		Columns: []hook.BriefColumn{
			{Title: "编号"},
			{Title: "姓名", Main: true},
			{Title: "原因"},
			{Title: "经办"},
		},
	}

	for _, p := range v.Struck {
		table.AddRow(p.No, p.Name, p.Why, p.By)
	}
	b.AddTable(table)
	return nil
}
