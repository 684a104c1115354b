package committee

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/purchases"
)

// This file parses the marks (scores) that a member of an evaluation committee types for each bidder and criterion. A
// sheet holds one member's marks for one bidder.

// Cell is the place of a mark: indexes into a link's bidders and criteria.
type Cell struct{ Bidder, Criterion int }

// ReadMarks parses the member's typed marks, and returns one score sheet for each bidder that has any mark.
// typed returns a cell's text. wrong holds the error of each invalid or missing mark on those sheets. The
// member is not changed.
func (m *Member) ReadMarks(typed func(Cell) string) (sheets []purchases.ScoreSheet, wrong map[Cell]string) {
	wrong = map[Cell]string{}
	for b, bidder := range m.Link.Bidders {
		marks := make([]string, len(m.Link.Criteria))
		for c := range marks {
			marks[c] = strings.TrimSpace(strings.Map(toHalfWidth, typed(Cell{b, c})))
		}
		if !slices.ContainsFunc(marks, func(mark string) bool { return mark != "" }) {
			continue
		}

		total := int64(0)
		for c, criterion := range m.Link.Criteria {
			switch n := purchases.ParseHundredths(marks[c]); {
			case marks[c] == "":
				wrong[Cell{b, c}] = "该项尚未评分，不得分的请填写 0"
			case n < 0 || n > criterion.Most*100:
				wrong[Cell{b, c}] = fmt.Sprintf("请填写 0 至 %d 之间的数，最多两位小数", criterion.Most)
			default:
				marks[c], total = purchases.FormatPoints(n), total+n
			}
		}

		sheets = append(sheets, purchases.ScoreSheet{
			Expert: m.Name,
			Bidder: bidder.Label,
			Marks:  strings.Join(marks, " "),
			Total:  purchases.FormatPoints(total),
			Online: true,
		})
	}
	return sheets, wrong
}

// toHalfWidth converts a full-width digit or a Chinese full stop to ASCII, and returns any other character unchanged.
func toHalfWidth(r rune) rune {
	switch {
	case r >= '０' && r <= '９':
		return r - '０' + '0'
	case r == '．' || r == '。':
		return '.'
	}
	return r
}
