package admin

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/staff"
	"gongzhi/server/rest"
)

// A custom post is a job title that a district defines. Its level is the kind of unit in which it is held, such as a
// street or a community. This file proposes levels for the custom posts that lack one, and stores those that the
// administrator confirms.

// LevelOrder is the body that confirms the proposed levels of custom posts.
type LevelOrder struct {
	Posts []string `json:"posts" minItems:"1" maxItems:"1000" doc:"the ids of custom posts that have proposed_levels"`
}

// proposeLevels sets the proposed levels of the posts that the administrator may change, and returns the staff data
// from which it has derived them. A level gives rights. So where the two-person rule applies (see approvals.go), it
// proposes none for a post that the administrator holds.
func (s *Service) proposeLevels(ctx context.Context, posts []CustomPostView) (staff.Known, error) {
	who := access.From(ctx)
	isOpen := func(c CustomPostView) bool { return c.MayChange && c.Level == "" }
	if !slices.ContainsFunc(posts, isOpen) {
		return staff.Known{}, nil
	}

	known, err := staff.LoadKnown(ctx, s.Reader, who.Area, s.Clock.Today())
	if err != nil {
		return known, err
	}

	separated, err := s.Access.DutiesSeparated(ctx, who.Area)
	for i, c := range posts {
		if isOpen(c) && (!s.holdsCustomPost(ctx, c.ID) || !separated) {
			posts[i].ProposedLevels = known.ProposeLevels(c.CustomPost)
		}
	}

	return known, err
}

// holdsCustomPost reports whether the caller has an appointment to a custom post that has not ended.
func (s *Service) holdsCustomPost(ctx context.Context, id string) bool {
	return slices.ContainsFunc(access.From(ctx).User.Posts, func(p record.Post) bool {
		return p.Custom == id && !p.Ended(s.Clock.Today())
	})
}

// requireMaySetLevel refuses a level for a post that the administrator holds, where duties are separated.
func (s *Service) requireMaySetLevel(ctx context.Context, c record.CustomPost) error {
	if !s.holdsCustomPost(ctx, c.ID) {
		return nil
	}
	separated, err := s.Access.DutiesSeparated(ctx, access.From(ctx).Area)
	if err != nil || !separated {
		return err
	}
	return procedure.Conflictf("custom_post.watched", "您本人担任「%s」，不得为其设置层级（设置后即有发起、审批权限）。"+
		"请由另一位系统管理员设置；或先免去您的任职，设置后重新任职并经他人复核。", c.Title)
}

// confirmLevels gives custom posts their proposed levels, all or none.
func (s *Service) confirmLevels(ctx context.Context, in *rest.Body[LevelOrder]) (*rest.Done, error) {
	posts, err := s.customPosts(ctx)
	if err != nil {
		return nil, err
	}

	known, err := s.proposeLevels(ctx, posts)
	if err != nil {
		return nil, err
	}

	change := record.Staffing{Ends: map[string]string{}}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(in.Body.Posts))) {
		i := slices.IndexFunc(posts, func(c CustomPostView) bool { return c.ID == id && len(c.ProposedLevels) > 0 })
		if i < 0 {
			return nil, procedure.Conflictf("custom_post.stale",
				"部分岗位已设置层级，或您无权确认。请刷新页面后重试。")
		}
		known.AddLevels(&change, posts[i].CustomPost, calendar.DateOf(s.Clock.Now()))
	}
	defer s.Cases.Reseater().StaffChanged(ctx)

	return &rest.Done{}, s.People.ApplyStaffing(ctx, change)
}
