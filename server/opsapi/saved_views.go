package opsapi

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/server/rest"
)

func (s *Service) listViews(ctx context.Context, in *viewsInput) (*rest.Reply[[]ops.View], error) {
	return rest.ReplyOf(s.Views.Views(ctx, access.From(ctx).User.ID, in.Page))
}

// getView returns any user's saved view by its id. A view is only a filter; the data behind it is read with the
// reader's own rights.
func (s *Service) getView(ctx context.Context, in *ViewPath) (*rest.Reply[ops.View], error) {
	return rest.ReplyOf(s.Views.View(ctx, in.ID))
}

func (s *Service) saveView(ctx context.Context, in *viewInput) (*rest.Reply[ops.View], error) {
	who := access.From(ctx)
	return rest.ReplyOf(s.Views.SaveView(ctx, ops.View{
		ID:       in.ID,
		User:     who.User.ID,
		UserName: who.User.Title(),
		Page:     in.Body.Page,
		Name:     in.Body.Name,
		Query:    in.Body.Query,
		Saved:    s.Clock.Now(),
	}))
}

func (s *Service) deleteView(ctx context.Context, in *ViewPath) (*rest.Done, error) {
	return &rest.Done{}, s.Views.DeleteView(ctx, access.From(ctx).User.ID, in.ID)
}
