package caseapi

import (
	"context"
	"crypto/rand"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
	"gongzhi/server/rest"
)

// listDrafts lists the caller's drafts, except those written in a post that the caller has left.
func (s *Service) listDrafts(ctx context.Context, _ *rest.None) (*rest.Reply[[]DraftView], error) {
	drafts, err := s.Reader.Drafts(ctx, access.From(ctx).User.ID)
	if err != nil {
		return nil, err
	}

	var readable []record.Draft
	for _, d := range drafts {
		may, err := s.Cases.MayReadDraft(ctx, d)
		if err != nil {
			return nil, err
		}
		if may {
			readable = append(readable, d)
		}
	}

	return rest.ReplyOf(s.draftViews(ctx, readable))
}

// findReadableDraft returns a draft of the session's user, unless the user has left the post in which it was written.
func (s *Service) findReadableDraft(ctx context.Context, id string) (record.Draft, error) {
	d, err := s.Reader.Draft(ctx, access.From(ctx).User.ID, id)
	if err != nil {
		return d, err
	}
	may, err := s.Cases.MayReadDraft(ctx, d)
	if err == nil && !may {
		err = procedure.Errorf(procedure.NotFound, "draft.not_found",
			"这份草稿是您在原来的岗位上写的，离开岗位以后不能再打开。")
	}
	return d, err
}

func (s *Service) getDraft(ctx context.Context, in *rest.IDPath) (*rest.Reply[DraftView], error) {
	d, err := s.findReadableDraft(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	return s.draftView(ctx, d)
}

func (s *Service) draftView(ctx context.Context, d record.Draft) (*rest.Reply[DraftView], error) {
	views, err := s.draftViews(ctx, []record.Draft{d})
	if err != nil {
		return nil, err
	}
	return rest.Answer(views[0]), nil
}

// draftViews returns drafts with their attachments, so that a reopened form can show the file names.
func (s *Service) draftViews(ctx context.Context, drafts []record.Draft) ([]DraftView, error) {
	ids := slicex.FlatMap(drafts, func(d record.Draft) []string { return d.Files })
	files, err := s.Reader.Attachments(ctx, ids)
	views := make([]DraftView, 0, len(drafts))
	for _, d := range drafts {
		d, err := s.Cases.RedactDraft(ctx, d)
		if err != nil {
			return nil, err
		}
		v := DraftView{Draft: d}
		for _, id := range d.Files {
			if i := slices.IndexFunc(files, func(a record.Attachment) bool { return a.ID == id }); i >= 0 {
				v.Attachments = append(v.Attachments, files[i])
			}
		}
		views = append(views, v)
	}

	return views, err
}

func (s *Service) createDraft(ctx context.Context, in *rest.Body[NewDraft]) (*rest.Reply[DraftView], error) {
	who := access.From(ctx)
	p, ok := s.Cases.Procedure(in.Body.Kind)
	if !ok {
		return nil, cases.ErrNoProcedure
	}

	who = who.Prefer(func(post record.Post) bool {
		return p.CanBeStartedBy(post.Role) || post.Role == procedure.Assistant
	})
	if _, err := s.Cases.UsableFiles(ctx, in.Body.Files); err != nil {
		return nil, err
	}

	d, err := s.Cases.Drafts.SaveDraft(ctx, record.Draft{
		ID:    rand.Text(),
		User:  who.User.ID,
		Unit:  who.Active.Unit,
		Kind:  in.Body.Kind,
		Title: in.Body.Title,
		Form:  in.Body.Form,
		Files: in.Body.Files,
		Saved: s.Clock.Now(),
	})
	if err != nil {
		return nil, err
	}

	return s.draftView(ctx, d)
}

// saveDraft updates a draft. It refuses if the draft has changed since the client read it.
func (s *Service) saveDraft(ctx context.Context, in *rest.IDBody[DraftSave]) (*rest.Reply[DraftView], error) {
	d, err := s.findReadableDraft(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if d.Version != in.Body.Version {
		return nil, procedure.Conflictf("draft.stale",
			"这份草稿已在别处修改过（%s），本次未保存。请刷新后再改，以免覆盖。",
			cases.ClockTime(d.Saved, s.Clock.Now()))
	}
	if _, err := s.Cases.UsableFiles(ctx, in.Body.Files); err != nil {
		return nil, err
	}

	d.Title = in.Body.Title
	d.Form = in.Body.Form
	d.Files = in.Body.Files
	d.Saved = s.Clock.Now()
	if d, err = s.Cases.Drafts.SaveDraft(ctx, d); err != nil {
		return nil, err
	}

	return s.draftView(ctx, d)
}

func (s *Service) deleteDraft(ctx context.Context, in *rest.IDPath) (*rest.Done, error) {
	who := access.From(ctx)
	if _, err := s.Reader.Draft(ctx, who.User.ID, in.ID); err != nil {
		return nil, err
	}
	return &rest.Done{}, s.Cases.Drafts.DeleteDraft(ctx, who.User.ID, in.ID)
}
