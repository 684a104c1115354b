package noticedoc

import "encoding/xml"

// The few elements of WordprocessingML (ECMA-376) that a notice needs. The order of fields is the order that the schema asks for.

const (
	wordSpace      = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
	officeDocument = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/"
	wordType       = "application/vnd.openxmlformats-officedocument.wordprocessingml."
)

type empty struct{}

type value struct {
	Val string `xml:"w:val,attr"`
}

type number struct {
	Val int `xml:"w:val,attr"`
}

type document struct {
	XMLName xml.Name `xml:"w:document"`
	Space   string   `xml:"xmlns:w,attr"`
	Body    struct {
		Parts   []any
		Section section
	} `xml:"w:body"`
}

type section struct {
	XMLName xml.Name `xml:"w:sectPr"`
	Size    struct {
		Width  int `xml:"w:w,attr"`
		Height int `xml:"w:h,attr"`
	} `xml:"w:pgSz"`
	Margin struct {
		Top    int `xml:"w:top,attr"`
		Right  int `xml:"w:right,attr"`
		Bottom int `xml:"w:bottom,attr"`
		Left   int `xml:"w:left,attr"`
		Header int `xml:"w:header,attr"`
		Footer int `xml:"w:footer,attr"`
		Gutter int `xml:"w:gutter,attr"`
	} `xml:"w:pgMar"`
	Grid struct {
		Type  string `xml:"w:type,attr"`
		Pitch int    `xml:"w:linePitch,attr"`
	} `xml:"w:docGrid"`
}

func a4() (s section) {
	s.Size.Width, s.Size.Height = pageWidth, pageHeight
	s.Margin.Top, s.Margin.Right, s.Margin.Bottom, s.Margin.Left = top, right, bottom, left
	s.Margin.Header, s.Margin.Footer = 851, 1588
	s.Grid.Type, s.Grid.Pitch = "lines", linePitch
	return s
}

type paragraphXML struct {
	XMLName xml.Name       `xml:"w:p"`
	Props   paragraphProps `xml:"w:pPr"`
	Runs    []run
}

type paragraphProps struct {
	KeepNext *empty   `xml:"w:keepNext"`
	Border   *borders `xml:"w:pBdr"`
	Spacing  *spacing `xml:"w:spacing"`
	Indent   *indent  `xml:"w:ind"`
	Align    *value   `xml:"w:jc"`
}

type spacing struct {
	Before int    `xml:"w:before,attr,omitempty"`
	After  int    `xml:"w:after,attr,omitempty"`
	Line   int    `xml:"w:line,attr,omitempty"`
	Rule   string `xml:"w:lineRule,attr,omitempty"`
}

type indent struct {
	Left       int `xml:"w:left,attr,omitempty"`
	Right      int `xml:"w:right,attr,omitempty"`
	FirstChars int `xml:"w:firstLineChars,attr,omitempty"` // hundredths of a character
	First      int `xml:"w:firstLine,attr,omitempty"`
}

type borders struct {
	Top     *border `xml:"w:top"`
	Left    *border `xml:"w:left"`
	Bottom  *border `xml:"w:bottom"`
	Right   *border `xml:"w:right"`
	InsideH *border `xml:"w:insideH"`
	InsideV *border `xml:"w:insideV"`
}

type border struct {
	Val   string `xml:"w:val,attr"`
	Size  int    `xml:"w:sz,attr"`
	Space int    `xml:"w:space,attr"`
	Color string `xml:"w:color,attr"`
}

type run struct {
	XMLName xml.Name  `xml:"w:r"`
	Props   *runProps `xml:"w:rPr"`
	Text    string
}

// MarshalXML keeps the spaces at both ends of a text.
func (r run) MarshalXML(e *xml.Encoder, _ xml.StartElement) error {
	type text struct {
		Space string `xml:"xml:space,attr"`
		Text  string `xml:",chardata"`
	}
	return e.Encode(struct {
		XMLName xml.Name  `xml:"w:r"`
		Props   *runProps `xml:"w:rPr"`
		Text    text      `xml:"w:t"`
	}{Props: r.Props, Text: text{"preserve", r.Text}})
}

type runProps struct {
	Fonts  *runFonts `xml:"w:rFonts"`
	Color  *value    `xml:"w:color"`
	Closer *number   `xml:"w:spacing"`
	Size   *number   `xml:"w:sz"`
	SizeCS *number   `xml:"w:szCs"`
}

type runFonts struct {
	ASCII string `xml:"w:ascii,attr"`
	ANSI  string `xml:"w:hAnsi,attr"`
	Asian string `xml:"w:eastAsia,attr"`
}

func look(font string, size int, color string) *runProps {
	p := &runProps{Fonts: &runFonts{font, font, font}, Size: &number{size}, SizeCS: &number{size}}
	if color != "" {
		p.Color = &value{color}
	}
	return p
}

// plain is a text in the style of the document: 3号仿宋.
func plain(text string) run { return run{Text: clean(text)} }

func paragraph(p paragraphProps, runs ...run) paragraphXML { return paragraphXML{Props: p, Runs: runs} }
func center() paragraphProps                               { return paragraphProps{Align: &value{"center"}} }

