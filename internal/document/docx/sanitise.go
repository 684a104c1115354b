package docx

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
)

// This file removes from a Word file whatever could run or fetch something, along with comments and the marks of
// tracked changes. It collects notes in Chinese that tell the user what was removed.

// unwrappedElements are replaced by their content: links, content controls and tracked insertions.
var unwrappedElements = strings.Fields(
	"w:hyperlink w:sdt w:sdtContent w:smartTag w:customXml w:ins w:moveTo w:bdo w:dir",
)

// droppedElements are removed with their content: tracked deletions, comments, page backgrounds, picture bullets, the
// links and extensions of drawings, and what only an editor needs.
var droppedElements = strings.Fields(
	`w:del w:moveFrom w:moveFromRangeStart w:moveFromRangeEnd w:moveToRangeStart w:moveToRangeEnd w:sdtPr w:sdtEndPr
	w:smartTagPr w:customXmlPr w:proofErr w:bookmarkStart w:bookmarkEnd w:permStart w:permEnd w:commentRangeStart w:commentRangeEnd
	w:commentReference w:cellIns w:cellMerge w:lastRenderedPageBreak w:numPicBullet w:lvlPicBulletId w:background w:latentStyles w:fldData a:extLst a:hlinkClick a:hlinkHover`,
)

const (
	noteLinks     = "超链接已移除，文字予以保留。"
	noteRevisions = "修订已按全部接受处理。"
)

// removalNotes tell the user of elements whose removal changes what the document shows or does.
var removalNotes = map[string]string{
	"w:hyperlink": noteLinks, "a:hlinkClick": noteLinks,
	"w:ins": noteRevisions, "w:del": noteRevisions, "w:moveTo": noteRevisions,
	"w:commentReference": "批注已移除。",
	"w:background":       "页面颜色已移除。",
	"w:lvlPicBulletId":   "图片项目符号已替换为普通符号。",
}

// unsupportedContent returns a Chinese name for n if it is content that a preview cannot show, such as a
// formula, and else "".
func unsupportedContent(n *Node) string {
	switch n.Name {
	case "w:object", "w:altChunk", "w:subDoc", "w:control":
		return "嵌入的对象或文件"
	case "w:footnoteReference", "w:endnoteReference":
		return "脚注或尾注"
	case "m:oMath", "m:oMathPara":
		return "公式"
	case "a:graphicData":
		if len(n.Kids) == 0 {
			return "图表或 SmartArt 图形"
		}
	}
	return ""
}

// sanitiser removes from a part whatever could run or fetch something.
type sanitiser struct {
	*reader
	rels targets
	// fields are the complex fields that are open, innermost last.
	fields []*field
}

// cleanChildren sanitises the children of n. A paragraph whose mark is deleted as a tracked change joins the
// next one, as in Word.
func (s *sanitiser) cleanChildren(n *Node) error {
	kids := n.Kids
	n.Kids = nil
	var unended *Node // the last child so far, if it is such a paragraph
	for _, k := range kids {
		mark := k.Child("w:pPr", "w:rPr")
		deleted := k.Name == "w:p" && (mark.Child("w:del") != nil || mark.Child("w:moveFrom") != nil)
		kept, err := s.cleanElement(k)
		if err != nil {
			return err
		}
		if len(kept) == 0 {
			continue
		}
		if unended != nil {
			n.Kids = joinParagraph(n.Kids[:len(n.Kids)-1], unended, kept[0])
		}
		n.Kids, unended = append(n.Kids, kept...), nil
		if deleted {
			unended = k
		}
	}

	return nil
}

// joinParagraph moves the content of paragraph p to the start of next. If next is no paragraph, it appends p to blocks,
// unless p is empty.
func joinParagraph(blocks []*Node, p, next *Node) []*Node {
	content := slices.DeleteFunc(slices.Clone(p.Kids), func(k *Node) bool { return k.Name == "w:pPr" })
	if next.Name != "w:p" && len(content) > 0 {
		return append(blocks, p)
	}
	start := slices.IndexFunc(next.Kids, func(k *Node) bool { return k.Name == "w:pPr" }) + 1
	next.Kids = slices.Insert(next.Kids, start, content...)
	return blocks
}

