package residents

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/caseforms"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// FollowedLetter is a document that was issued to the resident.
type FollowedLetter struct {
	ID       string    `json:"id"`
	Title    string    `json:"title"`
	At       time.Time `json:"at"`
	Replaced bool      `json:"replaced,omitempty" doc:"whether a later letter replaces this one"`
}

// LetterChoice names one of a resident's documents.
type LetterChoice struct {
	ResidentCode
	ID string `json:"id" maxLength:"20"`
}

// EnclosureChoice names a file that goes with one of a resident's documents.
type EnclosureChoice struct {
	LetterChoice
	File string `json:"file" maxLength:"80" doc:"the id of the enclosure"`
}

// ResidentLetter is a letter as plain text for a phone, and in the district's template for printing and saving.
type ResidentLetter struct {
	Title      string   `json:"title"`
	No         string   `json:"no"`
	Standing   string   `json:"standing,omitempty" doc:"a note that the letter is replaced, or on what it replaces"`
	To         string   `json:"to,omitempty"`
	Paragraphs []string `json:"paragraphs"`
	Signed     string   `json:"signed"`
	Day        string   `json:"day" doc:"the date of the letter, in words"`
	HTML       string   `json:"html"`
	Word       []byte   `json:"word"`

	Enclosures []Enclosure `json:"enclosures,omitempty"`
}

// Enclosure is a file that goes with a letter.
type Enclosure struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

var errNoLetter = procedure.Errorf(procedure.NotFound, "document.not_found", "未找到该文书，请刷新进展。")

// loadLetters returns the letters of a case that are addressed to its applicant. No form field is hidden in them.
func (s *Service) loadLetters(
	ctx context.Context, desk record.Desk,
) (all []document.Document[caseforms.LetterText], err error) {
	c := document.Case{Case: desk.Case, Tasks: desk.Tasks}
	if c.Events, err = s.Cases.Reader.Events(ctx, c.Number, 0, 0); err != nil {
		return nil, err
	}

	letters, err := caseforms.LettersOf(c)
	if err != nil || len(letters) == 0 {
		return nil, err
	}
	version, err := s.Cases.Definitions.Published(ctx, c.Kind, c.Version)
	if err != nil {
		return nil, err
	}

	c.Procedure = version.Procedure
	c.Units, err = s.Access.Units(ctx)
	for _, l := range letters {
		if l.Applicant {
			all = append(all, l.Document(c, s.Cases.Reader.CaseFiling))
		}
	}

	return all, err
}

// followedLetters lists a resident's documents, the latest first.
func (s *Service) followedLetters(ctx context.Context, desk record.Desk) (all []FollowedLetter, _ error) {
	letters, err := s.loadLetters(ctx, desk)
	for _, d := range slices.Backward(letters) {
		all = append(all, FollowedLetter{ID: d.ID, Title: d.Title, At: d.At, Replaced: d.Used})
	}
	return all, err
}

// chosenLetter is a resident's letter with its case and its texts.
type chosenLetter struct {
	document.Document[caseforms.LetterText]
	of   record.Case
	text caseforms.LetterText
}

// findLetter returns one letter of a tracking code's case.
func (s *Service) findLetter(ctx context.Context, choice LetterChoice) (chosenLetter, error) {
	filed, err := s.findFilingByCode(ctx, choice.Code)
	if err != nil {
		return chosenLetter{}, err
	}

	desk, err := s.Cases.Reader.CaseDesk(ctx, access.Everything, filed.Case)
	if procedure.AsError(err) != nil { // the engine has not begun it yet
		return chosenLetter{}, errNoLetter
	}
	if err != nil {
		return chosenLetter{}, err
	}

	letters, err := s.loadLetters(ctx, desk)
	if err != nil {
		return chosenLetter{}, err
	}
	i := slices.IndexFunc(letters, func(d document.Document[caseforms.LetterText]) bool { return d.ID == choice.ID })
	if i < 0 {
		return chosenLetter{}, errNoLetter
	}

	text, err := letters[i].Data(ctx)
	return chosenLetter{Document: letters[i], of: desk.Case, text: text}, err
}

// getResidentLetter returns one letter of a tracking code's case as text, HTML and a Word file.
func (s *Service) getResidentLetter(
	ctx context.Context, in *rest.Body[LetterChoice],
) (*rest.Reply[ResidentLetter], error) {
	d, err := s.findLetter(ctx, in.Body)
	if err != nil {
		return nil, err
	}

	text := d.text
	file, err := s.Cases.Printing().FillIssued(ctx, caseforms.Letters(nil), d.of, document.Document[any]{
		ID:    d.ID,
		Title: d.Title,
		At:    d.At,
		Data:  func(context.Context) (any, error) { return text, nil },
	})
	if err != nil {
		return nil, err
	}

	enclosures, err := s.loadEnclosures(ctx, text.Enclosures)
	if err != nil {
		return nil, err
	}

	return rest.Answer(ResidentLetter{
		Enclosures: enclosures,
		Title:      text.Title,
		No:         text.No,
		Standing:   text.Standing,
		To:         text.To,
		Paragraphs: text.Paragraphs,
		Signed:     text.Signed,
		Day:        procedure.WithoutWeekdays(calendar.DateOf(d.At).Long()),
		HTML:       file.HTML(),
		Word:       file.Word(),
	}), nil
}

// loadEnclosures lists the attachments with some ids.
func (s *Service) loadEnclosures(ctx context.Context, ids []string) (all []Enclosure, _ error) {
	if len(ids) == 0 {
		return nil, nil
	}

	files, err := s.Cases.Reader.Attachments(ctx, ids)
	for _, a := range files {
		all = append(all, Enclosure{ID: a.ID, Name: a.Name})
	}
	return all, err
}

// getResidentEnclosure sends a file that goes with a letter of a tracking code's case.
func (s *Service) getResidentEnclosure(ctx context.Context, in *rest.Body[EnclosureChoice]) (*rest.Stream, error) {
	letter, err := s.findLetter(ctx, in.Body.LetterChoice)
	if err != nil {
		return nil, err
	}
	if !slices.Contains(letter.text.Enclosures, in.Body.File) {
		return nil, errNoLetter
	}

	files, err := s.Cases.Reader.Attachments(ctx, []string{in.Body.File})
	if err != nil || len(files) == 0 {
		return nil, cmp.Or[error](err, errNoLetter)
	}

	file := files[0]
	content, err := s.Cases.Blobs.Open(ctx, file.SHA256)
	if err != nil {
		return nil, fmt.Errorf("content of attachment: %w", err)
	}
	return rest.StoredFile(s.Logger, file.Name, file.Type, file.Size, content), nil
}
