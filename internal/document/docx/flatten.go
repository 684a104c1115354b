package docx

import (
	"cmp"
	"slices"
	"strings"
)

// Flatten gives every table, paragraph and run the formatting of its styles as its own, and removes unused lists. Word
// and a browser then start from the same properties, and documents of different templates can share a file.
func (f *File) Flatten() {
	f.pruneLists()
	c := &cascade{File: f, styles: map[string]*Node{}, lists: f.Lists()}
	for s := range f.Styles.Children {
		if id := s.Attr("w:styleId"); id != "" {
			c.styles[id] = s
		}
		if on := s.Attr("w:default"); on == "1" || on == "true" {
			c.styles["default "+s.Attr("w:type")] = s
		}
	}
	for _, root := range f.contentRoots() {
		c.applyStyles(root, nil)
	}
}

type cascade struct {
	*File
	styles map[string]*Node
	lists  map[int]List
}

// styleChain returns the style with the given id, after its base styles. An empty or unknown id selects the
// default style of kind.
func (c *cascade) styleChain(kind, id string) (styles []*Node) {
	const maxChain = 12
	for s := cmp.Or(
		c.styles[id], c.styles["default "+kind],
	); s.Attr("w:type") == kind && len(styles) < maxChain; s = c.styles[s.Val("w:basedOn")] {
		styles = append(styles, s)
	}
	slices.Reverse(styles)
	return styles
}

// mergeStyleProps merges the property sets of one name, such as w:pPr, of the styles. Later styles
// override earlier ones.
func mergeStyleProps(name string, styles []*Node) *Node {
	layers := []*Node{New(name)}
	for _, s := range styles {
		layers = append(layers, s.Child(name))
	}
	return Merge(layers...)
}

// setProps makes props the first child of n, and removes n's other children of the same name.
func setProps(n, props *Node) {
	n.Kids = slices.Insert(slices.DeleteFunc(n.Kids, func(k *Node) bool { return k.Name == props.Name }), 0, props)
}

// applyStyles gives a subtree direct formatting. styles are those of the table or paragraph around it.
func (c *cascade) applyStyles(n *Node, styles []*Node) {
	defaults := c.Styles.Child("w:docDefaults")
	switch n.Name {
	case "w:txbxContent":
		styles = nil
	case "w:tbl":
		styles = c.styleChain("table", n.Child("w:tblPr").Val("w:tblStyle"))
		setProps(n, Merge(mergeStyleProps("w:tblPr", styles), n.Child("w:tblPr")))
	case "w:p":
		styles = slices.Concat([]*Node{
			defaults.Child("w:pPrDefault"),
			defaults.Child("w:rPrDefault"),
		}, styles, c.styleChain("paragraph", n.Child("w:pPr").Val("w:pStyle")))
		c.formatParagraph(n, styles)
	case "w:r":
		setProps(n, c.runProps(n.Child("w:rPr"), styles))
	}
	for _, k := range n.Kids {
		c.applyStyles(k, styles)
	}
}

// formatParagraph replaces p's properties by their merge with those of its styles and its list. The list's indent
// overrides what precedes the layer that names the list.
func (c *cascade) formatParagraph(p *Node, styles []*Node) {
	own := p.Child("w:pPr")
	id, level := ListPlace(Merge(mergeStyleProps("w:pPr", styles), own))
	var layers []*Node
	for _, holder := range append(slices.Clip(styles), p) {
		layer := holder.Child("w:pPr")
		if layer.Child("w:numPr") != nil {
			layers = append(layers, New("w:pPr").Add(c.lists[id].Levels[level].Child("w:pPr", "w:ind")))
		}
		layers = append(layers, layer)
	}
	setProps(p, Merge(append(layers, New("w:pPr").Add(c.runProps(own.Child("w:rPr"), styles)))...))
}

// runProps returns a run's own properties merged over those of its styles, with theme fonts replaced by font names.
func (c *cascade) runProps(own *Node, styles []*Node) *Node {
	props := Merge(mergeStyleProps("w:rPr", slices.Concat(styles, c.styleChain("character", own.Val("w:rStyle")))), own)
	fonts := props.Child("w:rFonts")
	if fonts == nil {
		return props
	}

	named := New("w:rFonts")
	for _, script := range []string{"w:ascii", "w:hAnsi", "w:eastAsia", "w:cs"} {
		if name := cmp.Or(c.themeFont(fonts.Attr(script+"Theme")), fonts.Attr(script)); name != "" {
			named.Set(script, name)
		}
	}

	if hint := fonts.Attr("w:hint"); hint != "" {
		named.Set("w:hint", hint)
	}
	props.Kids[slices.Index(props.Kids, fonts)] = named
	return props
}

// themeFont returns the name of the font that the theme gives for a reference such as minorEastAsia, or "".
func (c *cascade) themeFont(reference string) string {
	if len(reference) < len("minor") {
		return ""
	}
	set := c.Theme.Child("a:themeElements", "a:fontScheme", "a:"+reference[:len("minor")]+"Font")
	if !strings.HasSuffix(reference, "EastAsia") {
		return set.Child("a:latin").Attr("typeface")
	}
	for font := range set.Children {
		if font.Attr("script") == "Hans" {
			return font.Attr("typeface")
		}
	}
	return set.Child("a:ea").Attr("typeface")
}
