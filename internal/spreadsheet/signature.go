package spreadsheet

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
	"gongzhi/rules/pattern"
)

// This file finds the signature (落款) below a table: who has issued it, who has made it, and the day. Its lines often
// stand in the column of names, where each alone would pass for a row. In this list, the last three lines are no
// voters:
//
//	序号  姓名
//	41    张三
//	      潮声社区居民委员会（盖章）  an issuer and the place for its seal
//	      制表人：李四                a label and its value
//	      2026年9月28日               a day
//
// All patterns match a text after compactText, which has no spaces and no full-width punctuation.

// The ways to write the day of a signature.
const (
	dayInChinese = `[0-9〇○零O一二三四五六七八九]{4}年` + monthOrDay + `月(` + monthOrDay + `日)?` // 二〇二六年九月
	monthOrDay   = `[0-9一二三四五六七八九十_]{0,4}`                                           // 9, 二十八, or a gap to fill in
	dayLeftBlank = `_*年_*月_*日`                                                       // ____年__月__日
	dayInDigits  = `(19|20)[0-9]{2}[-./][0-9]{1,2}[-./][0-9]{1,2}`                   // 2026.9.28
)

// The endings of the name of a body. A short ending needs some characters before it, for which the dots stand.
const (
	fullBodyEnding    = `委员会|[居业村]委会|筹备组|工作组|领导小组|办公室|办事处|政府|党工?委|党总支|党支部|联席会议|业主大会`
	placeOrFirmEnding = `.(街道|社区|中心|公司|集团|协会|联合会|工会|[妇残]联)` // 潮声社区, but not 社区 alone
	agencyEnding      = `..[局厅办委部处所站院队]`                    // 民政局
	sectionEnding     = `....科`                             // 社会事务科, but not the person 王建科
)

// The parts of the title of a piece of work.
const (
	workVerb = `协助|配合|指导|监督|组织[^部]|召[开集]|开展|参[与加]|做好|办理|负责|承担|支持|推[进动选]|` +
		`[建设成]立|[组创筹]建|建设[^局街]|管理|服务|选举|维护|引导|培育|不得|禁止|严禁`
	workEnding = `[查调]处|[代帮督交承通]办|干部|[所站院队科]`
)

var (
	// signedDay finds a day, with the words that may surround it: 日期:2026.9.28, 2026年9月28日印发.
	signedDay = pattern.MustCompile(`(日期:?)?(` + dayInChinese + `|` + dayLeftBlank + `|` + dayInDigits + `)(印发|印制|制)?`)

	// sealMark finds the place for a seal: (盖章) or (公章) anywhere, or 盖章: at the end.
	sealMark = pattern.MustCompile(`\((加?盖公?章|公章|签章|代章|印章|章)\):?|盖章:?$`)

	// labelWithColon begins the cell that names who has made or checked the table: 制表人:, 审核(签字):.
	labelWithColon = pattern.MustCompile(`^(制表|填表|填报|制单|编制|审核|复核|审批|经办|校对|负责|联系)` +
		`(人|人员|单位|日期|时间|电话)?(\((签字|签名|盖章|公章)\))?:`)

	// labelWithoutColon is a label that needs no colon, because it is nobody's job title: 制表人 in 制表人李四.
	labelWithoutColon = pattern.MustCompile(`^((制表|填表|制单)(人员|人|单位|日期|时间)|填报(人$|单位|日期|时间))`)

	// bodyName matches a whole text that ends as the name of a body does: 潮声社区居民委员会, 区民政局.
	bodyName = pattern.MustCompile(`^[\p{Han}0-9A-Za-z()·、,]{0,60}(` +
		fullBodyEnding + `|` + placeOrFirmEnding + `|` + agencyEnding + `|` + sectionEnding + `)$`)

	// bodyLikePerson matches a body whose name is as short as a person's and may begin with a surname: 区政府, 司法局.
	bodyLikePerson = pattern.MustCompile(`(社区|街道|公司|政府|委会)$|` +
		`^([区市县]|司法|商务|应急|水[利务]|文[旅化明]|卫[健生]|民[政宗]|房[管产]|[农林]业|金融|信访|安监).*[局办委]$`)

	// workTitle matches the title of work that bodyName would take for a body: 指导成立业主委员会 by its verb, and
	// 矛盾纠纷调处 by its ending.
	workTitle = pattern.MustCompile(`^(` + workVerb + `)|(` + workEnding + `)$`)
)

