package count

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"gongzhi/rules"
)

// Reading is one person's entry of a polling station's count sheet, whether or not it was replaced later. Two people
// enter each sheet independently.
type Reading struct {
	Entry
	Station string
	Round   int // the ballot's recount round at the time of the entry
	// Differs names the lines in which it differed from the other person's entry.
	Differs []string
	Agreed  bool // the entry matched the other person's
}

// Readings derives the individual entries from the successive versions of one count sheet, oldest first.
func Readings(round int, versions []Sheet) (all []Reading) {
	var before Sheet
	for _, s := range versions {
		if s.Kept { // its entries are those of an earlier round
			before = s
		}
		if s.First != nil && !reflect.DeepEqual(s.First, before.First) {
			before.First = s.First
			all = append(all, before.reading(*s.First, s.Station, round))
		}
		if s.Second != nil && !reflect.DeepEqual(s.Second, before.Second) {
			before.Second = s.Second
			all = append(all, before.reading(*s.Second, s.Station, round))
		}
	}
	return all
}

// reading returns e as a Reading, which notes whether the two entries of s agree, and the lines on which they differ.
func (s Sheet) reading(e Entry, station string, round int) Reading {
	r := Reading{Entry: e, Station: station, Round: round, Agreed: s.Agreed()}
	for _, d := range s.Differences() {
		r.Differs = append(r.Differs, d.What)
	}
	return r
}

// Papers returns, in Chinese, a line for the ballot papers of each box in the entry. It has no votes.
func (e Entry) Papers() []string {
	describe := func(c rules.CountSheet) string {
		text := fmt.Sprintf("发出选票 %d，收回选票 %d", c.Issued, c.Returned)
		if c.SignedIn > 0 {
			text += fmt.Sprintf("，签到人数 %d", c.SignedIn)
		}
		return text
	}

	lines := []string{describe(e.Count)}
	for _, box := range e.Boxes {
		treatment := "（混合计票）："
		if box.Apart {
			treatment = "（不计票）："
		}
		lines = append(lines, box.Station+treatment+describe(box.count()))
	}
	return lines
}

// Figures returns the entry in Chinese: its Papers, and a line for each office and for each person.
func (e Entry) Figures() []string {
	lines := e.Papers()
	c := addMixedPapers(e.Count, e.Boxes)
	if e.Uncounted {
		lines = append(lines, "未达到法定人数，未录入得票")
		c.Offices = nil
	}

	for _, o := range c.Offices {
		for _, v := range o.Votes {
			against, abstain := FindMissingMarks(o.Office, v.Name, c).Format(v)
			lines = append(lines,
				fmt.Sprintf("%s %s：赞成 %d，反对 %s，弃权 %s", o.Office.Label(), v.Name, v.For, against, abstain))
		}
		void := e.format(SheetCell{Kind: VoidCell, Office: o.Office, Name: ""}, o.Void)
		blank := e.format(SheetCell{Kind: BlankCell, Office: o.Office, Name: ""}, o.Blank)
		lines = append(lines, fmt.Sprintf("%s：无效票 %s，弃权票 %s", o.Office.Label(), void, blank))
	}

	if len(e.Women) > 0 {
		lines = append(lines, "另选他人中的妇女："+strings.Join(e.Women, "、"))
	}
	if e.Explanation != "" {
		lines = append(lines, "说明："+e.Explanation)
	}

	return lines
}

// format returns the value that the entry stores for a cell, as it is printed.
func (e Entry) format(cell SheetCell, value int64) string {
	if e.isBlank(cell.label(), value) {
		return NotEntered
	}
	return strconv.FormatInt(value, 10)
}

// DifferencesFor returns the lines on which the two entries differ, with every figure that user did not enter set to 0.
func (s Sheet) DifferencesFor(user string) []Difference {
	all := s.Differences()
	for i := range all {
		if s.First.By != user {
			all[i].First = 0
		}
		if s.Second.By != user {
			all[i].Second = 0
		}
	}
	return all
}
