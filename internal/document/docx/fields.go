package docx

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const maxFieldCode = 2000 // bytes that are read of one field's code

// field is a Word field (域): a code that Word evaluates, and the result that it showed last.
type field struct {
	code     string
	codeRuns []*Node // the code with its formatting
	props    *Node   // the properties of the run in which it begins
	form     *Node   // w:ffData, the state of a form's control
	nested   bool    // its code holds another field, or is too long
	inResult bool    // the code has ended
	shown    string  // the start of the result's text
	hidden   bool    // it stands in the code or the replaced result of another field
	replaced bool    // its result is not kept
}

// name returns the first word of the code in capitals, such as PAGE.
func (f *field) name() string {
	word, _, _ := strings.Cut(strings.TrimSpace(strings.ReplaceAll(f.code, `\`, ` \`)), " ")
	return strings.ToUpper(word)
}

// readFieldMark handles a child of a run that begins, divides or ends a field or holds its code. It returns the runs
// that stand for a field that ends here.
func (s *sanitiser) readFieldMark(mark, props *Node) []*Node {
	kind := mark.Attr("w:fldCharType")
	if kind == "begin" {
		s.beginField(&field{props: props, form: mark.Child("w:ffData")})
		return nil
	}
	if len(s.fields) == 0 {
		return nil
	}

	open := s.fields[len(s.fields)-1]
	switch {
	case kind == "separate":
		open.endCode()
	case kind == "end":
		return s.endField()
	case mark.Name != "w:instrText" || open.inResult:
	case len(open.code)+len(mark.Text) <= maxFieldCode:
		open.code += mark.Text
		open.codeRuns = append(open.codeRuns, New("w:r").Add(props, &Node{Name: "w:instrText", Text: mark.Text}))
	default:
		open.nested = true
	}

	return nil
}

func (s *sanitiser) beginField(f *field) {
	if n := len(s.fields); n > 0 && !s.fields[n-1].inResult {
		s.fields[n-1].nested = true
	}
	f.hidden = !s.isVisible()
	s.fields = append(s.fields, f)
}

func (f *field) endCode() {
	if !f.inResult {
		f.inResult, f.replaced = true, f.replacement() != nil
	}
}

// endField closes the innermost field, and returns the runs that replace it. It notes a field that will
// no longer change.
func (s *sanitiser) endField() []*Node {
	f := s.fields[len(s.fields)-1]
	s.fields = s.fields[:len(s.fields)-1]
	if f.hidden {
		return nil
	}

	runs := f.replacement()
	switch {
	case runs != nil && f.isDate():
		s.note("自动更新的日期“%s”已替换为 {{成文日期}}。如并非成文日期，请改为普通文字后重新上传。", f.shown)
	case runs != nil, isConstant.MatchString(f.code), f.name() == "FORMTEXT":
	case f.name() == "HYPERLINK":
		s.note(noteLinks)
	case f.shown == "":
		s.note("无显示内容的域（%.20s）已移除。", f.name())
	default:
		s.note("“%s”是自动更新的域（%.20s），已转换为固定文字。如需随办件变化，请改用占位符。",
			f.shown, f.name())
	}

	return runs
}

// isVisible reports whether the content at this point is kept: it is neither a field's code nor a result
// that is replaced.
func (s *sanitiser) isVisible() bool {
	if len(s.fields) == 0 {
		return true
	}
	f := s.fields[len(s.fields)-1]
	return f.inResult && !f.replaced && !f.hidden
}

// recordShown adds a text to the result of the innermost field.
func (s *sanitiser) recordShown(text string) {
	if n := len(s.fields); n > 0 && s.fields[n-1].inResult {
		s.fields[n-1].shown = fmt.Sprintf("%.20s", s.fields[n-1].shown+text)
	}
}

// cleanSimpleField sanitises a w:fldSimple like any other field, and returns the runs that replace it.
func (s *sanitiser) cleanSimpleField(n *Node) ([]*Node, error) {
	code, props := n.Attr("w:instr"), n.Child("w:r", "w:rPr") // props are sanitised in place with their run
	f := &field{code: code[:min(len(code), maxFieldCode)], props: props}
	f.codeRuns = []*Node{New("w:r").Add(props, &Node{Name: "w:instrText", Text: f.code})}
	f.hidden = !s.isVisible()
	f.endCode()
	inner := &sanitiser{reader: s.reader, rels: s.rels, fields: []*field{f}}
	if err := inner.cleanChildren(n); err != nil {
		return nil, err
	}
	s.fields = append(s.fields, f)
	return append(n.Kids, s.endField()...), nil
}

var (
	// isConstant matches a fixed number in a format, such as = 1 \* GB3, which is how Word writes ①.
	isConstant   = regexp.MustCompile(`^\s*=\s*\d+\s*(\\\*\s*\w+\s*)*$`)
	numberFormat = regexp.MustCompile(`\\\*\s*(\w+)`)
	datePicture  = regexp.MustCompile(`\\@\s*("[^"]*"|\S+)`)
	symbolCode   = regexp.MustCompile(`(?i)SYMBOL\s+(\w+).*\\f\s*"([^"]+)"`)
)

// isDate reports whether the field shows a whole date that Word takes from the clock or from the file.
func (f *field) isDate() bool {
	if !slices.Contains([]string{"DATE", "TIME", "CREATEDATE", "SAVEDATE", "PRINTDATE"}, f.name()) {
		return false
	}
	picture := datePicture.FindStringSubmatch(f.code)
	if picture == nil {
		return f.name() != "TIME"
	}
	return strings.ContainsAny(picture[1], "yYE") && strings.ContainsAny(picture[1], "dD日")
}

// replacement returns the runs that are written in place of the field's result, or nil if that result stays as text.
// Only fields that read nothing outside the document remain fields.
func (f *field) replacement() []*Node {
	if f.nested {
		return nil
	}
	if f.isDate() {
		return []*Node{Run(f.props, "{{成文日期}}")}
	}

	switch f.name() {
	case "PAGE", "NUMPAGES", "SECTIONPAGES":
		code := f.name()
		for _, format := range numberFormat.FindAllStringSubmatch(f.code, -1) {
			// MERGEFORMAT and CHARFORMAT are no formats of numbers
			if !strings.HasSuffix(strings.ToUpper(format[1]), "FORMAT") {
				code += ` \* ` + format[1]
			}
		}
		return []*Node{New("w:fldSimple", "w:instr", code).Add(Run(f.props, "1"))}
	case "EQ", "AUTONUM", "AUTONUMLGL", "AUTONUMOUT", "LISTNUM":
		mark := func(kind string) []*Node {
			return []*Node{New("w:r").Add(f.props, New("w:fldChar", "w:fldCharType", kind))}
		}
		return slices.Concat(mark("begin"), f.codeRuns, mark("end"))
	case "FORMCHECKBOX":
		return []*Node{Run(f.props, checkBoxText(f.form.Child("w:checkBox")))}
	case "FORMDROPDOWN":
		return []*Node{Run(f.props, chosenEntry(f.form.Child("w:ddList")))}
	case "SYMBOL":
		if m := symbolCode.FindStringSubmatch(f.code); m != nil {
			code, _ := strconv.ParseUint(m[1], 0, 16) // a malformed code is 0
			return []*Node{New("w:r").Add(f.props, New("w:sym", "w:font", m[2], "w:char", fmt.Sprintf("%04X", code)))}
		}
	}

	return nil
}

// checkBoxText returns the character that looks like a form's check box. The control itself is not kept, since it
// can start a macro.
func checkBoxText(box *Node) string {
	if box.On("w:checked") || (box.Child("w:checked") == nil && box.On("w:default")) {
		return "☒"
	}
	return "□"
}

// chosenEntry returns the entry that a form's drop-down list shows.
func chosenEntry(list *Node) string {
	left := cmp.Or(list.Child("w:result"), list.Child("w:default")).Int("w:val")
	for entry := range list.Children {
		if entry.Name != "w:listEntry" {
			continue
		}
		if left == 0 {
			return entry.Attr("w:val")
		}
		left--
	}
	return ""
}
