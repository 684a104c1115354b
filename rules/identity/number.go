package identity

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"gongzhi/calendar"
	"gongzhi/rules/pattern"
)

// A Chinese identity number has 18 characters (places): 6 for the region, 8 for the day of birth, a serial number of
// 3, and a check digit (GB 11643). Old numbers have 15, because they lack the century and the check digit.
const (
	places    = 18
	oldPlaces = 15
	bornFrom  = 6 // index of the first place of the day of birth
	bornTo    = 14
)

// openDigits is how many digits a number may show: as many as a masked identity number.
const openDigits = 10

// Number is a document number as a list has it: complete or partly masked. The zero Number means none.
type Number struct {
	text  string // «*» for each place that is not known
	full  string // the whole number, where it is known
	shown string
	born  calendar.Date // zero: not known
	card  bool          // an identity number, so that text has 18 places
}

// IsZero reports whether there is no number.
func (n Number) IsZero() bool { return n.text == "" }

// Shown returns the number as it may be stored and displayed, with the date of birth masked.
func (n Number) Shown() string { return n.shown }

// Hidden returns the full number if Shown masks part of it, else "". It is input for a Digest and must not be stored.
func (n Number) Hidden() string {
	if n.full == n.shown {
		return ""
	}
	return n.full
}

// Complete reports whether every digit is known.
func (n Number) Complete() bool { return n.full != "" && n.full == n.text }

// Identifies reports whether the number can tell its holder from another person of the same name. Placeholders
// cannot: the 0 that a spreadsheet lookup gives for an empty cell, a serial number, 123456, or a masked number that
// shows little more than its region.
func (n Number) Identifies() bool {
	const bornYearTo = bornFrom + 4
	count := func(text string) int { return len(text) - strings.Count(text, "*") }
	switch {
	case n.card && len(n.shown) > bornYearTo:
		return max(count(n.text[bornYearTo:]), count(n.shown[bornYearTo:])) > 1
	case strings.Trim(n.shown, "0123456789") != "": // with letters
		return true
	case n.card: // the last four places
		return n.shown != "0000"
	}
	return len(n.shown) > 4 && strings.Trim(n.shown, n.shown[:1]) != "" && !strings.HasPrefix("1234567890", n.shown)
}

// EighteenthBirthday returns the day on which the person turns 18 (民法典第十七条), if the number has
// the date of birth.
func (n Number) EighteenthBirthday() (calendar.Date, bool) {
	if n.born.IsZero() {
		return calendar.Date{}, false
	}
	return n.born.AddMonths(18 * 12), true
}

var (
	digitRow  = regexp.MustCompile(`[0-9*]+X?`)
	openRow   = regexp.MustCompile(`[0-9]+`)
	hiddenRow = pattern.MustCompile(`X{2,}`)
)

// ReadNumber parses a text with one document number, ignoring words and punctuation around or in it. why is the
// error, in Chinese. A text without a number, such as 无, gives the zero Number.
func ReadNumber(text string) (n Number, why string) {
	if isBareCard(text) {
		return readCard(text)
	}

	written := text
	if strings.ContainsAny(text, "年./-．／－") { // a day may stand beside the number
		wide := norm.NFKC.String(text)
		if rest := birthday.ReplaceAllString(wide, " "); rest != wide {
			if n, why := ReadNumber(rest); why == "" && n.card {
				return n, ""
			}
		}
	}

	text = compactNumber(text)
	switch {
	case !strings.ContainsAny(text, "0123456789") && strings.Contains(text, "*"):
		return Number{}, allMasked
	case !strings.ContainsAny(text, "0123456789"):
		return Number{}, ""
	}

	row := longestString(digitRow.FindAllString(text, -1))
	words := strings.Replace(text, row, "", 1)
	alone := !strings.ContainsAny(words, "0123456789*")
	masked := strings.Contains(row, "*")
	switch {
	case masked && len(text) == places && strings.HasSuffix(text, words) && words != "":
		// of a company, which may end with any letter
		return readOther(text)
	case alone && masked && (words == "" || len(row) >= oldPlaces-1):
		return readMasked(row)
	case alone && !masked && len(row) == places:
		return readCard(row)
	case alone && !masked && len(row) == oldPlaces:
		return readOldCard(row)
	case hasDate(written):
		return Number{}, dateNotNumber
	}

	return readOther(text)
}

