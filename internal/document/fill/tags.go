package fill

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"gongzhi/internal/document/docx"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/plaintext"
)

// This file parses the tags in a Word template. {{name}} is a placeholder, {{#name}} or {{^name}} opens a block, and
// {{/name}} closes it.

func templateError(code, format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, "template."+code, format, args...)
}

// The layouts of a repeated block. Each item gets a new page (分页), the next cell of a table row (横排), or a share
// of one cell that is split into columns (分列).
const (
	layoutNewPage = "分页"
	layoutFlow    = "横排"
	layoutSplit   = "分列"
)

const maxTags = 2000

// tag is a placeholder, or the start or end of a block. In the tree it is a node without a name.
type tag struct {
	sign         string // "", "#", "^" or "/"
	name, layout string
	props        *docx.Node // the properties of the run in which it starts
	partner      *docx.Node
}

func (t *tag) String() string {
	return "{{" + t.sign + strings.TrimSpace(excerpt(t.name)+" "+t.layout) + "}}"
}

// excerpt shortens a text to 30 characters and an ellipsis.
func excerpt(text string) string { return plaintext.Excerpt(text, 30) }

var (
	tagPattern    = regexp.MustCompile(`[{｛][\s\p{Zs}]*[{｛]([^{}｛｝]*)[}｝][\s\p{Zs}]*[}｝]`)
	singlePattern = regexp.MustCompile(`[{｛]([^{}｛｝]{1,30})[}｝]`)
	halfPattern   = regexp.MustCompile(`[{｛]{2}.{0,12}|.{0,12}[}｝]{2}`)
)

// normalizeName returns a name without spaces, and with signs and letters in their usual width.
func normalizeName(text string) string {
	return strings.Join(strings.Fields(width.Fold.String(text)), "")
}

// parseTag splits the text between double braces into its sign, name and layout.
func parseTag(text string) *tag {
	t := &tag{name: strings.Replace(normalizeName(text), "……", "^", 1)} // Chinese input methods type …… for ^
	if t.name != "" && strings.Contains("#^/", t.name[:1]) {
		t.sign, t.name = t.name[:1], t.name[1:]
	}
	for _, layout := range []string{layoutNewPage, layoutFlow, layoutSplit} {
		if name, ok := strings.CutSuffix(t.name, layout); ok && name != "" && t.sign != "" {
			t.name, t.layout = name, layout
		}
	}
	return t
}

// tags are the tags of a template by their nodes.
type tags map[*docx.Node]*tag

// extractTags replaces each {{…}} in n, even across runs, by a node that it adds to all. It refuses unpaired braces
// and too many tags.
func (all tags) extractTags(n *docx.Node) error {
	for _, k := range n.Kids {
		if err := all.extractTags(k); err != nil {
			return err
		}
	}

	if n.Name != "w:p" {
		return nil
	}
	whole := runText(n)
	if half := halfPattern.FindString(tagPattern.ReplaceAllString(whole, " ")); half != "" {
		return templateError("braces", "“%s”的大括号不成对。占位符前后须各有两个大括号，且位于同一段。", half)
	}

	found := tagPattern.FindAllStringSubmatchIndex(whole, maxTags+1)
	if len(all)+len(found) > maxTags {
		return templateError("complex", "占位符最多 %d 个。", maxTags)
	}
	kids := n.Kids

	at := 0
	end := 0 // at is where the text that is neither kept nor in a tag begins
	n.Kids = nil
	for _, k := range kids {
		if k.Child("w:t") == nil || k.Name != "w:r" {
			n.Add(k)
			continue
		}

		props := k.Child("w:rPr")
		for end += len(k.Child("w:t").Text); len(found) > 0 && found[0][0] < end; found = found[1:] {
			m, node := found[0], &docx.Node{}
			if at < m[0] {
				n.Add(docx.Run(props, whole[at:m[0]]))
			}
			all[node], at = parseTag(whole[m[2]:m[3]]), m[1]
			all[node].props = props
			n.Add(node)
		}

		if at < end {
			n.Add(docx.Run(props, whole[at:end]))
			at = end
		}
	}

	return nil
}

