package docx

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// ListItem is the place of a paragraph in an automatically numbered list.
type ListItem struct {
	List   string
	Level  int
	Levels []*Node // the w:lvl elements of the list
}

// Flatten replaces styles, theme fonts and the line grid by direct formatting. Word and a browser then start from the same properties, and
// documents of different templates can share a file. It returns the numbered paragraphs, whose numbers the caller has to write.
func (f *File) Flatten() map[*Node]ListItem {
	c := &cascade{File: f, styles: map[string]*Node{}, lists: map[*Node]ListItem{}}
	for s := range f.Styles.Children {
		if id := s.Attr("w:styleId"); id != "" {
			c.styles[id] = s
		}
		if on := s.Attr("w:default"); on == "1" || on == "true" {
			c.styles["default "+s.Attr("w:type")] = s
		}
	}
	for _, s := range f.Sections {
		c.pitch = 0
		for _, m := range s.Margins {
			c.applyStyles(m.Root, nil)
		}
		if grid := s.Props.Child("w:docGrid"); grid.Attr("w:type") != "" && grid.Attr("w:type") != "default" {
			c.pitch = grid.Int("w:linePitch")
		}
		c.applyStyles(s.Body, nil)
		// Pages are numbered through the whole file, as browsers number them.
		s.Props.Kids = slices.DeleteFunc(s.Props.Kids, func(p *Node) bool { return p.Name == "w:docGrid" || p.Name == "w:pgNumType" })
	}
	f.Styles, f.Numbering = nil, nil
	return c.lists
}

type cascade struct {
	*File
	styles map[string]*Node
	lists  map[*Node]ListItem
	pitch  int
}

// styleChain returns the style with the given id, after its base styles. An empty or unknown id selects the default style of kind.
func (c *cascade) styleChain(kind, id string) (styles []*Node) {
	const maxChain = 12
	for s := cmp.Or(c.styles[id], c.styles["default "+kind]); s.Attr("w:type") == kind && len(styles) < maxChain; s = c.styles[s.Val("w:basedOn")] {
		styles = append(styles, s)
	}
	slices.Reverse(styles)
	return styles
}

// mergeStyleProps merges the property sets of one name, such as w:pPr, of the styles. Later styles override earlier ones.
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
		styles = slices.Concat([]*Node{defaults.Child("w:pPrDefault"), defaults.Child("w:rPrDefault")}, styles, c.styleChain("paragraph", n.Child("w:pPr").Val("w:pStyle")))
		c.formatParagraph(n, styles)
	case "w:r":
		setProps(n, c.runProps(n.Child("w:rPr"), styles))
	}
	for _, k := range n.Kids {
		c.applyStyles(k, styles)
	}
	if n.Name == "w:p" && c.pitch > 0 {
		c.snapToGrid(n)
	}
}

// formatParagraph replaces p's properties by their merge with those of its styles, and records p in c.lists if it is numbered.
func (c *cascade) formatParagraph(p *Node, styles []*Node) {
	base, own := mergeStyleProps("w:pPr", styles), p.Child("w:pPr")
	var indent *Node
	if item, ok := c.listItem(Merge(base, own).Child("w:numPr")); ok {
		c.lists[p], indent = item, item.Levels[item.Level].Child("w:pPr")
	}
	props := Merge(base, indent, own, New("w:pPr").Add(c.runProps(own.Child("w:rPr"), styles)))
	props.Kids = slices.DeleteFunc(props.Kids, func(k *Node) bool { return k.Name == "w:numPr" })
	setProps(p, props)
}

// runProps returns a run's own properties merged over those of its styles, with theme fonts replaced by font names.
func (c *cascade) runProps(own *Node, styles []*Node) *Node {
	props := Merge(mergeStyleProps("w:rPr", slices.Concat(styles, c.styleChain("character", own.Val("w:rStyle")))), own)
	fonts := props.Child("w:rFonts")
	if fonts == nil {
		return props
	}
	named := New("w:rFonts")
	for _, script := range []string{"w:ascii", "w:hAnsi", "w:eastAsia"} {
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

// snapToGrid gives a paragraph the line height that the section's grid would: a whole number of grid lines.
func (c *cascade) snapToGrid(p *Node) {
	props := p.Child("w:pPr")
	spacing := props.Child("w:spacing")
	if spacing.Attr("w:lineRule") == "exact" || props.Child("w:snapToGrid") != nil && !props.On("w:snapToGrid") {
		return
	}
	least := spacing.Int("w:line")
	if spacing.Attr("w:lineRule") != "atLeast" {
		least = least * c.pitch / 240
	}
	line := max(least, (FontSize(p)*13+c.pitch-1)/c.pitch*c.pitch)
	setProps(p, Merge(props, New("w:pPr").Add(New("w:spacing", "w:line", strconv.Itoa(line), "w:lineRule", "atLeast"))))
}

// listItem resolves a paragraph's numbering properties to its list and level; ok is false if it is not in a valid list.
func (c *cascade) listItem(numPr *Node) (item ListItem, ok bool) {
	if numPr == nil {
		return item, false
	}
	item = ListItem{List: numPr.Val("w:numId"), Level: numPr.Child("w:ilvl").Int("w:val")}
	find := func(name, attr, id string) *Node {
		for n := range c.Numbering.Children {
			if n.Name == name && n.Attr(attr) == id {
				return n
			}
		}
		return nil
	}
	for level := range find("w:abstractNum", "w:abstractNumId", find("w:num", "w:numId", item.List).Val("w:abstractNumId")).Children {
		if level.Name == "w:lvl" && len(item.Levels) < 9 {
			item.Levels = append(item.Levels, level)
		}
	}
	return item, item.Level >= 0 && item.Level < len(item.Levels)
}