const (
	dateNotNumber = "是日期，不是证件号码"
	allMasked     = "已全部隐去，无法比对，请保留前 6 位和后 4 位"
)

// isBareCard reports whether a text is 18 digits, the last of which may be X, and nothing else.
func isBareCard(text string) bool {
	return len(text) == places && isDigits(strings.TrimSuffix(text, "X"))
}

// readCard parses an 18-digit identity number, or a company's code without letters (GB 32100); the last place may be X.
// It also returns why the number is invalid, or "".
func readCard(row string) (Number, string) {
	n := Number{text: row, full: row, shown: maskBirthDate(row), card: true}
	n.born = parseBirthDate(row[bornFrom:bornTo])
	if n.born.IsZero() && !isCompanyNumber(row) {
		return Number{}, "第 7 至 14 位不是出生日期，请核对"
	}
	// A spreadsheet that takes a number for an amount keeps 15 places of it. One in a thousand ends in
	// three zeros by itself.
	if !n.born.IsZero() && strings.HasSuffix(row, "000") && checkDigit(row[:places-1]) != "0" {
		return Number{}, "末三位均为零且校验码有误，可能已被电子表格截断，请将该列设为文本后重新填写"
	}
	return n, ""
}

// readOldCard parses a 15-digit identity number, or says why it is invalid. The check digit stays unknown, as
// copies may err in it.
func readOldCard(row string) (Number, string) {
	full := row[:bornFrom] + "19" + row[bornFrom:]
	born := parseBirthDate(full[bornFrom:bornTo])
	if born.IsZero() {
		return Number{}, "为 15 位，但第 7 至 12 位不是出生日期，请核对"
	}
	return Number{
		text:  full + "*",
		full:  full + checkDigit(full),
		shown: maskBirthDate(full + "*"),
		born:  born,
		card:  true,
	}, ""
}

// readMasked parses an identity number with * for hidden digits, or says why it is invalid. If row is not 18 characters
// long, its leading and trailing digits are aligned with the two ends of an 18-digit number.
func readMasked(row string) (Number, string) {
	first, last := row[:strings.Index(row, "*")], row[strings.LastIndex(row, "*")+1:]
	switch {
	case len(row) == places:
		n := Number{text: row, shown: maskBirthDate(row), card: true}
		if !strings.Contains(row[bornFrom:bornTo], "*") {
			n.born = parseBirthDate(row[bornFrom:bornTo])
		}
		return n, ""
	case len(first)+len(last) >= places || len(row) > 2*places ||
		strings.Count(row, "*") != len(row)-len(first)-len(last):
		return Number{}, "无法识别，请填写 18 位号码，中间 8 位以星号代替"
	case len(row) == oldPlaces && len(last) <= 3: // an old one: its last places are not those of a new one
		first = first[:min(len(first), bornFrom)]
		return Number{
			text:  first + strings.Repeat("*", places-len(first)),
			card:  true,
			shown: first + strings.Repeat("*", len(row)-len(first)-len(last)) + last,
		}, ""
	}

	first, last = first[:min(len(first), bornTo)], last[max(0, len(last)-places+bornTo):]
	text := first + strings.Repeat("*", places-len(first)-len(last)) + last
	return Number{text: text, shown: maskBirthDate(text), card: true}, ""
}

