package caseapi

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// listNotices lists the notices that are public, and those of the cases that the session sees.
func (s *Service) listNotices(
	ctx context.Context, in *noticesInput,
) (*rest.Reply[record.Page[cases.NoticeView]], error) {
	filter := record.NoticeFilter{
		Kind:     in.Kind,
		District: in.District,
		Text:     in.Text,
		Open:     in.Open,
		Today:    s.Clock.Today(),
		After:    in.After,
		Limit:    in.Limit,
		Scope:    access.From(ctx).Scope,
	}
	page, err := s.readNotices(ctx, filter)
	for err == nil && len(page.Items) == 0 && page.Next != "" { // clients take an empty page for the end
		filter.After = page.Next
		page, err = s.readNotices(ctx, filter)
	}
	if err != nil {
		return nil, err
	}

	views, err := s.Cases.NoticeViews(ctx, page.Items)
	return rest.Answer(record.Page[cases.NoticeView]{Items: views, Next: page.Next}), err
}

// readNotices returns a page of marked notices. The store does not know their state, so the page may be short.
func (s *Service) readNotices(ctx context.Context, filter record.NoticeFilter) (record.Page[record.Notice], error) {
	page, err := s.Reader.Notices(ctx, filter)
	if err != nil {
		return page, err
	}

	page.Items = s.Cases.DropConcealedHits(ctx, page.Items, filter.Text)
	err = s.Cases.NoticeStates().Mark(ctx, page.Items)
	if filter.Open {
		page.Items = slices.DeleteFunc(page.Items, func(n record.Notice) bool { return !n.Open(filter.Today) })
	}
	return page, err
}

// getNotice returns a notice with its public link. Once its display period is over, only users who see its
// case may read it.
func (s *Service) getNotice(ctx context.Context, in *rest.IDPath) (*rest.Reply[cases.NoticeView], error) {
	n, err := s.Reader.Notice(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	readable, err := s.Reader.MayReadNotice(ctx, access.From(ctx).Scope, in.ID, s.Clock.Today())
	if err != nil {
		return nil, err
	}
	if !readable {
		return nil, procedure.Errorf(procedure.NotFound, "notice.not_found",
			"该公示已结束，仅有权查看本办件的人员可查阅。")
	}

	one := []record.Notice{n}
	if err := s.Cases.NoticeStates().Mark(ctx, one); err != nil {
		return nil, err
	}
	views, err := s.Cases.NoticeViews(ctx, one)
	if err != nil {
		return nil, err
	}
	if views[0].PublicPage != "" {
		views[0].PublicLink = s.Proxies.Origin(ctx, s.PublicURL) + views[0].PublicPage
	}

	return rest.Answer(views[0]), nil
}

// downloadNotice returns a notice as a Word file, which counts as a paper of its case. The user need not see that
// case, so the audit entry has the notice's title and district.
func (s *Service) downloadNotice(ctx context.Context, in *rest.IDPath) (*rest.Stream, error) {
	reply, err := s.getNotice(ctx, in)
	if err != nil {
		return nil, err
	}

	n := reply.Body.Notice
	if n.Case != "" {
		cases.NotePaper(ctx, record.Case{Number: n.Case, Title: n.Title, Unit: n.District})
	}
	return streamWord(s.Cases.Printing().FillNotice(ctx, n, reply.Body.PublicLink))
}

// previewNotice returns a notice as an HTML page for printing. The notice's own page shows it, so it is not recorded.
func (s *Service) previewNotice(ctx context.Context, in *rest.IDPath) (*rest.Stream, error) {
	reply, err := s.getNotice(ctx, in)
	if err != nil {
		return nil, err
	}
	return streamHTML(s.Cases.Printing().FillNotice(ctx, reply.Body.Notice, reply.Body.PublicLink))
}
