// Package documents lists and renders the printable documents (文书) of a case, such as its approval form, and lists its
// archive (档案). It also renders the notices of several cases as one poster. A user gets only what he may read.
//
// Begin with [Service.List] and [Service.Archive].
package documents

import (
	"context"
	"encoding/json"
	"io"
	"net/url"
	"slices"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/printing"
	"gongzhi/internal/cases/publicfiles"
	"gongzhi/internal/document"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

// Service lists and renders documents.
type Service struct {
	cases       Cases
	reader      Reader
	definitions Definitions
	blobs       Blobs
	kinds       []document.Kind
	follower    publicfiles.Follower
}

// Cases is what the package needs of the case service.
type Cases interface {
	publicfiles.Attachments
	CaseNotices(ctx context.Context, number string) ([]record.Notice, error)
	DisplayedNotice(p procedure.Procedure, n record.Notice) record.Notice
	DocumentKind(key string) (document.Kind, error)
	ExtensionOf(p procedure.Procedure) cases.Extension
	FilterEventAttachments(
		ctx context.Context, loaded cases.Loaded, events []procedure.Event, hidden []string,
	) ([]record.Attachment, error)
	LoadDocumentCase(ctx context.Context, loaded cases.Loaded) (document.Case, error)
	LoadFamily(ctx context.Context, scope record.Scope, number string) (*record.Family, error)
	LoadForReading(ctx context.Context, number string) (cases.Loaded, error)
	Printing() printing.Service
	TakesObjections(c record.Case, n record.Notice) bool
}

// Reader reads the events that bring files, and the withdrawals of files.
type Reader interface {
	publicfiles.Withdrawals
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
}

// Definitions reads published definitions.
type Definitions interface {
	Published(ctx context.Context, kind procedure.Kind, version int) (*flow.Published, error)
}

// Blobs reads the content of files.
type Blobs interface {
	Open(ctx context.Context, key string) (io.ReadCloser, error)
}

// New returns a Service for the kinds of document of all modules.
func New(core Cases, reader Reader, definitions Definitions, blobs Blobs, kinds []document.Kind) Service {
	return Service{
		cases:       core,
		reader:      reader,
		definitions: definitions,
		blobs:       blobs,
		kinds:       kinds,
		follower:    publicfiles.NewFollower(core, reader),
	}
}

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

// visitReadableDocuments calls visit for each document of a case that the user may read, including those that
// do not exist yet.
func (s Service) visitReadableDocuments(
	ctx context.Context, loaded cases.Loaded, visit func(document.Kind, document.Document[any]),
) error {
	c, err := s.cases.LoadDocumentCase(ctx, loaded)
	if err != nil {
		return err
	}

	ctx = loaded.ScopedContext(ctx)
	for _, k := range s.kinds {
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

// List lists the documents (文书) of a case that the user may read, including those that do not exist yet.
func (s Service) List(ctx context.Context, number string) ([]DocumentView, error) {
	loaded, err := s.cases.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}

	templates, err := s.cases.Printing().Templates.DocumentTemplates(ctx, loaded.Case.District)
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
			v.WordOnly = s.cases.Printing().IsWordOnly(ctx, k, templates.InForce(k.Key, d.At))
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

// Fill renders the chosen documents of one kind (key) into one file. It skips those that do not exist
// yet, and refuses if none is left. Without choice.IDs it also skips documents that have served their purpose
// (Used), unless all have. It notes for the audit log each case that has a document in the file.
func (s Service) Fill(ctx context.Context, key string, choice DocumentChoice) (*document.File, error) {
	k, err := s.cases.DocumentKind(key)
	if err != nil {
		return nil, err
	}

	type chosen struct {
		loaded cases.Loaded
		form   json.RawMessage
		document.Document[any]
	}

	var all []chosen
	var missing error = procedure.Errorf(procedure.NotFound, "document.not_found",
		"未找到该%s，请在办件的「文件」中重新选择。", k.Title)
	for _, number := range choice.Cases {
		loaded, err := s.cases.LoadForReading(ctx, number)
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

	p := s.cases.Printing().NewPrinter(k, choice.Current)
	for _, d := range all {
		if err := p.AddDocument(d.loaded.ScopedContext(ctx), d.loaded.Case, d.Document); err != nil {
			return nil, err
		}

		cases.NotePaper(ctx, d.loaded.Case)
		if !k.NotesReadings {
			d.loaded.Reading(ctx).NoteForm(d.form)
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
func (s Service) listDocuments(
	ctx context.Context, loaded cases.Loaded, k document.Kind, filter map[string]string,
) ([]document.Document[any], json.RawMessage, error) {
	if !k.Serves(loaded.Case.Kind) {
		return nil, nil, nil
	}
	c, err := s.cases.LoadDocumentCase(ctx, loaded)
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
func (s Service) archiveDocuments(ctx context.Context, loaded cases.Loaded, list *cases.Archive) error {
	return s.visitReadableDocuments(ctx, loaded, func(k document.Kind, d document.Document[any]) {
		if k.NoArchive || !d.Exists() {
			return
		}

		query := url.Values{"case": {loaded.Case.Number}}
		if d.ID != "" {
			query.Set("id", d.ID)
		}

		list.Add(cases.DocumentsPart, cases.ArchiveFile{
			Name: d.Title + ".docx",
			What: "根据办理记录生成",
			At:   d.At,
			File: true,
			Link: urlpath.API + "/documents/" + k.Key + "/docx?" + query.Encode(),
			Content: func(ctx context.Context) ([]byte, error) {
				p := s.cases.Printing().NewPrinter(k, false)
				if err := p.AddDocument(loaded.ScopedContext(ctx), loaded.Case, d); err != nil {
					return nil, err
				}
				return p.Word(), nil
			},
		})
	})
}
