package document

import (
	"bytes"
	"fmt"
	"io"
	"reflect"
	"slices"
	"time"

	"gongzhi/internal/domain/document/dochtml"
	"gongzhi/internal/domain/document/docx"
	"gongzhi/internal/domain/document/fill"
	"gongzhi/internal/domain/document/markup"
)

// Head holds the placeholders that every kind has.
type Head struct {
	Number string    `doc:"办件编号" help:"办件的编号"`
	Day    time.Time `doc:"成文日期" help:"文书所记的事办成的那一天，不是打印的那一天"`
}

// Template is a template that has been checked against its kind.
type Template struct {
	filler  *fill.Template
	onePage bool
}

// Placeholders returns the kind's own placeholders, and the common ones that every kind has from Head.
func (k Kind) Placeholders() (own, common []*fill.Field, err error) {
	if own, err = fill.FieldsOf(k.data); err != nil {
		return nil, nil, err
	}
	common, err = fill.FieldsOf(reflect.TypeFor[Head]())
	return own, common, err
}

// Builtin returns the built-in template as a Word file.
func (k Kind) Builtin() ([]byte, error) {
	file, err := markup.Compile(k.Template)
	if err != nil {
		return nil, fmt.Errorf("the template of %s: %w", k.Key, err)
	}
	return file.Bytes(), nil
}

// Open compiles a Word file as a template of the kind; nil content selects the built-in template. An invalid file is refused with a
// message for the user.
func (k Kind) Open(content []byte) (*Template, error) {
	own, common, err := k.Placeholders()
	if err != nil {
		return nil, err
	}
	if content == nil {
		if content, err = k.Builtin(); err != nil {
			return nil, err
		}
	}
	file, err := docx.Open(content)
	if err != nil {
		return nil, err
	}
	filler, err := fill.Compile(file, common, own)
	return &Template{filler: filler, onePage: k.OnePage}, err
}

// Accept checks an uploaded template, and returns it without links, Word field codes, comments and authors' names. It stores nothing.
func (k Kind) Accept(upload []byte) ([]byte, error) {
	clean, err := docx.Clean(upload)
	if err != nil {
		return nil, err
	}
	_, err = k.Open(clean)
	return clean, err
}

// File is a sequence of filled documents, each of which starts a page.
type File struct {
	Title string
	file  docx.File
}

// Add fills the template t with head and data, and appends the result on a new page. data must be of the type of t's kind.
func (f *File) Add(t *Template, head Head, data any) {
	filled := t.filler.Fill(head, data)
	if len(f.file.Sections) == 0 {
		f.file.Fonts, f.file.Theme = filled.Fonts, filled.Theme
	}
	for i, s := range filled.Sections {
		if i == 0 {
			isType := func(p *docx.Node) bool { return p.Name == "w:type" } // the default type starts a page
			s.Props = docx.New("w:sectPr").Add(slices.DeleteFunc(slices.Clone(s.Props.Kids), isType)...)
		}
		if t.onePage {
			s = s.Fit()
		}
		f.file.Sections = append(f.file.Sections, s)
	}
}

// WriteWord streams the documents as a Word file.
func (f *File) WriteWord(w io.Writer) error { return f.file.Write(w) }

// WriteHTML streams the documents as a page for preview and print.
func (f *File) WriteHTML(w io.Writer) error { return dochtml.Write(w, f.Title, &f.file) }

// Word returns the documents as the bytes of a .docx file.
func (f *File) Word() []byte { return f.file.Bytes() }

// HTML returns the documents as a complete HTML page for preview and print.
func (f *File) HTML() string {
	var b bytes.Buffer
	_ = f.WriteHTML(&b) // a buffer does not fail
	return b.String()
}
