package identity

import (
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// province matches the first places of an identity number. That of a foreign permanent resident begins with 9.
const province = `(1[1-5]|2[1-3]|3[1-7]|4[1-6]|5[0-4]|6[1-5]|71|8[1-3]|9\d)`

var (
	// cardShape matches what looks like an identity number, so that a mistyped one is masked too.
	cardShape = regexp.MustCompile(`^` + province + `\d{4}(18|19|20)\d\d[01]\d[0-3]\d{4}[\dX]$`)
	// creditShape matches the start of the credit code of a public body, a social organisation or a company.
	creditShape = regexp.MustCompile(`^[159][1-3]` + province)
)

// MaskCards replaces the day of birth in each identity number of a text by stars, whatever its check digit, and changes
// nothing else. The digits may be full-width or in groups. A part of a longer number, such as a bank account, is not an
// identity number.
func MaskCards(text string) string {
	if !hasDigits(text, places-1) {
		return text
	}

	runes := []rune(text)
	for _, run := range findDigitRuns(runes) {
		for from := range len(run.digits) {
			if !run.hasCardAt(from) || !run.standsApart(from) {
				continue
			}
			for _, at := range run.at[from+bornFrom : from+bornTo] {
				runes[at] = '*'
			}
		}
	}

	return string(runes)
}

// digitRun is a sequence of digits with nothing but separators between them. An X ends it.
type digitRun struct {
	digits []byte // in ASCII
	at     []int  // the place of each in the text
}

// findDigitRuns returns the runs of a text that are long enough for an identity number.
func findDigitRuns(text []rune) (runs []digitRun) {
	var run digitRun
	add := func(digit rune, at int) {
		run.digits = append(run.digits, byte(digit))
		run.at = append(run.at, at)
	}

	end := func() {
		if len(run.digits) >= places {
			runs = append(runs, run)
		}
		run = digitRun{}
	}

	for at, r := range text {
		if folded := width.LookupRune(r).Folded(); folded != 0 {
			r = folded
		}
		switch {
		case '0' <= r && r <= '9':
			add(r, at)
		case strings.ContainsRune("Xx×Ⅹⅹ", r):
			add('X', at)
			end()
		case !separatesDigits(r):
			end()
		}
	}

	end()
	return runs
}

func separatesDigits(r rune) bool {
	return unicode.In(r, unicode.White_Space, unicode.Pd, unicode.Cf) || strings.ContainsRune(".·_−/()", r)
}

// slice returns n digits from an index, or "" if the run does not have them.
func (r digitRun) slice(from, n int) string {
	if from < 0 || from+n > len(r.digits) {
		return ""
	}
	return string(r.digits[from : from+n])
}

// hasCardAt reports whether a number with the shape of an identity number begins at an index, and is no credit code.
func (r digitRun) hasCardAt(from int) bool {
	number := r.slice(from, places)
	if !cardShape.MatchString(number) {
		return false
	}
	if _, why := ParseCard(number); why == "" && number[0] != '9' {
		return true
	}
	return !creditShape.MatchString(number) || !hasValidCreditCheck(number)
}

// standsApart reports whether the 18 places from an index are a number of their own. They are if they end with X, or if
// no digits touch them but those of a mobile number or of another identity number.
func (r digitRun) standsApart(from int) bool {
	const mobilePlaces = 11
	to := from + places
	begins := r.hasGapBefore(from) || r.hasCardAt(from-places) ||
		mobile.MatchString(r.slice(from-mobilePlaces, mobilePlaces))
	ends := r.hasGapBefore(to) || r.hasCardAt(to) || mobile.MatchString(r.slice(to, mobilePlaces))
	return (begins && ends) || r.digits[to-1] == 'X'
}

// hasGapBefore reports whether one group of digits ends, or another begins, at an index.
func (r digitRun) hasGapBefore(i int) bool {
	return i == 0 || i == len(r.at) || r.at[i] > r.at[i-1]+1 || r.digits[i] == 'X'
}
