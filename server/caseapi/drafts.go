package caseapi

import (
	"context"
	"crypto/rand"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file has the handlers of drafts (草稿), which keep a form that its user has not submitted yet.

// listDrafts lists the caller's drafts, except those written in a post that the caller has left.
func (s *Service) listDrafts(ctx context.Context, _ *rest.None) (*rest.Reply[[]DraftView], error) {
	drafts, err := s.Reader.Drafts(ctx, access.From(ctx).User.ID)
	if err != nil {
		return nil, err
	}

	var readable []record.Draft
	for _, draft := range drafts {
		mayRead, err := s.Cases.MayReadDraft(ctx, draft)
		if err != nil {
			return nil, err
		}
		if mayRead {
			readable = append(readable, draft)
		}
	}

	return rest.ReplyOf(s.draftViews(ctx, readable))
}

// getDraft returns one of the caller's drafts.
func (s *Service) getDraft(ctx context.Context, request *rest.IDPath) (*rest.Reply[DraftView], error) {
	draft, err := s.findReadableDraft(ctx, request.ID)
	if err != nil {
		return nil, err
	}
	return s.replyWithDraft(ctx, draft)
}

// createDraft stores a new draft of an application. The form may be unfinished, so it is not checked.
func (s *Service) createDraft(ctx context.Context, request *rest.Body[NewDraft]) (*rest.Reply[DraftView], error) {
	typed := request.Body

	proc, found := s.Cases.Procedure(typed.Kind)
	if !found {
		return nil, cases.ErrNoProcedure
	}
	author := inDraftingPost(access.From(ctx), proc)

	if _, err := s.Cases.UsableFiles(ctx, typed.Files); err != nil {
		return nil, err
	}

	saved, err := s.Cases.Drafts.SaveDraft(ctx, record.Draft{
		ID:    rand.Text(),
		User:  author.User.ID,
		Unit:  author.Active.Unit,
		Kind:  typed.Kind,
		Title: typed.Title,
		Form:  typed.Form,
		Files: typed.Files,
		Saved: s.Clock.Now(),
	})
	if err != nil {
		return nil, err
	}

	return s.replyWithDraft(ctx, saved)
}

// inDraftingPost returns the user in the first post that may start the procedure or is an assistant's. A user without
// such a post stays in the active one.
func inDraftingPost(user *access.Principal, proc procedure.Procedure) *access.Principal {
	mayDraft := func(post record.Post) bool {
		return proc.CanBeStartedBy(post.Role) || post.Role == procedure.Assistant
	}
	return user.Prefer(mayDraft)
}

// saveDraft updates a draft. It refuses if the draft has changed since the client read it.
func (s *Service) saveDraft(ctx context.Context, request *rest.IDBody[DraftSave]) (*rest.Reply[DraftView], error) {
	typed := request.Body

	draft, err := s.findReadableDraft(ctx, request.ID)
	if err != nil {
		return nil, err
	}
	if draft.Version != typed.Version {
		return nil, s.errStaleDraft(draft)
	}
	if _, err := s.Cases.UsableFiles(ctx, typed.Files); err != nil {
		return nil, err
	}

	draft.Title = typed.Title
	draft.Form = typed.Form
	draft.Files = typed.Files
	draft.Saved = s.Clock.Now()
	saved, err := s.Cases.Drafts.SaveDraft(ctx, draft)
	if err != nil {
		return nil, err
	}

	return s.replyWithDraft(ctx, saved)
}

// errStaleDraft returns the conflict which says when the stored draft was changed elsewhere.
func (s *Service) errStaleDraft(stored record.Draft) error {
	changedAt := cases.ClockTime(stored.Saved, s.Clock.Now())
	return procedure.Conflictf("draft.stale",
		"该草稿已在其他页面修改（%s），本次未保存。请刷新后再修改，以免覆盖。", changedAt)
}

// deleteDraft deletes one of the caller's drafts, even one written in a post that the caller has left.
func (s *Service) deleteDraft(ctx context.Context, request *rest.IDPath) (*rest.Done, error) {
	userID := access.From(ctx).User.ID
	if _, err := s.Reader.Draft(ctx, userID, request.ID); err != nil {
		return nil, err
	}
	return &rest.Done{}, s.Cases.Drafts.DeleteDraft(ctx, userID, request.ID)
}

// findReadableDraft returns a draft of the session's user, unless the user has left the post in which it was written.
func (s *Service) findReadableDraft(ctx context.Context, id string) (record.Draft, error) {
	draft, err := s.Reader.Draft(ctx, access.From(ctx).User.ID, id)
	if err != nil {
		return record.Draft{}, err
	}

	mayRead, err := s.Cases.MayReadDraft(ctx, draft)
	if err != nil {
		return record.Draft{}, err
	}
	if !mayRead {
		return record.Draft{}, procedure.Errorf(procedure.NotFound, "draft.not_found",
			"该草稿是您在原岗位任职时填写的，您已离开该岗位，无法打开。")
	}

	return draft, nil
}

// replyWithDraft returns the view of one draft as a reply.
func (s *Service) replyWithDraft(ctx context.Context, draft record.Draft) (*rest.Reply[DraftView], error) {
	views, err := s.draftViews(ctx, []record.Draft{draft})
	if err != nil {
		return nil, err
	}
	return rest.Answer(views[0]), nil
}

// draftViews returns drafts without what their owner may not read. Each has its attachments, so that a reopened form
// can show the file names.
func (s *Service) draftViews(ctx context.Context, drafts []record.Draft) ([]DraftView, error) {
	fileIDs := slicex.FlatMap(drafts, func(draft record.Draft) []string { return draft.Files })
	attachments, err := s.Reader.Attachments(ctx, fileIDs)
	if err != nil {
		return nil, err
	}

	views := make([]DraftView, 0, len(drafts))
	for _, draft := range drafts {
		opened, err := s.Cases.OpenDraft(ctx, draft)
		if err != nil {
			return nil, err
		}
		views = append(views, DraftView{Draft: opened, Attachments: pickAttachments(attachments, opened.Files)})
	}

	return views, nil
}

// pickAttachments returns the attachments that have the given IDs, in the order of the IDs. It skips an unknown ID.
func pickAttachments(attachments []record.Attachment, ids []string) []record.Attachment {
	var picked []record.Attachment
	for _, id := range ids {
		hasID := func(attachment record.Attachment) bool { return attachment.ID == id }
		if index := slices.IndexFunc(attachments, hasID); index >= 0 {
			picked = append(picked, attachments[index])
		}
	}
	return picked
}
