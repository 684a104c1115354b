package docx

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"
)

const (
	schemas   = "http://schemas.openxmlformats.org/"
	relations = schemas + "officeDocument/2006/relationships"
	word2010  = "http://schemas.microsoft.com/office/word/2010/"
)

// namespaces are those that are read, by prefix. Elements and attributes of any other are dropped.
var namespaces = []Attr{
	{"w", schemas + "wordprocessingml/2006/main"},
	{"r", relations},
	{"mc", schemas + "markup-compatibility/2006"},
	{"wp", schemas + "drawingml/2006/wordprocessingDrawing"},
	{"a", schemas + "drawingml/2006/main"},
	{"pic", schemas + "drawingml/2006/picture"},
	{"wps", word2010 + "wordprocessingShape"},
	{"wpg", word2010 + "wordprocessingGroup"},
	{"m", schemas + "officeDocument/2006/math"},
	{"v", "urn:schemas-microsoft-com:vml"},
	{"w10", "urn:schemas-microsoft-com:office:word"},
	{"rel", schemas + "package/2006/relationships"},
	{"o", "urn:schemas-microsoft-com:office:office"},
}

// officeNames are all that is read of the namespace o, which also has links and embedded objects. They give old
// shapes their form.
var officeNames = strings.Fields("spt connectortype oned allowincell hr hralign hrstd hrnoshade hrpct")

// The limits of one part.
const (
	maxDepth = 80
	maxNodes = 200_000
)

// prefixedName returns an XML name with the usual prefix of its namespace, such as w:p. It returns false for an
// unknown namespace.
func prefixedName(name xml.Name) (string, bool) {
	for _, ns := range namespaces {
		if ns.Value == name.Space && !strings.Contains(name.Local, ":") && name.Local != "" && isLetter(name.Local[0]) {
			return ns.Name + ":" + name.Local, ns.Name != "o" || slices.Contains(officeNames, name.Local)
		}
	}
	return "", false
}

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

// parseXML parses one XML part into a tree, within the limits of depth and size. It returns nil if the root is of an
// unknown namespace.
func parseXML(content []byte) (*Node, error) {
	d := xml.NewDecoder(bytes.NewReader(content))
	open := []*Node{{}}
	var text []byte
	for count := 0; ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, errDamaged
		}

		top := open[len(open)-1]
		switch t := token.(type) {
		case xml.StartElement:
			count++
			if count > maxNodes || len(open) > maxDepth {
				return nil, errComplex
			}
			n, known := newElement(t)
			if known {
				top.Add(n)
			}
			open, text = append(open, n), text[:0]
		case xml.EndElement:
			if len(top.Kids) == 0 &&
				(top.Name == "w:t" || top.Name == "w:instrText" || len(bytes.TrimSpace(text)) > 0) {
				top.Text = string(text)
			}
			open, text = open[:len(open)-1], text[:0]
		case xml.CharData:
			text = append(text, t...)
		}
	}

	if len(open[0].Kids) == 0 {
		return nil, nil
	}
	return open[0].Kids[0], nil
}

// newElement converts a start tag to a Node without its foreign and editing attributes, and reports whether its
// namespace is known.
func newElement(t xml.StartElement) (*Node, bool) {
	const maxAttrs = 64
	name, known := prefixedName(t.Name)
	n := &Node{Name: name}
	for _, a := range t.Attr[:min(len(t.Attr), maxAttrs)] {
		name, ok := prefixedName(a.Name)
		if a.Name.Space == "" && a.Name.Local != "xmlns" && !strings.Contains(a.Name.Local, ":") {
			name, ok = a.Name.Local, true
		}
		if ok && !strings.HasPrefix(name, "w:rsid") && !strings.HasPrefix(name, "mc:") {
			n.Set(name, a.Value)
		}
	}
	return n, known
}
