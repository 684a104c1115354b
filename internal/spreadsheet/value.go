package spreadsheet

import (
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"

	"golang.org/x/text/unicode/norm"

	"gongzhi/internal/procedure/plaintext"
	"gongzhi/rules/pattern"
)

// escapedRun is a character as spreadsheets write it where XML has none for it: _x000D_ (ECMA-376 part 1,
// §22.9.2.19, ST_Xstring).
var escapedRun = regexp.MustCompile(`(?:_x[0-9A-Fa-f]{4}_)+`)

// unescape decodes the _xHHHH_ escapes in the text of a cell.
func unescape(text string) string {
	if !strings.Contains(text, "_x") {
		return text
	}
	return escapedRun.ReplaceAllStringFunc(text, func(run string) string {
		var units []uint16
		for ; run != ""; run = run[7:] {
			n, _ := strconv.ParseUint(run[2:6], 16, 16) // the pattern matches only four hex digits
			units = append(units, uint16(n))
		}
		return string(utf16.Decode(units))
	})
}

// trimValue strips padding from a value: spaces, tabs and line breaks, a leading apostrophe, ="…".
func trimValue(text string) string {
	if isDigits(text) {
		return text
	}

	if strings.Contains(text, "&nbsp;") { // a remnant of a list that was copied from a page
		text = strings.ReplaceAll(text, "&nbsp;", " ")
	}

	text = strings.TrimFunc(text, isSpaceOrBOM)
	if inner, ok := strings.CutPrefix(text, `="`); ok {
		if inner, ok = strings.CutSuffix(inner, `"`); ok && !strings.Contains(inner, `"`) {
			return trimValue(inner)
		}
	}

	if inner, ok := strings.CutPrefix(text, "'"); ok {
		return strings.TrimFunc(strings.TrimSuffix(inner, "'"), isSpaceOrBOM)
	}
	return text
}

// errorValue matches a spreadsheet's error values, and the hashes that it shows in a column that is too narrow.
var errorValue = regexp.MustCompile(`^#(N/A|VALUE!|REF!|NAME\?|DIV/0!|NUM!|NULL!|SPILL!|CALC!|#{2,})$`)

func isErrorValue(text string) bool {
	return strings.HasPrefix(text, "#") && errorValue.MatchString(text)
}

func isSpaceOrBOM(r rune) bool { return unicode.IsSpace(r) || r == '\uFEFF' }

// Shorten prepares a text for a message: it cuts it to 60 characters and replaces invisible characters by dots.
func Shorten(text string) string {
	const most = 60
	text = strings.Map(func(r rune) rune {
		if IsInvisible(r) {
			return '·'
		}
		return r
	}, strings.ToValidUTF8(text, "·"))
	return plaintext.Excerpt(text, most)
}

// IsInvisible reports whether a rune is a control or format character, such as a direction override. The private-use
// area is not: population registers keep rare characters of names there.
func IsInvisible(r rune) bool {
	if isPlain(r) {
		return false
	}
	return unicode.In(r, unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp) || r == unicode.ReplacementChar
}

// isPlain reports whether r is printable ASCII or a basic Han character, as nearly all are. No
// normalization changes these.
func isPlain(r rune) bool { return (r >= ' ' && r <= '~') || isBasicHan(r) }

func isBasicHan(r rune) bool { return r >= 0x4E00 && r <= 0x9FA5 }

// foldWidth returns text in the form NFKC, which has full-width digits, letters and punctuation as ASCII.
func foldWidth(text string) string {
	for _, r := range text {
		if !isPlain(r) {
			return norm.NFKC.String(text)
		}
	}
	return text
}

// exactDigits is how many digits a spreadsheet's number keeps.
const exactDigits = 15

var (
	exponent = pattern.MustCompile(`^[0-9](\.[0-9]+)?E\+?[0-9]{1,3}$`)
	// dayText is what a spreadsheet makes of 3-2 or 3/2, in the forms in which it saves it.
	dayText = pattern.MustCompile(`^([0-9]{1,2}月[0-9]{1,2}日|[0-9]{4}年[0-9]{1,2}月([0-9]{1,2}日)?|` +
		`[0-9]{1,2}-(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)(-[0-9]{2,4})?|(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)-[0-9]{2,4})$`)
	wholeWithPoint = pattern.MustCompile(`^([0-9]{1,15})\.0+$`)
)

// Mangled returns in Chinese how a spreadsheet has mangled a code or a long number, such as into a date or scientific
// notation, or "" if there is no sign of that. In a .csv only the text shows it.
func (c Cell) Mangled() string {
	const mend = "，请将该列设为文本后重新填写"
	narrow := foldWidth(c.Text)
	text := strings.ToUpper(narrow)
	switch {
	case c.Date, dayText.MatchString(narrow), isDay(text):
		return "可能被识别为日期" + mend
	case exponent.MatchString(text):
		return "为科学计数格式，末尾数字已失真" + mend
	case c.Number && strings.ContainsAny(c.Whole(), ".E"):
		return "为数字格式，可能已失真" + mend
	case c.Number && len(c.Text) > exactDigits:
		return "为数字格式，末尾的数字可能已失真" + mend
	case len(text) > exactDigits && isDigits(text) && strings.Trim(text[exactDigits:], "0") == "":
		return "第 15 位之后均为零，可能已被电子表格截断" + mend
	}

	return ""
}

// isDay reports whether a text is a date that begins with the year.
func isDay(text string) bool {
	// most cells end here: failing to parse is slow
	if len(text) < len("2006-1-2") || !strings.Contains("-/.", text[4:5]) {
		return false
	}
	for _, layout := range []string{"2006-1-2", "2006/1/2", "2006.1.2"} {
		if _, err := time.Parse(layout, text); err == nil {
			return true
		}
	}
	return false
}

// Whole returns the text of a code or a count without the .0 that some programs append to an integer.
func (c Cell) Whole() string {
	if m := wholeWithPoint.FindStringSubmatch(c.Text); m != nil {
		return m[1]
	}
	return c.Text
}

// HasLostCharacters reports whether the text has a question mark or a box, which programs save in place of characters
// they cannot encode.
func (c Cell) HasLostCharacters() bool { return lostCharacter.MatchString(c.Text) }

var lostCharacter = pattern.MustCompile(`[?？□■〓\x{FFFD}]`)

// Rounded returns the text of a stored number with at most two decimals, rounded as a spreadsheet shows it. Other texts
// stay as they are.
func (c Cell) Rounded() string {
	if !c.Number {
		return c.Text
	}
	if m := storedFraction.FindStringSubmatch(c.Text); m == nil || len(m[2]) <= 2 {
		return c.Text
	}
	value, ok := new(big.Rat).SetString(c.Text)
	if !ok {
		return c.Text
	}
	return value.FloatString(2)
}
