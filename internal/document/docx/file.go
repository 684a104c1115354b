package docx

import "slices"

// File is a Word file. Styles, Numbering, Fonts, Theme and Settings are the roots of those parts, or nil.
type File struct {
	Sections                                  []Section
	Styles, Numbering, Fonts, Theme, Settings *Node
}

// Section is a part of a document with one page layout.
type Section struct {
	Props   *Node // w:sectPr, without references to headers and footers
	Body    *Node
	Margins []Margin
	// ListOffset is added to the ids of lists in Body and Margins, to find them in the file's Numbering.
	ListOffset int
}

// Pages says on which pages of a section a header or footer stands.
type Pages string

// The values are those of Word's attribute w:type.
const (
	OtherPages Pages = "default"
	FirstPage  Pages = "first"
	EvenPages  Pages = "even"
)

// Margin is a header or a footer.
type Margin struct {
	Pages Pages
	Root  *Node // w:hdr or w:ftr
}

// Margin returns the header (name w:hdr) or footer (w:ftr) that stands on some pages, or nil.
func (s Section) Margin(name string, pages Pages) *Node {
	for _, m := range s.Margins {
		if m.Root.Name == name && m.Pages == pages {
			return m.Root
		}
	}
	if pages == EvenPages || (pages == FirstPage && !s.Props.On("w:titlePg")) {
		return s.Margin(name, OtherPages)
	}
	return nil
}

// hasEvenMargins reports whether a section has a header or footer for even pages.
func (f *File) hasEvenMargins() bool {
	return slices.ContainsFunc(f.Sections, func(s Section) bool {
		return slices.ContainsFunc(s.Margins, func(m Margin) bool { return m.Pages == EvenPages })
	})
}

// contentRoots returns the bodies, headers and footers of all sections.
func (f *File) contentRoots() (roots []*Node) {
	for _, s := range f.Sections {
		roots = append(roots, s.Body)
		for _, m := range s.Margins {
			roots = append(roots, m.Root)
		}
	}
	return roots
}

// Append adds a flattened document, which starts a page and numbers its lists anew. A file has the settings
// of its first document. It has styles only while all documents share them: the direct formatting of each
// document says the same.
func (f *File) Append(doc *File) {
	offset := 0
	if len(f.Sections) == 0 {
		*f = *doc
		f.Sections = nil
	} else {
		offset = f.addLists(doc.Numbering)
	}

	if f.Styles != doc.Styles {
		f.Styles = nil
	}

	for i, s := range doc.Sections {
		if i == 0 {
			isType := func(p *Node) bool { return p.Name == "w:type" } // the default type starts a page
			s.Props = New("w:sectPr").Add(slices.DeleteFunc(slices.Clone(s.Props.Kids), isType)...)
		}
		s.ListOffset = offset
		f.Sections = append(f.Sections, s)
	}
}
