package spreadsheet

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"

	"github.com/xuri/excelize/v2"

	"gongzhi/internal/slicex"
	"gongzhi/rules/pattern"
)

// People colour rows of a spreadsheet to mark them, for example as no longer valid. This file reduces cell colours to
// a few named ones, so that the import can point such rows out to the user.

// colour is a colour as people name it. White paper and black ink are no colour.
type colour uint8

const (
	noColour colour = iota
	red
	orange
	yellow
	green
	blue
	purple
	grey
)

func (c colour) String() string {
	return [...]string{"", "红色", "橙色", "黄色", "绿色", "蓝色", "紫色", "灰色"}[c]
}

// tint is the colour of a cell's background and that of its text.
type tint struct{ fill, font colour }

// colourOf names the colour 0xRRGGBB by its hue.
func colourOf(rgb uint32) colour {
	r := float64(rgb >> 16 & 0xff)
	g := float64(rgb >> 8 & 0xff)
	b := float64(rgb & 0xff)

	high, low := max(r, g, b), min(r, g, b)
	switch {
	case high < 80 || low > 247:
		return noColour
	case high-low < 16:
		return grey
	}

	hue := math.Mod(math.Atan2(math.Sqrt(3)*(g-b), 2*r-g-b)*180/math.Pi+360, 360)
	sectors := []struct {
		end float64
		colour
	}{{15, red}, {40, orange}, {70, yellow}, {170, green}, {255, blue}, {330, purple}}

	for _, s := range sectors {
		if hue < s.end {
			return s.colour
		}
	}

	return red
}

// hexColour names a colour written as RRGGBB, after any other characters: FFFFFF00, #FFFF00.
func hexColour(text string) colour {
	rgb, err := strconv.ParseUint(text[max(len(text)-6, 0):], 16, 32)
	if err != nil {
		return noColour
	}
	return colourOf(uint32(rgb))
}

// indexedColour names the nth colour of the default palette (ECMA-376 part 1, §18.8.27).
func indexedColour(n int) colour {
	if n < 0 || n >= len(excelize.IndexedColorMapping) {
		return noColour
	}
	return hexColour(excelize.IndexedColorMapping[n])
}

// readTheme sets b.theme from the theme's colour scheme.
func (b *workbook) readTheme(name string) error {
	// as cells number them
	order := []string{"lt1", "dk1", "lt2", "dk2", "accent1", "accent2", "accent3", "accent4", "accent5", "accent6"}
	return b.parsePart(name, func(open []string, token xml.Token) error {
		start, ok := token.(xml.StartElement)
		if !ok || len(open) != 5 || open[2] != "clrScheme" {
			return nil
		}
		if n := slices.Index(order, open[3]); n >= 0 {
			b.theme[n] = hexColour(cmp.Or(attribute(start, "lastClr"), attribute(start, "val")))
		}
		return nil
	})
}

// elementColour names the colour of an element such as fgColor.
func (b *workbook) elementColour(t xml.StartElement) colour {
	switch n := intAttribute(t, "theme"); {
	case attribute(t, "rgb") != "":
		return hexColour(attribute(t, "rgb"))
	case attribute(t, "indexed") != "":
		return indexedColour(intAttribute(t, "indexed"))
	case attribute(t, "theme") == "" || n < 0 || n >= len(b.theme):
		return noColour
	default:
		// none is 0
		if shade, _ := strconv.ParseFloat(
			attribute(t, "tint"), 64,
		); (n == 0 && shade < -0.03) || (n == 1 && shade > 0.3) {
			return grey // darkened white, or lightened black
		}
		return b.theme[n]
	}
}

var (
	// legendText speaks of colours in a table: 标黄的不参加, 红字为已迁出.
	legendText = pattern.MustCompile(`[标涂][黄红绿蓝灰橙紫色]|[黄红绿蓝灰橙紫粉](底|字)|[黄红绿蓝灰橙紫粉]色([底字标背部填的为是表代行:：=]|单元格|人员|$)|底色|颜色|高亮`)
	// requiredLegend is a template's hint on its headings, which says nothing about rows.
	requiredLegend = regexp.MustCompile(`必填|选填`)
)

