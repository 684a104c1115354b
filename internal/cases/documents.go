package cases

import (
	"context"
	"encoding/json"
	"net/url"
	"slices"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file lists and renders the printable documents (文书) of a case, such as its approval form. Each is filled
// from the case's data into a template.

// DocumentView is a document (文书) of a case, or one that the case still waits for.
type DocumentView struct {
	Case      string    `json:"case"`
	UnitName  string    `json:"unit_name"`
	Kind      string    `json:"kind"`
	KindTitle string    `json:"kind_title"`
	ID        string    `json:"id"`
	Title     string    `json:"title"`
	At        time.Time `json:"at,omitzero" doc:"the time of the act that the document records; absent if the document does not exist yet"`
	WaitsFor  string    `json:"waits_for,omitempty" doc:"the event that must happen before the document exists"`
	Used      bool      `json:"used,omitempty" doc:"whether the document has served its purpose: if at is set, it remains as a specimen, and otherwise it is no longer printed"`
	// NewerTemplate tells the console to offer the choice between the two templates.
	NewerTemplate bool `json:"newer_template,omitempty" doc:"whether the district has changed the template since the act"`
	WordOnly      bool `json:"word_only,omitempty" doc:"whether a browser cannot print the template of the act, so offer only the Word file"`
}

// DocumentKind returns a kind of document by its key.
func (s *Service) DocumentKind(key string) (document.Kind, error) {
	i := slices.IndexFunc(s.DocumentKinds, func(k document.Kind) bool { return k.Key == key })
	if i < 0 {
		known := slicex.Map(s.DocumentKinds, func(k document.Kind) Choice { return Choice{k.Key, k.Title} })
		return document.Kind{}, WithChoices(procedure.Errorf(procedure.NotFound, "document.kind", "未找到该类文书。"), known)
	}
	return s.DocumentKinds[i], nil
}

// loadDocumentCase returns the data from which a case's documents are filled, without what the user may not read.
func (s *Service) loadDocumentCase(ctx context.Context, loaded Loaded) (c document.Case, err error) {
	c = document.Case{Case: loaded.Case, Procedure: loaded.Proc, Tasks: loaded.Tasks, Units: loaded.Who.Units()}
	if c.Hidden, err = loaded.HiddenFields(); err != nil {
		return c, err
	}

	current, err := s.Reader.CaseForm(ctx, c.Number)
	if err != nil {
		return c, err
	}
	if c.Form, err = omitMembers(withoutNames(current, loaded.withheld.Names), c.Hidden); err != nil {
		return c, err
	}

	events, err := s.Reader.Events(ctx, c.Number, 0, 0)
	if err != nil {
		return c, err
	}
	if _, err := s.filterEventAttachments(ctx, loaded, events, c.Hidden); err != nil {
		return c, err
	}

	hidesHashes, err := s.hidesHashes(ctx, loaded, c.Hidden)
	if err != nil {
		return c, err
	}

	for _, e := range events {
		if hidesHashes {
			e = loaded.eventWithoutWithheld(e)
		} else {
			e = loaded.conceal.applyToEvent(e) // an auditor's papers are reworded too
		}
		if e, err = redactEvent(e, c.Hidden); err != nil {
			return c, err
		}
		c.Events = append(c.Events, e)
	}

	if c.Notices, err = s.CaseNotices(ctx, loaded.Case.Number); err != nil {
		return c, err
	}
	for i, n := range c.Notices {
		c.Notices[i] = s.displayedNotice(loaded.Proc, n)
	}

	return c, nil
}

// visitReadableDocuments calls visit for each document of a case that the user may read, including those that
// do not exist yet.
func (s *Service) visitReadableDocuments(
	ctx context.Context, loaded Loaded, visit func(document.Kind, document.Document[any]),
) error {
	c, err := s.loadDocumentCase(ctx, loaded)
	if err != nil {
		return err
	}

	ctx = loaded.ScopedContext(ctx)
	for _, k := range s.DocumentKinds {
		if !k.Serves(c.Kind) {
			continue
		}
		if err := k.Allows(ctx, c); procedure.AsError(err) != nil {
			continue
		} else if err != nil {
			return err
		}
		found, err := k.List(ctx, c)
		if err != nil {
			return err
		}
		for _, d := range found {
			visit(k, d)
		}
	}

	return nil
}

// Documents lists the documents (文书) of a case that the user may read, including those that do not exist yet.
func (s *Service) Documents(ctx context.Context, number string) ([]DocumentView, error) {
	loaded, err := s.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}

	templates, err := s.Templates.DocumentTemplates(ctx, loaded.Case.District)
	if err != nil {
		return nil, err
	}
	views := []DocumentView{}

	err = s.visitReadableDocuments(ctx, loaded, func(k document.Kind, d document.Document[any]) {
		v := DocumentView{
			Case:      number,
			UnitName:  loaded.Case.UnitName,
			Kind:      k.Key,
			KindTitle: k.Title,
			ID:        d.ID,
			Title:     d.Title,
			WaitsFor:  d.WaitsFor,
			Used:      d.Used,
		}
		if d.Exists() {
			v.At = d.At
			v.WaitsFor = ""
			v.NewerTemplate = templates.ChangedSince(k.Key, d.At)
			v.WordOnly = s.Printing().IsWordOnly(ctx, k, templates.InForce(k.Key, d.At))
		}
		views = append(views, v)
	})

	return views, err
}

