package cases

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/domain/document"
	"gongzhi/internal/domain/noticedoc"
	"gongzhi/internal/record"
)

// scopedContext returns a context whose principal has only the posts that see the case. Routes that name several cases need it.
func (m Loaded) scopedContext(ctx context.Context) context.Context {
	return access.NewContext(ctx, m.who)
}

// printer fills documents of one kind into a file, and opens each version of a template once.
type printer struct {
	document.File
	templates Templates
	kind      document.Kind
	current   bool
	opened    map[document.TemplateVersion]*document.Template
}

// newPrinter returns a printer for kind k. With current it uses today's template, not the one in force at each document's date.
func (s *Service) newPrinter(k document.Kind, current bool) *printer {
	return &printer{templates: s.Templates, kind: k, current: current, opened: map[document.TemplateVersion]*document.Template{}}
}

// addDocument loads the data of a case's document and appends the rendered document to the file.
func (p *printer) addDocument(ctx context.Context, c record.Case, d document.Document[any]) error {
	data, err := d.Data(ctx)
	if err != nil {
		return err
	}
	return p.render(ctx, c.District, document.Head{Number: c.Number, Day: d.At}, data)
}

// render appends data to the file, rendered with the district's template of head.Day or, with p.current, that of today.
func (p *printer) render(ctx context.Context, district string, head document.Head, data any) error {
	versions, err := p.templates.DocumentTemplates(ctx, district)
	if err != nil {
		return err
	}
	at := head.Day
	if p.current {
		at = time.Time{}
	}
	version := versions.InForce(p.kind.Key, at)
	if p.opened[version] == nil {
		content, err := p.templates.DocumentTemplateFile(ctx, version)
		if err != nil {
			return err
		}
		if p.opened[version], err = p.kind.Open(content); err != nil {
			return fmt.Errorf("open the template %s of %s: %w", p.kind.Key, district, err)
		}
	}
	p.Add(p.opened[version], head, data)
	return nil
}

// FillNotice renders a notice for print, with link, which may be empty, as its QR code. A notice is public, so no scope applies.
func (s *Service) FillNotice(ctx context.Context, n record.Notice, link string) (*document.File, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	sheet, err := noticedoc.SheetOf(n, units, link)
	if err != nil {
		return nil, err
	}
	p := s.newPrinter(noticedoc.Kind(nil), false)
	p.Title = n.Title
	return &p.File, p.render(ctx, n.District, document.Head{Number: n.Case, Day: n.From}, sheet)
}

// FillIssued renders a document that a module issues to a person outside the console. It checks no permission: the module must.
func (s *Service) FillIssued(ctx context.Context, k document.Kind, c record.Case, d document.Document[any]) (*document.File, error) {
	p := s.newPrinter(k, false)
	p.Title = c.Number + " " + d.Title
	return &p.File, p.addDocument(ctx, c, d)
}
