package spreadsheet

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"gongzhi/internal/slicex"
	"gongzhi/rules/pattern"
)

// This file separates the data rows of a sheet from its other rows, such as section titles, totals, signature lines
// and footnotes, which it recognises by their Chinese wording.

// record is a line that is data.
type record struct {
	*line
	section *section // nil: there is none above it
	removed bool     // the user has taken it out
}

// section is a row within the table that heads the rows below it, such as 第一居民小组 (residents' group 1).
type section struct {
	title  string
	row    int
	values map[int]string // by column of the Spec: what the title says of its rows
}

// Patterns of rows that are not data. They match a text without spaces.
var (
	total     = regexp.MustCompile(`(?i)^(.{0,12}(合计|总计|小计|共计|累计)([:：(（0-9共].*)?|(sub)?total:?)$`)
	onlyTotal = regexp.MustCompile(`^(合计|总计|小计|共计|累计|(合同|项目)?总(价|额|金额))([:：]|[(（].{1,4}[)）])?$`)
	unit      = regexp.MustCompile(`(?i)^[（(\[【]?(平方米|平米|㎡|m2|m²|[万千]?元|必填|选填)[)）\]】]?$`)
	signature = regexp.MustCompile(`^((制表|填表|填报|制单|审核|复核|审批|经办|打印|负责|联系|校对|[甲乙]方|(社区|单位)(负责人?)?)(人|人员|单位|日期|时间|电话|代表)?` +
		`[(（]?(签字|签名|签章|盖章|公章)?[)）]?[:：]|(制表|填表|填报|制单|审核|复核|审批|经办|打印|负责)(人|人员)$|[(（]?(签字|签名|签章|盖章|公章)[)）]?([:：]|$)|` +
		`日期[:：]|[附备]?注([:：0-9]|$)|(填表)?说明[:：]|第[0-9一二三四五六七八九十]+页|共[0-9]+页|[0-9]{4}年[0-9]*月([0-9]*日)?$)`)
	ending = regexp.MustCompile(
		`^[-—=*(（\[【]*(以下(为|均为)?(空白|无内容|无正文|无)|此页以下空白|完|结束)[-—=*)）\]】。]*$`,
	)
	// numbering stands before the title of a section: 二、 or （一）.
	numbering = regexp.MustCompile(
		`^([一二三四五六七八九十]+[、.．]|[(（][一二三四五六七八九十]+[)）]|第[一二三四五六七八九十]+部分[:：]?)`,
	)
	ordinal = regexp.MustCompile(`^[(（]?[一二三四五六七八九十]+[)）、]?$`)
	// tally matches the count after the title of a section, such as （共 12 项） ("12 items in all").
	tally        = regexp.MustCompile(`[(（]共?计?[0-9]+[项人户套个名条]?[)）]$`)
	footnote     = regexp.MustCompile(`^([附备]?注|(填表)?说明)`)
	listTitle    = regexp.MustCompile(`(名单|名册|人员|住户|明细|登记表)[:：]?$`)
	sectionTitle = regexp.MustCompile(
		`^以下|^第?[0-9一二三四五六七八九十A-Z]+(号楼|栋|幢|单元|(居民|村民)?小?组|网格)$`,
	)
)

func removeSpaces(text string) string {
	if !strings.ContainsFunc(text, unicode.IsSpace) {
		return text
	}
	return strings.Join(strings.Fields(text), "")
}

// bareTitle returns the title of a section or sheet without spaces, leading numbering (二、) and trailing
// count (共 12 项).
func bareTitle(title string) string {
	return tally.ReplaceAllString(numbering.ReplaceAllString(removeSpaces(title), ""), "")
}