// readOther parses the number of a document other than an identity card, such as a passport or a company's code. It
// also returns why the number is refused, or "": for example if it shows more digits than a masked identity number.
func readOther(text string) (Number, string) {
	n := Number{text: text, shown: text}
	digits := len(longestString(openRow.FindAllString(strings.ReplaceAll(text, "*", ""), -1)))
	switch {
	case digits > openDigits && len(text) == places && isCompanyNumber(text):
		n.shown = maskBirthDate(text)
	case digits > openDigits:
		return Number{}, fmt.Sprintf("有 %d 位数字，身份证号码应为 18 位，请核对；其他证件请隐去中间的数位", digits)
	case len(text) == bornTo-bornFrom && !parseBirthDate(text).IsZero():
		return Number{}, dateNotNumber
	case digits == len(text) && digits == openDigits && !parseBirthDate(text[bornFrom:]+"0101").IsZero():
		return Number{}, "仅有 10 位，身份证号码可能不完整，请核对"
	case len(text) > 2*places:
		return Number{}, "过长，不是有效的证件号码"
	case digits == len(text) && digits == places-bornTo: // the last places of an identity number
		return Number{text: strings.Repeat("*", bornTo) + text, shown: text, card: true}, ""
	}

	if digits >= 7 && len(text) > digits && !strings.Contains(text, "*") {
		n.full = text // long enough to be nobody else's
	}
	return n, ""
}

// compactNumber keeps a text's digits and Latin letters, in upper case, and writes * for each masking
// character, such as × or #.
func compactNumber(text string) string {
	const marks = "*×✕●○•■□█#_" // one of them hides a place
	const rows = "-.·?~—–‐−"    // several in a row do, one alone parts the digits
	runes := []rune(strings.ToUpper(norm.NFKC.String(text)))
	var b strings.Builder
	for i, r := range runes {
		beside := (i > 0 && runes[i-1] == r) || (i+1 < len(runes) && runes[i+1] == r)
		switch {
		case (r >= '0' && r <= '9') || (r >= 'A' && r <= 'Z'):
			b.WriteRune(r)
		case strings.ContainsRune(marks, r) || (beside && strings.ContainsRune(rows, r)):
			b.WriteByte('*')
		}
	}
	return hiddenRow.ReplaceAllStringFunc(b.String(), func(x string) string { return strings.Repeat("*", len(x)) })
}

func maskBirthDate(number string) string {
	return number[:bornFrom] + strings.Repeat("*", bornTo-bornFrom) + number[bornTo:]
}

// parseBirthDate parses a date written as 19700101. It returns zero if the date is invalid or outside the
// years 1880 to 2099.
func parseBirthDate(text string) calendar.Date {
	t, err := time.Parse("20060102", text)
	if err != nil || t.Year() < 1880 || t.Year() > 2099 {
		return calendar.Date{}
	}
	return calendar.Date{Year: t.Year(), Month: t.Month(), Day: t.Day()}
}

// checkDigit computes the check digit of an identity number from its first 17 digits, which number holds.
func checkDigit(number string) string {
	sum := 0
	for i, r := range number {
		sum += int(r-'0') * (1 << (places - 1 - i) % 11)
	}
	return "10X98765432"[sum%11 : sum%11+1]
}

// creditDigits are the digits of the numbers that companies and other bodies have (GB 32100), in their order.
const creditDigits = "0123456789ABCDEFGHJKLMNPQRTUWXY"

// isCompanyNumber reports whether 18 characters may be an organisation's credit code. No region's code begins with 91
// to 93; a number with a prefix that regions also use must have a valid check digit.
func isCompanyNumber(number string) bool {
	if !strings.Contains("11 12 13 19 51 52 53 59 91 92 93", number[:2]) {
		return false
	}
	foreign := func(r rune) bool { return !strings.ContainsRune(creditDigits, r) }
	return !strings.ContainsFunc(number, foreign) && (number[0] == '9' || hasValidCreditCheck(number))
}

func longestString(rows []string) string {
	return slices.MaxFunc(append(rows, ""), func(a, b string) int { return len(a) - len(b) })
}
