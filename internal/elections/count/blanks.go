package count

import (
	"slices"
	"strconv"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// CodeBlank is the error code for an entry that leaves a cell blank which the count needs.
const CodeBlank = "count.blank"

// CellKind says which figure a cell of a count sheet holds.
type CellKind string

// The kinds of cells that a ballot may leave optional.
const (
	SignedInCell CellKind = "signed_in"
	VoidCell     CellKind = "void"
	BlankCell    CellKind = "blank"
	AgainstCell  CellKind = "against"
	AbstainCell  CellKind = "abstain"
)

var cellTitles = map[CellKind]string{
	SignedInCell: "签到人数",
	VoidCell:     "无效票",
	BlankCell:    "弃权票",
	AgainstCell:  "反对",
	AbstainCell:  "弃权",
}

// SheetCell names one cell of a count sheet.
type SheetCell struct {
	Kind   CellKind     `json:"kind" enum:"signed_in,void,blank,against,abstain" doc:"the figure in the cell: voters who signed in, void or blank papers for an office, or a person's votes against or abstentions"`
	Office rules.Office `json:"office,omitempty" doc:"the office to which the cell belongs; absent for signed_in"`
	Name   string       `json:"name,omitempty" maxLength:"60" doc:"the candidate, for against and abstain"`
}

// label returns the cell's name in Chinese: 主任 张三 反对.
func (c SheetCell) label() string {
	switch {
	case c.Office == "":
		return cellTitles[c.Kind]
	case c.Name == "":
		return c.Office.Label() + " " + cellTitles[c.Kind]
	}
	return c.Office.Label() + " " + c.Name + " " + cellTitles[c.Kind]
}

// OptionalCells returns the cells that an entry may leave blank: those on which the result does not depend. The
// result of a recall publishes the votes against and the abstentions, so it needs them.
func (b Ballot) OptionalCells() []SheetCell {
	var cells []SheetCell
	if b.Election.Rule.Basis != rules.BySignedIn {
		cells = append(cells, SheetCell{Kind: SignedInCell})
	}

	for _, contest := range b.Contests() {
		office := contest.Office
		cells = append(cells, SheetCell{Kind: VoidCell, Office: office, Name: ""},
			SheetCell{Kind: BlankCell, Office: office, Name: ""})
		if office == rules.Recalled {
			continue
		}
		for _, name := range contest.Candidates {
			cells = append(cells, SheetCell{
				Kind:   AgainstCell,
				Office: office,
				Name:   name,
			}, SheetCell{Kind: AbstainCell, Office: office, Name: name})
		}
	}
	return cells
}

// CheckBlanks refuses an entry that leaves a cell blank which is not among the ballot's OptionalCells.
func (b Ballot) CheckBlanks(e Entry) error {
	optional := b.OptionalCells()
	for _, cell := range e.LeftBlank {
		if !slices.Contains(optional, cell) {
			return procedure.Errorf(procedure.Invalid, CodeBlank, "“%s”不能为空，如无请填 0。", cell.label())
		}
	}
	return nil
}

// CheckCombined refuses an agreed sheet whose entries have filled different optional cells, with figures that are
// impossible together. It discloses none of them.
func (b Ballot) CheckCombined(s Sheet) error {
	if !s.Agreed() || b.Check(s.Station, s.mixedCount()) == nil {
		return nil
	}
	return procedure.Errorf(procedure.Invalid, CodeBlank,
		"您未填写的项目已由另一人填写，两人录入的数据合并后未通过校验。请对照纸质计票单补填空白项。")
}

// Count returns the figures of a sheet that has an entry. Where one of two agreeing entries has left a cell blank,
// the figure is that of the other.
func (s Sheet) Count() rules.CountSheet {
	if !s.Agreed() {
		return s.First.Count
	}

	// Agreeing entries differ only where one is blank, and a blank is stored as 0.
	known := spellings{}
	first, second := known.respellSheet(s.First.Count), known.respellSheet(s.Second.Count)
	first.SignedIn = max(first.SignedIn, second.SignedIn)
	for i := range first.Offices {
		office := &first.Offices[i]
		other := slicex.First(second.Offices, func(o rules.OfficeCount) bool { return o.Office == office.Office })
		office.Void = max(office.Void, other.Void)
		office.Blank = max(office.Blank, other.Blank)

		for j := range office.Votes {
			votes := &office.Votes[j]
			otherVotes := slicex.First(other.Votes, func(v rules.Votes) bool { return v.Name == votes.Name })
			votes.Against = max(votes.Against, otherVotes.Against)
			votes.Abstain = max(votes.Abstain, otherVotes.Abstain)
		}
	}
	return first
}

// isBlank reports whether the entry has left the cell with the label blank. value is what it stores for that cell.
func (e Entry) isBlank(label string, value int64) bool {
	return value == 0 && slices.ContainsFunc(e.LeftBlank, func(c SheetCell) bool { return c.label() == label })
}

// DescribeUnknownTotals returns a sentence for each counted sheet on which nobody has entered the void or the blank
// ballots of an office, unless its votes leave room for none. It names no sheet beside the votes of a mobile box.
func (b Ballot) DescribeUnknownTotals(sheets []Sheet) (sentences []string) {
	for _, s := range sheets {
		if !b.hasCountedVotes(s) {
			continue
		}

		who := s.Station
		if b.hasMobileVotes(sheets) {
			who = "部分票箱"
		}
		for _, contest := range b.Contests() {
			for _, kind := range s.findUnknownTotals(contest) {
				figure := contest.Office.Label() + "的" + cellTitles[kind]
				sentences = record.AppendOnce(sentences, who+"未录入"+figure+"，合计不含该项。")
			}
		}
	}
	return sentences
}

// findUnknownTotals returns which of VoidCell and BlankCell an agreed sheet does not tell for a contest.
func (s Sheet) findUnknownTotals(contest rules.Contest) []CellKind {
	count := s.mixedCount()
	office := slicex.First(count.Offices, func(o rules.OfficeCount) bool { return o.Office == contest.Office })
	votes := slicex.Sum(office.Votes, func(v rules.Votes) int64 { return v.For })
	marked := count.Returned - office.Void - office.Blank

	fillsAllBallots := votes > contest.Seats*(marked-1)
	if fillsAllBallots {
		return nil
	}

	return slicex.Filter([]CellKind{VoidCell, BlankCell}, func(kind CellKind) bool {
		return s.lacks(SheetCell{Kind: kind, Office: contest.Office})
	})
}

// lacks reports whether both entries of an agreed sheet have left a cell blank.
func (s Sheet) lacks(cell SheetCell) bool {
	return slices.Contains(s.First.LeftBlank, cell) && slices.Contains(s.Second.LeftBlank, cell)
}

// FormatTotals returns an office's void and blank ballots as they are printed. total is the sum of the sheets. A sum
// of 0 is printed as NotEntered if a counted sheet lacks the figure.
func (b Ballot) FormatTotals(total rules.OfficeCount, sheets []Sheet) (void, blank string) {
	format := func(kind CellKind, sum int64) string {
		cell := SheetCell{Kind: kind, Office: total.Office}
		if sum == 0 &&
			slices.ContainsFunc(sheets, func(s Sheet) bool { return b.hasCountedVotes(s) && s.lacks(cell) }) {
			return NotEntered
		}
		return strconv.FormatInt(sum, 10)
	}
	return format(VoidCell, total.Void), format(BlankCell, total.Blank)
}
