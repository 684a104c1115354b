package table

import (
	"encoding/xml"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// style is the part of a number format that makes the displayed value differ from the stored one.
type style struct {
	day   bool // as a day or a time
	zeros int  // with zeros before it, up to so many digits: 0101
}

// readStyles reads the formats of numbers.
func (b *workbook) readStyles(name string) error {
	own := map[string]style{}
	return b.part(name, func(open []string, token xml.Token) error {
		start, ok := token.(xml.StartElement)
		switch {
		case !ok:
		case within(open, "numFmts", "numFmt"):
			own[attribute(start, "numFmtId")] = styleOf(attribute(start, "formatCode"))
		case within(open, "cellXfs", "xf"):
			id := attribute(start, "numFmtId")
			s, known := own[id]
			if n, err := strconv.Atoi(id); err == nil && !known {
				s.day = n >= 14 && n <= 22 || n >= 27 && n <= 36 || n >= 45 && n <= 47 || n >= 50 && n <= 58 // ECMA-376 part 1, §18.8.30
			}
			b.styles = append(b.styles, s)
		}
		return nil
	})
}

// literal is what a format only shows: texts in quotes, single characters, colours and languages.
var (
	literal   = regexp.MustCompile(`"[^"]*"|\\.|\[[^\]]*\]|_.|\*.`)
	onlyZeros = regexp.MustCompile(`^0{2,18}$`)
)

func styleOf(format string) style {
	first, _, _ := strings.Cut(literal.ReplaceAllString(format, ""), ";")
	if onlyZeros.MatchString(first) {
		return style{zeros: len(first)}
	}
	return style{day: !strings.EqualFold(first, "General") && strings.ContainsAny(strings.ToLower(first), "ymdhs")}
}

// show replaces a stored number with the value that the spreadsheet displays.
func (b *workbook) show(c *Cell, n int) {
	if n < 0 || n >= len(b.styles) {
		return
	}
	s := b.styles[n]
	if s.zeros > len(c.Text) && digits(c.Text) {
		c.Text, c.Number = strings.Repeat("0", s.zeros-len(c.Text))+c.Text, false
	}
	if !s.day {
		return
	}
	c.Date = true
	whole, _, _ := strings.Cut(c.Text, ".")
	if day, err := strconv.Atoi(whole); err == nil && day > 0 && day < 2_958_466 { // up to the year 9999
		first := time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)
		if b.from1904 {
			first = time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC)
		}
		c.Text = first.AddDate(0, 0, day).Format(time.DateOnly)
	}
}
