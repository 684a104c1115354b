package docx

import (
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"compress/flate"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode"
)

const (
	prolog   = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>` + "\n"
	wordType = "application/vnd.openxmlformats-officedocument.wordprocessingml."
)

// Write streams the file. It stops at the first error of out.
func (f *File) Write(out io.Writer) error {
	z := zip.NewWriter(out)
	z.RegisterCompressor(zip.Deflate, func(w io.Writer) (io.WriteCloser, error) {
		return flate.NewWriter(w, flate.BestSpeed)
	})
	p := &packer{margins: map[string]string{}, images: map[*Image]string{}, even: f.hasEvenMargins()}
	body := &Node{Name: "w:body", More: func(yield func(*Node) bool) { p.yieldBody(f.Sections, yield) }}
	w, err := z.Create("word/document.xml")
	if err != nil {
		return err
	}

	rels, err := p.encode(w, New("w:document").Add(body))
	if err != nil {
		return err
	}

	p.listOffset = 0
	for _, part := range f.sharedParts() {
		if *part.root != nil {
			p.addPart(part.kind, part.kind+".xml", *part.root)
		}
	}

	p.addPart("settings", "settings.xml", f.settings())
	p.files = append(
		p.files,
		packedFile{"word/_rels/document.xml.rels", encodeRelationships(append(rels, p.parts...))},
		packedFile{
			"_rels/.rels",
			encodeRelationships(targets{{id: "main", kind: "officeDocument", name: "word/document.xml"}}),
		},
		packedFile{"[Content_Types].xml", p.contentTypes()},
	)

	for _, file := range p.files {
		w, err := z.Create(file.name)
		if err != nil {
			return err
		}
		if _, err := w.Write(file.content); err != nil {
			return err
		}
	}

	return z.Close()
}

// settings returns the file's settings. One without any is laid out as by current versions of Word.
func (f *File) settings() *Node {
	settings := f.Settings
	if settings == nil {
		settings = New("w:settings").Add(New("w:compat").Add(
			New("w:compatSetting", "w:name", "compatibilityMode", "w:uri", "http://schemas.microsoft.com/office/word",
				"w:val", "15"),
		))
	}
	if f.hasEvenMargins() {
		return Merge(settings, New("w:settings").Add(New("w:evenAndOddHeaders")))
	}
	return settings
}

// Bytes returns the content of the .docx file.
func (f *File) Bytes() []byte {
	var out bytes.Buffer
	_ = f.Write(&out) // a buffer does not fail
	return out.Bytes()
}

// packer collects the parts that the main part refers to.
type packer struct {
	files    []packedFile
	parts    targets
	margins  map[string]string // ids by content
	images   map[*Image]string
	drawings int
	// even means that even pages have their own headers and footers, which Word sets for a whole file.
	even bool
	// listOffset is that of the section that is being written.
	listOffset int
}

type packedFile struct {
	name    string
	content []byte
}

// yieldBody yields the paragraphs and tables of each section, then its w:sectPr. It adds the headers and
// footers to the package.
func (p *packer) yieldBody(sections []Section, yield func(*Node) bool) {
	for i, s := range sections {
		p.listOffset = s.ListOffset
		last := ""
		for n := range s.Body.Children {
			last = n.Name
			if !yield(n) {
				return
			}
		}

		props := New("w:sectPr").Add(p.addHeadersAndFooters(s)...).Add(s.Props.Kids...)
		if i < len(sections)-1 {
			end := Hairline()
			end.Kids[0].Add(props)
			props = end
		} else if last != "w:p" && !yield(Hairline()) {
			return
		}

		if !yield(props) {
			return
		}
	}
}

// addHeadersAndFooters adds a section's headers and footers as parts, and returns the references to them. A missing one
// is written empty, or Word would repeat that of the section before.
func (p *packer) addHeadersAndFooters(s Section) (all []*Node) {
	for _, place := range marginPlaces {
		for _, pages := range []Pages{OtherPages, FirstPage, EvenPages} {
			if (pages == FirstPage && !s.Props.On("w:titlePg")) || (pages == EvenPages && !p.even) {
				continue
			}
			root := cmp.Or(s.Margin(place.root, pages), New(place.root).Add(Hairline()))
			var content strings.Builder
			_, _ = p.encode(&content, root) // a builder does not fail
			id, known := p.margins[content.String()]
			if !known {
				id = p.addPart(place.kind, fmt.Sprintf("%s%d.xml", place.kind, len(p.margins)+1), root)
				p.margins[content.String()] = id
			}
			all = append(all, New("w:"+place.kind+"Reference", "w:type", string(pages), "r:id", id))
		}
	}
	return all
}

// addPart encodes root as a file of the package, and returns the id of the main part's relationship to it.
func (p *packer) addPart(kind, name string, root *Node) (id string) {
	var content bytes.Buffer
	rels, _ := p.encode(&content, root) // a buffer does not fail
	p.files = append(p.files, packedFile{"word/" + name, content.Bytes()})
	if len(rels) > 0 {
		p.files = append(p.files, packedFile{"word/_rels/" + name + ".rels", encodeRelationships(rels)})
	}
	id = "part" + strconv.Itoa(len(p.parts)+1)
	p.parts = append(p.parts, target{id: id, kind: kind, name: name})
	return id
}

func encodeRelationships(all targets) []byte {
	b := []byte(prolog + `<Relationships xmlns="` + schemas + `package/2006/relationships">`)
	for _, t := range all {
		b = fmt.Appendf(b, `<Relationship Id="%s" Type="%s/%s" Target="%s"/>`, t.id, relations, t.kind, t.name)
	}
	return append(b, "</Relationships>"...)
}

// contentTypes returns the file [Content_Types].xml for the parts added so far.
func (p *packer) contentTypes() []byte {
	b := []byte(prolog + `<Types xmlns="` + schemas + `package/2006/content-types">` +
		`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
		`<Default Extension="png" ContentType="image/png"/><Default Extension="jpeg" ContentType="image/jpeg"/><Default Extension="gif" ContentType="image/gif"/>` +
		`<Override PartName="/word/document.xml" ContentType="` + wordType + `document.main+xml"/>`)
	for _, t := range p.parts {
		media := wordType + t.kind
		if t.kind == "theme" {
			media = "application/vnd.openxmlformats-officedocument.theme"
		}
		b = fmt.Appendf(b, `<Override PartName="/word/%s" ContentType="%s+xml"/>`, t.name, media)
	}
	return append(b, "</Types>"...)
}

