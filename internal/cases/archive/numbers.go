package archive

import (
	"regexp"
	"slices"
	"unicode"

	"golang.org/x/text/width"
)

// This file finds Chinese identity card numbers and telephone numbers in a text, so that BlackOut can redact them.

var (
	// unseparatedNumber matches identity and mobile numbers without separators, also inside a longer number.
	unseparatedNumber = regexp.MustCompile(`^(?:\d{17}[\dX]|1[3-9]\d{9})`)
	// completeNumber matches the digits of an identity number of 18 or 15 places, or of a mobile number with or without
	// the country code.
	completeNumber = regexp.MustCompile(
		`^(?:\d{6}(?:19|20)\d\d[01]\d[0-3]\d{4}[\dX]|[1-9]\d{7}(?:0[1-9]|1[0-2])[0-3]\d{4}|(?:86|0086|0)?1[3-9]\d{9})$`,
	)
	// landline matches a fixed-line number with its area code.
	landline = regexp.MustCompile(`^0(?:10|2\d|[3-9]\d\d)[2-9]\d{6,7}$`)
)

// The digits that a number has, and the characters between two of them.
const (
	minDigits = 10
	maxDigits = 18
	maxGap    = 3
)

// digitRun is a sequence of digits with nothing but separators between them.
type digitRun struct {
	digits []byte // in ASCII; X counts as one
	at     []int  // the place of each in the text
}

// findNumbers returns the identity and telephone numbers of a text as ranges [from, to), which may overlap. Digits may
// be full-width, and grouped in any way by spaces, hyphens, dots or brackets.
func findNumbers(text []rune) (found [][2]int) {
	var run digitRun
	gap := 0
	for i, r := range text {
		if r > unicode.MaxASCII {
			if narrow := width.LookupRune(r).Narrow(); narrow != 0 {
				r = narrow
			}
		}
		switch {
		case '0' <= r && r <= '9', (r == 'X' || r == 'x') && len(run.digits) > 0:
			run.digits = append(run.digits, byte(unicode.ToUpper(r)))
			run.at = append(run.at, i)
			gap = 0
		case gap < maxGap && (isDigitSeparator(r) || (r == 't' && i > 0 && text[i-1] == '\\')): // a tab, as JSON has it
			gap++
		default:
			found = append(found, run.findNumbers()...)
			run = digitRun{run.digits[:0], run.at[:0]}
		}
	}

	return append(found, run.findNumbers()...)
}

func isDigitSeparator(r rune) bool {
	return unicode.In(r, unicode.Zs, unicode.Pd, unicode.Cf) || slices.Contains([]rune("\t\\.·()−_"), r)
}

// findNumbers returns the ranges of the identity and telephone numbers in the run. A number with separators must begin
// and end where a group does, or consecutive dates would be taken for one.
func (d digitRun) findNumbers() (found [][2]int) {
	startsGroup := func(i int) bool { return i == 0 || i == len(d.at) || d.at[i] > d.at[i-1]+1 || d.digits[i] == 'X' }
	for from := 0; from+minDigits <= len(d.digits); from++ {
		groups := 1
		for to := from + 1; to <= min(from+maxDigits, len(d.digits)); to++ {
			if digits := d.digits[from:to]; len(digits) >= minDigits {
				bounded := startsGroup(from) && startsGroup(to)
				isUnseparated := groups == 1 && len(unseparatedNumber.Find(digits)) == len(digits)
				isGrouped := bounded && (completeNumber.Match(digits) || (groups <= 3 && landline.Match(digits)))
				if isUnseparated || isGrouped {
					found = append(found, [2]int{d.at[from], d.at[to-1] + 1})
				}
			}
			if to < len(d.at) && d.at[to] > d.at[to-1]+1 {
				groups++
			}
		}
	}
	return found
}
