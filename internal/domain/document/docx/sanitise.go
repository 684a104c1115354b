package docx

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
)

// unwrappedElements are replaced by their content: links, content controls and tracked insertions.
var unwrappedElements = strings.Fields("w:hyperlink w:sdt w:sdtContent w:smartTag w:customXml w:ins w:moveTo w:bdo w:dir")

// droppedElements are removed with their content: tracked deletions, comments, and what only an editor needs.
var droppedElements = strings.Fields(`w:del w:moveFrom w:moveFromRangeStart w:moveFromRangeEnd w:moveToRangeStart w:moveToRangeEnd w:sdtPr w:sdtEndPr
	w:smartTagPr w:customXmlPr w:proofErr w:bookmarkStart w:bookmarkEnd w:permStart w:permEnd w:commentRangeStart w:commentRangeEnd
	w:commentReference w:lastRenderedPageBreak w:numPicBullet w:lvlPicBulletId w:background w:latentStyles w:fldData a:extLst a:hlinkClick a:hlinkHover`)

// unsupportedContent returns a Chinese name for n if it is content that a preview cannot show, such as a formula, and else "".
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

type field struct {
	code   string
	result bool // the code has ended
}

func (s *sanitiser) cleanChildren(n *Node) error {
	kids := n.Kids
	n.Kids = nil
	for _, k := range kids {
		kept, err := s.cleanElement(k)
		if err != nil {
			return err
		}
		n.Kids = append(n.Kids, kept...)
	}
	return nil
}

// cleanElement sanitises n in place and returns the nodes, possibly none, that replace it. It refuses unsupported content.
func (s *sanitiser) cleanElement(n *Node) ([]*Node, error) {
	if what := unsupportedContent(n); what != "" {
		return nil, templateError("unsupported", "模板里有%s，不能用。请删去，或者改成普通的文字、表格、图片。", what)
	}
	unwrap := slices.Contains(unwrappedElements, n.Name)
	switch {
	case slices.Contains(droppedElements, n.Name), strings.HasSuffix(n.Name, "Change") && strings.HasPrefix(n.Name, "w:"),
		n.Name == "w:tr" && n.Child("w:trPr", "w:del") != nil, n.Name == "w:instrText", n.Name == "w:fldChar", n.Name == "w:delInstrText":
		return nil, nil
	case n.Name == "w:r":
		return s.splitRun(n)
	case n.Name == "w:fldSimple":
		if counter := pageField(n.Attr("w:instr"), n.Child("w:r", "w:rPr")); counter != nil {
			return []*Node{counter}, s.cleanChildren(counter)
		}
		unwrap = true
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
	case !unwrap && !isHeaderOrFooterReference(n) && slices.ContainsFunc(n.Attrs, func(a Attr) bool { return strings.HasPrefix(a.Name, "r:") }):
		return nil, nil
	}
	n.Unset("href", "src", "althref")
	if err := s.cleanChildren(n); err != nil || unwrap {
		return n.Kids, err
	}
	return []*Node{n}, nil
}

// splitRun sanitises the run n and returns one run for each child. Word fields other than page numbers become their last shown text.
func (s *sanitiser) splitRun(n *Node) (runs []*Node, err error) {
	props := n.Child("w:rPr")
	if props != nil {
		if err := s.cleanChildren(props); err != nil {
			return nil, err
		}
	}
	for _, k := range n.Kids {
		var open *field
		if len(s.fields) > 0 {
			open = s.fields[len(s.fields)-1]
		}
		switch mark := k.Attr("w:fldCharType"); {
		case k.Name == "w:rPr":
		case mark == "begin":
			s.fields = append(s.fields, &field{})
		case open != nil && mark == "separate":
			open.result = true
		case open != nil && mark == "end":
			s.fields = s.fields[:len(s.fields)-1]
			if counter := pageField(open.code, props); counter != nil {
				runs = append(runs, counter)
			}
		case open != nil && k.Name == "w:instrText":
			open.code += k.Text[:min(len(k.Text), max(0, 200-len(open.code)))]
		case open != nil && (!open.result || pageField(open.code, nil) != nil):
		default:
			kept, err := s.cleanElement(k)
			if err != nil {
				return nil, err
			}
			for _, content := range kept {
				runs = append(runs, New("w:r").Add(props, content))
			}
		}
	}
	return runs, nil
}

// pageField returns a w:fldSimple element with the formatting props if the Word field code is PAGE or NUMPAGES, and else nil.
func pageField(code string, props *Node) *Node {
	words := strings.Fields(strings.ToUpper(code))
	if len(words) == 0 || words[0] != "PAGE" && words[0] != "NUMPAGES" {
		return nil
	}
	return New("w:fldSimple", "w:instr", words[0]).Add(Run(props, "1"))
}

// loadPicture sets n.Image to the embedded picture that n refers to, and reports whether there is one. It refuses a linked picture and
// formats other than PNG, JPEG and GIF.
func (s *sanitiser) loadPicture(n *Node) (bool, error) {
	id := cmp.Or(n.Attr("r:embed"), n.Attr("r:id"), n.Attr("r:link"), n.Attr("r:href"), n.Attr("src"))
	if id == "" {
		return false, nil
	}
	name := s.rels.entryNameByID(id)
	if name == "" {
		return false, templateError("linked_image", "模板里有链接到别处的图片。请删去，用「插入图片」把它放进文件里。")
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
		return false, templateError("image", "模板里的图片只能是 PNG、JPG 或 GIF 格式的。请换一张。")
	}
	return true, nil
}
