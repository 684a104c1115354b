package purchases

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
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

// letterCaseNumber returns the number of the case that was filed for a letter, or "".
func (s *Service) letterCaseNumber(ctx context.Context, l bidding.Letter) (string, error) {
	c, err := s.Reader.Command(ctx, l.Key())
	if procedure.AsError(err) != nil {
		return "", nil
	}
	if c.State == record.CommandRefused {
		return "", err
	}
	return c.Case, err
}

// ownLetters returns the letters that a supplier has written about a purchase.
func (s *Service) ownLetters(ctx context.Context, number string, who *bidding.Supplier) (own []ownLetter, err error) {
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
			At:     preciseTime(l.At),
			State:  "采购单位尚未登记。",
			at:     l.At,
			id:     l.ID,
			Path:   tenderPath(number),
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
		as, err := s.letterCaseNumber(ctx, l)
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

	enclosed := slicex.Map(files, func(f enclosure) bidding.File { return f.File })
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
	if err := s.startLetterCase(ctx, l.Case, l.ID, files); err != nil {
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

// SupplierLetter is a letter of a supplier about a purchase.
type SupplierLetter struct {
	ID        string    `json:"id"`
	Title     string    `json:"title" doc:"询问, or what is challenged"`
	Question  bool      `json:"question" doc:"whether the letter is only a question, and challenges nothing"`
	Supplier  string    `json:"supplier"`
	Contact   string    `json:"contact"`
	Phone     string    `json:"phone"`
	Points    string    `json:"points"`
	At        time.Time `json:"at"`
	Case      string    `json:"case,omitempty" doc:"the number of the case as which the letter is registered"`
	May       bool      `json:"may,omitempty" doc:"the session registers it"`
	Notes     []string  `json:"notes,omitempty" doc:"the objections to the letter while it is open: it is late, or its sender did not bid"`
	Here      bool      `json:"here,omitempty" doc:"whether the letter is answered in this case, and no other case is made of it"`
	Objection bool      `json:"objection,omitempty" doc:"whether the letter came during a public display, so that the stage which handles the objections answers it"`
	Handled   bool      `json:"handled,omitempty" doc:"whether the stage that handles objections has decided on the letter"`
	Round     int       `json:"round" doc:"the round of the purchase in which the letter came, from 1"`
}

// loadReadableLetters returns a purchase's letters and its case, or no letters if the user may not read them. may
// reports whether the user may also register them; the agency and the examiners of the case only read.
func (s *Service) loadReadableLetters(
	ctx context.Context, number string,
) (all []bidding.Letter, c record.Case, may bool, err error) {
	if c, err = s.Access.VisibleCase(ctx, number); err != nil {
		return nil, c, false, err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, c, false, err
	}

	_, may = access.FindVoteActor(access.From(ctx).Seats(c.Kind), access.Buyers, c.Unit, units)
	if !may && !cases.IsExaminer(ctx) {
		if _, conducts, err := s.tenderActor(ctx, c); err != nil || !conducts {
			return nil, c, false, err
		}
	}

	all, err = s.Bidding.Store.Letters(ctx, number)
	return all, c, may, err
}

// listCaseLetters returns the suppliers' letters about a purchase, or none if the user may not read them.
func (s *Service) listCaseLetters(ctx context.Context, in *rest.CasePath) (*rest.Reply[[]SupplierLetter], error) {
	all, c, may, err := s.loadReadableLetters(ctx, in.Number)
	list := []SupplierLetter{}
	if err != nil || len(all) == 0 {
		return rest.Answer(list), err
	}

	t, _, err := s.loadTender(ctx, c)
	if err != nil {
		return nil, err
	}

	for _, l := range all {
		v := SupplierLetter{
			ID:       l.ID,
			Title:    l.About.Title(),
			Question: l.About == purchases.AboutQuestion,
			Supplier: l.Supplier.Name,
			Contact:  l.Supplier.Contact,
			Phone:    l.Supplier.Phone,
			Points:   l.Points,
			At:       l.At,
			May:      may,
			Here:     l.About == purchases.AboutCall,
			Round:    roundAt(t, l.At),
		}
		if round := t.Objections.Of(l.At); round != nil {
			v.Objection, v.Handled = true, round.IsHandled()
		}
		if v.Case, err = s.letterCaseNumber(ctx, l); err != nil {
			return nil, err
		}

		if v.Notes, err = s.letterNotes(ctx, l, c, v.Case); err != nil {
			return nil, err
		}
		list = append(list, v)
	}

	return rest.Answer(list), err
}

type letterInput struct {
	rest.CasePath
	Letter string    `path:"letter" maxLength:"64"`
	Body   *struct{} // it takes no field
}

// registerLetter starts the case of a supplier's letter, filing it first if needed, and returns it. For a timely 质疑
// it also accepts the open registration task. It refuses an untimely 质疑, which is closed by its own task, and any
// user but the buyer.
func (s *Service) registerLetter(ctx context.Context, in *letterInput) (*cases.FilingResult, error) {
	all, c, may, err := s.loadReadableLetters(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if !may {
		return nil, procedure.Errorf(procedure.Forbidden, "letter.forbidden", "来函由采购单位的街道社区办登记。")
	}

	i := slices.IndexFunc(all, func(l bidding.Letter) bool { return l.ID == in.Letter })
	missing := procedure.Errorf(procedure.NotFound, bidding.CodeNoLetter, "未找到该来函。")
	if i < 0 {
		return nil, missing
	}

	f, err := s.letterApplication(ctx, all[i], c)
	if err != nil {
		return nil, err
	}
	if f == nil {
		return nil, missing
	}

	filed, err := s.fileLetter(ctx, all[i], *f, nil)
	if err != nil {
		return nil, err
	}
	reply, err := s.Cases.StartStored(ctx, filed, "")
	if err != nil || reply.Case == nil {
		return reply, err
	}

	desk, err := s.Reader.CaseDesk(ctx, access.Everything, filed.Case)
	if err != nil {
		return nil, err
	}

	at := slices.IndexFunc(desk.Tasks, func(t record.Task) bool {
		return t.Stage == purchases.LetterReceipt && t.State == record.TaskOpen
	})
	if at >= 0 {
		accept := cases.TaskAction{Action: procedure.ActAnswer, Answer: procedure.Accept}
		if _, err := s.Cases.ActOnTask(ctx, rest.CallOf(ctx), desk.Tasks[at].ID, accept); err != nil {
			return nil, err
		}
		return s.Cases.StartStored(ctx, filed, "")
	}

	if slices.ContainsFunc(desk.Tasks, func(t record.Task) bool { return t.Stage == purchases.LetterDismissal }) {
		return nil, s.refuseUntimely(ctx, *f, filed.Case)
	}
	return reply, nil
}