func isLegend(text string) bool {
	return legendText.MatchString(text) && !requiredLegend.MatchString(text)
}

// findLegend returns the first text of a file that speaks of colours, or "". It looks at everything but the headed
// cells of data rows.
func findLegend(sheets []sheet, all []*block) string {
	for n, s := range sheets {
		if isLegend(s.name) {
			return s.name
		}
		for _, l := range s.rows {
			if isLegend(l.comment) {
				return l.comment
			}
			for at, c := range l.cells {
				if !isLegend(c.Text) {
					continue
				}
				if b := findBlockOfData(all, n, l); b == nil || (b.head(at) == nil && b.owns(at)) {
					return c.Text
				}
			}
		}
	}
	return ""
}

// findBlockOfData returns the last block that has l, a line of the nth sheet, as a record of more than
// two values, or nil.
func findBlockOfData(all []*block, n int, l line) *block {
	for _, b := range slices.Backward(all) {
		_, found := slices.BinarySearchFunc(b.records, l.number, func(r record, number int) int {
			return r.number - number
		})
		if found && b.sheetIndex == n && countFilled(l) > 2 {
			return b
		}
	}
	return nil
}

// rowColours returns the colours that set records of a block apart, such as 黄色底, by row number. A colour that all
// records have in a column does not.
func (b *block) rowColours() map[int]string {
	type cell struct {
		at int
		tint
	}

	count := map[cell]int{}
	for _, r := range b.records {
		for at, t := range r.tints {
			count[cell{at, t}]++
		}
	}

	filled := map[int]int{}
	colours := map[int]string{}
	for _, r := range b.records {
		for at, t := range r.tints {
			if t == (tint{}) || !b.owns(at) || colours[r.number] != "" {
				continue
			}
			if filled[at] == 0 {
				filled[at] = b.countValues(at)
			}
			switch {
			case count[cell{at, t}] == len(b.records) ||
				(count[cell{at, t}] == filled[at] && 2*filled[at] > len(b.records)):
			case t.fill != noColour:
				colours[r.number] = t.fill.String() + "底"
			default:
				colours[r.number] = t.font.String() + "字"
			}
		}
	}

	return colours
}

// countValues returns how many records have a cell of their own in the sheet's column at.
func (b *block) countValues(at int) int {
	return slicex.Count(b.records, func(r record) bool { return hasOwnValue(cellAt(r.cells, at)) })
}

// askColours asks about the rows of each colour if the file has a legend. Without one it marks a few coloured rows as
// doubtful, and takes many for decoration. If a legend has no coloured rows, as when a rule of the spreadsheet colours
// them, the user must confirm.
func (f *finder) askColours(all []*block, legend string) {
	colours := map[*block]map[int]string{}
	for _, b := range all {
		colours[b] = b.rowColours()
	}
	m := newRemark("颜色", func(b *block, r record) string { return colours[b][r.number] })
	m.verb = "是"

	c := collectContents(all, m.title, m.title, m.text)
	if legend != "" && len(c.values) == 0 {
		f.Ask(Question{
			About:   "footnote\n" + removeSpaces(legend),
			Choices: []Choice{{Value: keep, Label: "已核对，照常导入"}},
			Text: fmt.Sprintf("表中注明“%s”，但系统未识别到标色的行。如有不应列入的行，请在下表中取消勾选。",
				excerpt(legend)),
		})
	}

	for _, v := range c.values {
		q := Question{
			Column:  m.title,
			About:   "colour\n" + v,
			Choices: f.rowChoices("照常列入"),
			Text: fmt.Sprintf("表中注明“%s”，有 %d 行为%s。请选择处理方式。%s",
				excerpt(legend), c.count[v], v, f.spec.Caution),
		}
		if legend == "" {
			q.Default, q.Text = keep, fmt.Sprintf("有 %d 行为%s，表中未作说明。请选择处理方式。", c.count[v], v)
		}
		if legend != "" || 3*(c.rows-c.blank) <= c.rows {
			m.verdicts[v] = f.decide(q)
		}
	}

	addRemark(all, m)
}
