package ballot

import (
	"strconv"
	"strings"

	"gongzhi/rules"
	"gongzhi/rules/pattern"
)

// This file parses the floor areas in an imported list of owners into integers of 0.01 m², without floating-point
// arithmetic.

// maxArea is the largest area of one unit: 10,000,000 m², in 0.01 m².
const maxArea = 1_000_000_000

// exactDigits is how many digits a spreadsheet's number keeps: of 94.08 some programs store 94.079999999999998.
const exactDigits = 15

// parseArea converts an area in m² to 0.01 m² exactly, or returns why it is invalid. stored means that the text is a
// spreadsheet's stored number, which may have an exponent and more than exactDigits digits.
func parseArea(text string, stored bool) (int64, string) {
	if stored {
		if plain, ok := expandStoredNumber(text); ok {
			text = plain
		}
	}
	return rules.ParseArea(text, maxArea)
}

var (
	areaUnit  = pattern.MustCompile(`(m2|平方米|平米|平方公尺|平方|平)$`)
	thousands = pattern.MustCompile(`^[0-9]{1,3}(,[0-9]{3})+(\.[0-9]+)?$`)
)

// stripAreaFormatting removes the unit and the thousands separators from an area's text.
func stripAreaFormatting(text string) string {
	text = strings.TrimSpace(areaUnit.ReplaceAllString(text, ""))
	if thousands.MatchString(text) {
		text = strings.ReplaceAll(text, ",", "")
	}
	return text
}

// expandStoredNumber rewrites a spreadsheet's number without an exponent, rounded to exactDigits; false
// means it is malformed.
func expandStoredNumber(text string) (string, bool) {
	mantissa, power, scientific := strings.Cut(strings.ToUpper(text), "E")
	exponent := 0
	if scientific {
		var err error
		if exponent, err = strconv.Atoi(power); err != nil || exponent < -30 || exponent > 30 {
			return "", false
		}
	}

	whole, part, _ := strings.Cut(mantissa, ".")
	all := whole + part
	if len(all) > 40 || !isDigits(all) {
		return "", false
	}

	// The number is 0.all × 10^point.
	point := len(whole) + exponent
	kept := strings.TrimLeft(all, "0")
	point -= len(all) - len(kept)
	if len(kept) > exactDigits {
		up := kept[exactDigits] >= '5'
		kept = kept[:exactDigits]
		if up {
			n, err := strconv.ParseInt(kept, 10, 64)
			if err != nil {
				return "", false
			}
			next := strconv.FormatInt(n+1, 10)
			point += len(next) - len(kept) // 99…9 becomes 100…0
			kept = next
		}
	}

	if kept == "" {
		return "0", true
	}
	if point <= 0 {
		return "0." + strings.Repeat("0", -point) + kept, true
	}
	if point >= len(kept) {
		return kept + strings.Repeat("0", point-len(kept)), true
	}

	return kept[:point] + "." + kept[point:], true
}

func isDigits(text string) bool {
	return text != "" && !strings.ContainsFunc(text, func(r rune) bool { return r < '0' || r > '9' })
}
