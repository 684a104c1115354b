// Package printing fills templates with data to produce printable documents, and gives them their serial numbers.
// Districts have their own versions of the templates, so a document normally uses the version that was in force on its
// date. The package does not decide who may read a document.
//
// Begin with [Service.NewPrinter].
package printing

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/document"
	"gongzhi/internal/document/noticedoc"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Service opens templates and fills them.
type Service struct {
	Access    *access.Directory
	Reader    Reader
	Templates Templates
	Serials   Serials
	// Training marks the documents of a demonstration or a training district.
	Training bool
	// FindKind returns a kind of document by its key, or a refusal.
	FindKind func(key string) (document.Kind, error)
	// WordOnly holds the answers of IsWordOnly by document.TemplateVersion, which never changes.
	WordOnly *sync.Map
}

// Reader reads what the head of a document names.
type Reader interface {
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
}

// Templates reads the districts' templates of documents.
type Templates interface {
	// DocumentTemplateFile returns the Word file of a version, or nil for the built-in template.
	DocumentTemplateFile(ctx context.Context, v document.TemplateVersion) ([]byte, error)
	DocumentTemplates(ctx context.Context, district string) (document.Versions, error)
}

// Serials numbers documents (发文字号).
type Serials interface {
	// NumberDocument returns a document's number. At the first call for it, it takes the next number of the series.
	NumberDocument(ctx context.Context, id document.Identity, series document.Series) (string, error)
	// DocumentNumber returns the number that a document has taken, or "".
	DocumentNumber(ctx context.Context, id document.Identity) (string, error)
}

// Printer fills documents of one kind into a file, and opens each version of a template once.
type Printer struct {
	document.File
	service Service
	kind    document.Kind
	current bool
	// delivers means that the documents go to their addressee, so they are numbered whoever the user is.
	delivers bool
	// filer is the unit of a notice's case, if the user sees that case.
	filer  string
	opened map[templateKey]*document.Template
}

// templateKey identifies a template. The version alone does not, because all built-in templates have the same.
type templateKey struct {
	kind    string
	version document.TemplateVersion
}

// NewPrinter returns a printer for kind k. With current it uses today's template, not the one in force at
// each document's date.
func (s Service) NewPrinter(k document.Kind, current bool) *Printer {
	return &Printer{
		File:    document.File{Training: s.Training},
		service: s,
		kind:    k,
		current: current,
		opened:  map[templateKey]*document.Template{},
	}
}

// AddDocument loads the data of a case's document and appends it to the file, rendered with the district's template of
// its date or, with p.current, that of today.
func (p *Printer) AddDocument(ctx context.Context, c record.Case, d document.Document[any]) error {
	data, err := d.Data(ctx)
	if err != nil {
		return err
	}

	if bundle, isBundle := data.(document.Bundle); isBundle {
		return p.addBundle(ctx, c, d, bundle)
	}

	f, err := p.prepareForm(ctx, p.kind, c, d, data)
	if err != nil {
		return err
	}
	p.Add(f.template, f.head, data)
	return nil
}

// addBundle appends the papers of a bundle. Those of one kind share their template and head.
func (p *Printer) addBundle(ctx context.Context, c record.Case, d document.Document[any], b document.Bundle) error {
	forms := map[string]paperForm{}
	for i, paper := range b.Papers {
		if _, isKnown := forms[paper.Kind]; !isKnown {
			k, err := p.service.FindKind(paper.Kind)
			if err != nil {
				return err
			}
			if forms[paper.Kind], err = p.prepareForm(ctx, k, c, d, paper.Data); err != nil {
				return err
			}
		}

		if b.Duplex && i > 0 {
			p.AddBlankPage()
		}
		p.Add(forms[paper.Kind].template, forms[paper.Kind].head, paper.Data)
	}

	return nil
}

// paperForm is what a document is filled from, apart from its own data.
type paperForm struct {
	template *document.Template
	head     document.Head
}

// prepareForm opens the district's template of kind k for a document, and builds its head.
func (p *Printer) prepareForm(
	ctx context.Context, k document.Kind, c record.Case, d document.Document[any], data any,
) (f paperForm, _ error) {
	versions, err := p.service.Templates.DocumentTemplates(ctx, c.District)
	if err != nil {
		return f, err
	}
	at := d.At
	if p.current {
		at = time.Time{}
	}

	key := templateKey{kind: k.Key, version: versions.InForce(k.Key, at)}
	if p.opened[key] == nil {
		if p.opened[key], err = p.service.openTemplate(ctx, k, key.version); err != nil {
			return f, err
		}
	}

	f.template = p.opened[key]
	f.head, err = p.buildHead(ctx, k, f.template, c, d, data)
	return f, err
}

