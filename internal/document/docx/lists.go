package docx

import (
	"cmp"
	"slices"
	"strconv"
)

// ListLevels is the number of levels of an automatically numbered list.
const ListLevels = 9

// List is an automatically numbered list (w:num).
type List struct {
	// Definition identifies the list's w:abstractNum. Lists with one definition continue each other's numbers.
	Definition int
	// Levels are w:lvl elements, and Restarts the w:startOverride elements with which the list begins
	// anew. Each may be nil.
	Levels, Restarts [ListLevels]*Node
}

// Lists returns the file's lists by their ids.
func (f *File) Lists() map[int]List {
	definitions, lists := map[int]*Node{}, map[int]List{}
	for n := range f.Numbering.Children {
		if n.Name == "w:abstractNum" {
			definitions[n.Int("w:abstractNumId")] = n
		}
	}

	for num := range f.Numbering.Children {
		if num.Name != "w:num" || num.Int("w:numId") <= 0 {
			continue
		}
		list := List{Definition: num.Child("w:abstractNumId").Int("w:val")}
		for level := range definitions[list.Definition].Children {
			if level.Name == "w:lvl" {
				list.Levels[clampLevel(level.Int("w:ilvl"))] = level
			}
		}
		for override := range num.Children {
			if override.Name == "w:lvlOverride" {
				i := clampLevel(override.Int("w:ilvl"))
				list.Levels[i] = cmp.Or(override.Child("w:lvl"), list.Levels[i])
				list.Restarts[i] = override.Child("w:startOverride")
			}
		}
		lists[num.Int("w:numId")] = list
	}

	return lists
}

func clampLevel(level int) int { return min(max(level, 0), ListLevels-1) }

// ListPlace returns the id of the list and the level that a paragraph's properties name. The id is 0 outside a list.
func ListPlace(props *Node) (id, level int) {
	place := props.Child("w:numPr")
	return place.Child("w:numId").Int("w:val"), clampLevel(place.Child("w:ilvl").Int("w:val"))
}

// pruneLists removes the lists that nothing uses, and points those that are defined through a style at the
// definition itself.
func (f *File) pruneLists() {
	if f.Numbering == nil {
		return
	}

	used := map[string]bool{}
	byStyle := map[string]string{}
	linked := map[string]string{}

	for n := range (&Node{Kids: append(f.contentRoots(), f.Styles)}).All {
		if n.Name == "w:numId" {
			used[n.Attr("w:val")] = true
		}
	}

	for _, n := range f.Numbering.Kids {
		if style := n.Val("w:styleLink"); style != "" {
			byStyle[style] = n.Attr("w:abstractNumId")
		}
		linked[n.Attr("w:abstractNumId")] = n.Val("w:numStyleLink")
	}

	defining := map[string]bool{}
	for _, n := range f.Numbering.Kids {
		if id := n.Child("w:abstractNumId"); id != nil && used[n.Attr("w:numId")] {
			id.Set("w:val", cmp.Or(byStyle[linked[id.Attr("w:val")]], id.Attr("w:val")))
			defining[id.Attr("w:val")] = true
		}
	}

	f.Numbering.Kids = slices.DeleteFunc(f.Numbering.Kids, func(n *Node) bool {
		return !used[n.Attr("w:numId")] && !defining[n.Attr("w:abstractNumId")]
	})
}

// addLists adds copies of another document's lists under new ids, so that they count on their own. It returns what it
// has added to each id.
func (f *File) addLists(numbering *Node) (offset int) {
	if numbering == nil {
		return 0
	}

	all := slices.Collect(f.Numbering.Children)
	for _, n := range all {
		offset = max(offset, n.Int("w:numId")+1, n.Int("w:abstractNumId")+1)
	}

	shift := func(n *Node, attr string) { n.Set(attr, strconv.Itoa(n.Int(attr)+offset)) }
	copied := numbering.Clone()
	for n := range copied.All {
		switch n.Name {
		case "w:num":
			shift(n, "w:numId")
		case "w:abstractNum":
			shift(n, "w:abstractNumId")
		case "w:abstractNumId":
			shift(n, "w:val")
		}
		// Word takes definitions with one nsid, or those of one style, for the same.
		n.Kids = slices.DeleteFunc(n.Kids, func(k *Node) bool {
			return k.Name == "w:nsid" || k.Name == "w:pStyle" || k.Name == "w:styleLink"
		})
	}

	all = append(all, copied.Kids...)
	slices.SortStableFunc(all, func(a, b *Node) int { return cmp.Compare(a.Name, b.Name) }) // definitions come first
	f.Numbering = New("w:numbering").Add(all...)
	return offset
}
