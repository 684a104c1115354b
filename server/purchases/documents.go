package purchases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/papers"
	"gongzhi/server/rest"
)

// This file connects the package papers, which defines the printed documents of purchases, to its data, and previews
// a document from a form that has not been submitted yet.

// documentSource returns the papers.Source that supplies the data for the documents of purchases.
func (s *Service) documentSource() papers.Source {
	return papers.Source{
		Hooks:     s.Hooks,
		Contracts: s.Contracts,
		Page:      func(number string) string { return s.printedOrigin() + tenderPath(number) },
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
	if !slices.ContainsFunc(s.documentSource().Kinds(), func(k document.Kind) bool { return k.Key == in.Body.Kind }) {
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

	file, err := s.Cases.FillDocuments(ctx, in.Body.Kind, cases.DocumentChoice{
		Cases:   []string{in.Number},
		Current: true,
	})
	if err != nil {
		return nil, err
	}

	return rest.Answer(DraftedDocument{Title: file.Title, HTML: file.HTML(), Word: file.Word()}), nil
}