// buildHead returns the placeholders that all documents share. A serial number (发文字号) is allocated only if the
// template t prints one, and the document is printed by or for one of its parties. Other readers see the number that
// was already allocated, or a blank.
func (p *Printer) buildHead(
	ctx context.Context, k document.Kind, t *document.Template, c record.Case, d document.Document[any], data any,
) (document.Head, error) {
	head := document.Head{Number: c.Number, Day: d.At}
	if !t.NamesIssuer() {
		return head, nil
	}

	units, err := p.service.Access.Units(ctx)
	if err != nil {
		return head, err
	}
	events, err := p.service.Reader.Events(ctx, c.Number, 0, 0)
	if err != nil {
		return head, err
	}

	head.SetIssuer(data, events, units)
	head.Issuer = cmp.Or(head.Issuer, units[cmp.Or(c.Unit, c.District)].NameAt(d.At))
	mark, numbered := t.SerialMark(head.Issuer)
	series := document.Series{District: c.District, Mark: mark, Year: calendar.DateOf(d.At).Year}
	id := document.Identity{Case: c.Number, Kind: k.Key, ID: d.ID}
	parties := append([]string{cmp.Or(c.Unit, p.filer)}, d.Parties...)
	switch {
	case !numbered || d.Draft:
	case p.delivers || worksForIssuerOrParty(access.From(ctx), head.Issuer, parties, d.At):
		head.Serial, err = p.service.Serials.NumberDocument(ctx, id, series)
	default:
		head.Serial, err = p.service.Serials.DocumentNumber(ctx, id)
	}

	head.Serial = cmp.Or(head.Serial, series.Format(0))
	return head, err
}

// worksForIssuerOrParty reports whether who holds a post in one of parties, or in a unit whose name at the time at
// occurs in issuer. Read-only posts and procedure.SeparatedRoles do not count.
func worksForIssuerOrParty(who *access.Principal, issuer string, parties []string, at time.Time) bool {
	return who != nil && slices.ContainsFunc(who.Usable(), func(post record.Post) bool {
		unit := who.Units()[post.Unit]
		isParty := slices.Contains(parties, post.Unit) || (unit.Code != "" && strings.Contains(issuer, unit.NameAt(at)))
		return isParty && !post.Role.IsReadOnly() && !slices.Contains(procedure.SeparatedRoles(), post.Role)
	})
}

func (s Service) openTemplate(
	ctx context.Context, k document.Kind, version document.TemplateVersion,
) (*document.Template, error) {
	content, err := s.Templates.DocumentTemplateFile(ctx, version)
	if err != nil {
		return nil, err
	}
	t, err := k.Open(content)
	if err != nil {
		return nil, fmt.Errorf("open the template %s of %s: %w", k.Key, version.District, err)
	}
	return t, nil
}

// IsWordOnly reports whether a browser cannot print a version of a template. One that does not open counts as
// printable: the attempt to print then reports why.
func (s Service) IsWordOnly(ctx context.Context, k document.Kind, version document.TemplateVersion) bool {
	if version.Builtin() {
		return false
	}
	if known, ok := s.WordOnly.Load(version); ok {
		return known.(bool)
	}
	t, err := s.openTemplate(ctx, k, version)
	if err != nil {
		return false
	}
	s.WordOnly.Store(version, len(t.Limits) > 0)
	return len(t.Limits) > 0
}

// FillNotice renders a notice for print, with link, which may be empty, as its QR code. A notice is public, so
// no scope applies.
func (s Service) FillNotice(ctx context.Context, n record.Notice, link string) (*document.File, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	sheet, err := noticedoc.PlaceholdersOf(n, units, link)
	if err != nil {
		return nil, err
	}
	p := s.NewPrinter(noticedoc.Kind(nil), false)
	p.Title = n.Title + n.TitleMark()

	d := document.Document[any]{
		ID:    noticedoc.DocumentID(n),
		At:    n.From,
		Draft: n.ID == "",
		Data:  func(context.Context) (any, error) { return sheet, nil },
	}

	c := record.Case{Number: n.Case, District: n.District}
	if who := access.From(ctx); who != nil && n.Case != "" {
		seen, err := s.Reader.Case(ctx, who.Scope, n.Case)
		if err != nil && !procedure.IsNotFound(err) {
			return nil, err
		}
		p.filer = seen.Unit
	}

	return &p.File, p.AddDocument(ctx, c, d)
}

// FillIssued renders a document that a module issues to a person outside the console. It checks no
// permission: the module must.
func (s Service) FillIssued(
	ctx context.Context, k document.Kind, c record.Case, d document.Document[any],
) (*document.File, error) {
	p := s.NewPrinter(k, false)
	p.Title = c.Number + " " + d.Title
	p.delivers = true
	return &p.File, p.AddDocument(ctx, c, d)
}
