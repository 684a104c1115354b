package fill

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/document/docx"
)

// Template is a Word file whose placeholders are resolved. It is safe for concurrent use.
type Template struct {
	file     *docx.File
	sections []section
	words    map[string]string
	// Notes tell the user what the template will not do that it seems to.
	Notes []string
}

// Mentions reports whether the template has a placeholder or block. word is what follows the name, as
// in {{name：word}}.
func (t *Template) Mentions(name string) (word string, ok bool) {
	word, ok = t.words[name]
	return word, ok
}

type section struct {
	body    *step
	margins []*step
}

// step is a node of a compiled template: an element, a placeholder or a block.
type step struct {
	node *docx.Node
	kids []*step
	// fixed means that the element is the same in every document.
	fixed bool
	// divides means that the step is or contains a block with the layout 分列 (split into columns), which makes one
	// cell for each list item.
	divides bool

	tag   *tag
	field *Field
	up    int // how many scopes lie between the tag and its field
}

// The fields of a list's own scope.
var (
	positionField = &Field{Name: positionName, Type: Text}
	itemField     = &Field{Name: itemName, Type: Text}
)

// Compile resolves the placeholders of a flattened Word file against the fields in scopes, outermost first, and
// returns the template. It modifies and retains file. Errors are for the user: they name an unknown, missing or
// malformed placeholder.
func Compile(file *docx.File, scopes ...[]*Field) (*Template, error) {
	c := &compiler{tags: tags{}, scopes: scopes, used: map[*Field]bool{}, words: map[string]string{}}
	t := &Template{file: file, words: c.words}
	for _, s := range file.Sections {
		body, err := c.compilePart(s.Body)
		if err != nil {
			return nil, err
		}
		compiled := section{body: body}
		for _, m := range s.Margins {
			margin, err := c.compilePart(m.Root)
			if err != nil {
				return nil, err
			}
			compiled.margins = append(compiled.margins, margin)
		}
		t.sections = append(t.sections, compiled)
	}

	if len(c.unknown) > 0 {
		return nil, templateError("unknown", "无法识别的占位符：%s。请对照「可用的占位符」改正。",
			strings.Join(c.unknown[:min(len(c.unknown), 20)], "、"))
	}
	if missing := c.missingFields(slices.Concat(scopes...), ""); len(missing) > 0 {
		return nil, templateError("missing", "模板缺少必需的占位符：%s。请补充。", strings.Join(missing, "、"))
	}

	t.Notes = c.notes
	return t, nil
}

type compiler struct {
	tags    tags
	scopes  [][]*Field
	open    []*Field // the lists that are being repeated
	used    map[*Field]bool
	printed int // placeholders so far
	unknown []string
	words   map[string]string // the words of each field that the template mentions, by its name
	notes   []string
}

// note adds a sentence to c.notes, once.
func (c *compiler) note(text string) {
	if !slices.Contains(c.notes, text) {
		c.notes = append(c.notes, text)
	}
}

// compilePart finds and pairs the tags of a body, header or footer, and compiles it. It modifies the tree.
func (c *compiler) compilePart(root *docx.Node) (*step, error) {
	if err := c.tags.extractTags(root); err != nil {
		return nil, err
	}
	starts, err := c.tags.pairBlocks(root)
	if err != nil {
		return nil, err
	}
	c.tags.unwrapBlockTags(root)
	if err := c.tags.hoistBlockTags(root, starts); err != nil {
		return nil, err
	}
	return c.compileElement(root)
}

// compileElement compiles an XML element and its children, and marks it as fixed if nothing in it
// depends on the values.
func (c *compiler) compileElement(n *docx.Node) (s *step, err error) {
	switch {
	case n.Name == "w:p":
		if err := c.checkSingleBraces(n); err != nil {
			return nil, err
		}
		if m := fixedSerial.FindStringSubmatch(docx.Text(n)); m != nil {
			c.note("“" + m[1] + "”将原样印在每份文书上。如需逐份编号，请改为 {{发文字号}}。")
		}
	case n.Name == wordArt:
		return c.compileWordArt(n), nil
	case n.Name == "w:instrText" && strings.ContainsAny(n.Text, "{｛"):
		c.note("带圈字符、合并字符中的占位符无法填充，将原样打印。请将其移出。")
	}

	s = &step{node: n}
	if s.kids, err = c.compileNodes(n.Kids); err != nil {
		return nil, err
	}
	s.fixed = !slices.ContainsFunc(s.kids, func(k *step) bool { return !k.fixed }) &&
		(!needsFinalParagraph(n) || endsInParagraph(n))
	s.divides = hasSplitCell(s.kids)
	return s, nil
}

