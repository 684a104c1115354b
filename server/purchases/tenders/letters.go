package tenders

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// LetterCaseNumber returns the number of the case that was filed for a letter, or "".
func (s *Service) LetterCaseNumber(ctx context.Context, l bidding.Letter) (string, error) {
	c, err := s.Reader.Command(ctx, l.Key())
	if procedure.AsError(err) != nil {
		return "", nil
	}
	if c.State == record.CommandRefused {
		return "", err
	}
	return c.Case, err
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

// ListCaseLetters returns the suppliers' letters about a purchase, or none if the user may not read them.
func (s *Service) ListCaseLetters(ctx context.Context, in *rest.CasePath) (*rest.Reply[[]SupplierLetter], error) {
	all, c, may, err := s.loadReadableLetters(ctx, in.Number)
	list := []SupplierLetter{}
	if err != nil || len(all) == 0 {
		return rest.Answer(list), err
	}

	t, _, err := s.LoadTender(ctx, c)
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
			Round:    RoundAt(t, l.At),
		}
		if round := t.Objections.Of(l.At); round != nil {
			v.Objection, v.Handled = true, round.IsHandled()
		}
		if v.Case, err = s.LetterCaseNumber(ctx, l); err != nil {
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
