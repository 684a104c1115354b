package spreadsheet

// Subtotals counts the entries of an import by group, such as by building, so that the user can spot a stray entry.
// The importer names the grouping, adds each entry that it will import, and sets Summary.Subtotals.
type Subtotals struct {
	By     string     `json:"by" doc:"the thing by which entries are grouped: 楼栋"`
	Unit   string     `json:"unit" doc:"the unit that is counted: 人"`
	Groups []Subtotal `json:"groups" doc:"the groups, in the order of the file; those beyond 500 are added up in a last one"`

	index map[string]int // in Groups, by name
}

// Subtotal is one group of Subtotals.
type Subtotal struct {
	Name  string `json:"name" doc:"the name of the group; empty for the entries without a group"`
	Count int    `json:"count"`
	Area  int64  `json:"area,omitempty" doc:"the area in 0.01 m²"`
}

// NewSubtotals returns Subtotals without a group.
func NewSubtotals(by, unit string) *Subtotals {
	return &Subtotals{By: by, Unit: unit, Groups: []Subtotal{}, index: map[string]int{}}
}

// Add counts one entry in a group. area is in 0.01 m², or 0 if areas do not count.
func (s *Subtotals) Add(group string, area int64) {
	if _, known := s.index[group]; !known && len(s.Groups) >= MaxReported {
		group = "其余"
	}
	if _, known := s.index[group]; !known {
		s.index[group] = len(s.Groups)
		s.Groups = append(s.Groups, Subtotal{Name: group})
	}
	total := &s.Groups[s.index[group]]
	total.Count++
	total.Area += area
}
