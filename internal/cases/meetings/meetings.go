// Package meetings runs the agenda of a meeting that decides many cases at once. Its secretariat enters the result of
// each case, and its convenor confirms that, which answers the case's task.
//
// Begin with [Service.EnterResult] and [Service.ConfirmResult]. [Service.ReadForAgenda] shows a case to both.
package meetings

import (
	"context"
	"encoding/json"
	"log/slog"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// Service reads, enters and confirms the results of meetings.
type Service struct {
	Cases        Cases
	Forms        Forms
	Preparations preparations.Service
	Logger       *slog.Logger
}

// Forms reads the form of a case.
type Forms interface {
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
}

// Cases is what the package needs of the case service.
type Cases interface {
	Load(ctx context.Context, number string) (cases.Loaded, error)
	LoadTask(ctx context.Context, id string) (cases.Loaded, record.Task, error)
	LoadWithoutDeadlines(ctx context.Context, number string) (cases.Loaded, error)
	Detail(ctx context.Context, number string, current bool) (*cases.CaseDetail, error)
	LoadMeetingBrief(ctx context.Context, loaded cases.Loaded, d *cases.CaseDetail) (hook.Brief, error)

	CopyAttachments(ctx context.Context, ids []string) ([]string, error)
	LoadAttachments(ctx context.Context, ids []string) ([]record.Attachment, error)
	UsableFiles(ctx context.Context, ids []string) ([]record.Attachment, error)
	UsableFilesInCase(ctx context.Context, ids []string, number string) ([]record.Attachment, error)

	CheckEntry(
		ctx context.Context, loaded cases.Loaded, task record.Task, entered record.PreparedContent,
	) (procedure.Findings, error)
	CheckResultAhead(
		ctx context.Context, loaded cases.Loaded, day calendar.Date, in record.PreparedContent,
	) (json.RawMessage, error)
	EntryAction(ctx context.Context, task record.Task, entered record.PreparedContent) (cases.TaskAction, error)

	ActOnTask(ctx context.Context, call idempotency.Call, task string, a cases.TaskAction) (*cases.ActionResult, error)
	CloseReviewForResult(
		ctx context.Context, call idempotency.Call, loaded cases.Loaded, by procedure.Actor,
	) (cases.Loaded, error)
	DeferCase(
		ctx context.Context, call idempotency.Call, loaded cases.Loaded, by procedure.Actor, day calendar.Date,
		reason string,
	) error
	ReplayStoredCommand(ctx context.Context, call idempotency.Call) (*cases.ActionResult, error)
}
