package fill

import (
	"slices"
	"strconv"

	"gongzhi/internal/document/docx"
)

// This file builds the Word elements for placeholder values that are more than a run of text: pictures, and texts of
// several lines.

func newInlinePicture(img Image, name string) *docx.Node {
	const emuPerMillimetre = 36000
	n := docx.New
	size := []string{
		"cx",
		strconv.Itoa(img.Width * emuPerMillimetre),
		"cy",
		strconv.Itoa(img.Height * emuPerMillimetre),
	}

	picture := n("pic:pic").Add(
		n("pic:nvPicPr").Add(n("pic:cNvPr", "id", "0", "name", name), n("pic:cNvPicPr")),
		n("pic:blipFill").Add(&docx.Node{
			Name:  "a:blip",
			Image: &docx.Image{Format: "png", Data: img.PNG},
		}, n("a:stretch").Add(n("a:fillRect"))),
		n("pic:spPr").Add(n("a:xfrm").Add(n("a:off", "x", "0", "y", "0"), n("a:ext", size...)),
			n("a:prstGeom", "prst", "rect")),
	)
	return n("w:drawing").Add(n("wp:inline", "distT", "0", "distB", "0", "distL", "0", "distR", "0").Add(
		n("wp:extent", size...),
		n("wp:docPr", "id", "1", "name", name, "descr", name),
		n("a:graphic").Add(
			n("a:graphicData", "uri", "http://schemas.openxmlformats.org/drawingml/2006/picture").Add(picture),
		),
	))
}

// lineEnd stands in a filled paragraph where a value has a line break.
var lineEnd = &docx.Node{}

// splitLines returns a paragraph for each line of the filled paragraph p. Word would stretch a justified line that
// ends in a line break, and not indent the next one. The paragraphs share p's space before and after, and only the
// first has its number.
func splitLines(p *docx.Node) []*docx.Node {
	lines := []*docx.Node{docx.New("w:p")}
	for _, k := range p.Kids {
		switch {
		case k == lineEnd:
			lines = append(lines, docx.New("w:p"))
		case k.Name != "w:pPr":
			lines[len(lines)-1].Add(k)
		}
	}

	props := p.Child("w:pPr")
	for i, line := range lines {
		changes := docx.New("w:pPr")
		if i > 0 {
			changes = continuationProps(props)
		}
		if i < len(lines)-1 {
			changes.Add(docx.New("w:spacing", "w:after", "0", "w:afterLines", "0"))
		}
		line.Signature = p.Signature
		line.Kids = slices.Insert(line.Kids, 0, docx.Merge(props, changes))
	}

	return lines
}

// continuationProps returns the properties that turn a paragraph with props into a later line of it.
func continuationProps(props *docx.Node) *docx.Node {
	changes := docx.New("w:pPr").Add(docx.New("w:spacing", "w:before", "0", "w:beforeLines", "0"))
	if props.On("w:pageBreakBefore") {
		changes.Add(docx.Val("w:pageBreakBefore", "0"))
	}
	if props.Child("w:numPr") != nil {
		changes.Add(docx.New("w:numPr").Add(docx.Val("w:numId", "0")))
	}
	if props.Child("w:ind").Int("w:hanging") > 0 {
		changes.Add(docx.New("w:ind", "w:firstLine", "0", "w:firstLineChars", "0"))
	}
	return changes
}
