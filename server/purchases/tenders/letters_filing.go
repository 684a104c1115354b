package tenders

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A supplier's letter about a purchase, such as a formal challenge (质疑), may need a case of its own in which the
// buyer answers it. This file starts that case in the supplier's name.

// letterFiling is the application that a letter amounts to, in the name of its sender.
type letterFiling struct {
	kind   procedure.Kind
	form   json.RawMessage
	intake hook.Intake
	who    procedure.Filer
}

// letterApplication builds the application that files a letter as a case of its own. about is the purchase's case; the
// result is nil if its procedure answers letters itself.
func (s *Service) letterApplication(
	ctx context.Context,
	l bidding.Letter,
	about record.Case,
) (*letterFiling, error) {
	registration := s.Hooks[about.Kind].Registration
	if registration == nil {
		return nil, nil
	}

	kind, form, err := registration(l.Content())
	if err != nil {
		return nil, err
	}
	p, _ := s.Cases.Procedure(kind)
	intake, err := s.Cases.IntakeOf(ctx, p)
	if err != nil {
		return nil, err
	}

	who, err := s.Cases.FilerIn(ctx, about.District,
		purchases.SupplierActor(l.Supplier.Code, l.Supplier.Name, about.Unit))
	return &letterFiling{kind: kind, form: form, intake: intake, who: who}, err
}

// fileLetter stores the command that files a letter as a case, with its attachments, or returns the one stored earlier.
// It validates nothing: a late letter needs an answer too.
func (s *Service) fileLetter(
	ctx context.Context, l bidding.Letter, f letterFiling, files []Enclosure,
) (record.Command, error) {
	stored, err := s.Reader.Command(ctx, l.Key())
	if procedure.AsError(err) == nil {
		return stored, err
	}

	ids, err := s.storeEnclosures(ctx, files, f.who.Actor)
	if err != nil {
		return record.Command{}, err
	}
	in := cases.CaseInput{Kind: f.kind, Form: f.form, Files: ids}

	filed, err := s.Cases.StoreFiling(ctx, cases.Application{
		CaseInput: in,
		Call:      idempotency.ForKey(l.Key()),
		Intake:    f.intake,
		Filer:     f.who,
	})
	if err != nil {
		return record.Command{}, err
	}

	return *filed, nil
}

// StartLetterCase files and starts the case of the stored letter id about purchase number, unless such
// letters get no case.
func (s *Service) StartLetterCase(ctx context.Context, number, id string, files []Enclosure) error {
	about, err := s.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return err
	}

	all, err := s.Bidding.Store.Letters(ctx, number) // the store has set the letter's time of arrival
	at := slices.IndexFunc(all, func(l bidding.Letter) bool { return l.ID == id })
	if err != nil || at < 0 {
		return err
	}

	f, err := s.letterApplication(ctx, all[at], about)
	if err != nil || f == nil {
		return err
	}
	filed, err := s.fileLetter(ctx, all[at], *f, files)
	if err != nil {
		return err
	}

	_, err = s.Cases.Send(ctx, filed)
	return err
}

// letterNotes returns the intake's findings on an unanswered 质疑 about an open purchase. registered is the 质疑's own
// case number, or "".
func (s *Service) letterNotes(
	ctx context.Context, l bidding.Letter, about record.Case, registered string,
) (notes []string, err error) {
	if l.About == purchases.AboutQuestion || !about.State.Open() {
		return nil, nil
	}

	if registered != "" {
		own, err := s.Reader.Case(ctx, access.Everything, registered)
		if procedure.AsError(err) == nil && (err != nil || !own.State.Open()) {
			return nil, err
		}
	}

	f, err := s.letterApplication(ctx, l, about)
	if err != nil || f == nil {
		return nil, err
	}
	check, err := f.intake.Check(ctx, f.form, f.who, s.Clock.Now())
	return slicex.Map(check.Findings, func(found procedure.Finding) string { return found.Message }), err
}

// refuseUntimely returns the error for a 质疑 that came outside its period. number is the 质疑's own case, in which the
// buyer must reply.
func (s *Service) refuseUntimely(ctx context.Context, f letterFiling, number string) error {
	check, err := f.intake.Check(ctx, f.form, f.who, s.Clock.Now())
	if err != nil {
		return err
	}

	p := procedure.Invalidf("case.blocked", "该质疑函未在法定期限内提出，无法受理。请在办件 %s 中答复供应商。", number)
	for _, found := range check.Findings {
		if purchases.IsInadmissible(found) {
			p.Fields = append(p.Fields, procedure.FieldError{
				Path:    "form." + found.Field,
				Code:    found.Code,
				Message: found.Message,
			})
		}
	}

	return p
}

// Enclosure is a file that comes with a letter.
type Enclosure struct {
	bidding.File
	Content []byte
}

// storeEnclosures stores the files of a letter as attachments of its sender.
func (s *Service) storeEnclosures(
	ctx context.Context, files []Enclosure, by procedure.Actor,
) (ids []string, err error) {
	for _, f := range files {
		a := record.Attachment{
			ID:     rand.Text(),
			Name:   f.Name,
			Type:   f.Type,
			Size:   int64(f.Size),
			SHA256: f.SHA256,
			By:     by.User,
			ByName: by.Name,
			Unit:   by.Unit,
			At:     s.Clock.Now(),
		}
		if err := s.Cases.Blobs.Put(ctx, a.SHA256, f.Content); err != nil {
			return nil, fmt.Errorf("keep a file of a letter: %w", err)
		}
		if err := s.Cases.Files.SaveAttachment(ctx, a); err != nil {
			return nil, err
		}

		ids = append(ids, a.ID)
	}
	return ids, nil
}
