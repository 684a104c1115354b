package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file serves residents who have applied for something. They need no account, and follow their case with a
// tracking code. They can supplement their application (补正) when it is sent back to them.

// PrepareResidentSupplement validates a resident's supplement (补正) and returns an unstored command with the form,
// its facts and its identity numbers; all are empty if nothing has changed. The caller has checked that the
// resident may answer the task.
func (s *Service) PrepareResidentSupplement(
	ctx context.Context, desk record.Desk, t record.Task, form json.RawMessage,
) (record.Command, error) {
	loaded, err := s.loadFrom(ctx, desk)
	if err != nil {
		return record.Command{}, err
	}
	loaded.Who = access.From(ctx)
	c, err := s.checkEditedForm(ctx, loaded, t, form)
	if err == nil && !c.check.OK {
		err = BlockedFilingError(c.check)
	}
	if err != nil || c.amended == nil {
		return record.Command{}, err
	}
	return record.Command{Command: procedure.Command{Amended: c.amended}, Fields: c.form, Persons: c.check.Persons}, nil
}

// SendAsResident sends a command and, if it changed the form, reassigns the open tasks of the case.
func (s *Service) SendAsResident(ctx context.Context, c record.Command) error {
	_, err := s.Send(ctx, c)
	if err == nil && c.Amended != nil {
		s.reseatAfterChange(ctx, c.Case)
	}
	return err
}

// MayIssueSlip returns a refusal unless the user may print the slip with the applicant's tracking code. The code opens
// the whole application, so only the post that filed the case may; if that post is vacant, a post that handles the case
// and reads every field may. Officials cannot replace the code of a resident who filed online.
func (s *Service) MayIssueSlip(ctx context.Context, loaded Loaded) error {
	if !loaded.Proc.Public || loaded.Case.InitiatorRole == procedure.Resident || loaded.Case.Initiator == "" {
		return procedure.Conflictf("slip.none", "仅代居民登记的办件可生成查询单。")
	}

	_, may := loaded.applicantActor()
	if !may {
		var err error
		if may, err = s.canStandInForFiler(ctx, loaded); err != nil {
			return err
		}
	}

	if !may || loaded.isPartyToCase() {
		return procedure.Errorf(procedure.Forbidden, "slip.not_filer",
			"查询单由本办件的登记岗位打印；该岗位人员均无法打印时，由有权查看全部字段的办理岗位打印。")
	}
	return nil
}

// canStandInForFiler reports whether the session handles a case and reads its whole form, while nobody has
// the filer's rights.
func (s *Service) canStandInForFiler(ctx context.Context, loaded Loaded) (bool, error) {
	filer := procedure.Holder{Unit: loaded.Case.Unit, Role: loaded.Case.InitiatorRole}
	handles := slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		return loaded.holdsAssignedPost(t) && loaded.checkTaskRecusal(t) == nil
	})
	if !handles || filer.Role == "" || filer.Role == procedure.Service { // several posts have the rights of these
		return false, nil
	}

	hidden, err := loaded.HiddenFields()
	if err != nil || len(hidden) > 0 {
		return false, err
	}
	filing, err := s.Filed(ctx, loaded.Case.Number)
	if err != nil {
		return false, err
	}

	level := filer.Role.Level()
	if filing.KeptFrom != "" && (level == procedure.Community || level == procedure.Street) {
		filer.User = loaded.Case.Initiator // a complaint is hidden from the filer's colleagues
	}
	holders, err := s.holdersOn(ctx, filer, s.Clock.Today())
	return len(holders) == 0 || allDisabled(holders), err
}
