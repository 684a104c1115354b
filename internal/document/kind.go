// Package document makes the documents (文书) of a case from Word templates. A module defines kinds of document; the
// package fills a kind's template from the record, and writes the result as a Word file or as HTML. See
// docs/documents.md.
package document

import (
	"cmp"
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"time"

	"gongzhi/internal/document/fill"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Spec describes a kind of document. T is a struct whose fields are the placeholders: the tag doc holds a field's name
// in templates, optionally followed by ",required" or ",either", and the tag help explains it to the administrator.
type Spec[T any] struct {
	// Key identifies the kind in routes and in stored templates, so it never changes.
	Key   string
	Title string
	// Procedures are those whose cases have such documents. Empty means all.
	Procedures []procedure.Kind
	// Template is the markup of the built-in template.
	Template string
	// RedHeadText is the markup of the title and text in the layout of an official document. Empty means that
	// the kind has none.
	RedHeadText string
	// Sample fills the preview of a template.
	Sample T
	// OnePage sets a document that is a little longer than a page in a smaller size.
	OnePage bool
	// NoArchive keeps the documents out of a case's archive. It is meant for personal documents in bulk,
	// such as voter cards.
	NoArchive bool
	// NotesReadings says that the documents print no private field, or note that reading themselves. Printing any other
	// kind counts as a reading of the private fields that the user may read.
	NotesReadings bool
	// MayRead refuses a session with a *procedure.Error. If it is nil, every user who sees the case may read.
	MayRead func(context.Context, Case) error
	// List returns the documents of a case, and those that it still waits for. It runs for every listing, so costly
	// reads belong in Data.
	List func(context.Context, Case) ([]Document[T], error)
}

// Document is one document of a case.
type Document[T any] struct {
	// ID is stable, and unique within the kind and the case. It may be empty if there is only one.
	ID string
	// Title defaults to that of the kind.
	Title string
	// At is the time of the act that the document records. It dates the document and selects the
	// version of the template.
	At time.Time
	// WaitsFor says what must happen before the document exists, such as 公布正式候选人以后.
	WaitsFor string
	// Used means that the document has served its purpose. With Data it remains as a specimen, which is not printed
	// with documents that are still to be used.
	Used bool
	// Draft means that the document has not been issued, so that it takes no number (发文字号).
	Draft bool
	// Parties are the codes of the units that send or receive it, apart from the issuing and the filing unit. It takes
	// its number when the staff of any of them first opens it.
	Parties []string
	// Data reads the values of the placeholders. It is nil while the document does not exist.
	Data func(context.Context) (T, error)
}

// Exists reports whether the document can be produced already, which is when it has Data.
func (d Document[T]) Exists() bool { return d.Data != nil }

// Case is the record of a case, as far as the session may read it.
type Case struct {
	record.Case
	Procedure procedure.Procedure
	// Form is the current form. Form and Events lack the private fields that Hidden names.
	Form    json.RawMessage
	Events  []procedure.Event
	Hidden  []string
	Tasks   []record.Task
	Notices []record.Notice
	Units   record.Tree
	// Filter chooses what a document prints, such as one building of a roll. Each kind defines its keys. It is
	// empty in a listing.
	Filter map[string]string
}

// UnitName returns the name that a unit had at a time.
func (c Case) UnitName(code string, at time.Time) string { return c.Units[code].NameAt(at) }

// Image is the value of a placeholder that prints a picture. Width and Height are in millimetres.
type Image = fill.Image

// Kind is a Spec without its type parameter.
type Kind struct {
	Spec[any]
	data reflect.Type
}

// Define converts a typed Spec to a Kind, in which a document without a title gets that of the spec. It
// registers nothing.
func Define[T any](s Spec[T]) Kind {
	list := func(ctx context.Context, c Case) ([]Document[any], error) {
		found, err := s.List(ctx, c)
		all := make([]Document[any], len(found))
		for i, d := range found {
			all[i] = Document[any]{
				ID:       d.ID,
				Title:    cmp.Or(d.Title, s.Title),
				At:       d.At,
				WaitsFor: d.WaitsFor,
				Used:     d.Used,
				Draft:    d.Draft,
				Parties:  d.Parties,
			}
			if d.Exists() {
				all[i].Data = func(ctx context.Context) (any, error) { return d.Data(ctx) }
			}
		}
		return all, err
	}
	return Kind{
		data: reflect.TypeFor[T](),
		Spec: Spec[any]{
			Key:           s.Key,
			Title:         s.Title,
			Procedures:    s.Procedures,
			Template:      s.Template,
			RedHeadText:   s.RedHeadText,
			Sample:        s.Sample,
			OnePage:       s.OnePage,
			NoArchive:     s.NoArchive,
			NotesReadings: s.NotesReadings,
			MayRead:       s.MayRead,
			List:          list,
		},
	}
}

// Allows returns nil if the user of ctx may read the case's documents of this kind, and otherwise the refusal.
func (k Kind) Allows(ctx context.Context, c Case) error {
	if k.MayRead == nil {
		return nil
	}
	return k.MayRead(ctx, c)
}

// Serves reports whether the cases of a procedure have documents of this kind.
func (k Kind) Serves(p procedure.Kind) bool {
	return len(k.Procedures) == 0 || slices.Contains(k.Procedures, p)
}