// maxSignatureLines is how many lines a signature may have, and maxSignatureCells how many filled cells each.
const (
	maxSignatureLines = 10
	maxSignatureCells = 8
)

// signatureParts says what a line of a signature has.
type signatureParts struct {
	issuers, days []int // columns of the worksheet
	hasSeal       bool
	hasLabel      bool
}

// isConclusive reports whether the line shows that it and the names of bodies beside it are a signature.
func (p signatureParts) isConclusive() bool { return len(p.days) > 0 || p.hasSeal || p.hasLabel }

// findSignatures returns the numbers of the lines of b that belong to a signature. A table that is printed in pages or
// groups may have one below each.
func (f *finder) findSignatures(b *block, required []int) map[int]bool {
	found := map[int]bool{}
	for first := 0; first < len(b.lines); first++ {
		isFarFromEnd := first+maxSignatureLines < len(b.lines)
		if isFarFromEnd && hasValues(&b.lines[first], required) && b.isPlainData(&b.lines[first]) {
			continue
		}

		end := f.findSignatureEnd(b, first, required)
		for i := first; i < end; i++ {
			found[b.lineAt(i).number] = true
		}
		first = max(first, end-1)
	}

	return found
}

// lineAt returns line i of b.lines, which b.below continues.
func (b *block) lineAt(i int) *line {
	if i < len(b.lines) {
		return &b.lines[i]
	}
	return &b.below[i-len(b.lines)]
}

// findSignatureEnd returns the index after the signature that begins at line first of b, or first if none does. The
// name of a body needs a day, a seal or a label below it, unless it closes the table after an empty row.
func (f *finder) findSignatureEnd(b *block, first int, required []int) int {
	end, proven := first, first // proven is the index after the last line with a day, a seal or a label
	hasSigner := false
	for ; end < min(len(b.lines)+len(b.below), first+maxSignatureLines); end++ {
		parts, fits := f.readSignatureLine(b.lineAt(end))
		if !fits || (end == first && f.continuesTable(b, first, parts, required)) {
			break
		}
		beginsAnew := end > first && proven == first && len(parts.issuers) > 0 && b.followsGap(end)
		if beginsAnew && !b.followsGap(first) {
			return first
		}

		hasSigner = hasSigner || len(parts.issuers) > 0 || parts.hasSeal || parts.hasLabel
		if parts.isConclusive() {
			proven = end + 1
		}
	}

	closesTable := end >= len(b.lines)
	switch {
	case closesTable && (proven > first || b.followsGap(first)):
		return len(b.lines)
	case hasSigner:
		return proven
	}
	return first
}

// readSignatureLine returns the parts of a signature that l has. fits is false if it has anything else, such as a
// serial number, a person's name without a label, or a cell that is merged with the row above.
func (f *finder) readSignatureLine(l *line) (parts signatureParts, fits bool) {
	filled := 0
	awaitsValue := false // the cell before had only a label, so this one may have any text
	for at, c := range l.cells {
		if c.Text == "" || c.Across {
			continue
		}
		filled++
		if c.Joined || filled > maxSignatureCells || (filled == 1 && isDigits(c.Text)) {
			return parts, false
		}

		text := compactText(c)
		if value, isLabelled := f.cutLabel(text); isLabelled {
			parts.hasLabel = true
			awaitsValue = value == "" || strings.HasSuffix(value, ":")
			continue
		}
		if awaitsValue {
			awaitsValue = false
			continue
		}

		undated := signedDay.ReplaceAllString(text, "")
		if undated != text {
			parts.days = append(parts.days, at)
		}
		name := sealMark.ReplaceAllString(undated, "")
		isSealed := name != undated
		parts.hasSeal = parts.hasSeal || isSealed

		name = strings.Trim(name, ",、;")
		switch {
		case name == "":
		case f.isIssuer(name), isSealed && strings.HasSuffix(undated, ")") && f.mayBeBody(name):
			parts.issuers = append(parts.issuers, at)
		default:
			return parts, false
		}
	}

	return parts, len(parts.issuers) > 0 || parts.isConclusive()
}