// findRecords sorts block.lines into block.records (the data), block.sections, block.totals, block.footnotes and
// block.skipped. It may ask about section titles.
func (f *finder) findRecords(block *block) {
	var current *section
	block.counted = map[int]*contents{}
	begin := func(title string, row int) {
		current = &section{title: title, row: row, values: map[int]string{}}
		block.sections = append(block.sections, current)
	}

	if n := len(block.above); n > 0 && countFilled(block.above[n-1]) == 1 {
		if title := block.ownCells(block.above[n-1], true)[0].Text; block.stacked || f.looksLikeSectionTitle(title) {
			begin(title, block.above[n-1].number)
		}
	}

	repeated := 0
	required := f.requiredColumns(block)
	signatures := f.findSignatures(block, required)
	block.records = slices.Grow(block.records, len(block.lines))
	for i := range block.lines {
		l := &block.lines[i]
		if block.repeatsHeadings(*l) {
			repeated++
			continue
		}

		why, title := f.skipReason(block, l, required)
		isAloneAboveHeadings := why == "" &&
			len(l.cells) == 1 &&
			i+1 < len(block.lines) &&
			block.repeatsHeadings(block.lines[i+1])
		if isAloneAboveHeadings && !slices.Contains(block.columns[f.spec.Subject], 0) && !isDigits(l.cells[0].Text) {
			title = l.cells[0].Text // the title of the next table
		}
		if why == "" && title == "" && signatures[l.number] {
			why = f.skipSignature(block, l)
		}
		if why != "" && (isAlarming(lineText(*l)) || footnote.MatchString(lineText(*l))) {
			block.footnotes = append(block.footnotes, lineText(*l))
		}

		switch {
		case title != "":
			begin(title, l.number)
		case why == "":
			block.records = append(block.records, record{
				line:    l,
				section: current,
				removed: f.answerOn(block, l, "") == NotImported,
			})
		case why != skipSilently:
			block.skipped = append(block.skipped, Note{Row: l.number, Text: why})
		}
	}

	if repeated > 0 {
		block.skipped = append(block.skipped, Note{Text: fmt.Sprintf("后续有 %d 行重复表头，未读取", repeated)})
	}

	headed := map[*section]bool{}
	for _, r := range block.records {
		if r.section != nil {
			headed[r.section] = true
		}
	}

	for _, s := range block.sections {
		text := "“" + Shorten(s.title) + "”为小标题，不计为数据行"
		if !headed[s] {
			text = "“" + Shorten(s.title) + "”不是" + f.spec.Name + "内容，未读取"
			block.footnotes = append(block.footnotes, removeSpaces(s.title))
		}
		block.skipped = append(block.skipped, Note{Row: s.row, Text: text})
	}

	block.hasBanners = len(block.sections) > 0
	for n := len(block.sections); n > 0 && !headed[block.sections[n-1]]; n-- { // closing lines
		block.sections = block.sections[:n-1]
	}
	slices.SortStableFunc(block.skipped, func(x, y Note) int { return x.Row - y.Row })
}

type placedCell struct {
	Cell
	at int
}

// ownCells returns a line's non-empty cells in the block's columns, or in all columns if whole is set. It omits copies
// from merged ranges.
func (b *block) ownCells(l line, whole bool) []placedCell {
	own := make([]placedCell, 0, len(l.cells))
	for at, c := range l.cells {
		if c != (Cell{}) && !c.Joined && (whole || b.owns(at)) {
			own = append(own, placedCell{c, at})
		}
	}
	return own
}

// skipSilently is the reason for a line that is skipped without a note.
const skipSilently = "-"

// skipReason returns in Chinese why a line is not data (or skipSilently), or the title of the section that it begins.
// Both are empty for data. It adds a total line to b.totals, and may ask the user whether a line is a section title.
// required is from requiredColumns.
func (f *finder) skipReason(b *block, l *line, required []int) (why, title string) {
	if hasValues(l, required) && b.isPlainData(l) {
		return "", ""
	}

	isMergedAcross := b.foreign != nil && countFilled(*l) == 1 &&
		slices.ContainsFunc(l.cells, func(c Cell) bool { return c.Across })
	own := b.ownCells(*l, isMergedAcross)
	if len(own) == 0 {
		return skipSilently, ""
	}
	own = withoutSectionNumber(own)

	first := removeSpaces(own[0].Text)
	lone := len(own) == 1
	spans := lone && b.spansHeadings(*l, own[0].at)
	sums := slices.ContainsFunc(own, isTotalLabel)
	complete := hasValues(l, required) && !spans

	switch {
	case lone && ending.MatchString(first):
		return "“" + Shorten(first) + "”不是" + f.spec.Name + "内容，未读取", ""
	case complete && !lone && !sums && !strings.ContainsAny(first, ":："):
		return "", ""
	case total.MatchString(first) && (!complete || lone), sums:
		b.totals = append(b.totals, l)
		return "合计行，未读取", ""
	case signature.MatchString(first) && (lone || !complete || signature.MatchString(removeSpaces(own[1].Text))):
		return "“" + Shorten(first) + "”不是" + f.spec.Name + "内容，未读取", ""
	case holdOnlyUnits(own):
		return "表头的计量单位，未读取", ""
	case spans || (lone && f.isSection(b, l, own[0], complete)):
		if repeatsLine(b.above, *l) && !f.looksLikeSectionTitle(first) {
			return "重复的标题，未读取", ""
		}
		return "", own[0].Text
	case repeatsLine(b.above, *l):
		return "重复的标题，未读取", ""
	}
	return "", ""
}

// withoutSectionNumber drops the first of two cells if it only numbers the section that the second one names.
func withoutSectionNumber(cells []placedCell) []placedCell {
	if len(cells) != 2 {
		return cells
	}
	first, second := removeSpaces(cells[0].Text), removeSpaces(cells[1].Text)
	if ordinal.MatchString(first) || (isDigits(first) && ending.MatchString(second)) {
		return cells[1:]
	}
	return cells
}

// isTotalLabel reports whether a cell holds nothing but a word such as 合计.
func isTotalLabel(c placedCell) bool {
	return strings.ContainsAny(c.Text, "计总") && onlyTotal.MatchString(removeSpaces(c.Text))
}

// holdOnlyUnits reports whether every cell names a unit of measurement.
func holdOnlyUnits(cells []placedCell) bool {
	return !slices.ContainsFunc(cells, func(c placedCell) bool { return !unit.MatchString(removeSpaces(c.Text)) })
}

