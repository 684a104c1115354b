package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file validates an action on a whole case, such as withdrawing it, and builds the command for its workflow. A
// user may hold several posts (roles in units), and the command names the one in which the user acts.

// PrepareOnCase validates an action on a case and returns its command. Nothing is stored.
func (s *Service) PrepareOnCase(ctx context.Context, number string, sent CaseAction) (Prepared, error) {
	loaded, err := s.Load(ctx, number)
	if err != nil {
		return Prepared{}, err
	}
	prepared := Prepared{
		Case:  loaded.Case,
		Input: Input{Opinion: sent.Opinion, Files: sent.Files, secondPerson: sent.SecondPerson},
		Place: loaded.openTasksKey(),
	}

	prepared.action, err = loaded.findCaseAction(sent)
	if err != nil {
		return prepared, withOfferedChoices(err, loaded.WithSnapshot().amendmentActions)
	}
	if prepared.action.refusal != nil {
		return prepared, prepared.action.refusal
	}

	// From here on the user acts in the post that the command names.
	loaded = loaded.WithSnapshot()
	command := loaded.beginCaseCommand(sent)
	ctx = loaded.contextWithActor(ctx, command.Actor)

	if err := s.addCaseArguments(ctx, loaded, prepared.action, sent, &command); err != nil {
		return prepared, withOfferedChoices(err, loaded.CaseActions)
	}
	if refusal := loaded.Snapshot.CheckArguments(command); refusal != nil {
		return prepared, withOfferedChoices(refusal, loaded.CaseActions)
	}

	prepared.Command = command
	return prepared, s.ValidateInput(ctx, prepared.action, prepared.Input, loaded.Case.Number)
}

// findCaseAction returns the action that was sent, among those that the case offers.
func (loaded Loaded) findCaseAction(sent CaseAction) (Action, error) {
	switch {
	case sent.Action == procedure.ActAmend:
		return loaded.findAmendmentAction(sent.Stage)
	case sent.Stage != "":
		return Action{}, procedure.Invalidf("stage.unexpected", "仅提出变更时需选择变更事项。")
	case sent.Action == procedure.ActExtend && len(loaded.WithSnapshot().emergencyActions()) == 0:
		return Action{}, procedure.NoPeriodToExtend()
	default:
		return FindAction(loaded.CaseActions(), sent.Action, "")
	}
}

// beginCaseCommand returns the command for an action on the case, with the post in which the user acts.
func (loaded Loaded) beginCaseCommand(sent CaseAction) procedure.Command {
	command := procedure.Command{
		Case:   loaded.Case.Number,
		Action: sent.Action,
		Actor:  loaded.Who.Actor(),
		Ground: sent.Ground,
	}

	switch sent.Action {
	case procedure.ActWithdraw:
		command.Actor, _ = loaded.applicantActor()
	case procedure.ActAmend:
		command.Actor = loaded.amendmentActor(sent.Stage)
		command.Stage = sent.Stage
	case procedure.ActCloseReview:
		command.Actor, _ = loaded.SecretaryActor()
		if sent.isAfterMeeting {
			command.Ground = procedure.GroundMeetingHeld
		}
	default:
		command.Actor = loaded.chooseActor(command)
	}
	return command
}

// addCaseArguments puts the notice and the target that the action takes into command, and refuses those that it does
// not take. A copy that takes no target goes to the case's current holder, and a termination gets its ground.
func (s *Service) addCaseArguments(
	ctx context.Context, loaded Loaded, action Action, sent CaseAction, command *procedure.Command,
) error {
	if sent.Ground != "" && len(action.Needs.Ground) == 0 {
		return procedure.Invalidf("ground.unexpected", "此项操作无需选择事由。")
	}

	var err error
	if sent.Action == procedure.ActExtend && sent.Notice == "" {
		command.Days = sent.Days
	} else {
		command.Notice, command.Days, err = loaded.noticeToRepublish(action, sent.Notice, sent.Days)
	}
	if err != nil {
		return err
	}

	command.Target, err = s.Target(ctx, action, sent.Target)
	if err != nil {
		return err
	}
	if sent.Action == procedure.ActCopy && !action.Needs.Target {
		command.Target = loaded.currentHolder()
	}
	if sent.Action == procedure.ActSetAside {
		return s.addSetAsideArguments(ctx, loaded, command)
	}
	if sent.Action == procedure.ActTerminate {
		command.Ground, err = s.findTerminationGround(ctx, loaded)
	}
	return err
}

// noticeToRepublish returns the notice with the given id, and days unchanged; it refuses one that is not on offer.
// If the action republishes nothing, the result is nil, and a set id or days is refused.
func (loaded Loaded) noticeToRepublish(action Action, id string, days int) (*procedure.Posted, int, error) {
	if len(action.Needs.Notice) == 0 {
		if id != "" || days != 0 {
			return nil, 0, procedure.Invalidf("notice.unexpected", "仅补公示时需选择公告和天数。")
		}
		return nil, 0, nil
	}

	i := slices.IndexFunc(loaded.Notices, func(n record.Notice) bool { return n.ID == id && mayBeRepublished(n) })
	if i < 0 {
		return nil, 0, procedure.Invalidf("notice.choice", "请选择要补公示的公告。")
	}

	notice := loaded.Notices[i]
	posted := &procedure.Posted{
		Title:  notice.Title,
		Text:   notice.Text,
		Body:   notice.Body,
		Signed: notice.Signed,
		What:   notice.What,
		Least:  notice.Least,
		Basis:  notice.Basis,
	}
	return posted, days, nil
}
