package noticedoc

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Sheet is a notice laid out for print.
type Sheet struct {
	Series string // whose notices they are; it stands in red above the line. Empty: the title stands alone
	No     string // 16, 2-1
	Title  string
	Body   []Block
	Signed string
	Day    string // 2026年11月22日
}

// The measures of GB/T 9704-2012 in twips (1/20 point): A4; above 37 mm, at the left 28 mm, and between the margins 156 by 225 mm, which hold 22
// lines of 28 characters. The size numbers of type are 3号 = 16 pt and 2号 = 22 pt; Word counts half points.
const (
	pageWidth, pageHeight = 11906, 16838
	top, bottom           = 2098, 1984
	left, right           = 1587, 1474
	textWidth             = pageWidth - left - right
	perLine               = 28
	linePitch             = 579
	charPitch             = textWidth / perLine
	// What a character of 16 pt gives up so that 28 stand in a line. It belongs to the letters: programs differ on a grid of characters.
	closer = -4

	size3, size2 = 32, 44
	song, fang   = "方正小标宋简体", "仿宋_GB2312"
	red          = "FF0000"
)

// Docx writes the notice as a .docx file that Word and WPS can edit, with the minimum of parts that both accept. No
// maintained library supports the line grid that the standard requires.
func Docx(s Sheet) ([]byte, error) {
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, part := range []struct {
		name    string
		content any
	}{
		{"[Content_Types].xml", contentTypes()}, {"_rels/.rels", relationships(officeDocument+"officeDocument", "word/document.xml")},
		{"word/document.xml", s.document()}, {"word/_rels/document.xml.rels", relationships(officeDocument+"styles", "styles.xml", officeDocument+"fontTable", "fontTable.xml")},
		{"word/styles.xml", styles()}, {"word/fontTable.xml", fonts()},
	} {
		w, err := z.Create(part.name)
		if err != nil {
			return nil, fmt.Errorf("docx: %s: %w", part.name, err)
		}
		content, err := xml.Marshal(part.content)
		if err != nil {
			return nil, fmt.Errorf("docx: %s: %w", part.name, err)
		}
		if _, err := w.Write(append([]byte(`<?xml version="1.0" encoding="UTF-8" standalone="yes"?>`+"\n"), content...)); err != nil {
			return nil, fmt.Errorf("docx: %s: %w", part.name, err)
		}
	}
	if err := z.Close(); err != nil {
		return nil, fmt.Errorf("docx: %w", err)
	}
	return out.Bytes(), nil
}

func (s Sheet) document() document {
	var body []any
	if s.Series != "" {
		size := min(52, 2*textWidth/20/max(1, int(width(s.Series))+1)) // one line, whatever the place is called
		head := paragraph(center(), run{Props: look(song, size, red), Text: clean(closeUp(s.Series))})
		number := paragraph(center(), plain(""))
		if s.No != "" {
			number = paragraph(center(), plain("第"+s.No+"号"))
		}
		number.Props.Border = &borders{Bottom: &border{Val: "single", Size: 12, Space: 6, Color: red}}
		body = append(body, head, number)
	}
	title := paragraph(center(), run{Props: look(song, size2, ""), Text: clean(s.Title)})
	title.Props.Spacing = &spacing{Before: linePitch, After: linePitch / 2, Line: 640, Rule: "exact"}
	body = append(body, title)
	for _, b := range s.Body {
		switch b.Kind {
		case Names:
			body = append(body, columns(b.Names))
		case Rows:
			body = append(body, table(b.Rows))
		case Heading:
			body = append(body, paragraph(indented(), run{Props: look("黑体", size3, ""), Text: clean(b.Text)}))
		default:
			body = append(body, paragraph(indented(), plain(b.Text)))
		}
	}
	body = append(body, paragraph(paragraphProps{}, plain("")), paragraph(paragraphProps{}, plain("")))
	// With a seal the date stands four characters from the right, and above its middle whoever signs.
	wide := max(width(s.Signed), width(s.Day))
	far := max(0, 4-(wide-width(s.Day))/2)
	place := paragraphProps{Align: &value{"center"}, KeepNext: &empty{}, Indent: &indent{Left: max(0, int((perLine-wide-far)*charPitch)), Right: int(far * charPitch)}}
	body = append(body, paragraph(place, plain(s.Signed)), paragraph(place, plain(s.Day)))
	return document{Space: wordSpace, Body: struct {
		Parts   []any
		Section section
	}{body, a4()}}
}

// columns sets names side by side, four in a row and fewer where they are long.
func columns(names []string) tableXML {
	longest := 0.0
	for _, n := range names {
		longest = max(longest, width(n))
	}
	per := min(4, len(names), max(1, int(perLine/(longest+1))))
	t := newTable(per, nil)
	for i := 0; i < len(names); i += per {
		var cells []cell
		for j := i; j < i+per; j++ {
			name := ""
			if j < len(names) {
				name = names[j]
			}
			cells = append(cells, newCell(textWidth/per, center(), name))
		}
		t.Rows = append(t.Rows, tableRow{Props: whole(), Cells: cells})
	}
	return t
}

func table(rows []Row) tableXML {
	longest := 0.0
	for _, r := range rows {
		longest = max(longest, width(r.Head))
	}
	first := int(min(max(longest+1.5, 6), 12) * charPitch)
	t := newTable(0, &border{Val: "single", Size: 4, Color: "000000"})
	t.Grid.Columns = []gridColumn{{first}, {textWidth - first}}
	for _, r := range rows {
		t.Rows = append(t.Rows, tableRow{Props: whole(), Cells: []cell{newCell(first, paragraphProps{}, r.Head), newCell(textWidth-first, paragraphProps{}, r.Text)}})
	}
	return t
}

// width is how many characters wide a text is: letters and digits take half of one.
func width(text string) (n float64) {
	for _, r := range text {
		if r < 0x2E80 {
			n += 0.5
		} else {
			n++
		}
	}
	return n
}

// clean takes out what XML cannot hold: control characters, and bytes that are no text.
func clean(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\t' || r == utf8.RuneError || r == 0xFFFE || r == 0xFFFF {
			return -1
		}
		return r
	}, text)
}