// compactText returns the text of a cell as the patterns of a signature expect it.
func compactText(c Cell) string { return removeSpaces(foldWidth(c.Text)) }

// cutLabel returns what follows a label such as 制表人： at the start of text, and whether there is such a label.
func (f *finder) cutLabel(text string) (value string, isLabelled bool) {
	if labelWithColon.MatchString(text) {
		return labelWithColon.ReplaceAllString(text, ""), true
	}
	if !labelWithoutColon.MatchString(text) {
		return "", false
	}

	value = labelWithoutColon.ReplaceAllString(text, "")
	name := signedDay.ReplaceAllString(value, "")
	return value, name == "" || identity.LooksLikeName(name) || f.isIssuer(name)
}

// isIssuer reports whether a text is the name of a body, or several such names.
func (f *finder) isIssuer(text string) bool { return bodyName.MatchString(text) && f.mayBeBody(text) }

// mayBeBody reports whether a text is neither the name of a person nor, in a table of work, the title of a row.
func (f *finder) mayBeBody(text string) bool {
	if f.spec.Columns[f.spec.Subject].Kind == Prose && workTitle.MatchString(text) {
		return false
	}
	return !identity.LooksLikeName(text) || bodyLikePerson.MatchString(text)
}

// continuesTable reports whether line i of b is a row like those above it, although it has only the parts of a
// signature. That happens in a table of companies or of days.
func (f *finder) continuesTable(b *block, i int, parts signatureParts, required []int) bool {
	l := &b.lines[i]
	if parts.hasSeal || b.followsGap(i) {
		return false
	}

	above := b.lines[max(i-1, 0)]
	hasDayAbove := slices.ContainsFunc(parts.days, func(at int) bool {
		return signedDay.MatchString(compactText(cellAt(above.cells, at)))
	})
	if len(parts.issuers) == 0 {
		return hasDayAbove && f.spec.Custom && !parts.hasLabel
	}

	hasIssuerAtTop := slices.ContainsFunc(parts.issuers, func(at int) bool {
		return f.isIssuer(compactText(cellAt(b.lines[0].cells, at)))
	})
	isAsFull := countFilled(*l) >= countFilled(above)
	return hasValues(l, required) && isAsFull && (hasDayAbove || hasIssuerAtTop)
}

// followsGap reports whether an empty row separates line i of b from the line before it.
func (b *block) followsGap(i int) bool { return i > 0 && b.lineAt(i).number > b.lineAt(i-1).number+1 }

// skipSignature returns in Chinese why a line of a signature is not read, or "" if the user says that it is a row. He
// is offered that for the name of a body in a column that is read, since a company may be an owner.
func (f *finder) skipSignature(b *block, l *line) (why string) {
	texts := slicex.Map(b.ownCells(*l, false), func(c placedCell) string { return c.Text })
	text := excerpt(strings.Join(texts, " "))
	why = "“" + text + "”为落款，未读取"

	parts, _ := f.readSignatureLine(l)
	if parts.isConclusive() || !slices.ContainsFunc(parts.issuers, b.isColumnRead) {
		return why
	}

	answer, _ := f.Ask(Question{
		Row:     l.number,
		About:   "signature\n" + lineText(*l),
		Default: "yes",
		Text:    fmt.Sprintf("%s仅填有“%s”，请确认是否为落款。", rowPosition(b.label, l.number), text),
		Choices: []Choice{{Value: "yes", Label: "是落款，不列入"}, {Value: "no", Label: "否，照常列入"}},
	})
	if answer == "no" {
		return ""
	}
	return why
}
