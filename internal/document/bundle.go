package document

import (
	"slices"

	"gongzhi/internal/document/docx"
)

// Bundle is the data of a document that consists of papers of several kinds, such as each voter's letter and ballot.
// Each paper starts a page, and is filled into the template of its own kind.
type Bundle struct {
	Papers []Paper
	// Duplex puts a blank page between two papers. They then never share a sheet that is printed on both sides, however
	// many pages each has. Word could start each on an odd page instead, but browsers cannot.
	Duplex bool
}

// Paper is a part of a Bundle. Data must be of the type of the kind whose key is Kind.
type Paper struct {
	Kind string
	Data any
}

// AddBlankPage appends an empty page with the size of the last one. The file must not be empty.
func (f *File) AddBlankPage() {
	last := f.file.Sections[len(f.file.Sections)-1]
	layout := slices.DeleteFunc(slices.Clone(last.Props.Kids), func(p *docx.Node) bool {
		return p.Name != "w:pgSz" && p.Name != "w:pgMar"
	})

	f.file.Sections = append(f.file.Sections, docx.Section{
		Props: docx.New("w:sectPr").Add(layout...),
		Body:  docx.New("w:body").Add(docx.BlankLine()),
	})
}