func indented() paragraphProps {
	return paragraphProps{Indent: &indent{FirstChars: 200, First: 2 * charPitch}}
}

type tableXML struct {
	XMLName xml.Name `xml:"w:tbl"`
	Props   struct {
		Width   cellWidth `xml:"w:tblW"`
		Align   value     `xml:"w:jc"`
		Borders *borders  `xml:"w:tblBorders"`
		Layout  struct {
			Type string `xml:"w:type,attr"`
		} `xml:"w:tblLayout"`
	} `xml:"w:tblPr"`
	Grid struct {
		Columns []gridColumn `xml:"w:gridCol"`
	} `xml:"w:tblGrid"`
	Rows []tableRow
}

type gridColumn struct {
	Width int `xml:"w:w,attr"`
}

type cellWidth struct {
	Width int    `xml:"w:w,attr"`
	Type  string `xml:"w:type,attr"`
}

type tableRow struct {
	XMLName xml.Name `xml:"w:tr"`
	Props   rowProps `xml:"w:trPr"`
	Cells   []cell
}

type rowProps struct {
	Whole *empty `xml:"w:cantSplit"`
}

// whole keeps a row on one page.
func whole() rowProps { return rowProps{&empty{}} }

type cell struct {
	XMLName xml.Name `xml:"w:tc"`
	Props   struct {
		Width cellWidth `xml:"w:tcW"`
	} `xml:"w:tcPr"`
	Text paragraphXML
}

func newTable(columns int, line *border) (t tableXML) {
	t.Props.Width, t.Props.Align, t.Props.Layout.Type = cellWidth{textWidth, "dxa"}, value{"center"}, "fixed"
	if line != nil {
		t.Props.Borders = &borders{line, line, line, line, line, line}
	}
	for range columns {
		t.Grid.Columns = append(t.Grid.Columns, gridColumn{textWidth / columns})
	}
	return t
}

func newCell(width int, p paragraphProps, text string) (c cell) {
	c.Props.Width, c.Text = cellWidth{width, "dxa"}, paragraph(p, plain(text))
	return c
}

type stylesXML struct {
	XMLName  xml.Name `xml:"w:styles"`
	Space    string   `xml:"xmlns:w,attr"`
	Defaults runProps `xml:"w:docDefaults>w:rPrDefault>w:rPr"`
	Style    struct {
		Type    string         `xml:"w:type,attr"`
		Default int            `xml:"w:default,attr"`
		ID      string         `xml:"w:styleId,attr"`
		Name    value          `xml:"w:name"`
		Props   paragraphProps `xml:"w:pPr"`
	} `xml:"w:style"`
}

func styles() stylesXML {
	s := stylesXML{Space: wordSpace, Defaults: *look(fang, size3, "")}
	s.Defaults.Closer = &number{closer}
	s.Style.Type, s.Style.Default, s.Style.ID, s.Style.Name = "paragraph", 1, "Normal", value{"Normal"}
	s.Style.Props.Align = &value{"both"}
	return s
}

type fontTable struct {
	XMLName xml.Name `xml:"w:fonts"`
	Space   string   `xml:"xmlns:w,attr"`
	Fonts   []font   `xml:"w:font"`
}

type font struct {
	Name   string `xml:"w:name,attr"`
	Other  value  `xml:"w:altName"`
	Family value  `xml:"w:family"`
}

// fonts names what stands in for a font that a computer does not have.
func fonts() fontTable {
	return fontTable{Space: wordSpace, Fonts: []font{{song, value{"宋体"}, value{"roman"}}, {fang, value{"仿宋"}, value{"modern"}}}}
}

type typesXML struct {
	XMLName  xml.Name `xml:"http://schemas.openxmlformats.org/package/2006/content-types Types"`
	Defaults []struct {
		Extension string `xml:"Extension,attr"`
		Type      string `xml:"ContentType,attr"`
	} `xml:"Default"`
	Overrides []override `xml:"Override"`
}

type override struct {
	Part string `xml:"PartName,attr"`
	Type string `xml:"ContentType,attr"`
}

func contentTypes() (t typesXML) {
	t.Defaults = append(t.Defaults, struct {
		Extension string `xml:"Extension,attr"`
		Type      string `xml:"ContentType,attr"`
	}{"rels", "application/vnd.openxmlformats-package.relationships+xml"})
	t.Overrides = []override{{"/word/document.xml", wordType + "document.main+xml"}, {"/word/styles.xml", wordType + "styles+xml"},
		{"/word/fontTable.xml", wordType + "fontTable+xml"}}
	return t
}

type relationsXML struct {
	XMLName xml.Name   `xml:"http://schemas.openxmlformats.org/package/2006/relationships Relationships"`
	All     []relation `xml:"Relationship"`
}

type relation struct {
	ID     string `xml:"Id,attr"`
	Type   string `xml:"Type,attr"`
	Target string `xml:"Target,attr"`
}

// relationships takes pairs of a type and what it leads to.
func relationships(pairs ...string) (r relationsXML) {
	for i := 0; i+1 < len(pairs); i += 2 {
		r.All = append(r.All, relation{ID: "r" + string(rune('1'+i/2)), Type: pairs[i], Target: pairs[i+1]})
	}
	return r
}
