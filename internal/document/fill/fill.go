package fill

import (
	"reflect"
	"slices"
	"strings"

	"gongzhi/internal/document/docx"
)

// Fill returns the filled document. values has one struct for each scope of Compile, and is read lazily: it must not
// change afterwards.
func (t *Template) Fill(values ...any) *docx.File {
	var sc *scope
	for _, v := range values {
		sc = &scope{value: reflect.Indirect(reflect.ValueOf(v)), outer: sc}
	}

	file := *t.file
	file.Sections = nil
	for i, s := range t.sections {
		from := t.file.Sections[i]
		filled := docx.Section{
			Props: from.Props,
			Body: &docx.Node{
				Name: "w:body",
				More: func(yield func(*docx.Node) bool) {
					(&filler{}).yieldSteps(s.body.kids, sc, yield)
				},
			},
		}
		for j, m := range s.margins {
			filled.Margins = append(filled.Margins, docx.Margin{
				Pages: from.Margins[j].Pages,
				Root:  (&filler{}).fillElement(m, sc),
			})
		}
		file.Sections = append(file.Sections, filled)
	}

	return &file
}

type scope struct {
	value    reflect.Value
	position int
	outer    *scope
}

// lookup returns the value of a step's placeholder, from the enclosing scope that declares it.
func (sc *scope) lookup(s *step) reflect.Value {
	for range s.up {
		sc = sc.outer
	}
	switch s.field {
	case positionField:
		return reflect.ValueOf(sc.position)
	case itemField:
		return sc.value
	}
	v, _ := sc.value.FieldByIndexErr(s.field.index) // a nil embedded pointer has no value
	return v
}

// filler holds the state of one pass over a part.
type filler struct {
	// shares are the cells that a split made, each with the number of cells that share the original's width.
	shares map[*docx.Node]share
}

type share struct{ index, of int }

// yieldSteps yields the nodes of some steps, and reports whether the consumer wants more.
func (f *filler) yieldSteps(steps []*step, sc *scope, yield func(*docx.Node) bool) bool {
	for _, s := range steps {
		more := true
		switch {
		case s.tag == nil:
			more = yieldElement(f.fillElement(s, sc), yield)
		case s.tag.sign == "":
			more = yieldValue(s, sc.lookup(s), yield)
		default:
			more = f.yieldBlock(s, sc, yield)
		}
		if !more {
			return false
		}
	}
	return true
}

// yieldElement yields n unless it is nil, and a paragraph of several lines as several paragraphs. False means stop.
func yieldElement(n *docx.Node, yield func(*docx.Node) bool) bool {
	if n == nil || !slices.Contains(n.Kids, lineEnd) {
		return n == nil || yield(n)
	}
	for _, line := range splitLines(n) {
		if !yield(line) {
			return false
		}
	}
	return true
}

// collectSteps fills the steps and returns their nodes as a slice.
func (f *filler) collectSteps(steps []*step, sc *scope) []*docx.Node {
	nodes := make([]*docx.Node, 0, len(steps))
	f.yieldSteps(steps, sc, func(n *docx.Node) bool { nodes = append(nodes, n); return true })
	return nodes
}

// fillElement returns s's element with the values filled in, or nil for a paragraph or row that its template
// blocks left empty.
func (f *filler) fillElement(s *step, sc *scope) *docx.Node {
	if s.fixed {
		return s.node
	}

	n := &docx.Node{Name: s.node.Name, Attrs: s.node.Attrs, Image: s.node.Image, Signature: s.node.Signature}
	if n.Name == "w:tbl" && !s.divides {
		head := slices.IndexFunc(s.kids, func(k *step) bool { return !k.fixed })
		n.Kids = f.collectSteps(s.kids[:head], sc)
		n.More = func(yield func(*docx.Node) bool) { f.yieldSteps(s.kids[head:], sc, yield) }
		return n
	}

	n.Kids = f.collectSteps(s.kids, sc)
	switch {
	case n.Name == "w:p":
		return finishParagraph(s, n)
	case n.Name == wordArt:
		return (&docx.Node{Name: n.Name, Attrs: n.Attrs}).Set("string", docx.Text(n))
	case n.Name == "w:tr" && n.Child("w:tc") == nil:
		return nil
	case n.Name == "w:tbl" && s.divides:
		return f.rebuildGrid(n)
	case needsFinalParagraph(n) && !endsInParagraph(n):
		n.Add(docx.BlankLine())
	}

	return n
}

// finishParagraph makes the line of the filled paragraph p high enough for a picture. It returns nil if p's
// blocks left it empty.
func finishParagraph(s *step, p *docx.Node) *docx.Node {
	props := p.Child("w:pPr")
	if props == nil ||
		(len(p.Kids) == 1 &&
			slices.ContainsFunc(s.kids, func(k *step) bool { return k.tag != nil && k.tag.sign != "" })) {
		return nil
	}
	if props.Child("w:spacing").Attr("w:lineRule") == "exact" &&
		slices.ContainsFunc(p.Kids, func(r *docx.Node) bool { return r.Child("w:drawing", "wp:inline") != nil }) {
		// an exact line would cut the picture
		p.Kids[0] = docx.Merge(props, docx.New("w:pPr").Add(docx.New("w:spacing", "w:lineRule", "atLeast")))
	}
	return p
}

// yieldValue yields the runs of a placeholder, with lineEnd between the lines of a text. The text is never read for
// placeholders again. False means stop.
func yieldValue(s *step, v reflect.Value, yield func(*docx.Node) bool) bool {
	if s.field.Type == Picture {
		if !hasValue(v) {
			return true
		}
		img, _ := reflect.Indirect(v).Interface().(Image)
		return yield(docx.New("w:r").Add(s.tag.props, newInlinePicture(img, s.field.Name)))
	}
	for line := range strings.Lines(formatValue(v)) {
		text, ends := strings.CutSuffix(line, "\n")
		if (text != "" && !yield(docx.Run(s.tag.props, text))) || (ends && !yield(lineEnd)) {
			return false
		}
	}
	return true
}

// yieldBlock yields the content of a block: not at all, once, or once for each list item, depending on its value. It
// reports whether the consumer wants more.
func (f *filler) yieldBlock(s *step, sc *scope, yield func(*docx.Node) bool) bool {
	v := sc.lookup(s)
	switch {
	case s.tag.layout == layoutSplit:
		return f.splitCell(s, sc, reflect.Indirect(v), yield)
	case hasValue(v) == (s.tag.sign == "^"):
		return true
	case s.tag.sign == "#" && s.field.Type == Group:
		return f.yieldSteps(s.kids, &scope{value: reflect.Indirect(v), outer: sc}, yield)
	case s.tag.sign == "^" || !s.field.isList():
		return f.yieldSteps(s.kids, sc, yield)
	case s.tag.layout == layoutFlow:
		return f.flowIntoRows(s, sc, reflect.Indirect(v), yield)
	}

	for i := range reflect.Indirect(v).Len() {
		if (i > 0 && s.tag.layout == layoutNewPage && !yield(docx.PageBreak())) ||
			!f.yieldSteps(s.kids, sc.itemScope(reflect.Indirect(v), i), yield) {
			return false
		}
	}

	return true
}

func (sc *scope) itemScope(list reflect.Value, i int) *scope {
	return &scope{value: list.Index(i), position: i + 1, outer: sc}
}
