package fill

import (
	"reflect"
	"slices"
	"strings"

	"gongzhi/internal/domain/document/docx"
)

// Fill returns the filled document. values has one struct for each scope of Compile, and is read lazily: it must not change afterwards.
func (t *Template) Fill(values ...any) *docx.File {
	var sc *scope
	for _, v := range values {
		sc = &scope{value: reflect.Indirect(reflect.ValueOf(v)), outer: sc}
	}
	file := &docx.File{Fonts: t.file.Fonts, Theme: t.file.Theme}
	for i, s := range t.sections {
		from := t.file.Sections[i]
		filled := docx.Section{Props: from.Props, Body: &docx.Node{Name: "w:body", More: func(yield func(*docx.Node) bool) {
			(&filler{counts: listCounts{}}).yieldSteps(s.body.kids, sc, yield)
		}}}
		for j, m := range s.margins {
			filled.Margins = append(filled.Margins, docx.Margin{First: from.Margins[j].First, Root: (&filler{counts: listCounts{}}).fillElement(m, sc)})
		}
		file.Sections = append(file.Sections, filled)
	}
	return file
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
	counts listCounts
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
			if n := f.fillElement(s, sc); n != nil {
				more = yield(n)
			}
		case s.tag.sign == "":
			if n := placeholderRun(s, sc.lookup(s)); n != nil {
				more = yield(n)
			}
		default:
			more = f.yieldBlock(s, sc, yield)
		}
		if !more {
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

// fillElement returns s's element with the values filled in, or nil for a paragraph or row that its template blocks left empty.
func (f *filler) fillElement(s *step, sc *scope) *docx.Node {
	if s.fixed {
		return s.node
	}
	n := &docx.Node{Name: s.node.Name, Attrs: s.node.Attrs, Image: s.node.Image}
	if n.Name == "w:tbl" && !s.divides && !hasNumberedParagraph(s) {
		head := slices.IndexFunc(s.kids, func(k *step) bool { return !k.fixed })
		n.Kids = f.collectSteps(s.kids[:head], sc)
		n.More = func(yield func(*docx.Node) bool) { f.yieldSteps(s.kids[head:], sc, yield) }
		return n
	}
	n.Kids = f.collectSteps(s.kids, sc)
	switch {
	case n.Name == "w:p":
		return f.finishParagraph(s, n)
	case n.Name == "w:tr" && n.Child("w:tc") == nil:
		return nil
	case n.Name == "w:tbl" && s.divides:
		return f.rebuildGrid(n)
	case needsFinalParagraph(n) && !endsInParagraph(n):
		n.Add(docx.New("w:p"))
	}
	return n
}

// hasNumberedParagraph reports whether s is or contains a paragraph that Word numbers. A table with one is filled at once, because
// a lazily filled table may be read twice, which would count its numbers twice.
func hasNumberedParagraph(s *step) bool {
	return s.item != nil || slices.ContainsFunc(s.kids, hasNumberedParagraph)
}

// finishParagraph adds the list number to the filled paragraph p, and makes its line high enough for a picture. It returns nil if
// p's blocks left it empty.
func (f *filler) finishParagraph(s *step, p *docx.Node) *docx.Node {
	props := p.Child("w:pPr")
	if props == nil || len(p.Kids) == 1 && slices.ContainsFunc(s.kids, func(k *step) bool { return k.tag != nil && k.tag.sign != "" }) {
		return nil
	}
	if props.Child("w:spacing").Attr("w:lineRule") == "exact" && slices.ContainsFunc(p.Kids, func(r *docx.Node) bool { return r.Child("w:drawing") != nil }) {
		p.Kids[0] = docx.Merge(props, docx.New("w:pPr").Add(docx.New("w:spacing", "w:lineRule", "atLeast"))) // an exact line would cut the picture
	}
	if s.item != nil {
		p.Kids = slices.Insert(p.Kids, 1, docx.Run(props.Child("w:rPr"), f.counts.nextNumber(*s.item)))
	}
	return p
}

// placeholderRun returns the run of a placeholder, or nil if it prints nothing. The text is never read for placeholders again.
func placeholderRun(s *step, v reflect.Value) *docx.Node {
	run := &docx.Node{Name: "w:r", Kids: append(make([]*docx.Node, 0, 2), s.tag.props)}
	if s.field.Type == Picture {
		if !hasValue(v) {
			return nil
		}
		img, _ := reflect.Indirect(v).Interface().(Image)
		return run.Add(newInlinePicture(img, s.field.Name))
	}
	text := formatValue(v)
	if text == "" {
		return nil
	}
	for line := range strings.SplitSeq(text, "\n") {
		if len(run.Kids) > 1 {
			run.Add(docx.New("w:br"))
		}
		run.Add(&docx.Node{Name: "w:t", Text: line})
	}
	return run
}

// yieldBlock yields the content of a block: not at all, once, or once for each list item, depending on its value. It reports whether
// the consumer wants more.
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
		if i > 0 && s.tag.layout == layoutNewPage && !yield(docx.PageBreak()) || !f.yieldSteps(s.kids, sc.itemScope(reflect.Indirect(v), i), yield) {
			return false
		}
	}
	return true
}

func (sc *scope) itemScope(list reflect.Value, i int) *scope {
	return &scope{value: list.Index(i), position: i + 1, outer: sc}
}
