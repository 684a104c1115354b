package identity

import (
	"slices"
	"strings"
)

// compareNearly asks about people whose names are nearly one, such as 王芳 and 王芳（女）, and whose numbers show the same. In a district
// many people of other names have one masked number: the names must say it too.
func (c *comparison) compareNearly() {
	ends := map[string][]int{} // by the last places, which every way of masking shows
	var order []string
	for i, m := range c.mentions {
		if !m.Number.card || m.Number.known()&lastPlaces != lastPlaces || c.find(i) != i {
			continue
		}
		end := m.Number.only(lastPlaces)
		if ends[end] == nil {
			order = append(order, end)
		}
		ends[end] = append(ends[end], i)
	}
	for _, end := range order {
		if len(ends[end]) > 1 {
			c.askNearly(ends[end])
		}
	}
}

// lastPlaces are those behind the day of birth.
const lastPlaces = uint64(1<<places - 1<<bornTo)

// askNearly finds names that are nearly one among people whose numbers end alike.
func (c *comparison) askNearly(people []int) {
	const most = 5 // who are written alike: whoever has more doubts than that looks at the list himself
	written := map[string][]int{}
	var rare []int // who has an uncommon character in the name
	for n, i := range people {
		m := c.mentions[i]
		name := FoldName(m.Name)
		stored, wanted := nearly(name)
		var others []int
		earlier := rare
		if strings.ContainsFunc(name, uncommon) {
			earlier, rare = people[:n], append(rare, i)
		}
		for _, j := range earlier[max(0, len(earlier)-100):] {
			if variants(name, FoldName(c.mentions[j].Name)) {
				others = append(others, j)
			}
		}
		for _, form := range wanted {
			others = append(others, written[form]...)
		}
		slices.Sort(others)
		for _, j := range slices.Compact(others) {
			other := c.mentions[j]
			compared := m.Number.full != "" && other.Number.full != "" || m.Known != "" && other.Known != ""
			if !compared && m.Number.agrees(other.Number) && c.find(i) != c.find(j) && c.same(Doubt{First: j, Second: i, OneNumber: true}) {
				c.join(i, j)
				break // the next of the others may be somebody else
			}
		}
		for _, form := range stored {
			if len(written[form]) < most {
				written[form] = append(written[form], i)
			}
		}
	}
}

// nearly lists the forms by which a name is found, and those under which it finds the names that are nearly the same: one begins or ends
// with the other, or of three or more characters all but one are alike.
func nearly(name string) (stored, wanted []string) {
	const most = 12 // characters; longer names are those of companies
	runes := []rune(name)
	if len(runes) < 2 || len(runes) > most {
		return nil, nil
	}
	stored, wanted = []string{"whole " + name}, []string{"part " + name}
	for n := 2; n < len(runes); n++ {
		for _, part := range []string{string(runes[:n]), string(runes[len(runes)-n:])} {
			stored, wanted = append(stored, "part "+part), append(wanted, "whole "+part)
		}
	}
	for i := range runes {
		but := "but " + string(runes[:i]) + "*" + string(runes[i+1:])
		if len(runes) > 2 {
			stored, wanted = append(stored, but), append(wanted, but)
		}
	}
	return stored, wanted
}

// agrees reports whether no place that both numbers show is another.
func (n Number) agrees(other Number) bool {
	both := n.known() & other.known()
	return n.only(both) == other.only(both)
}
