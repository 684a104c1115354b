package identity

import (
	"cmp"
	"maps"
	"math/bits"
	"slices"
)

// Mention is a person as one row of a list names them.
type Mention struct {
	Name   string
	Number Number
	// Known is the Digest of the complete number, from this list or an earlier one. It is empty if the number is
	// unknown.
	Known string
	// Circle is an optional grouping key: within a group, the same name is the same person unless the numbers
	// contradict.
	Circle string
	// Unnumbered means that nothing but the name identifies the person, so that each namesake is a Doubt.
	Unnumbered bool
}

// Doubt is a pair of mentions that may be one person.
type Doubt struct {
	First, Second int // indexes of the mentions
	// OneNumber is true if the names differ: the mentions have the same complete number, or similar names and numbers
	// that agree in as many digits as a masked number shows. Otherwise they have the same name and numbers that may
	// be the same: too few digits are visible, or they fit several people.
	OneNumber bool
	// Namesakes is true if one of the mentions is Unnumbered.
	Namesakes bool
}

// Compare deduplicates people: for each mention it returns the index of the first mention of the same
// person. Equal names with equal numbers match at once. It calls same to decide each doubtful pair, such as
// one number under two names.
func Compare(mentions []Mention, same func(Doubt) bool) []int {
	c := comparison{mentions: mentions, same: same, first: make([]int, len(mentions))}
	for i := range c.first {
		c.first[i] = i
	}
	for _, namesakes := range groupNamesakes(mentions) {
		c.compareNumbers(namesakes)
		c.compareMistyped(namesakes)
		c.compareNamesakes(namesakes)
	}

	c.compareNames()
	c.compareSimilarNames()
	for i := range c.first {
		c.first[i] = c.find(i)
	}

	return c.first
}

// groupNamesakes returns the indexes of the mentions of each name that occurs more than once, in the order of
// the first mentions.
func groupNamesakes(mentions []Mention) (groups [][]int) {
	firstOf := make(map[string]int, len(mentions))
	later := map[int][]int{} // by the first mention
	for i, m := range mentions {
		name := FoldName(m.Name)
		if first, known := firstOf[name]; known {
			later[first] = append(later[first], i)
		} else {
			firstOf[name] = i
		}
	}
	for _, first := range slices.Sorted(maps.Keys(later)) {
		groups = append(groups, append([]int{first}, later[first]...))
	}
	return groups
}

type comparison struct {
	mentions []Mention
	same     func(Doubt) bool
	first    []int // for each mention, its parent in the union-find forest
}

// find returns the first mention of the person whom mention i names (union-find).
func (c *comparison) find(i int) int {
	for c.first[i] != i {
		c.first[i] = c.first[c.first[i]]
		i = c.first[i]
	}
	return i
}

// join records that mentions i and j are the same person.
func (c *comparison) join(i, j int) {
	i, j = c.find(i), c.find(j)
	c.first[max(i, j)] = min(i, j)
}

// person is one distinct person among the mentions of a name.
type person struct {
	number Number
	at     int // the index of the person's mention
}

// compareNumbers takes mentions that share a name, and joins those whose numbers match, the most complete numbers
// first; in doubt it asks c.same. A mention without a number is joined with the person of that name in its Circle, if
// there is only one.
func (c *comparison) compareNumbers(mentions []int) {
	written := map[string][]int{} // by number
	circles := map[string][]int{}
	var numbers []int // the first mention of each
	for _, i := range mentions {
		m := c.mentions[i]
		if m.Number.IsZero() {
			continue
		}
		number := m.Number.text + m.Known
		if written[number] == nil {
			numbers = append(numbers, i)
		}
		written[number] = append(written[number], i)
		if m.Circle != "" {
			circles[m.Circle] = append(circles[m.Circle], i)
		}
	}

	slices.SortStableFunc(numbers, func(a, b int) int {
		return cmp.Compare(bits.OnesCount64(c.mentions[b].Number.knownPlaces()),
			bits.OnesCount64(c.mentions[a].Number.knownPlaces()))
	})

	people := numberIndex{}
	for _, i := range numbers {
		number, known := c.mentions[i].Number, c.mentions[i].Known
		all, fitting := written[number.text+known], c.dropContradicted(people.findMatching(number), known)
		if len(fitting) < 2 { // else two of them may be two of those
			for _, j := range all {
				c.join(i, j)
			}
			all = all[:1]
		}

		var left []int
		for _, j := range all {
			if !c.joinMatching(j, fitting) {
				left = append(left, j)
			}
		}

		for _, j := range left {
			c.join(left[0], j)
		}
		if len(left) > 0 {
			people.add(person{number, left[0]})
		}
	}

	// who has no number is found by the circle, if there is only one person of the name in it
	for _, i := range mentions {
		m := c.mentions[i]
		if !m.Number.IsZero() || m.Circle == "" {
			continue
		}
		others := circles[m.Circle]
		if len(others) > 0 && !slices.ContainsFunc(others, func(j int) bool { return c.find(j) != c.find(others[0]) }) {
			c.join(i, others[0])
		} else if len(others) == 0 {
			circles[m.Circle] = []int{i}
		}
	}
}