// fixedSerial matches a paragraph that is a typed document number, such as 望办发〔2026〕1号, alone or
// before the signer.
var fixedSerial = regexp.MustCompile(
	`^[\s　]*([^\s　，。：]{0,16}[〔\[［【(（][\dXx× ]{2,4}[〕\]］】)）] ?第? ?[\dXx×□]* ?号)[\s　]*(?:签发人|$)`,
)

// wordArt is the element whose attribute "string" holds the text of WordArt (艺术字).
const wordArt = "v:textpath"

// compileWordArt compiles the placeholders of text in a piece of WordArt. It leaves any other tag as it is
// written, with a note.
func (c *compiler) compileWordArt(n *docx.Node) *step {
	s := &step{node: n}
	text := n.Attr("string")
	at := 0
	literal := func(text string) *step { return &step{node: docx.Run(nil, text), fixed: true} }
	for _, m := range tagPattern.FindAllStringSubmatchIndex(text, maxTags) {
		value := c.findInScopes(parseTag(text[m[2]:m[3]]))
		if value.field == nil || value.field.Type != Text || value.tag.sign != "" {
			c.note("艺术字中含有无法填充的占位符，将原样打印。艺术字仅支持「可用的占位符」中的单项文字。")
			continue
		}
		c.used[value.field] = true
		s.kids, at = append(s.kids, literal(text[at:m[0]]), value), m[1]
	}

	s.kids, s.fixed = append(s.kids, literal(text[at:])), at == 0
	return s
}

// hasSplitCell reports whether steps contain a block with the layout 分列 (one cell for each list item), not
// counting nested tables.
func hasSplitCell(steps []*step) bool {
	return slices.ContainsFunc(steps, func(k *step) bool {
		return k.divides && (k.node == nil || k.node.Name != "w:tbl")
	})
}

func (c *compiler) compileNodes(nodes []*docx.Node) (steps []*step, err error) {
	for i := 0; i < len(nodes); i++ {
		var s *step
		switch t := c.tags[nodes[i]]; {
		case t == nil:
			s, err = c.compileElement(nodes[i])
		case t.sign == "":
			s, err = c.compilePlaceholder(t)
		default:
			end := slices.Index(nodes[i:], t.partner)
			if end < 0 {
				return nil, templateError("overlap",
					"%s 与其他开始、结束标记位于同一段或同一行，无法确定作用范围。请将其单独成段或成行。", t)
			}
			s, err = c.compileBlock(t, nodes[i+1:i+end])
			i += end
		}

		if err != nil {
			return nil, err
		}
		steps = append(steps, s)
	}
	return steps, nil
}

// findInScopes returns a step for t, with its field from the innermost scope that has it. The field is nil if none has.
func (c *compiler) findInScopes(t *tag) *step {
	bare, word, _ := strings.Cut(t.name, ":")
	for up := range c.scopes {
		for _, f := range c.scopes[len(c.scopes)-1-up] {
			if normalizeName(f.Name) == t.name || (f.takesWord && f.Name == bare) {
				c.words[f.Name] = cmp.Or(c.words[f.Name], excerpt(word))
				return &step{tag: t, field: f, up: up}
			}
		}
	}
	return &step{tag: t}
}

// resolve is findInScopes, and adds an unknown name to c.unknown.
func (c *compiler) resolve(t *tag) *step {
	if s := c.findInScopes(t); s.field != nil {
		return s
	}
	name := t.String()
	if list := findEnclosingField(slices.Concat(c.scopes...), t.name); list != nil {
		name += "（仅可用于 {{#" + list.Name + "}} 和 {{/" + list.Name + "}} 之间）"
	}
	if !slices.Contains(c.unknown, name) {
		c.unknown = append(c.unknown, name)
	}
	return &step{tag: t}
}

// findEnclosingField returns the list or group that contains the placeholder with a name, or nil.
func findEnclosingField(fields []*Field, name string) *Field {
	for _, f := range fields {
		if findField(f.Fields, name) != nil {
			return f
		}
		if inner := findEnclosingField(f.Fields, name); inner != nil {
			return inner
		}
	}
	return nil
}

