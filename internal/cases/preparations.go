package cases

import (
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// An assistant can draft (代拟) an application, or the answer to a task, for a superior in the same unit, who is
// called the signer. Such a draft is a preparation, and is stored outside the case. The signer reads it, may change
// it, and submits it through the ordinary route. The resulting command names both people.

// submittedRetention is how long an assistant's list shows a preparation after it was submitted.
const submittedRetention = 7 * 24 * time.Hour

// PreparationRef names the version of a preparation that the caller has read.
type PreparationRef struct {
	ID      string `json:"id" minLength:"1" maxLength:"80" doc:"the id of the assistant's preparation"`
	Version int64  `json:"version" minimum:"1" doc:"the version of the preparation that the caller has read"`
}

// PreparationView is a preparation with what its page needs.
type PreparationView struct {
	record.Preparation
	KindName    string              `json:"kind_name" doc:"the Chinese name of the procedure"`
	RoleName    string              `json:"role_name" doc:"the Chinese name of the post that is to submit it"`
	Own         bool                `json:"own" doc:"whether the session has written the preparation; otherwise it is the session's to submit"`
	Attachments []record.Attachment `json:"attachments" doc:"the files that the assistant has attached"`
}

// PreparationDesk is the part of the workbench about preparations.
type PreparationDesk struct {
	Items []PreparationView `json:"items" doc:"the preparations, without their contents"`
	Tasks []record.Task     `json:"tasks" doc:"the open tasks of the unit that the session can prepare and nobody has, at most 200"`
}

var errNoPreparation = procedure.Errorf(procedure.NotFound, "preparation.not_found",
	"未找到该代拟稿，可能已被撤回或退回。请返回工作台查看。")

var errPreparationChanged = procedure.Conflictf("preparation.stale",
	"该代拟稿已被修改或处理，请刷新页面，核对后办理。")

// unitPreparations returns the preparations (代拟稿) of the user's own and represented units, except those
// submitted over 7 days ago. A secretariat also gets the results that are entered for the district's other units.
func (s *Service) unitPreparations(ctx context.Context) ([]record.Preparation, error) {
	who := access.From(ctx)
	own := slicex.Map(who.AllPosts(), func(p record.Post) string { return p.Unit })
	units := slices.Concat(own, s.listUnitsOfSheets(who))

	all, err := s.Reader.Preparations(ctx, units, s.Clock.Now().Add(-submittedRetention))
	return slices.DeleteFunc(all, func(p record.Preparation) bool {
		return p.Sheet == nil && !slices.Contains(own, p.Unit)
	}), err
}

// canSubmitPreparation reports whether a principal can submit a preparation. A deputy can submit an answer,
// but files no case.
func canSubmitPreparation(who *access.Principal, p record.Preparation) bool {
	by, ok := who.ActorFor(procedure.Holder{Unit: p.Unit, Role: p.Role}, p.Kind)
	return ok && (p.Task != "" || by.For == "")
}

// readablePreparations returns the preparations that the user wrote in a post still held or as a present clerk of their
// case, and those that wait for the user to submit them.
func (s *Service) readablePreparations(ctx context.Context) ([]record.Preparation, error) {
	who := access.From(ctx)
	all, err := s.unitPreparations(ctx)
	if err != nil {
		return nil, err
	}

	var readable []record.Preparation
	for _, p := range all {
		isAuthor, err := s.isPresentAuthor(ctx, p)
		if err != nil {
			return nil, err
		}
		if isAuthor || (p.State == record.PreparationWaiting && canSubmitPreparation(who, p)) {
			readable = append(readable, p)
		}
	}
	return readable, nil
}

// isPresentAuthor reports whether the user has written p, and still has the right to draft it. The result of a meeting
// belongs to all who work in its secretariat.
func (s *Service) isPresentAuthor(ctx context.Context, p record.Preparation) (bool, error) {
	who := access.From(ctx)
	if p.Sheet != nil {
		return isOfSecretariat(who, p), nil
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

	clerks, err := s.Clerks(ctx, record.Case{Number: p.Case, Kind: p.Kind})
	return isActiveClerk(clerks, p.By), err
}

// findPreparation returns the preparation with an id, or errNoPreparation. It passes on err, the error of reading list.
func findPreparation(list []record.Preparation, err error, id string) (record.Preparation, error) {
	i := slices.IndexFunc(list, func(p record.Preparation) bool { return p.ID == id })
	if err == nil && i < 0 {
		err = errNoPreparation
	}
	if err != nil {
		return record.Preparation{}, err
	}
	return list[i], nil
}

func (s *Service) findReadablePreparation(ctx context.Context, id string) (record.Preparation, error) {
	list, err := s.readablePreparations(ctx)
	return findPreparation(list, err, id)
}

// isObsolete reports whether p is an unsubmitted answer whose task has ended, no longer exists, or has
// moved to another holder.
func (s *Service) isObsolete(ctx context.Context, p record.Preparation) (bool, error) {
	if p.Task == "" || p.State == record.PreparationSubmitted {
		return false, nil
	}
	t, err := s.Reader.Task(ctx, access.Everything, p.Task)
	if procedure.AsError(err) != nil {
		return true, nil
	}
	return !isStillFor(p, t), err
}

// isStillFor reports whether t, the task of p, is still open and with the post for which p was written.
func isStillFor(p record.Preparation, t record.Task) bool {
	return t.Unfinished() && t.Holder.IsSame(procedure.Holder{Unit: p.Unit, Role: p.Role})
}

// preparationView returns p for display, with its attachments and the names of its procedure and role.
func (s *Service) preparationView(ctx context.Context, p record.Preparation) (*PreparationView, error) {
	kind, _ := s.Procedure(p.Kind)
	if p.Task == "" {
		p.Content.Form = kind.Renewed(p.Content.Form)
	}

	files, err := s.LoadAttachments(ctx, p.Content.Files)
	return &PreparationView{
		Preparation: p,
		KindName:    kind.Name,
		RoleName:    p.Role.Title(),
		Own:         p.By == access.From(ctx).User.ID,
		Attachments: files,
	}, err
}

// Preparation returns a preparation that the user has written, or that waits for the user to submit it.
func (s *Service) Preparation(ctx context.Context, id string) (*PreparationView, error) {
	p, err := s.findReadablePreparation(ctx, id)
	if err != nil {
		return nil, err
	}

	if p.Case != "" && len(p.Content.Form) > 0 {
		loaded, err := s.LoadUnscoped(ctx, p.Case) // the right to read p does not depend on seeing its case
		if err != nil {
			return nil, err
		}
		loaded.Reading(ctx).NoteForm(p.Content.Form)
	}
	return s.preparationView(ctx, p)
}

// PreparationDesk lists the preparations that the user wrote or can submit, unless obsolete, and the tasks that the
// user can prepare. The results of a meeting are listed on its sheet instead.
func (s *Service) PreparationDesk(ctx context.Context) (*PreparationDesk, error) {
	list, err := s.readablePreparations(ctx)
	if err != nil {
		return nil, err
	}

	var desk PreparationDesk
	for _, p := range list {
		if gone, err := s.isObsolete(ctx, p); err != nil {
			return nil, err
		} else if gone || p.Sheet != nil {
			continue
		}
		p.Content = record.PreparedContent{}
		v, err := s.preparationView(ctx, p)
		if err != nil {
			return nil, err
		}
		desk.Items = append(desk.Items, *v)
	}

	desk.Tasks, err = s.preparableTasks(ctx)
	return &desk, err
}

// IsPreparationFile reports whether a file belongs to a preparation that the user may read.
func (s *Service) IsPreparationFile(ctx context.Context, id string) (bool, error) {
	list, err := s.readablePreparations(ctx)
	return slices.ContainsFunc(list, func(p record.Preparation) bool {
		return slices.Contains(p.Content.Files, id) || slices.Contains(p.Content.Papers, id)
	}), err
}

// WithdrawPreparation deletes a preparation. It refuses unless the user or the user's secretariat wrote it, and
// it has not been submitted.
func (s *Service) WithdrawPreparation(ctx context.Context, id string) error {
	p, err := s.findReadablePreparation(ctx, id)
	switch {
	case err != nil:
		return err
	case p.By != access.From(ctx).User.ID && !isOfSecretariat(access.From(ctx), p):
		return procedure.Errorf(procedure.Forbidden, "preparation.not_own", "仅代拟人可撤回。如不同意，请退回。")
	case p.State == record.PreparationSubmitted:
		return errSubmitted(p)
	}

	if p.Sheet != nil {
		if err := s.checkWithdrawingEntry(ctx, p); err != nil {
			return err
		}
	}
	return s.Drafts.DeletePreparation(ctx, id)
}

// errSubmitted returns the conflict which says that p has already been submitted, by whom and as which case.
func errSubmitted(p record.Preparation) error {
	return procedure.Conflictf("preparation.submitted", "该代拟稿已由%s签发，办件编号 %s。", p.Signer, p.Case)
}

// ReturnPreparation sends a waiting preparation back to its author. It refuses an empty reason, and a user who
// could not submit it.
func (s *Service) ReturnPreparation(ctx context.Context, id, reason string) error {
	who := access.From(ctx)
	p, err := s.findReadablePreparation(ctx, id)
	reason = strings.TrimSpace(reason)
	switch {
	case err != nil:
		return err
	case !canSubmitPreparation(who, p) || p.State != record.PreparationWaiting:
		return procedure.Errorf(procedure.Forbidden, "preparation.not_signer", "仅负责签发的%s可退回。",
			p.Role.Title())
	case reason == "":
		return procedure.Invalidf("opinion.required", "请填写修改要求。")
	}

	return s.returnToAuthor(ctx, p, reason)
}

// returnToAuthor stores p as sent back by the user.
func (s *Service) returnToAuthor(ctx context.Context, p record.Preparation, reason string) error {
	p.State = record.PreparationReturned
	p.Signer = access.From(ctx).User.Title()
	p.Reason = reason
	p.At = s.Clock.Now()
	_, err := s.Drafts.SavePreparation(ctx, p)
	return err
}

// saveForSigner stores p with the user as its author, as waiting for its signer (the post that will submit it). It also
// deletes the obsolete preparations of the user's units, so that their texts are not kept. The results of a meeting
// stay, because the sheet warns of them until the office withdraws them.
func (s *Service) saveForSigner(ctx context.Context, p record.Preparation) (*PreparationView, error) {
	all, err := s.unitPreparations(ctx)
	if err != nil {
		return nil, err
	}

	for _, old := range all {
		if old.Sheet != nil || old.ID == p.ID {
			continue
		}
		gone, err := s.isObsolete(ctx, old)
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

	return s.preparationView(ctx, p)
}

// setPreparer records p's author as a.Preparer, unless the author is a's own user.
func setPreparer(a *procedure.Actor, p record.Preparation) {
	if p.By != a.User {
		a.Preparer, a.PreparerName = p.By, p.ByName
	}
}

// markSubmitted marks a preparation as submitted and erases its content, which the case has now. A failure is only
// logged: the submission stands, and a second one is still refused.
func (s *Service) markSubmitted(ctx context.Context, p record.Preparation, number string) {
	p.State = record.PreparationSubmitted
	p.Case = number
	p.Content = record.PreparedContent{}
	p.Signer, p.At = access.From(ctx).User.Title(), s.Clock.Now()
	if _, err := s.Drafts.SavePreparation(context.WithoutCancel(ctx), p); err != nil {
		s.Logger.WarnContext(ctx, "preparation could not be marked as submitted", "case", number, "error", err)
	}
}