// encode writes root to out as an XML part, adds its images to the package, and returns the part's
// relationships to them.
func (p *packer) encode(out io.Writer, root *Node) (targets, error) {
	e := &encoder{packer: p, w: bufio.NewWriterSize(out, 32<<10)}
	declared := &Node{Name: root.Name, Kids: root.Kids}
	for _, ns := range namespaces {
		declared.Attrs = append(declared.Attrs, Attr{"xmlns:" + ns.Name, ns.Value})
	}
	e.write(prolog)
	e.writeNode(declared)
	return e.rels, e.w.Flush()
}

type encoder struct {
	*packer
	w          *bufio.Writer
	rels       targets
	afterTable bool
	keepNext   *Node // the keepNext property of the last paragraph, or nil
	err        error
}

func (e *encoder) write(texts ...string) {
	for _, s := range texts {
		_, e.err = e.w.WriteString(s) // the writer keeps its first error
	}
}

// writeNode writes n as XML and adds its images to the package. It drops a table without rows, and
// separates adjacent tables.
func (e *encoder) writeNode(n *Node) {
	if n.Name == "w:tbl" {
		if n.Find("w:tr") == nil { // Word refuses a table without rows
			return
		}
		if e.afterTable { // tables that touch become one, with the borders of one of them
			e.writeNode(Hairline(e.keepNext))
		}
	}

	if n.Name == "w:p" {
		e.keepNext = n.Child("w:pPr", "w:keepNext")
	}
	e.afterTable = false
	e.write("<", n.Name)

	for _, a := range n.Attrs {
		if n.Name == "wp:docPr" && a.Name == "id" { // unique within the file
			e.drawings++
			a.Value = strconv.Itoa(e.drawings)
		}
		if n.Name == "w:numId" && e.listOffset > 0 && n.Int(a.Name) > 0 {
			a.Value = strconv.Itoa(n.Int(a.Name) + e.listOffset)
		}
		e.write(" ", a.Name, `="`, Escape(a.Value), `"`)
	}

	switch {
	case n.Name == "w:t", n.Name == "w:instrText":
		e.write(` xml:space="preserve"`)
	case n.Name == "a:blip" && n.Image != nil:
		e.write(` r:embed="`, e.addImage(n.Image), `"`)
	case n.Image != nil:
		e.write(` r:id="`, e.addImage(n.Image), `"`)
	case n.Text == "" && len(n.Kids) == 0 && n.More == nil:
		e.write("/>")
		return
	}

	e.write(">", Escape(n.Text))
	for _, k := range n.Kids {
		e.writeNode(k)
	}

	if n.More != nil {
		n.More(func(k *Node) bool {
			e.writeNode(k)
			return e.err == nil
		})
	}

	e.write("</", n.Name, ">")
	e.afterTable = n.Name == "w:tbl"
}

// addImage adds an image to the package once, relates the current part to it, and returns the relationship's id.
func (e *encoder) addImage(img *Image) (id string) {
	if e.images[img] == "" {
		e.images[img] = "image" + strconv.Itoa(len(e.images)+1)
		e.files = append(e.files, packedFile{"word/media/" + e.images[img] + "." + img.Format, img.Data})
	}
	id = e.images[img]
	if e.rels.entryNameByID(id) == "" {
		e.rels = append(e.rels, target{id: id, kind: "image", name: "media/" + id + "." + img.Format})
	}
	return id
}

var entities = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;")

// Escape returns a text for XML or HTML, without control characters and invalid bytes.
func Escape(text string) string {
	return entities.Replace(strings.Map(func(r rune) rune {
		if (unicode.IsControl(r) && r != '\t') || (r >= unicode.ReplacementChar && r <= 0xFFFF) {
			return -1
		}
		return r
	}, text))
}
