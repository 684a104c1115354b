// Package preparations keeps the drafts (代拟稿) that an assistant writes for a superior in the same unit, who is called
// the signer: an application, the answer to a task, or the result of a meeting. It decides who may read a preparation,
// and sends it back and forth between the two. The case service checks its content, and submits it.
//
// Begin with [Service.SaveForSigner] and [Service.Readable].
package preparations

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/duties"
	"gongzhi/internal/clock"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Service stores and finds preparations.
type Service struct {
	Access *access.Directory
	Cases  Cases
	Reader Reader
	Lists  Lists
	Drafts Drafts
	Duties duties.Service
	// Secretaries are the roles that enter the results of meetings.
	Secretaries []procedure.Role
	Clock       clock.Clock
	Logger      *slog.Logger
}

// Cases is what the package needs of the case service.
type Cases interface {
	Clerks(ctx context.Context, c record.Case) ([]record.Clerk, error)
	LoadAttachments(ctx context.Context, ids []string) ([]record.Attachment, error)
	Procedure(kind procedure.Kind) (procedure.Procedure, bool)
}

// Reader reads preparations and their tasks.
type Reader interface {
	Preparations(ctx context.Context, units []string, since time.Time) ([]record.Preparation, error)
	Task(ctx context.Context, scope record.Scope, id string) (record.Task, error)
}

// Lists finds the preparations that wait for their signers.
type Lists interface {
	WaitingPreparations(ctx context.Context, units []string) ([]record.Preparation, error)
}

// Drafts stores preparations.
type Drafts interface {
	SavePreparation(ctx context.Context, p record.Preparation) (record.Preparation, error)
	DeletePreparation(ctx context.Context, id string) error
}

// submittedRetention is how long an assistant's list shows a preparation after it was submitted.
const submittedRetention = 7 * 24 * time.Hour

// PreparationView is a preparation with what its page needs.
type PreparationView struct {
	record.Preparation
	KindName    string              `json:"kind_name" doc:"the Chinese name of the procedure"`
	RoleName    string              `json:"role_name" doc:"the Chinese name of the post that is to submit it"`
	Own         bool                `json:"own" doc:"whether the session has written the preparation; otherwise it is the session's to submit"`
	Attachments []record.Attachment `json:"attachments" doc:"the files that the assistant has attached"`
}

// ErrNotFound is the refusal for a preparation that the user does not get.
var ErrNotFound = procedure.Errorf(procedure.NotFound, "preparation.not_found",
	"未找到该代拟稿，可能已被撤回或退回。请返回工作台查看。")

// ErrChanged refuses to act on a preparation that has changed since it was read.
var ErrChanged = procedure.Conflictf("preparation.stale",
	"该代拟稿已被修改或处理，请刷新页面，核对后办理。")

// TakenError refuses to replace p, which somebody else has written.
func TakenError(p record.Preparation) *procedure.Error {
	return procedure.Conflictf("preparation.taken", "%s已代拟本待办，待%s签发。", p.ByName, p.Role.Title())
}

// IDOfTask returns the id of a task's preparation. A task has at most one.
func IDOfTask(task string) string { return idempotency.SubKey("preparation", task) }

// OfUnits returns the preparations (代拟稿) of the user's own and represented units, except those
// submitted over 7 days ago. A secretariat also gets the results that are entered for the district's other units.
func (s Service) OfUnits(ctx context.Context) ([]record.Preparation, error) {
	who := access.From(ctx)
	own := slicex.Map(who.AllPosts(), func(p record.Post) string { return p.Unit })
	units := slices.Concat(own, s.ListUnitsOfAgendas(who))

	all, err := s.Reader.Preparations(ctx, units, s.Clock.Now().Add(-submittedRetention))
	return slices.DeleteFunc(all, func(p record.Preparation) bool {
		return p.Sheet == nil && !slices.Contains(own, p.Unit)
	}), err
}

// CanSubmit reports whether a principal can submit a preparation. A deputy can submit an answer,
// but files no case.
func CanSubmit(who *access.Principal, p record.Preparation) bool {
	by, ok := who.ActorFor(procedure.Holder{Unit: p.Unit, Role: p.Role}, p.Kind)
	return ok && (p.Task != "" || by.For == "")
}

// Readable returns the preparations that the user wrote in a post still held or as a present clerk of their
// case, and those that wait for the user to submit them.
func (s Service) Readable(ctx context.Context) ([]record.Preparation, error) {
	who := access.From(ctx)
	all, err := s.OfUnits(ctx)
	if err != nil {
		return nil, err
	}

	var readable []record.Preparation
	for _, p := range all {
		isAuthor, err := s.isPresentAuthor(ctx, p)
		if err != nil {
			return nil, err
		}
		if isAuthor || (p.State == record.PreparationWaiting && CanSubmit(who, p)) {
			readable = append(readable, p)
		}
	}
	return readable, nil
}

// isPresentAuthor reports whether the user has written p, and still has the right to draft it. The result of a meeting
// belongs to all who work in its secretariat.
func (s Service) isPresentAuthor(ctx context.Context, p record.Preparation) (bool, error) {
	who := access.From(ctx)
	if p.Sheet != nil {
		return IsOfSecretariat(who, p), nil
	}
	if p.By != who.User.ID {
		return false, nil
	}
	if who.Tenure().Holds(p.Unit, func(r procedure.Role) bool { return r == procedure.Assistant || r == p.Role }) {
		return true, nil
	}
	if p.Task == "" {
		return false, nil
	}

	clerks, err := s.Cases.Clerks(ctx, record.Case{Number: p.Case, Kind: p.Kind})
	return slices.ContainsFunc(clerks, func(c record.Clerk) bool { return c.User == p.By && c.Active }), err
}

