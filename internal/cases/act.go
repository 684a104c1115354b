package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/record"
)

// This file carries out a user's action, such as answering or transferring a task. The action is validated, stored as
// a command, and then sent to the case's Temporal workflow, which the comments call the engine.

// Input is what a user entered with an action. It stays in the database and never passes through the engine.
type Input struct {
	Opinion         string
	lateReason      string // why an answer with an earlier day is typed late
	secondPerson    string // see record.Command
	Files           []string
	FormAttachments []procedure.Paper // attachments that are new in the form's fields
	Persons         []claims.PersonSeen
	Warnings        []procedure.Finding               // stored with the command
	EndedDoubts     []procedure.Finding               // see record.Command
	toldOfPayment   []procedure.Holder                // see record.Command
	NoticeTexts     map[string]procedure.NoticeRecord // the notice texts of a correction
	Opinions        map[int64]string                  // the opinions of a correction: see record.Command
	Fields          json.RawMessage
	form            json.RawMessage // as typed; stored only in a draft
	Assessed        bool            // fields is the whole form of a correction, which the user may not read
}

// Prepared is a validated action with the command to store for it.
type Prepared struct {
	Case    record.Case
	Task    *record.Task // nil for an action on the case
	action  Action
	Command procedure.Command
	Input   Input
	// Place holds the ids of the open tasks, and so changes when the case moves on: see Loaded.openTasksKey.
	Place     string
	twoPerson twoPersonStep
	clerks    *record.ClerkChange // the naming that goes with a transfer
	notes     procedure.Findings  // see ActionResult.Notes
}

// ActOnTask validates an action on the task id, stores it and sends it to the workflow. See attemptOnTask for its other
// effects.
func (s *Service) ActOnTask(
	ctx context.Context, call idempotency.Call, id string, action TaskAction,
) (*ActionResult, error) {
	return claims.WithClaims(ctx, s.Reader, func(ctx context.Context) (*ActionResult, error) {
		return s.attemptOnTask(ctx, call, id, action)
	})
}

// attemptOnTask validates an action on a task, checks the two-person rule, and stores and sends the command. A refusal
// may save the input as a draft. Success marks the assistant's preparation as submitted and, for an answer with a form,
// deletes the user's draft.
func (s *Service) attemptOnTask(
	ctx context.Context, call idempotency.Call, id string, action TaskAction,
) (*ActionResult, error) {
	prepared, err := s.PrepareOnTask(ctx, id, action)
	if err = cmp.Or(err, prepared.requireReview()); err != nil {
		return s.RefuseOrReplay(ctx, call, prepared, err)
	}

	shared, err := s.Access.CheckStep(ctx, prepared.twoPerson.step, prepared.twoPerson.earlier...)
	if err != nil {
		return s.RefuseOrReplay(ctx, call, prepared, err)
	}

	var byAssistant record.Preparation
	if action.Preparation != nil {
		byAssistant, err = s.creditPreparer(ctx, &prepared.Command, *action.Preparation)
		if err != nil {
			return s.RefuseOrReplay(ctx, call, prepared, err)
		}
	}

	// A repeated transfer must not renew a naming that has been ended since.
	if prepared.clerks != nil {
		if result, err := s.ReplayStoredCommand(ctx, call); result != nil || err != nil {
			return result, err
		}
	}

	if action.Seen > 0 {
		if prepared.Input.Files, err = s.copyUploads(ctx, prepared.Input.Files); err != nil {
			return nil, err
		}
	}

	stored, err := s.storeWithInput(ctx, call, prepared.Case, prepared.Task, prepared.Command, prepared.Input)
	if err != nil {
		return nil, err
	}
	result, err := s.deliverWith(ctx, *stored, prepared.Task, prepared.clerks)
	if err != nil {
		return nil, err
	}
	result.Notes = prepared.notes

	if action.Preparation != nil {
		s.Preparations().MarkSubmitted(ctx, byAssistant, prepared.Case.Number)
	}
	isAnswerWithForm := prepared.Command.Action == procedure.ActAnswer && len(prepared.Input.form) > 0
	if result.State == record.CommandDone && isAnswerWithForm {
		s.dropDraft(ctx, record.OpinionDraftID(access.From(ctx).User.ID, prepared.Task.ID))
	}

	// Mark the step even if the client has disconnected.
	return result, s.Access.MarkStep(context.WithoutCancel(ctx), prepared.twoPerson.step, shared)
}

// ActOnCase checks an action on the whole case, stores it and sends it to the workflow.
func (s *Service) ActOnCase(
	ctx context.Context, call idempotency.Call, number string, action CaseAction,
) (*ActionResult, error) {
	if action.Action == procedure.ActUrge {
		return s.urgeCase(ctx, call, number, action)
	}

	prepared, err := s.PrepareOnCase(ctx, number, action)
	if err = cmp.Or(err, prepared.requireReview()); err != nil {
		return s.RefuseOrReplay(ctx, call, prepared, err)
	}

	return s.StoreAndDeliver(ctx, call, prepared.Case, nil, prepared.Command, prepared.Input)
}

// ValidateInput refuses an action without its required opinion or file, and files that are unusable or belong to
// another case.
func (s *Service) ValidateInput(ctx context.Context, action Action, entered Input, number string) error {
	if missing := listMissingInput(action, entered); len(missing) > 0 {
		return &procedure.Error{
			Kind:    procedure.Invalid,
			Code:    missing[0].Code,
			Message: missing[0].Message,
			Fields:  missing,
		}
	}

	files, err := s.UsableFilesInCase(ctx, entered.Files, number)
	if err != nil {
		return err
	}
	for _, file := range files {
		if file.Case != "" && file.Case != number {
			return procedure.Invalidf("attachment.used", "文件「%s」已用于另一个办件，请重新上传。", file.Name)
		}
	}
	return nil
}

// listMissingInput returns what an action requires and the user has not entered: an opinion, a file, or both.
func listMissingInput(action Action, entered Input) []procedure.FieldError {
	var missing []procedure.FieldError
	if action.Needs.Opinion && strings.TrimSpace(entered.Opinion) == "" {
		missing = append(missing, procedure.FieldError{
			Path:    "opinion",
			Code:    "opinion.required",
			Message: "「" + action.Label + "」必须填写意见。",
		})
	}

	if action.Needs.Attachment && len(entered.Files)+len(entered.FormAttachments) == 0 {
		missing = append(missing, procedure.FieldError{
			Path:    "files",
			Code:    "attachment.required",
			Message: "「" + action.Label + "」必须附上至少一个文件。",
		})
	}

	return missing
}
