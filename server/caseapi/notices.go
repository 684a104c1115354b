package caseapi

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/noticedoc"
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
	views, err := s.Cases.NoticeViews(ctx, []record.Notice{n})
	if err != nil {
		return nil, err
	}
	if views[0].PublicPage != "" {
		views[0].PublicLink = s.Proxies.Origin(ctx, s.PublicURL) + views[0].PublicPage
	}
	return rest.Answer(views[0]), nil
}

// noticeFile returns a notice as an editable document.
func (s *Service) noticeFile(ctx context.Context, in *rest.IDPath) (*rest.Stream, error) {
	n, err := s.Reader.Notice(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	views, err := s.Cases.NoticeViews(ctx, []record.Notice{n})
	if err != nil {
		return nil, err
	}
	content, err := noticedoc.Docx(noticedoc.Sheet{Series: n.Series, No: n.No, Title: cmp.Or(n.Subject, n.Title), Body: views[0].Body,
		Signed: cmp.Or(n.Signed, views[0].DistrictName), Day: paperDay(n.From)})
	return rest.File(n.Title+".docx", rest.DOCX, content), err
}

// paperDay is a day as official papers write it: without the day of the week.
func paperDay(t time.Time) string {
	d := calendar.DateOf(t)
	return fmt.Sprintf("%d年%d月%d日", d.Year, d.Month, d.Day)
}