// totalOrLabel matches a character by which skipReason may tell a complete line from data.
var totalOrLabel = pattern.MustCompile(`[计总:：]`)

// isPlainData reports whether a line has more values than the title of a section, and no sign of a
// total or a signature.
func (b *block) isPlainData(l *line) bool {
	values := 0
	for at := range l.cells {
		c := &l.cells[at]
		if totalOrLabel.MatchString(c.Text) {
			return false
		}
		if c.Text != "" && !c.Joined && b.owns(at) {
			values++
		}
	}
	return values > 2
}

// requiredColumns returns the sheet's columns from which b's required values are read.
func (f *finder) requiredColumns(b *block) (columns []int) {
	for i, cells := range b.columns {
		if f.spec.Columns[i].Required {
			columns = append(columns, cells[0])
		}
	}
	return columns
}

// hasValues reports whether a line has a value in each of the sheet's columns.
func hasValues(l *line, columns []int) bool {
	for _, at := range columns {
		if at >= len(l.cells) || l.cells[at].Text == "" || l.cells[at].Across {
			return false
		}
	}
	return true
}

// lineText concatenates the texts of a line's cells, without spaces and without copies from merged ranges.
func lineText(l line) string {
	var text strings.Builder
	for _, c := range l.cells {
		if !c.Joined {
			text.WriteString(removeSpaces(c.Text))
		}
	}
	return text.String()
}

// spansHeadings reports whether a cell is merged over columns of different headings.
func (b *block) spansHeadings(l line, at int) bool {
	for next := at + 1; cellAt(l.cells, next).Across; next++ {
		if b.head(next) != nil || !b.owns(next) {
			return true
		}
	}
	return false
}

// isSection reports whether c, the only filled cell of l, is a section title. complete means that l would also be valid
// data; a text that looks like a title then counts as one unless the user answers no when asked.
func (f *finder) isSection(b *block, l *line, c placedCell, complete bool) bool {
	text := removeSpaces(c.Text)
	switch {
	case slices.ContainsFunc(l.cells, func(c Cell) bool { return c.Joined && !c.Across }):
		return false
	case f.isRequiredColumnWord(text), slices.Contains(b.unused, c.at) && f.spec.isPartTitle(bareTitle(text)):
		return true
	case !complete:
		isTextInUnusedFirstColumn := c.at == 0 &&
			slices.Contains(b.unused, 0) &&
			!IsPlaceholder(text) &&
			!isDigits(c.Whole())
		return f.looksLikeSectionTitle(text) || listTitle.MatchString(text) || isTextInUnusedFirstColumn
	case !f.looksLikeSectionTitle(text):
		return false
	}

	answer, _ := f.Ask(Question{
		Row:   l.number,
		About: "section",
		Text: fmt.Sprintf("%s仅填有“%s”。此类行仅有一个单元格有内容，请确认是否为小标题。",
			rowPosition(b.label, l.number), Shorten(text)),
		Choices: []Choice{{Value: "yes", Label: "是小标题"}, {Value: "no", Label: "否，照常列入"}},
	})
	return answer != "no"
}

func (f *finder) looksLikeSectionTitle(text string) bool {
	text = removeSpaces(text)
	return numbering.MatchString(text) || sectionTitle.MatchString(bareTitle(text)) || f.isRequiredColumnWord(text)
}

// isRequiredColumnWord reports whether a title stands for one of the allowed values of a required Word column,
// such as 负面清单.
func (f *finder) isRequiredColumnWord(title string) bool {
	return slices.ContainsFunc(f.spec.Columns, func(c Column) bool {
		return isRequiredWordColumn(c) && c.Meaning(bareTitle(title)) != ""
	})
}

// repeatsHeadings reports whether a line repeats a row of the headings, as on a later page.
func (b *block) repeatsHeadings(l line) bool {
	return slices.ContainsFunc(b.headRows, func(head line) bool {
		alike := 0
		for at, c := range l.cells {
			if c.Text == "" {
				continue
			}
			if c.Number || !isSameHeading(c.Text, cellAt(head.cells, at).Text) {
				return false
			}
			alike++
		}
		return alike > 1
	})
}

// isSameHeading reports whether two texts are equal after foldHeading.
func isSameHeading(text, head string) bool {
	first, _ := utf8.DecodeRuneInString(head)
	if isDigits(text) && isBasicHan(first) {
		return false
	}
	return foldHeading(text) == foldHeading(head)
}

// repeatsLine reports whether one of lines has the same cell texts as l.
func repeatsLine(lines []line, l line) bool {
	return slices.ContainsFunc(lines, func(other line) bool {
		return slices.EqualFunc(other.cells, l.cells, func(a, b Cell) bool { return a.Text == b.Text })
	})
}

// countFilled counts a line's cells that have text, without copies from merged ranges.
func countFilled(l line) int {
	return slicex.Count(l.cells, func(c Cell) bool { return c.Text != "" && !c.Joined })
}