// compilePlaceholder resolves a {{name}} tag, and marks its field as used unless the text is hidden. It refuses
// a list or a group.
func (c *compiler) compilePlaceholder(t *tag) (*step, error) {
	s := c.resolve(t)
	if s.field != nil && (s.field.Type == List || s.field.Type == Group) {
		return nil, templateError("list", "%s 为列表，无法直接引用。请改为 {{#%s}}…{{/%s}}，并在中间填入其下级占位符。",
			t, t.name, t.name)
	}
	if !t.props.On("w:vanish") {
		c.used[s.field] = true
		c.printed++
	}
	return s, nil
}

// compileBlock compiles the nodes between a block's start tag t and its end tag, in the scope of the block's list or
// group. It refuses an unsuitable layout, and a list inside itself.
func (c *compiler) compileBlock(t *tag, nodes []*docx.Node) (s *step, err error) {
	if s = c.resolve(t); s.field == nil {
		return s, nil
	}

	f := s.field
	scopes := c.scopes
	open := c.open
	printed := c.printed

	switch {
	case t.layout != "" && (t.sign == "^" || !f.isList()):
		return nil, templateError("layout", "%s：仅列表占位符可使用“%s”。", t, t.layout)
	case t.layout == layoutFlow && (len(nodes) != 1 || nodes[0].Child("w:tc") == nil):
		return nil, templateError("layout", "%s 及其结束标记须位于一行的首个单元格，其余单元格留空。", t)
	case t.sign == "^":
	case slices.Contains(open, f):
		return nil, templateError("nested", "%s 不得嵌套自身。", t)
	case f.Type == Texts:
		c.scopes, c.open = append(slices.Clip(scopes), []*Field{itemField, positionField}), append(open, f)
	case f.Type == List:
		c.scopes, c.open = append(slices.Clip(scopes), append(slices.Clip(f.Fields), positionField)), append(open, f)
	case f.Type == Group:
		c.scopes = append(slices.Clip(scopes), f.Fields)
	}

	if t.layout != "" && (&docx.Node{Kids: nodes}).Find("w:numPr") != nil {
		c.note(t.String() + " 中的自动编号将连续递增。如需每项重新编号，请手工输入编号。")
	}
	s.kids, err = c.compileNodes(nodes)

	c.scopes, c.open = scopes, open
	if t.sign == "#" &&
		(f.Type == Flag || f.Type == List || ((f.Type == Group || f.Type == Texts) && c.printed > printed)) {
		c.used[f] = true
	}

	s.divides = t.layout == layoutSplit || hasSplitCell(s.kids)
	return s, err
}

// missingFields names the required placeholders that the template lacks, and the Either fields if it uses none of
// them. within is a prefix for each name. The fields inside a list or group are checked only if the template uses
// that list or group.
func (c *compiler) missingFields(fields []*Field, within string) (names []string) {
	var choices []string
	for _, f := range fields {
		switch {
		case c.used[f]:
			names = append(names, c.missingFields(f.Fields, "{{#"+f.Name+"}} 中的 ")...)
		case f.Required:
			names = append(names, within+f.tagText())
		case f.Either:
			choices = append(choices, f.tagText())
		}
	}

	if len(choices) > 0 && !slices.ContainsFunc(fields, func(f *Field) bool { return f.Either && c.used[f] }) {
		names = append(names, within+strings.Join(choices, " 或 "))
	}
	return names
}

// checkSingleBraces refuses a paragraph that has the name of a placeholder in single braces, which would be
// printed as it stands.
func (c *compiler) checkSingleBraces(p *docx.Node) error {
	fields := slices.Concat(c.scopes...)
	for _, m := range singlePattern.FindAllStringSubmatch(runText(p), -1) {
		if t := parseTag(m[1]); findField(fields, t.name) != nil || findEnclosingField(fields, t.name) != nil {
			return templateError("braces", "“%s”仅有一层大括号，将原样打印。请改为 %s。", m[0], t)
		}
	}
	return nil
}

// needsFinalParagraph reports whether Word requires an element to end in a paragraph.
func needsFinalParagraph(n *docx.Node) bool {
	return n.Name == "w:tc" || n.Name == "w:txbxContent" || n.Name == "w:hdr" || n.Name == "w:ftr"
}

func endsInParagraph(n *docx.Node) bool {
	return len(n.Kids) > 0 && n.Kids[len(n.Kids)-1].Name == "w:p"
}
