package spreadsheet

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file reads amounts of money from a spreadsheet. Chinese tables often give them in 万元 (10,000 yuan) or 千元
// (1,000 yuan), and name that unit only in a heading, a title or a footnote.

// moneyHeadingUnits may follow the heading of a Money column.
var moneyHeadingUnits = []string{"单位万元", "单位千元", "单位元", "人民币万元", "人民币元", "万元", "千元", "万", "元"}

var (
	headingUnit = regexp.MustCompile(`([万千]元|万|元)$`)
	// statedUnit matches the unit in a title or a footnote: 单位：万元, （万元）, 以万元计.
	statedUnit = regexp.MustCompile(`(?:单位均?[:为是]?|\(|以|^)(?:人民币)?([万千]?元)(?:[)计为,;。]|人民币|$|\p{Han})`)
	bareWan    = regexp.MustCompile(`(单位[:为是]?)万元?`)
	// bareAmount has no unit of its own.
	bareAmount = regexp.MustCompile(`^[¥]?[0-9][0-9,.]*$`)
	// paddedSum is a sum that a spreadsheet shows with more decimals than it has: 100.500.
	paddedSum = regexp.MustCompile(`(\.\d\d)0+$`)
)

// findMoneyUnits sets b.units to 万 or 千, with a note, for each Money column whose heading, titles or
// footnotes give that unit.
func (f *finder) findMoneyUnits(b *block) {
	b.units = map[int]string{}
	for i, c := range f.spec.Columns {
		if c.Kind != Money || b.columns[i] == nil {
			continue
		}
		found := ""
		for _, part := range b.head(b.columns[i][0]) {
			if m := headingUnit.FindString(foldHeading(part)); m != "" {
				found = m
			}
		}
		if found == "" {
			found = f.findStatedMoneyUnit(b, c)
		}
		if found != "" && found != "元" {
			b.units[i] = strings.TrimSuffix(found, "元")
			f.Note(b.label, 0, "%s的单位为%s元，已换算为元", c.Head, b.units[i])
		}
	}
}

// findStatedMoneyUnit returns the unit (元, 千元, 万元) in b's sheet name, titles or footnotes, or "". Among several,
// the user chooses.
func (f *finder) findStatedMoneyUnit(b *block, c Column) string {
	data := slicex.Index(b.records, func(r record) (int, bool) { return r.number, true })
	var units []string
	if m := headingUnit.FindString(foldHeading(b.sheet)); len(m) > len("元") {
		units = append(units, m)
	}

	for _, l := range slices.Concat(b.above, b.lines) {
		if data[l.number] {
			continue
		}
		for _, cell := range b.ownCells(l, true) {
			m := statedUnit.FindStringSubmatch(
				bareWan.ReplaceAllString(removeSpaces(norm.NFKC.String(cell.Text)), "${1}万元"),
			)
			if m != nil && !slices.Contains(units, m[1]) {
				units = append(units, m[1])
			}
		}
	}

	if len(units) < 2 {
		return strings.Join(units, "")
	}

	answer, _ := f.Ask(Question{
		Column:  c.Head,
		About:   "unit\n" + b.label,
		Choices: Column{Words: units}.wordsAsChoices(),
		Text:    fmt.Sprintf("表中有多种金额单位，请选择“%s”列的单位。", c.Head),
	})
	return answer
}

// moneyUnitOf returns the unit of a record's amount: 万, 千, or "" for yuan. A unit in an unused cell of the record
// overrides b.units.
func (b *block) moneyUnitOf(r record, column int) string {
	for _, at := range b.unused {
		if text := cellAt(r.cells, at).Text; text == "万元" || text == "千元" || text == "元" {
			return strings.TrimSuffix(text, "元")
		}
	}
	return b.units[column]
}

// convertToYuan returns c with its amount converted from unit (万 or 千) to yuan. c stays if unit is "" or c is not a
// bare number. An amount that cannot be converted gets the unit appended, so that it is never read as yuan.
func convertToYuan(c Cell, unit string) Cell {
	text := norm.NFKC.String(c.Text)
	if unit == "" || c.Date || !bareAmount.MatchString(text) {
		return c
	}
	c.Text, c.Number = text+unit+"元", false
	fen, err := rules.ReadYuan(text + "万")
	switch {
	case err == nil && unit == "万":
		c.Text = formatYuan(fen)
	case err == nil && fen%10 == 0:
		c.Text = formatYuan(fen / 10)
	}
	return c
}

func formatYuan(fen int64) string { return fmt.Sprintf("%d.%02d", fen/100, fen%100) }

// Fen parses the cell as an amount in yuan, and returns it in fen. On failure, why gives the reason in Chinese; for an
// ambiguous text such as 1.200, whose point may group thousands, why names both readings.
func (c Cell) Fen() (fen int64, why string) {
	text := c.Rounded() // a formula leaves more decimals than the sheet shows
	if c.Number || len(rules.YuanReadings(text)) < 2 {
		text = paddedSum.ReplaceAllString(text, "$1")
	}
	fen, err := rules.ReadYuan(text)
	switch {
	case err != nil && !c.Number && len(rules.YuanReadings(text)) > 0:
		return 0, err.Error()
	case err != nil:
		return 0, "须为以元为单位的金额，最多两位小数，且不超过 10 亿元"
	}
	return fen, ""
}
