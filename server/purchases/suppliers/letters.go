package suppliers

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/purchases/tenders"
)

// A letter is a question or a formal challenge (质疑) that a supplier sends to the buyer about a purchase. This file
// lets suppliers write letters and follow the answers.

// ownLetter is a letter as its supplier sees it.
type ownLetter struct {
	Title  string
	Points string
	At     string
	State  string
	Path   string // the path of the purchase's page
	Files  []record.Attachment
	// Answer is what the buyer wrote for the sender, at the time Answered.
	Answer, Answered string
	AnswerFiles      []record.Attachment
	at               time.Time
	id               string
	closed           bool
}

// ownLetters returns the letters that a supplier has written about a purchase.
func (s *Service) ownLetters(
	ctx context.Context,
	number string,
	who *bidding.Supplier,
) (own []ownLetter, err error) {
	if who == nil {
		return nil, nil
	}

	all, err := s.Bidding.Store.Letters(ctx, number)
	for _, l := range all {
		if l.Supplier.ID != who.ID {
			continue
		}

		v := ownLetter{
			Title:  l.About.Title(),
			Points: l.Points,
			At:     tenders.PreciseTime(l.At),
			State:  "采购单位尚未登记。",
			at:     l.At,
			id:     l.ID,
			Path:   tenders.PublicPath(number),
		}
		if v.Files, err = s.letterAttachments(ctx, l); err != nil {
			return nil, err
		}

		if l.About == purchases.AboutCall {
			t, err := s.findTender(ctx, number)
			if err != nil {
				return nil, err
			}
			v.showObjection(t, l)
		}
		as, err := s.Tenders.LetterCaseNumber(ctx, l)
		if err != nil {
			return nil, err
		}

		if as != "" {
			if err := s.addLetterProgress(ctx, as, &v); err != nil {
				return nil, err
			}
		}

		own = append(own, v)
	}

	return own, err
}

// addLetterProgress sets v.State from the case with that number, which was filed for the letter. If it is closed,
// it adds the answer.
func (s *Service) addLetterProgress(ctx context.Context, number string, v *ownLetter) error {
	v.State = "已登记，编号 " + number + "，正在办理。"
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, number)
	if procedure.AsError(err) != nil { // it has not started yet
		return nil
	}
	if err != nil || desk.Case.State.Open() {
		return err
	}
	v.closed, v.State = true, "已办结，编号 "+number+"："+procedure.FullStop(desk.Case.Result)
	return s.addAnswer(ctx, desk, v)
}

// sendLetter validates and stores a supplier's letter, notifies the buyer, and starts the letter's own case unless it
// is about a call for projects.
func (s *Service) sendLetter(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.loadTenderPage(ctx, v)
	if err = cmp.Or(err, v.unread); err != nil {
		return page, err
	}
	if !page.Tender.Running && page.Refunded == "" {
		return page, procedure.Errorf(procedure.Conflict, "letter.ended", "本项目已结束，无法再提出询问或质疑。")
	}

	earlier, err := s.ownLetters(ctx, page.Tender.Number, v.who)
	if err != nil {
		return page, err
	}
	files, err := checkEnclosures(page, v.form.Files, earlier)
	if err != nil {
		return page, err
	}

	enclosed := slicex.Map(files, func(f tenders.Enclosure) bidding.File { return f.File })
	l, err := bidding.Letter{
		Case:     page.Tender.Number,
		Supplier: *v.who,
		About:    purchases.LetterAbout(v.form.Get("about")),
		Points:   v.form.Line("points"),
	}.Check(enclosed...)
	if err != nil {
		return page, err
	}
	if (l.About == purchases.AboutCall) != (page.Tender.Call != nil) {
		return page, procedure.Errorf(procedure.Invalid, bidding.CodeLetter, "请选择来函类型。")
	}
	if page.Divided() && (l.About == purchases.AboutSteps || l.About == purchases.AboutOutcome) {
		return page, procedure.Errorf(procedure.Invalid, bidding.CodeLetter,
			"各采购包分别评审和成交。质疑采购过程或结果的，请在相应采购包的页面提出。")
	}

	for slices.ContainsFunc(earlier, func(o ownLetter) bool {
		return o.id == l.ID && (o.closed || calendar.DateOf(o.at) != calendar.DateOf(s.Clock.Now()))
	}) {
		l = l.WithNextID() // the same words are a retry only on the day of a letter that is still open
	}

	if err := s.Bidding.Store.AddLetter(ctx, l, s.Bidding.Clock); err != nil {
		return page, err
	}

	// the letter is kept: it stops the signing, and the buyer can register it
	if err := s.Tenders.StartLetterCase(ctx, l.Case, l.ID, files); err != nil {
		s.Logger.WarnContext(ctx, "case of a letter is not confirmed yet", "case", l.Case, "error", err)
		if kept, err := s.letterAttachments(ctx, l); err != nil || len(kept) < len(files) {
			return page, procedure.Errorf(procedure.Conflict, bidding.CodeLetter,
				"来函已收到，但附件保存失败。请选择相同的附件重新发送。")
		}
	}

	// A repeated letter has the same key, so the outbox drops its message.
	return supplierPage{next: page.Tender.Path + "?done=letter"}, s.Outbox.QueueMessages(ctx, []notify.Message{{
		Source:    l.Key(),
		Kind:      notify.Written,
		At:        s.Clock.Now(),
		Case:      l.Case,
		Title:     page.Tender.Title,
		TaskTitle: l.About.Title(),
		To:        procedure.Holder{Unit: page.Tender.unit, Role: procedure.StreetOffice},
	}})
}