// DocumentChoice selects documents of one kind.
type DocumentChoice struct {
	Cases []string
	// IDs are empty for all documents of the cases.
	IDs []string
	// Current fills today's template in place of the one that was in force at each act.
	Current bool
	// Filter becomes document.Case.Filter.
	Filter map[string]string
}

// FillDocuments renders the chosen documents of one kind (key) into one file. It skips those that do not exist
// yet, and refuses if none is left. Without choice.IDs it also skips documents that have served their purpose
// (Used), unless all have. It notes for the audit log each case that has a document in the file.
func (s *Service) FillDocuments(ctx context.Context, key string, choice DocumentChoice) (*document.File, error) {
	k, err := s.DocumentKind(key)
	if err != nil {
		return nil, err
	}

	type chosen struct {
		loaded Loaded
		form   json.RawMessage
		document.Document[any]
	}

	var all []chosen
	var missing error = procedure.Errorf(procedure.NotFound, "document.not_found",
		"未找到该%s，请在办件的「文件」中重新选择。", k.Title)
	for _, number := range choice.Cases {
		loaded, err := s.LoadForReading(ctx, number)
		if err != nil {
			return nil, err
		}

		found, form, err := s.listDocuments(ctx, loaded, k, choice.Filter)
		if err != nil {
			return nil, err
		}

		for _, d := range found {
			switch {
			case d.Used && !d.Exists():
				missing = procedure.Conflictf("document.used", "%s已使用，不再打印。已填写或签字的文书请随纸质档案保存。",
					d.Title)
			case len(choice.IDs) > 0 && !slices.Contains(choice.IDs, d.ID):
			case !d.Exists():
				missing = procedure.Conflictf("document.not_yet", "%s尚未生成，生成条件：%s。", d.Title, d.WaitsFor)
			default:
				all = append(all, chosen{loaded, form, d})
			}
		}
	}

	if len(all) == 0 {
		return nil, missing
	}
	if len(choice.IDs) == 0 && slices.ContainsFunc(all, func(d chosen) bool { return !d.Used }) {
		all = slices.DeleteFunc(all, func(d chosen) bool { return d.Used })
	}

	p := s.Printing().NewPrinter(k, choice.Current)
	for _, d := range all {
		if err := p.AddDocument(d.loaded.ScopedContext(ctx), d.loaded.Case, d.Document); err != nil {
			return nil, err
		}

		NotePaper(ctx, d.loaded.Case)
		if !k.NotesReadings {
			d.loaded.reading(ctx).noteForm(d.form)
		}
	}

	p.Title = k.Title
	if len(all) == 1 {
		p.Title = all[0].loaded.Case.Number + " " + all[0].Title
	}
	return &p.File, nil
}

// listDocuments returns a case's documents of one kind, and the form from which they are filled. It refuses a user who
// may not read that kind.
func (s *Service) listDocuments(
	ctx context.Context, loaded Loaded, k document.Kind, filter map[string]string,
) ([]document.Document[any], json.RawMessage, error) {
	if !k.Serves(loaded.Case.Kind) {
		return nil, nil, nil
	}
	c, err := s.loadDocumentCase(ctx, loaded)
	if err == nil {
		err = k.Allows(loaded.ScopedContext(ctx), c)
	}
	if err != nil {
		return nil, nil, err
	}

	c.Filter = filter
	found, err := k.List(loaded.ScopedContext(ctx), c)
	return found, c.Form, err
}

// archiveDocuments adds a case's existing, readable documents to list as Word attachments, except kinds
// marked NoArchive.
func (s *Service) archiveDocuments(ctx context.Context, loaded Loaded, list *Archive) error {
	return s.visitReadableDocuments(ctx, loaded, func(k document.Kind, d document.Document[any]) {
		if k.NoArchive || !d.Exists() {
			return
		}

		query := url.Values{"case": {loaded.Case.Number}}
		if d.ID != "" {
			query.Set("id", d.ID)
		}

		list.Add(DocumentsPart, ArchiveFile{
			Name: d.Title + ".docx",
			What: "根据办理记录生成",
			At:   d.At,
			File: true,
			Link: urlpath.API + "/documents/" + k.Key + "/docx?" + query.Encode(),
			Content: func(ctx context.Context) ([]byte, error) {
				p := s.Printing().NewPrinter(k, false)
				if err := p.AddDocument(loaded.ScopedContext(ctx), loaded.Case, d); err != nil {
					return nil, err
				}
				return p.Word(), nil
			},
		})
	})
}
