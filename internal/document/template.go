package document

import (
	"bytes"
	"cmp"
	_ "embed"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"gongzhi/internal/document/dochtml"
	"gongzhi/internal/document/docx"
	"gongzhi/internal/document/fill"
	"gongzhi/internal/document/markup"
	"gongzhi/internal/record"
)

//go:embed redhead.txt
var redHeadFrame string

// Template is a template that has been checked against its kind.
type Template struct {
	// Limits name what a browser cannot show of the template. With any, its documents are printed from
	// their Word files only.
	Limits []string
	// laterLimits are the Limits of a document that follows another in a file.
	laterLimits []string
	filler      *fill.Template
	onePage     bool
	hasFoot     bool
}

// NamesIssuer reports whether the template needs Head.Issuer, Head.Signer or Head.Serial.
func (t *Template) NamesIssuer() bool {
	return slices.ContainsFunc([]string{"发文机关", "签发人", "发文字号"}, func(name string) bool {
		_, ok := t.filler.Mentions(name)
		return ok
	})
}

// SerialMark reports whether the template prints the official document number (Head.Serial), and returns the short
// name of issuer with which that number begins. See Series.
func (t *Template) SerialMark(issuer string) (mark string, ok bool) {
	mark, ok = t.filler.Mentions("发文字号")
	return cmp.Or(mark, DefaultMark(issuer)), ok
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
func (k Kind) Builtin() ([]byte, error) { return k.compileMarkup(k.Template) }

// RedHead returns the kind's template in the layout of an official document (红头文件), as a Word file. The kind must
// have RedHeadText.
func (k Kind) RedHead() ([]byte, error) {
	own, _, err := k.Placeholders()
	if err != nil {
		return nil, err
	}
	frame := redHeadFrame
	if !slices.ContainsFunc(own, func(f *fill.Field) bool { return f.Name == "落款" }) {
		frame = strings.Replace(frame, "{{落款}}", "{{发文机关}}", 1)
	}
	return k.compileMarkup(strings.Replace(frame, "\n@text\n", "\n"+k.RedHeadText+"\n", 1))
}

func (k Kind) compileMarkup(source string) ([]byte, error) {
	file, err := markup.Compile(source)
	if err != nil {
		return nil, fmt.Errorf("the template of %s: %w", k.Key, err)
	}
	return file.Bytes(), nil
}

// Open compiles a Word file as a template of the kind; nil content selects the built-in template. An invalid file is
// refused with a message for the user.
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
	file.Flatten()
	for _, s := range file.Sections {
		markSignatures(s.Body)
	}

	t := &Template{
		Limits:      dochtml.FindLimits(file, true),
		laterLimits: dochtml.FindLimits(file, false),
		hasFoot:     dochtml.HasFootTable(file),
	}
	if t.filler, err = fill.Compile(file, common, own); err != nil {
		return nil, err
	}

	// Smaller text would move against shapes that stand on the page, and an official document has the
	// sizes of its standard.
	_, official := t.SerialMark("")
	t.onePage = k.OnePage && len(file.Sections) == 1 && len(t.Limits) == 0 && !official
	return t, nil
}

// Upload is an uploaded template that can be used.
type Upload struct {
	*Template
	// Content is the file to store: without links, comments, authors' names, and the fields that could read something.
	Content []byte
	// Notes tell the user what was removed or changed, and what will not work as it seems to.
	Notes []string
}

// Review returns the upload's limits and notes.
func (u Upload) Review() TemplateReview { return TemplateReview{WordOnly: u.Limits, Notes: u.Notes} }

// Accept checks an uploaded template. It stores nothing.
func (k Kind) Accept(upload []byte) (u Upload, err error) {
	if u.Content, u.Notes, err = docx.Clean(upload); err != nil {
		return u, err
	}
	if u.Template, err = k.Open(u.Content); err != nil {
		return u, err
	}
	u.Notes = append(u.Notes, u.filler.Notes...)
	return u, nil
}

// File is a sequence of filled documents, each of which starts a page.
type File struct {
	Title string
	// Training marks every page as that of a demonstration or a training district.
	Training bool
	file     docx.File
	limits   []string
	hasFoot  bool
}

// Add fills the template t with head and data, and appends the result on a new page. data must be of the
// type of t's kind.
func (f *File) Add(t *Template, head Head, data any) {
	filled := t.filler.Fill(head, data)
	if t.onePage {
		filled.Sections[0] = filled.Sections[0].Fit()
	}
	for i, s := range filled.Sections {
		if f.Training {
			s = withTrainingNotice(s)
		}
		filled.Sections[i] = s.KeepTextWithSignatures()
	}

	limits := t.Limits
	if len(f.file.Sections) > 0 {
		limits = t.laterLimits
	}
	for _, name := range limits {
		f.limits = record.AppendOnce(f.limits, name)
	}

	f.hasFoot = f.hasFoot || t.hasFoot
	f.file.Append(filled)
}

// WriteWord streams the documents as a Word file.
func (f *File) WriteWord(w io.Writer) error { return f.file.Write(w) }

// WriteHTML streams the documents as a page for preview and print.
func (f *File) WriteHTML(w io.Writer) error {
	return dochtml.Write(w, f.Title, &f.file, f.limits, f.hasFoot)
}

// Word returns the documents as the bytes of a .docx file.
func (f *File) Word() []byte { return f.file.Bytes() }

// HTML returns the documents as a complete HTML page for preview and print.
func (f *File) HTML() string {
	var b bytes.Buffer
	_ = f.WriteHTML(&b) // a buffer does not fail
	return b.String()
}
