package docx

import "unicode/utf8"

// The limits of an upload, which keep filling it quick. Templates that are already stored open without them.
const (
	maxUploadXML  = 4 << 20 // bytes that are parsed
	maxExpanded   = 8 << 20 // bytes of XML once every paragraph and run has its own formatting
	maxParagraphs = 5_000
	maxRuns       = 20_000
	maxCharacters = 200_000
	maxProperties = 100 // in one set, such as w:rPr
)

var errExpands = templateError("complex", "文件展开后内容过多，无法用作模板。请删除多余的内容和格式。")

// Clean checks an uploaded template against the size limits, and returns it sanitised for storage. notes and errors are
// for the user: the notes say what was removed or changed.
func Clean(upload []byte) (clean []byte, notes []string, err error) {
	r, err := newReader(upload, maxUploadXML)
	if err != nil {
		return nil, nil, err
	}
	file, err := r.readFile()
	if err != nil {
		return nil, nil, err
	}
	if err := file.checkSize(); err != nil {
		return nil, nil, err
	}
	clean = file.Bytes()
	file.Flatten() // it copies each style to wherever it is used
	return clean, r.notes, file.checkSize()
}

// checkSize returns an error if the file exceeds an upload limit, such as maxParagraphs. A shared node
// counts at each use.
func (f *File) checkSize() error {
	roots := append(f.contentRoots(), f.Styles, f.Numbering, f.Fonts, f.Theme, f.Settings)
	for _, s := range f.Sections {
		roots = append(roots, s.Props)
	}

	var size, paragraphs, runs, characters int
	for n := range (&Node{Kids: roots}).All {
		size += len(n.Name) + len(n.Text)
		for _, a := range n.Attrs {
			size += len(a.Name) + len(a.Value)
		}
		characters += utf8.RuneCountInString(n.Text)

		switch n.Name {
		case "w:p":
			paragraphs++
		case "w:r":
			runs++
		}

		switch {
		case paragraphs > maxParagraphs:
			return templateError("complex",
				"模板最多 %d 段，每个单元格计为一段。重复内容请使用列表占位符。", maxParagraphs)
		case characters > maxCharacters:
			return templateError("complex", "模板最多 %d 万字。请删除多余内容。", maxCharacters/10_000)
		case size > maxExpanded, runs > maxRuns, propertyOrder[n.Name] != "" && len(n.Kids) > maxProperties:
			return errExpands
		}
	}

	return nil
}
