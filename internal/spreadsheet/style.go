package spreadsheet

import (
	"encoding/xml"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// style is the part of a cell's format that makes what a person sees differ from what is stored.
type style struct {
	day    bool   // as a day or a time
	month  bool   // with day: only the year and the month
	struck bool   // the font is struck through
	zeros  int    // with zeros before it, up to so many digits: 0101
	unit   string // follows the number and multiplies it: 万元
	tint   tint
}

func (b *workbook) readStyles(name string) error {
	type format struct{ number, font, fill int }
	var formats []format
	var fonts []style
	var fills []colour
	patterned := false // the current fill is visible
	own := map[int]style{}

	err := b.parsePart(name, func(open []string, token xml.Token) error {
		start, ok := token.(xml.StartElement)
		switch {
		case !ok:
		case isWithin(open, "numFmts", "numFmt"):
			own[intAttribute(start, "numFmtId")] = parseNumberFormat(attribute(start, "formatCode"))
		case isWithin(open, "fonts", "font"):
			fonts = append(fonts, style{})
		case isWithin(open, "fonts", "font", "strike"):
			fonts[len(fonts)-1].struck = isSwitchedOn(start)
		case isWithin(open, "fonts", "font", "color"):
			fonts[len(fonts)-1].tint.font = b.elementColour(start)
		case isWithin(open, "fills", "fill"):
			fills = append(fills, noColour)
		case isWithin(open, "fills", "fill", "patternFill"):
			patterned = !slices.Contains([]string{"", "none"}, attribute(start, "patternType"))
		case isWithin(open, "fills", "fill", "patternFill", "fgColor") && patterned:
			fills[len(fills)-1] = b.elementColour(start)
		case isWithin(open, "cellXfs", "xf"):
			formats = append(formats, format{
				number: intAttribute(start, "numFmtId"),
				font:   intAttribute(start, "fontId"),
				fill:   intAttribute(start, "fillId"),
			})
			if len(formats) > maxStyles {
				return errSize
			}
		}
		return nil
	})

	for _, f := range formats {
		s, known := own[f.number]
		if !known {
			s = builtInStyle(f.number)
		}
		if f.font >= 0 && f.font < len(fonts) {
			s.struck, s.tint = fonts[f.font].struck, fonts[f.font].tint
		}
		if f.fill >= 0 && f.fill < len(fills) {
			s.tint.fill = fills[f.fill]
		}
		b.styles = append(b.styles, s)
	}

	return err
}

// builtInStyle returns the style of the built-in number format n, as a Chinese spreadsheet shows it (ECMA-376
// part 1, §18.8.30).
func builtInStyle(n int) style {
	isCommonDate := (n >= 14 && n <= 22) || (n >= 45 && n <= 47)
	isChineseDate := (n >= 27 && n <= 36) || (n >= 50 && n <= 58)
	return style{
		day:   isCommonDate || isChineseDate,
		month: slices.Contains([]int{17, 27, 36, 50, 52, 57}, n),
	}
}

var (
	// literal is what a format only shows: texts in quotes, single characters, colours and languages.
	literal   = regexp.MustCompile(`"[^"]*"|\\.|\[[^\]]*\]|_.|\*.`)
	onlyZeros = regexp.MustCompile(`^0{2,18}$`)
	// decoration is what a format shows without changing the meaning: colours, padding, quotes, the
	// sign of the currency.
	decoration = regexp.MustCompile(`\[[^\]]*\]|_.|\*.|["\\ ¥￥]`)
	// literalPoint matches a literal point, with which a format shows 30000 as 3.0万.
	literalPoint = regexp.MustCompile(`[\\!"]\.`)
	withUnit     = regexp.MustCompile(
		`^(?i:General|G/通用格式|[#0?,]*[#0?](?:\.[#0?]*)?)[(（]?([千万亿]元?)[)）]?(?:;|$)`,
	)
)

// parseNumberFormat returns how a spreadsheet number format, such as yyyy-mm or 0000, changes the displayed value.
func parseNumberFormat(format string) style {
	if slices.Contains([]string{
		"Standard", "Fixed", "Scientific", "Yes/No", "True/False", "Currency", "Euro Currency",
	}, format) {
		return style{} // named formats of HTML and XML Spreadsheet 2003; those of dates have the letters of one
	}

	m := withUnit.FindStringSubmatch(decoration.ReplaceAllString(format, ""))
	if m != nil && !literalPoint.MatchString(format) {
		return style{unit: m[1]}
	}
	first, _, _ := strings.Cut(strings.ToLower(literal.ReplaceAllString(format, "")), ";")
	if onlyZeros.MatchString(first) && !strings.ContainsAny(format, ".万") {
		return style{zeros: len(first)}
	}

	return style{
		day:   strings.ContainsAny(first, "ymdhs"),
		month: strings.Contains(first, "y") && strings.Contains(first, "m") && !strings.ContainsAny(first, "dhs"),
	}
}

// numberCell returns the cell that a spreadsheet displays for a stored number. With from1904, day 0 is 1 January 1904.
func (s style) numberCell(stored string, from1904 bool) Cell {
	c := Cell{Text: roundAsDisplayed(stored), Number: true, Date: s.day, Month: s.month}
	switch {
	case stored == "":
		return Cell{}
	case s.unit != "":
		return Cell{Text: c.Text + s.unit}
	case s.zeros > len(c.Text) && isDigits(c.Text):
		return Cell{Text: strings.Repeat("0", s.zeros-len(c.Text)) + c.Text}
	case s.day:
		whole, _, _ := strings.Cut(c.Text, ".")
		if day, err := strconv.Atoi(whole); err == nil && day > 0 && day < 2_958_466 { // up to the year 9999
			first := time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)
			if from1904 {
				first = time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC)
			}
			c.Text = first.AddDate(0, 0, day).Format(time.DateOnly)
		}
	}
	return c
}

// dateCell returns the cell for a date that is stored as in ISO 8601, with or without a time.
func (s style) dateCell(stored string) Cell {
	if stored == "" {
		return Cell{}
	}
	if day, _, _ := strings.Cut(stored, "T"); day != "" {
		stored = day
	}
	return Cell{Text: stored, Date: true, Month: s.month}
}

// unstruckText returns text, or "" if the style's font is struck through.
func (s style) unstruckText(text string) string {
	if s.struck {
		return ""
	}
	return text
}

var storedFraction = regexp.MustCompile(`^-?([0-9]{0,30})\.([0-9]{1,60})(?:[Ee]([-+]?[0-9]{1,2}))?$`)

// roundAsDisplayed rounds a fraction to the digits that a spreadsheet shows: it stores 1234.56 as 1234.5599999999999. A
// number with more digits before the point stays as it is, so that Cell.Mangled recognises it.
func roundAsDisplayed(stored string) string {
	if len(stored) <= exactDigits {
		return stored
	}

	m := storedFraction.FindStringSubmatch(stored)
	if m == nil {
		return stored
	}
	power, _ := strconv.Atoi(m[3]) // none is 0
	excess := len(strings.TrimLeft(m[1]+m[2], "0")) - exactDigits
	places := len(m[2]) - power - excess
	value, ok := new(big.Rat).SetString(stored)
	if !ok || excess <= 0 || places < 0 {
		return stored
	}

	text := value.FloatString(places)
	if places > 0 {
		text = strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
	}
	return text
}
