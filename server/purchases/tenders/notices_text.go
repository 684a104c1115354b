package tenders

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/publicfiles"
	"gongzhi/internal/purchases"
	"gongzhi/internal/record"
)

// This file prepares the text of a purchase's public notices for display and printing. It turns paths into full URLs.

// blankOrigin is a blank to fill in by hand. It is printed if no public URL is configured.
const blankOrigin = "＿＿＿＿＿＿＿＿"

// PrintedOrigin returns the configured public URL for printed and copied texts, or a blank to fill in if there is none.
// The request's origin would be wrong, because officials often work on an internal address.
func (s *Service) PrintedOrigin() string {
	return cmp.Or(strings.TrimSuffix(s.PublicURL, "/"), blankOrigin)
}

// PrintedText returns the text of a notice with full addresses, for printing and copying.
func (s *Service) PrintedText(text string) string { return WithOrigin(text, s.PrintedOrigin()) }

// WithOrigin puts origin before each path of a purchase's public page in text, so that the path becomes a full URL.
func WithOrigin(text, origin string) string {
	return strings.ReplaceAll(text, " "+SuppliersPath+"/cg/", " "+origin+SuppliersPath+"/cg/")
}

// Label returns a notice's title, marked if it is replaced or void. If other notices share the title, it adds an
// ordinal, the duty's Part and the date.
func (p CaseNotices) Label(n record.Notice) string {
	same := slices.DeleteFunc(slices.Clone(p.Notices), func(o record.Notice) bool { return o.Title != n.Title })
	if len(same) < 2 {
		return n.Title + n.TitleMark()
	}
	about := fmt.Sprintf("第 %d 份", 1+slices.IndexFunc(same, func(o record.Notice) bool { return o.ID == n.ID }))
	if part := p.Duties[n.ID].Part; part != "" {
		about += "，" + part
	}
	day := calendar.DateOf(n.From)
	return fmt.Sprintf("%s（%s，%d年%d月%d日）", n.Title, about, day.Year, day.Month, day.Day) + n.TitleMark()
}

// loadEnclosedFiles returns the attachments that a notice has published.
func (s *Service) loadEnclosedFiles(ctx context.Context, duty purchases.NoticeDuty) ([]record.Attachment, error) {
	files, err := s.LoadAttachments(ctx, duty.Files)
	return slices.DeleteFunc(files, func(f record.Attachment) bool {
		return !strings.Contains(f.Name, duty.FileWord)
	}), err
}

// PublicFiles returns the files of a notice that anybody may download, and the notes on withdrawn ones.
func (s *Service) PublicFiles(
	ctx context.Context,
	duty purchases.NoticeDuty,
) ([]record.Attachment, []string, error) {
	files, err := s.loadEnclosedFiles(ctx, duty)
	if err != nil {
		return nil, nil, err
	}
	return publicfiles.NewFollower(s.Cases, s.Cases.Reader).ApplyWithdrawals(ctx, files)
}

// NoticeFilePath returns the public path of a file that a notice has published.
func NoticeFilePath(number string, f record.Attachment) string {
	return PublicPath(number) + "/notices/" + url.PathEscape(f.ID)
}

// noticeCopy returns a notice as it is pasted into the official platform, with the addresses of its public files.
func (s *Service) noticeCopy(ctx context.Context, n record.Notice, duty purchases.NoticeDuty) (string, error) {
	lines := []string{n.Title + n.TitleMark(), s.PrintedText(n.NotedText())}
	files, _, err := s.PublicFiles(ctx, duty)
	for _, f := range files {
		lines = append(lines, "附件："+f.Name+" "+s.PrintedOrigin()+NoticeFilePath(n.Case, f))
	}
	return strings.Join(append(lines, n.Signed, calendar.DateOf(n.From).Long()), "\n"), err
}

// ListPublications returns the documents of a case's current invitation, and the files of its notices.
func (s *Service) ListPublications(ctx context.Context, c record.Case) (all []cases.Publication, _ error) {
	tender, invites, err := s.LoadTender(ctx, c)
	if err != nil {
		return nil, err
	}
	if invites {
		files, err := s.LoadAttachments(ctx, tender.Last().Papers)
		if err != nil {
			return nil, err
		}
		all = append(all, cases.Publication{Files: files, IsRequired: true})
	}

	p, err := s.LoadNotices(ctx, c)
	if err != nil {
		return nil, err
	}
	for _, n := range p.Notices {
		files, err := s.loadEnclosedFiles(ctx, p.Duties[n.ID])
		if err != nil {
			return nil, err
		}
		all = append(all, cases.Publication{Files: files, IsRequired: !n.State.IsOver()})
	}
	return all, nil
}