// maxNamesakes limits the people with whom an Unnumbered mention is compared: a list of masked names
// has hundreds of 王*.
const maxNamesakes = 20

// compareNamesakes takes mentions that share a name, and joins each Unnumbered one with the first person of
// whom c.same says so.
func (c *comparison) compareNamesakes(mentions []int) {
	var people []int
	for _, i := range mentions {
		if !c.mentions[i].Number.IsZero() && c.find(i) == i {
			people = append(people, i)
		}
	}
	for _, i := range mentions {
		if !c.mentions[i].Unnumbered {
			continue
		}
		latest := people[max(len(people)-maxNamesakes, 0):]
		at := slices.IndexFunc(latest, func(j int) bool {
			return c.same(Doubt{First: min(i, j), Second: max(i, j), Namesakes: true})
		})
		if at >= 0 {
			c.join(latest[at], i)
		} else {
			people = append(people, i)
		}
	}
}

// dropContradicted returns the one of people whose Mention.Known equals known, or else those without one. It keeps
// all if known is "".
func (c *comparison) dropContradicted(people []person, known string) []person {
	if known == "" {
		return people
	}
	var open []person
	for _, p := range people {
		switch c.mentions[p.at].Known {
		case known:
			return []person{p}
		case "":
			open = append(open, p)
		}
	}
	return open
}

// joinMatching joins mention i with the first of people who is the same person, and reports success. In
// doubt it asks c.same.
func (c *comparison) joinMatching(i int, people []person) bool {
	m := c.mentions[i]
	for _, p := range people {
		other := c.mentions[p.at]
		isOnlyMatch := len(people) == 1 && p.isCertainMatch(m.Number)
		isKnownAsSame := m.Known != "" && m.Known == other.Known
		sharesCircle := m.Circle != "" && m.Circle == other.Circle
		if isOnlyMatch || isKnownAsSame || sharesCircle || c.same(Doubt{First: min(p.at, i), Second: max(p.at, i)}) {
			c.join(p.at, i)
			return true
		}
	}
	return false
}

// compareNames asks c.same whether mentions with one complete number but different names are one person, and
// joins those who are.
func (c *comparison) compareNames() {
	numbers := map[string][]int{} // a mention of each person who has the number
	for i, m := range c.mentions {
		if m.Number.full == "" {
			continue
		}
		others := numbers[m.Number.full]
		if slices.ContainsFunc(others, func(j int) bool { return c.find(j) == c.find(i) }) {
			continue
		}
		at := slices.IndexFunc(others, func(j int) bool { return c.same(Doubt{First: j, Second: i, OneNumber: true}) })
		if at >= 0 {
			c.join(others[at], i)
		} else {
			numbers[m.Number.full] = append(others, i)
		}
	}
}

// knownPlaces returns a bit mask in which bit i is set if character i of the number is not masked.
func (n Number) knownPlaces() uint64 {
	places := uint64(0)
	for i := range len(n.text) {
		if n.text[i] != '*' {
			places |= 1 << i
		}
	}
	return places
}

// isCertainMatch reports whether at least openDigits positions are unmasked in both n and p's number. It does not
// compare the digits.
func (p person) isCertainMatch(n Number) bool {
	return bits.OnesCount64(p.number.knownPlaces()&n.knownPlaces()) >= openDigits
}

// numberIndex finds people by numbers of which only some places are known, however many people there are.
type numberIndex map[shape]*shapeGroup

// shape is the length of a number and the mask of its known places.
type shape struct {
	length int
	known  uint64
}

type shapeGroup struct {
	people []person
	by     map[uint64]map[string][]person // by the places that are compared, and what stands there
}

func (x numberIndex) add(p person) {
	s := shape{len(p.number.text), p.number.knownPlaces()}
	if x[s] == nil {
		x[s] = &shapeGroup{by: map[uint64]map[string][]person{}}
	}
	x[s].people = append(x[s].people, p)
	for places, people := range x[s].by {
		text := p.number.digitsAt(places)
		people[text] = append(people[text], p)
	}
}

// findMatching returns the people whose numbers have n's length and agree with n in all known digits, in
// order of mention.
func (x numberIndex) findMatching(n Number) []person {
	var found []person
	own := shape{len(n.text), n.knownPlaces()}
	for s, shelf := range x {
		if s.length != own.length {
			continue
		}
		places := s.known & own.known
		if shelf.by[places] == nil {
			shelf.by[places] = map[string][]person{}
			for _, p := range shelf.people {
				text := p.number.digitsAt(places)
				shelf.by[places][text] = append(shelf.by[places][text], p)
			}
		}
		found = append(found, shelf.by[places][n.digitsAt(places)]...)
	}

	slices.SortFunc(found, func(a, b person) int { return cmp.Compare(a.at, b.at) })
	return found
}

// digitsAt returns the characters of the number at the positions whose bits are set in places.
func (n Number) digitsAt(places uint64) string {
	text := make([]byte, 0, len(n.text))
	for i := range len(n.text) {
		if places&(1<<i) != 0 {
			text = append(text, n.text[i])
		}
	}
	return string(text)
}
