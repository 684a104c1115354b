package caseapi

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/internal/document"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// listNotices lists the published notices. A notice is public, so every official may read every one, even without
// access to its case.
func (s *Service) listNotices(ctx context.Context, in *noticesInput) (*rest.Reply[record.Page[cases.NoticeView]], error) {
	page, err := s.Reader.Notices(ctx, record.NoticeFilter{
		Kind: in.Kind, District: in.District, Text: in.Text, Open: in.Open, Today: s.Clock.Today(), After: in.After, Limit: in.Limit,
	})
	if err != nil {
		return nil, err
	}
	views, err := s.Cases.NoticeViews(ctx, page.Items)
	return rest.Answer(record.Page[cases.NoticeView]{Items: views, Next: page.Next}), err
}

func (s *Service) getNotice(ctx context.Context, in *rest.IDPath) (*rest.Reply[cases.NoticeView], error) {
	n, err := s.Reader.Notice(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if n, err = s.Cases.MarkedNotice(ctx, n); err != nil {
		return nil, err
	}
	views, err := s.Cases.NoticeViews(ctx, []record.Notice{n})
	if err != nil {
		return nil, err
	}
	if views[0].PublicPage != "" {
		views[0].PublicLink = s.Proxies.Origin(ctx, s.PublicURL) + views[0].PublicPage
	}
	return rest.Answer(views[0]), nil
}

func (s *Service) fillNotice(ctx context.Context, in *rest.IDPath) (*document.File, error) {
	n, err := s.getNotice(ctx, in)
	if err != nil {
		return nil, err
	}
	return s.Cases.FillNotice(ctx, n.Body.Notice, n.Body.PublicLink)
}

func (s *Service) noticeFile(ctx context.Context, in *rest.IDPath) (*rest.Stream, error) {
	return asWord(s.fillNotice(ctx, in))
}

func (s *Service) noticePage(ctx context.Context, in *rest.IDPath) (*rest.Stream, error) {
	return asPage(s.fillNotice(ctx, in))
}