// cleanElement sanitises n in place and returns the nodes, possibly none, that replace it. It refuses
// unsupported content.
func (s *sanitiser) cleanElement(n *Node) ([]*Node, error) {
	if what := unsupportedContent(n); what != "" {
		return nil, templateError("unsupported", "模板含有不支持的%s。请删除，或改为普通文字、表格、图片。", what)
	}

	if text := removalNotes[n.Name]; text != "" {
		s.note("%s", text)
	}

	unwrap := slices.Contains(unwrappedElements, n.Name)
	switch {
	case slices.Contains(droppedElements, n.Name),
		strings.HasSuffix(n.Name, "Change") && strings.HasPrefix(n.Name, "w:"),
		n.Name == "w:tr" && n.Child("w:trPr", "w:del") != nil,
		n.Name == "w:tc" && n.Child("w:tcPr", "w:cellDel") != nil, n.Name == "w:instrText", n.Name == "w:fldChar",
		n.Name == "w:delInstrText":
		return nil, nil
	case n.Name == "w:r":
		return s.splitRun(n)
	case n.Name == "w:fldSimple":
		return s.cleanSimpleField(n)
	case n.Name == "mc:AlternateContent":
		if choice := n.Child("mc:Choice"); choice.Attr("Requires") == "wps" || choice.Attr("Requires") == "wpg" {
			n.Kids = []*Node{choice}
		} else {
			n.Kids, unwrap = slices.Collect(n.Child("mc:Fallback").Children), true
		}
	case n.Name == "a:blip" || n.Name == "v:imagedata":
		if keep, err := s.loadPicture(n); !keep {
			return nil, err
		}
	case !unwrap && !isHeaderOrFooterReference(n) &&
		slices.ContainsFunc(n.Attrs, func(a Attr) bool { return strings.HasPrefix(a.Name, "r:") }):
		if n.Name == "v:fill" || n.Name == "w:contentPart" {
			s.note("图形中的图案填充和手写墨迹已移除。")
		}
		return nil, nil
	}

	n.Unset("href", "src", "althref")
	if err := s.cleanChildren(n); err != nil || unwrap {
		return n.Kids, err
	}
	return []*Node{n}, nil
}

// splitRun sanitises the run n and returns one run for each child.
func (s *sanitiser) splitRun(n *Node) (runs []*Node, err error) {
	props := n.Child("w:rPr")
	if props != nil {
		if err := s.cleanChildren(props); err != nil {
			return nil, err
		}
	}

	for _, k := range n.Kids {
		if k.Name == "w:fldChar" || k.Name == "w:instrText" {
			runs = append(runs, s.readFieldMark(k, props)...)
			continue
		}
		s.recordShown(k.Text)
		if k.Name == "w:rPr" || !s.isVisible() {
			continue
		}
		kept, err := s.cleanElement(k)
		if err != nil {
			return nil, err
		}
		for _, content := range kept {
			runs = append(runs, New("w:r").Add(props, content))
		}
	}

	return runs, nil
}

// loadPicture sets n.Image to the embedded picture that n refers to, and reports whether there is one. It refuses a
// linked picture and formats other than PNG, JPEG and GIF.
func (s *sanitiser) loadPicture(n *Node) (bool, error) {
	id := cmp.Or(n.Attr("r:embed"), n.Attr("r:id"), n.Attr("r:link"), n.Attr("r:href"), n.Attr("src"))
	if id == "" {
		return false, nil
	}

	name := s.rels.entryNameByID(id)
	if name == "" {
		return false, templateError("linked_image", "模板含有外部链接图片。请删除后通过「插入图片」将其嵌入文件。")
	}

	if s.images[name] == nil {
		data, err := s.readBytes(name)
		if err != nil {
			return false, err
		}
		for _, format := range []Attr{{"png", "\x89PNG"}, {"jpeg", "\xFF\xD8\xFF"}, {"gif", "GIF8"}} {
			if bytes.HasPrefix(data, []byte(format.Value)) {
				s.images[name] = &Image{Format: format.Name, Data: data}
			}
		}
	}

	n.Attrs, n.Image = nil, s.images[name]
	if n.Image == nil {
		return false, templateError("image", "模板中的图片仅支持 PNG、JPG 或 GIF 格式，请更换。")
	}
	return true, nil
}