// Find returns the preparation with an id, or ErrNotFound. It passes on err, the error of reading list.
func Find(list []record.Preparation, err error, id string) (record.Preparation, error) {
	i := slices.IndexFunc(list, func(p record.Preparation) bool { return p.ID == id })
	if err == nil && i < 0 {
		err = ErrNotFound
	}
	if err != nil {
		return record.Preparation{}, err
	}
	return list[i], nil
}

// FindReadable returns the preparation with an id if the user may read it, and otherwise ErrNotFound.
func (s Service) FindReadable(ctx context.Context, id string) (record.Preparation, error) {
	list, err := s.Readable(ctx)
	return Find(list, err, id)
}

// IsObsolete reports whether p is an unsubmitted answer whose task has ended, no longer exists, or has
// moved to another holder.
func (s Service) IsObsolete(ctx context.Context, p record.Preparation) (bool, error) {
	if p.Task == "" || p.State == record.PreparationSubmitted {
		return false, nil
	}
	t, err := s.Reader.Task(ctx, access.Everything, p.Task)
	if procedure.AsError(err) != nil {
		return true, nil
	}
	return !IsStillFor(p, t), err
}

// IsStillFor reports whether t, the task of p, is still open and with the post for which p was written.
func IsStillFor(p record.Preparation, t record.Task) bool {
	return t.Unfinished() && t.Holder.IsSame(procedure.Holder{Unit: p.Unit, Role: p.Role})
}

// View returns p for display, with its attachments and the names of its procedure and role.
func (s Service) View(ctx context.Context, p record.Preparation) (*PreparationView, error) {
	kind, _ := s.Cases.Procedure(p.Kind)
	if p.Task == "" {
		p.Content.Form = kind.Renewed(p.Content.Form)
	}

	files, err := s.Cases.LoadAttachments(ctx, p.Content.Files)
	return &PreparationView{
		Preparation: p,
		KindName:    kind.Name,
		RoleName:    p.Role.Title(),
		Own:         p.By == access.From(ctx).User.ID,
		Attachments: files,
	}, err
}

// HasFile reports whether a file belongs to a preparation that the user may read.
func (s Service) HasFile(ctx context.Context, id string) (bool, error) {
	list, err := s.Readable(ctx)
	return slices.ContainsFunc(list, func(p record.Preparation) bool {
		return slices.Contains(p.Content.Files, id) || slices.Contains(p.Content.Papers, id)
	}), err
}

// SubmittedError returns the conflict which says that p has already been submitted, by whom and as which case.
func SubmittedError(p record.Preparation) error {
	return procedure.Conflictf("preparation.submitted", "该代拟稿已由%s签发，办件编号 %s。", p.Signer, p.Case)
}

// Return sends a waiting preparation back to its author. It refuses an empty reason, and a user who
// could not submit it.
func (s Service) Return(ctx context.Context, id, reason string) error {
	who := access.From(ctx)
	p, err := s.FindReadable(ctx, id)
	reason = strings.TrimSpace(reason)
	switch {
	case err != nil:
		return err
	case !CanSubmit(who, p) || p.State != record.PreparationWaiting:
		return procedure.Errorf(procedure.Forbidden, "preparation.not_signer", "仅负责签发的%s可退回。",
			p.Role.Title())
	case reason == "":
		return procedure.Invalidf("opinion.required", "请填写修改要求。")
	}

	return s.ReturnToAuthor(ctx, p, reason)
}

// ReturnToAuthor stores p as sent back by the user.
func (s Service) ReturnToAuthor(ctx context.Context, p record.Preparation, reason string) error {
	p.State = record.PreparationReturned
	p.Signer = access.From(ctx).User.Title()
	p.Reason = reason
	p.At = s.Clock.Now()
	_, err := s.Drafts.SavePreparation(ctx, p)
	return err
}

// SaveForSigner stores p with the user as its author, as waiting for its signer (the post that will submit it). It also
// deletes the obsolete preparations of the user's units, so that their texts are not kept. The results of a meeting
// stay, because the agenda warns of them until the office withdraws them.
func (s Service) SaveForSigner(ctx context.Context, p record.Preparation) (*PreparationView, error) {
	all, err := s.OfUnits(ctx)
	if err != nil {
		return nil, err
	}

	for _, old := range all {
		if old.Sheet != nil || old.ID == p.ID {
			continue
		}
		gone, err := s.IsObsolete(ctx, old)
		if gone && err == nil {
			err = s.Drafts.DeletePreparation(ctx, old.ID)
		}
		if err != nil {
			return nil, err
		}
	}

	who := access.From(ctx)
	p.State = record.PreparationWaiting
	p.By = who.User.ID
	p.ByName = who.Actor().Name
	p.At = s.Clock.Now()
	if p, err = s.Drafts.SavePreparation(ctx, p); err != nil {
		return nil, err
	}

	return s.View(ctx, p)
}

// MarkSubmitted marks a preparation as submitted and erases its content, which the case has now. A failure is only
// logged: the submission stands, and a second one is still refused.
func (s Service) MarkSubmitted(ctx context.Context, p record.Preparation, number string) {
	p.State = record.PreparationSubmitted
	p.Case = number
	p.Content = record.PreparedContent{}
	p.Signer, p.At = access.From(ctx).User.Title(), s.Clock.Now()
	if _, err := s.Drafts.SavePreparation(context.WithoutCancel(ctx), p); err != nil {
		s.Logger.WarnContext(ctx, "preparation could not be marked as submitted", "case", number, "error", err)
	}
}
