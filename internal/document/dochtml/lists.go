package dochtml

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"gongzhi/internal/document/docx"
)

// listCounter counts the paragraphs of automatically numbered lists as Word does (ECMA-376, 17.9).
type listCounter struct {
	lists map[int]docx.List
	// counts are the current numbers by a list's definition and level. A level that has not begun is absent.
	counts map[[2]int]int
	// begun holds each list and level that has had a paragraph.
	begun map[[2]int]bool
}

// countParagraph counts one more paragraph at a level of the list id, and returns its number, such as
// （二）, or its bullet.
func (c *listCounter) countParagraph(id, level int) string {
	list := c.lists[id]
	key := func(level int) [2]int { return [2]int{list.Definition, level} }
	if list.Restarts[level] != nil && !c.begun[[2]int{id, level}] {
		delete(c.counts, key(level))
	}

	c.begun[[2]int{id, level}] = true
	own := list.Levels[level]
	text := fmt.Sprintf("%.30s", own.Val("w:lvlText"))
	for i, def := range list.Levels {
		_, counting := c.counts[key(i)]
		switch restart := def.Child("w:lvlRestart"); {
		case i > level && (restart == nil || level < restart.Int("w:val")):
			delete(c.counts, key(i))
		case i <= level && !counting:
			c.counts[key(i)] = cmp.Or(list.Restarts[i], def.Child("w:start")).Int("w:val")
		case i == level:
			c.counts[key(i)]++
		}
		format := def.Val("w:numFmt")
		if own.On("w:isLgl") {
			format = "decimal"
		}
		numeral, _ := formatNumeral(c.counts[key(i)], format) // FindLimits names an unknown format
		text = strings.ReplaceAll(text, "%"+strconv.Itoa(i+1), numeral)
	}

	return text
}

// writeListNumber writes the number or bullet of a paragraph with the properties props, if it is in a list.
func (w *writer) writeListNumber(props *docx.Node) {
	id, level := docx.ListPlace(props)
	if id == 0 {
		return
	}

	id += w.listOffset
	def := w.counter.lists[id].Levels[level]
	if def == nil {
		return
	}

	format := docx.Merge(props.Child("w:rPr"), def.Child("w:rPr"))
	text, _ := translateSymbols(w.counter.countParagraph(id, level), latinFont(format))
	css := runStyle(format)
	if def.Val("w:suff") != "nothing" {
		hanging := props.Child("w:ind").Int("w:hanging")
		text += " "
		css += ";display:inline-block;text-indent:0;min-width:" + pt(hanging)
	}

	w.write(`<span class="`, w.addStyle(css), `">`, docx.Escape(text), "</span>")
}

// numeralSeries are the numbering formats that have one character for each number. Beyond the last, Word writes digits.
var numeralSeries = map[string]string{
	"ideographTraditional":         "甲乙丙丁戊己庚辛壬癸",
	"ideographZodiac":              "子丑寅卯辰巳午未申酉戌亥",
	"ideographEnclosedCircle":      "㈠㈡㈢㈣㈤㈥㈦㈧㈨㈩",
	"decimalEnclosedCircle":        "①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳",
	"decimalEnclosedCircleChinese": "①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳",
	"decimalEnclosedParen":         "⑴⑵⑶⑷⑸⑹⑺⑻⑼⑽⑾⑿⒀⒁⒂⒃⒄⒅⒆⒇",
	"decimalEnclosedFullstop":      "⒈⒉⒊⒋⒌⒍⒎⒏⒐⒑⒒⒓⒔⒕⒖⒗⒘⒙⒚⒛",
}

// formatNumeral writes n in a Word numbering format (w:numFmt). For a format that it does not know, it returns
// digits and false.
func formatNumeral(n int, format string) (text string, known bool) {
	digits := strconv.Itoa(n)
	if n < 1 || n > 999 {
		return digits, true
	}

	switch format {
	case "", "decimal", "bullet":
		return digits, true
	case "none":
		return "", true
	case "decimalZero":
		return fmt.Sprintf("%02d", n), true
	case "decimalFullWidth":
		return replaceDigits(digits, "０１２３４５６７８９"), true
	case "upperLetter", "lowerLetter":
		return matchCase(strings.Repeat(string(rune('A'+(n-1)%26)), (n+25)/26), format), true
	case "upperRoman", "lowerRoman":
		return matchCase(formatRoman(n), format), true
	case "chineseLegalSimplified":
		return formatChinese(n, "零壹贰叁肆伍陆柒捌玖", "拾", "佰"), true
	case "chineseCounting", "chineseCountingThousand", "japaneseCounting", "taiwaneseCounting",
		"taiwaneseCountingThousand":
		if n >= 100 && (format == "chineseCounting" || format == "taiwaneseCounting") {
			return replaceDigits(digits, "〇一二三四五六七八九"), true
		}
		return strings.Replace(formatChinese(n, "零一二三四五六七八九", "十", "百"), "一十", "十", max(0, 20-n)), true
	}

	series := []rune(numeralSeries[format])
	if n <= len(series) {
		return string(series[n-1]), true
	}
	return digits, len(series) > 0
}

func matchCase(text, format string) string {
	if strings.HasPrefix(format, "lower") {
		return strings.ToLower(text)
	}
	return text
}

// replaceDigits writes each decimal digit as its character in a set of ten.
func replaceDigits(digits, set string) string {
	return strings.Map(func(r rune) rune { return []rune(set)[r-'0'] }, digits)
}

// formatRoman writes a number from 1 to 999 in Roman numerals.
func formatRoman(n int) string {
	ones := strings.Split(",I,II,III,IV,V,VI,VII,VIII,IX", ",")
	tens := strings.NewReplacer("I", "X", "V", "L", "X", "C").Replace(ones[n/10%10])
	hundreds := strings.NewReplacer("I", "C", "V", "D", "X", "M").Replace(ones[n/100])
	return hundreds + tens + ones[n%10]
}

// formatChinese writes a number from 1 to 999 with a set of ten digits and the words for ten and hundred.
func formatChinese(n int, set, ten, hundred string) (text string) {
	digit := func(d int) string { return string([]rune(set)[d]) }
	if n >= 100 {
		text = digit(n/100) + hundred
	}
	if n/10%10 > 0 {
		text += digit(n/10%10) + ten
	} else if n > 100 && n%10 > 0 {
		text += digit(0)
	}
	if n%10 > 0 {
		text += digit(n % 10)
	}
	return text
}