// runText joins the text of a paragraph's own runs.
func runText(p *docx.Node) string {
	var text strings.Builder
	for _, k := range p.Kids {
		if t := k.Child("w:t"); t != nil && k.Name == "w:r" {
			text.WriteString(t.Text)
		}
	}
	return text.String()
}

// pairBlocks links the start and end tags of every block, and returns the starts in document order. It refuses
// an unmatched tag.
func (all tags) pairBlocks(root *docx.Node) (starts []*docx.Node, err error) {
	var open []*docx.Node
	for n := range root.All {
		switch t := all[n]; {
		case t == nil || t.sign == "":
		case t.sign != "/":
			open, starts = append(open, n), append(starts, n)
		case !slices.ContainsFunc(open, func(o *docx.Node) bool { return all[o].name == t.name }):
			return nil, templateError("unopened", "%s 之前缺少对应的 {{#%s}}。", t, excerpt(t.name))
		case all[open[len(open)-1]].name != t.name:
			return nil, unclosedError(all[open[len(open)-1]])
		default:
			start := open[len(open)-1]
			t.partner = start
			all[start].partner = n
			open = open[:len(open)-1]
		}
	}

	if len(open) > 0 {
		return nil, unclosedError(all[open[len(open)-1]])
	}
	return starts, nil
}

func unclosedError(t *tag) error {
	return templateError("unclosed", "%s 缺少结束标记：请在其作用范围末尾添加 {{/%s}}，中间不得有分节符。",
		t, excerpt(t.name))
}

// unwrapBlockTags finds the paragraphs and rows under n that hold only start and end tags of blocks, and replaces
// each by its tags.
func (all tags) unwrapBlockTags(n *docx.Node) {
	var kids []*docx.Node
	for _, k := range n.Kids {
		if only := all.soleBlockTags(k); len(only) > 0 {
			kids = append(kids, only...)
		} else {
			all.unwrapBlockTags(k)
			kids = append(kids, k)
		}
	}
	n.Kids = kids
}

// soleBlockTags returns the block tags of a paragraph or row that contains nothing else, or nil.
func (all tags) soleBlockTags(n *docx.Node) (only []*docx.Node) {
	if n.Name != "w:p" && n.Name != "w:tr" {
		return nil
	}
	for k := range n.All {
		switch t := all[k]; {
		case t != nil && t.sign != "" && (n.Name == "w:p" || !slices.Contains(only, t.partner)):
			only = append(only, k)
		case t != nil, k.Name == "w:r" && (k.Child("w:t") == nil || strings.TrimSpace(k.Child("w:t").Text) != ""):
			return nil
		}
	}
	return only
}

// hoistBlockTags moves each block's start and end tags up the tree until they are siblings. It refuses a
// misplaced layout block.
func (all tags) hoistBlockTags(root *docx.Node, starts []*docx.Node) error {
	parents := map[*docx.Node]*docx.Node{}
	for n := range root.All {
		for _, k := range n.Kids {
			parents[k] = n
		}
	}

	// below returns the child of an ancestor that holds n, or nil.
	below := func(ancestor, n *docx.Node) *docx.Node {
		for n != nil && parents[n] != ancestor {
			n = parents[n]
		}
		return n
	}

	for _, start := range starts {
		t := all[start]
		level := parents[start]
		for below(level, t.partner) == nil || (level.Name == "w:tr" && level != root) {
			level = parents[level]
		}

		if wanted := map[string]string{layoutFlow: "w:tbl", layoutSplit: "w:tr"}[t.layout]; wanted != "" {
			for level != nil && level.Name != wanted {
				level = parents[level]
			}
			if level == nil || below(level, start) != below(level, t.partner) {
				return templateError("layout", "%s 及其结束标记须位于同一单元格。", t)
			}
		}

		if t.layout == layoutNewPage && level.Name != "w:body" {
			return templateError("layout", "%s 及其结束标记须各占一段，且位于表格之外。", t)
		}

		for after, n := range []*docx.Node{start, t.partner} {
			if holder := below(level, n); holder != n {
				parents[n].Kids = slices.DeleteFunc(parents[n].Kids, func(k *docx.Node) bool { return k == n })
				level.Kids, parents[n] = slices.Insert(level.Kids, slices.Index(level.Kids, holder)+after, n), level
			}
		}
	}

	return nil
}
