package tenders

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/papers"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file connects the package papers, which defines the printed documents of purchases, to its data, and previews
// a document from a form that has not been submitted yet.

// DocumentSource returns the papers.Source that supplies the data for the documents of purchases.
func (s *Service) DocumentSource() papers.Source {
	return papers.Source{
		Hooks:     s.Hooks,
		Contracts: s.Contracts,
		Page:      func(number string) string { return s.PrintedOrigin() + PublicPath(number) },
		Medium: func(ctx context.Context, c document.Case, notice string) (string, calendar.Date, error) {
			return s.invitationMedium(ctx, c.Case, notice)
		},
	}
}

// DocumentDraft asks for a document filled with what has been entered in an open task.
type DocumentDraft struct {
	Kind    string           `json:"kind" maxLength:"64" doc:"the kind of the document"`
	Stage   string           `json:"stage" minLength:"1" maxLength:"64" doc:"the stage of the open task"`
	Form    json.RawMessage  `json:"form,omitempty" doc:"the fields that the stage writes; they are not validated"`
	Answer  procedure.Answer `json:"answer,omitempty" maxLength:"32"`
	Opinion string           `json:"opinion,omitempty" maxLength:"5000" text:"lines"`
}

// DraftedDocument is a draft for the screen and as a file.
type DraftedDocument struct {
	Title string `json:"title"`
	HTML  string `json:"html"`
	Word  []byte `json:"word" doc:"the .docx file"`
}

// draftDocument fills a document with what has been typed in an open task. It stores nothing.
func (s *Service) draftDocument(
	ctx context.Context, in *rest.CaseBody[DocumentDraft],
) (*rest.Reply[DraftedDocument], error) {
	if !slices.ContainsFunc(s.DocumentSource().Kinds(), func(k document.Kind) bool { return k.Key == in.Body.Kind }) {
		return nil, procedure.Errorf(procedure.NotFound, "document.kind", "该类文书不提供草稿。")
	}

	form, err := s.completeDraft(ctx, in.Number, in.Body.Stage, in.Body.Form)
	if err != nil {
		return nil, err
	}

	ctx = papers.WithUnsent(ctx, purchases.Unsent{
		Stage:   in.Body.Stage,
		Form:    form,
		Answer:  in.Body.Answer,
		Opinion: in.Body.Opinion,
	})

	file, err := s.caseDocuments().Fill(ctx, in.Body.Kind, documents.DocumentChoice{
		Cases:   []string{in.Number},
		Current: true,
	})
	if err != nil {
		return nil, err
	}

	return rest.Answer(DraftedDocument{Title: file.Title, HTML: file.HTML(), Word: file.Word()}), nil
}

// LoadIssuedDocuments returns a case with the documents that a supplier may read. An unknown case has none.
func (s *Service) LoadIssuedDocuments(
	ctx context.Context, number string, who *bidding.Supplier,
) (c record.Case, readable []papers.Issued, err error) {
	c, err = s.Reader.Case(ctx, access.Everything, number)
	if procedure.AsError(err) != nil {
		return c, nil, nil
	}
	if err != nil {
		return c, nil, err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return c, nil, err
	}

	issued, err := s.DocumentSource().Issued(ctx, document.Case{Case: c, Units: units}, s.Cases.DocumentKinds)
	for _, d := range issued {
		may := d.Public || (who != nil && d.To == who.Code)
		if d.Reply && who != nil {
			if may, err = s.isSentBy(ctx, c, who); err != nil {
				return c, nil, err
			}
		}
		if may {
			readable = append(readable, d)
		}
	}

	return c, readable, err
}

// isSentBy reports whether case c was filed for a letter from the account who. Anybody can register under a credit
// code, so the code in the case's form proves nothing.
func (s *Service) isSentBy(ctx context.Context, c record.Case, who *bidding.Supplier) (bool, error) {
	remedy, err := s.LoadRemedy(ctx, c)
	if err != nil || remedy == nil {
		return false, err
	}
	letters, err := s.Bidding.Store.Letters(ctx, remedy.Purchase)
	for _, l := range letters {
		if l.Supplier.ID != who.ID {
			continue
		}
		if as, err := s.LetterCaseNumber(ctx, l); err != nil || as == c.Number {
			return err == nil, err
		}
	}
	return false, err
}

// LoadRemedy returns the details of c if it is a supplier's inquiry, challenge or complaint, and nil
// for any other case.
func (s *Service) LoadRemedy(ctx context.Context, c record.Case) (*purchases.Remedy, error) {
	dossier := s.Hooks[c.Kind].Dossier
	if dossier == nil {
		return nil, nil
	}
	d, err := dossier(ctx, c.Number, purchases.Unsent{})
	return d.Remedy, err
}

func (s *Service) caseDocuments() documents.Service {
	return documents.New(s.Cases, s.Cases.Reader, s.Cases.Definitions, s.Cases.Blobs, s.Cases.DocumentKinds)
}
