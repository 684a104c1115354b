package suppliers

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/gin-gonic/gin"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/purchases/tenders"
)

// publicNotice is a notice as anybody sees it.
type publicNotice struct {
	Title, Label, Text, Signed, Day string
	ID, Note                        string
	Successors                      []record.NoticeSuccessor
	EndsContract, Cancels           bool
	Refund                          calendar.Date // the last day to refund the deposits
	Files                           []publicFile
	Withdrawals                     []string
	Placed                          *publicPlacement
}

type publicFile struct{ Name, Path string }

type publicPlacement struct{ Medium, Where, Link, Day string }

// publicNotices returns the notices of a case, the newest first.
func (s *Service) publicNotices(
	ctx context.Context,
	v supplierVisit,
	number string,
) (all []publicNotice, err error) {
	c, err := s.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return nil, err
	}

	p, err := s.Tenders.LoadNotices(ctx, c)
	if err != nil {
		return nil, err
	}

	origin := s.Proxies.OriginOf(v.Request, s.PublicURL)
	for _, n := range slices.Backward(p.Notices) {
		view := publicNotice{
			Title:        n.Title,
			Label:        p.Label(n),
			Text:         tenders.WithOrigin(n.Text, origin),
			ID:           n.ID,
			Note:         n.StateNote,
			Successors:   n.Successors,
			Signed:       n.Signed,
			Day:          cmp.Or(p.Duties[n.ID].FirstOn, calendar.DateOf(n.From)).Long(),
			EndsContract: p.Duties[n.ID].EndsContract,
			Cancels:      p.Duties[n.ID].Cancels,
			Refund:       p.Duties[n.ID].Refund,
		}

		if placed, is := p.Current[n.ID]; is {
			view.Placed = &publicPlacement{
				Medium: placed.Medium,
				Where:  placed.Where,
				Link:   placed.Link(),
				Day:    placed.Day.Long(),
			}
		}

		files, withdrawals, err := s.Tenders.PublicFiles(ctx, p.Duties[n.ID])
		if err != nil {
			return nil, err
		}
		view.Withdrawals = withdrawals
		for _, f := range files {
			view.Files = append(view.Files, publicFile{f.Name, tenders.NoticeFilePath(number, f)})
		}

		all = append(all, view)
	}

	return all, nil
}

// casePage returns the public page of a case: its tender, or only its notices if it has not invited suppliers yet.
func (s *Service) casePage(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, missing := s.tenderPage(ctx, v)
	if refusal := procedure.AsError(missing); refusal == nil || refusal.Code != "tender.not_found" {
		return page, missing
	}
	notices, err := s.publicNotices(ctx, v, v.Param("number"))
	if procedure.AsError(err) != nil || (err == nil && len(notices) == 0) {
		return page, missing
	}
	if err != nil {
		return page, err
	}
	return supplierPage{Show: "announced", Title: notices[0].Title, Notices: notices}, nil
}

// sendNoticeFile sends an attachment that is public with a notice.
func (s *Service) sendNoticeFile(ctx context.Context, g *gin.Context) error {
	none := procedure.Errorf(procedure.NotFound, "attachment.not_found", "未找到该文件，请返回公告重新下载。")
	c, err := s.Reader.Case(ctx, access.Everything, g.Param("number"))
	if procedure.AsError(err) != nil {
		return none
	}
	if err != nil {
		return err
	}

	p, err := s.Tenders.LoadNotices(ctx, c)
	if err != nil {
		return err
	}

	for _, n := range p.Notices {
		files, _, err := s.Tenders.PublicFiles(ctx, p.Duties[n.ID])
		if err != nil {
			return err
		}
		if at := slices.IndexFunc(files, func(f record.Attachment) bool { return f.ID == g.Param("file") }); at >= 0 {
			return s.sendAttachment(ctx, g, files[at])
		}
	}

	return none
}

// recentDays is how long the home page lists a notice that has no period of its own.
const recentDays = 30

// noticeBoard holds the lists of notices on the home page, each with the newest first.
type noticeBoard struct{ Hearings, Intents, Recent []listedNotice }

// listedNotice is a line of a noticeBoard.
type listedNotice struct {
	Title, Path, Buyer, Day string
	Until                   calendar.Date // the last day of a hearing
	from                    time.Time
	early                   bool
}

// loadListedNotices returns, cached and oldest first, a case's notices for the home page. It omits those that repeat
// the parent's notice.
func (s *Service) loadListedNotices(ctx context.Context, c record.Case) (list []listedNotice, err error) {
	if cached, found := s.listings.GetCase(c); found {
		return cached, nil
	}

	p, err := s.Tenders.LoadNotices(ctx, c)
	if err != nil {
		return nil, err
	}

	for _, n := range p.Notices {
		if p.Duties[n.ID].Repeats {
			continue
		}
		until, _ := calendar.ParseDate(n.Until) // most have none
		if n.State.IsOver() {
			until = calendar.Date{}
		}
		list = append(list, listedNotice{
			Title: n.Title + n.TitleMark(),
			Path:  tenders.PublicPath(c.Number),
			Buyer: n.Signed,
			Day:   cmp.Or(p.Duties[n.ID].FirstOn, calendar.DateOf(n.From)).Long(),
			Until: until,
			from:  n.From,
			early: p.Duties[n.ID].Early,
		})
	}

	s.listings.PutCase(c, list)
	return list, nil
}

// add adds a case's notices (list, not empty, oldest first) to b.Recent if they are at most recentDays old. A notice
// that precedes the tender goes instead to b.Intents, or to b.Hearings until its last day, and only if it is the last
// notice of an open case.
func (b *noticeBoard) add(c record.Case, list []listedNotice, today calendar.Date) {
	for _, n := range slices.Backward(list) {
		if !n.early && calendar.DateOf(n.from).DaysUntil(today) <= recentDays {
			b.Recent = append(b.Recent, n)
		}
	}
	switch last := list[len(list)-1]; {
	case !last.early, !c.State.Open():
	case last.Until.IsZero():
		b.Intents = append(b.Intents, last)
	case !last.Until.Before(today):
		b.Hearings = append(b.Hearings, last)
	}
}

// homePage returns the suppliers' home page with the current notices.
func (s *Service) homePage(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.supplierHome(ctx, v)
	if err != nil {
		return page, err
	}

	all, err := s.loadCasesOfKinds(ctx, s.Tenders.PublishesNotices, nil)
	if err != nil {
		return page, err
	}

	today := calendar.DateOf(s.Clock.Now())
	for _, c := range all {
		old := c.ClosedAt != nil && calendar.DateOf(*c.ClosedAt).DaysUntil(today) > recentDays
		if old || slices.ContainsFunc(page.Open, func(t tenderView) bool { return t.Number == c.Number }) {
			continue
		}
		list, err := s.loadListedNotices(ctx, c)
		if err != nil {
			return page, err
		}
		if len(list) > 0 {
			page.Board.add(c, list, today)
		}
	}

	for _, list := range [][]listedNotice{page.Board.Hearings, page.Board.Intents, page.Board.Recent} {
		slices.SortStableFunc(list, func(a, b listedNotice) int { return b.from.Compare(a.from) })
	}
	return page, nil
}
