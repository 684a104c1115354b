// Package docx reads and writes Word files (ECMA-376) as trees of XML elements. Reading keeps only what is known to be
// harmless, so that a written file runs nothing and fetches nothing.
package docx

import (
	"iter"
	"slices"
	"strconv"
)

// Node is an XML element. Names have the usual prefix of their namespace, whatever prefix the file used.
type Node struct {
	Name  string
	Attrs []Attr
	Kids  []*Node
	Text  string
	// More yields further children, so that a long body or table is never in memory at once.
	More iter.Seq[*Node]
	// Image is the picture of an a:blip or a v:imagedata.
	Image *Image
	// Signature marks a paragraph that is signed or sealed. It is not written to a file.
	Signature bool
}

// Attr is an XML attribute.
type Attr struct{ Name, Value string }

// Image is an embedded picture. Format is png, jpeg or gif.
type Image struct {
	Format string
	Data   []byte
}

// New returns an element. attrs are pairs of a name and a value.
func New(name string, attrs ...string) *Node {
	n := &Node{Name: name}
	for i := 0; i+1 < len(attrs); i += 2 {
		n.Attrs = append(n.Attrs, Attr{attrs[i], attrs[i+1]})
	}
	return n
}

// Val returns a new element with the given name, whose attribute w:val is value.
func Val(name, value string) *Node { return New(name, "w:val", value) }

// Add appends the children that are not nil, and returns n.
func (n *Node) Add(kids ...*Node) *Node {
	for _, k := range kids {
		if k != nil {
			n.Kids = append(n.Kids, k)
		}
	}
	return n
}

// Child returns the descendant at a path of names, taking the first match in Kids at each level, or nil. n may be nil.
func (n *Node) Child(path ...string) *Node {
	if n == nil || len(path) == 0 {
		return n
	}
	for _, k := range n.Kids {
		if k.Name == path[0] {
			return k.Child(path[1:]...)
		}
	}
	return nil
}

// Children iterates over the direct children: those in n.Kids, then those that n.More generates. n may be nil.
func (n *Node) Children(yield func(*Node) bool) {
	if n == nil {
		return
	}
	for _, k := range n.Kids {
		if !yield(k) {
			return
		}
	}
	if n.More != nil {
		n.More(yield)
	}
}

// All yields n and its descendants in document order.
func (n *Node) All(yield func(*Node) bool) { n.walk(yield) }

// walk yields n and its descendants, and returns false if yield stopped it.
func (n *Node) walk(yield func(*Node) bool) bool {
	if n == nil {
		return true
	}
	if !yield(n) {
		return false
	}
	for k := range n.Children {
		if !k.walk(yield) {
			return false
		}
	}
	return true
}

// Find returns the first element with one of the names among n and its descendants, or nil.
func (n *Node) Find(names ...string) *Node {
	for k := range n.All {
		if slices.Contains(names, k.Name) {
			return k
		}
	}
	return nil
}

// Attr returns the value of an attribute, or "".
func (n *Node) Attr(name string) string {
	if n != nil {
		for _, a := range n.Attrs {
			if a.Name == name {
				return a.Value
			}
		}
	}
	return ""
}

// Int returns an attribute as an integer. It is 0 if missing, malformed or beyond ±2^26, so that
// arithmetic cannot overflow.
func (n *Node) Int(name string) int {
	const limit = 1 << 26
	v, err := strconv.ParseFloat(n.Attr(name), 64)
	if err != nil || !(v > -limit && v < limit) {
		return 0
	}
	return int(v)
}

// Val returns the attribute w:val of a child.
func (n *Node) Val(child string) string { return n.Child(child).Attr("w:val") }

// On reports whether a child that is a switch, such as w:b, is present and not turned off.
func (n *Node) On(child string) bool {
	return n.Child(child) != nil && !slices.Contains([]string{"0", "false", "off", "none"}, n.Val(child))
}

// Set replaces or adds an attribute, and returns n.
func (n *Node) Set(name, value string) *Node {
	n.Unset(name)
	n.Attrs = append(n.Attrs, Attr{name, value})
	return n
}

// Unset removes attributes.
func (n *Node) Unset(names ...string) {
	n.Attrs = slices.DeleteFunc(slices.Clone(n.Attrs), func(a Attr) bool { return slices.Contains(names, a.Name) })
}

// Clone copies the subtree, and stores the children that More generates in Kids. The copy shares Attrs
// and Image with n.
func (n *Node) Clone() *Node {
	if n == nil {
		return nil
	}
	c := &Node{Name: n.Name, Attrs: n.Attrs, Text: n.Text, Image: n.Image, Signature: n.Signature}
	for k := range n.Children {
		c.Kids = append(c.Kids, k.Clone())
	}
	return c
}

// Run returns a Word text run (w:r) with the formatting props, which may be nil.
func Run(props *Node, text string) *Node {
	return New("w:r").Add(props, &Node{Name: "w:t", Text: text})
}

// Hairline returns an empty paragraph that is one point high. props are further paragraph properties
// (children of w:pPr).
func Hairline(props ...*Node) *Node {
	return emptyParagraph("20", props...)
}

// BlankLine returns an empty paragraph that is as high as a line of small text.
func BlankLine() *Node { return emptyParagraph("260") }

// emptyParagraph returns a paragraph of a height in twips, whatever the styles of the file say.
func emptyParagraph(height string, props ...*Node) *Node {
	spacing := New("w:spacing", "w:before", "0", "w:beforeLines", "0", "w:after", "0", "w:afterLines", "0", "w:line",
		height, "w:lineRule", "exact")
	return New("w:p").Add(Merge(New("w:pPr").Add(spacing), New("w:pPr").Add(props...)))
}

// PageBreak returns a paragraph that starts a page.
func PageBreak() *Node { return Hairline(New("w:pageBreakBefore")) }
