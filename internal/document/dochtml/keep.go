package dochtml

import (
	"fmt"
	"slices"

	"gongzhi/internal/document/docx"
)

// writeBody writes the paragraphs and tables of a section. Those that Word marks "keep with next" are wrapped in one
// element that allows no page break, because Firefox and older Chromium ignore break-after:avoid.
func (w *writer) writeBody(body *docx.Node) {
	var group []*docx.Node
	endGroup := func() {
		w.writeTogether(group)
		group = nil
	}

	for n := range body.Children {
		last := n
		switch {
		case w.err != nil:
			return
		case isFootTable(n):
			endGroup()
			w.writeFootTable(n)
			continue
		case n.Name == "w:tbl":
			start, ending := docx.SplitOffEnding(n)
			if start != nil {
				endGroup()
				w.writeTable(start, w.page.TextWidth())
			}
			if len(ending) == 0 {
				continue
			}
			n = docx.WithRows(n, nil).Add(ending...)
			last = ending[len(ending)-1]
		case docx.BreaksPage(n):
			endGroup()
		}

		group = append(group, n)
		if !docx.IsKeptWithNext(last) {
			endGroup()
		}
	}

	endGroup()
}

// writeTogether writes blocks so that they stay on one page, if they fit. A page may still break within
// a long paragraph.
func (w *writer) writeTogether(blocks []*docx.Node) {
	group := &docx.Node{Kids: blocks}
	hasParts := len(blocks) > 1 || group.Child("w:tbl") != nil
	if !hasParts {
		w.writeBlocks(group, w.page.TextWidth())
		return
	}

	isLong := func(n *docx.Node) bool { return n.Name == "w:p" && w.estimateHeight(n) > w.page.TextHeight()/4 }
	if i := slices.IndexFunc(blocks, isLong); i >= 0 {
		w.writeBlocks(&docx.Node{Kids: blocks[:i]}, w.page.TextWidth())
		w.writeWithRoomBelow(blocks[i], w.estimateHeight(blocks[i+1:]...))
		w.writeTogether(blocks[i+1:])
		return
	}

	if w.estimateHeight(blocks...) <= w.page.TextHeight() {
		w.write(`<div class="together">`)
		defer w.write("</div>")
	}
	w.writeBlocks(group, w.page.TextWidth())
}

// writeWithRoomBelow writes a paragraph whose last line moves to the next page unless so many twips are free below it.
// The line is made higher by that much, and a negative margin gives the room to the following blocks.
func (w *writer) writeWithRoomBelow(p *docx.Node, room int) {
	room = min(room*11/10, w.page.TextHeight()/2) // it is an estimate
	height := room + docx.LineHeight(p, w.page.LinePitch)
	const css = `@media print{.doc .&{margin-bottom:%s}.doc .&>::after{content:"";display:inline-block;vertical-align:top;height:%s}}`
	w.write(`<div class="`, w.addRule(fmt.Sprintf(css, pt(-room), pt(height))), `">`)
	w.writeParagraph(p)
	w.write("</div>")
}

func (w *writer) estimateHeight(blocks ...*docx.Node) int {
	return docx.EstimateHeight(&docx.Node{Kids: blocks}, w.page.TextWidth(), w.page.LinePitch)
}
