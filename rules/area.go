package rules

import (
	"strconv"
	"strings"
)

// ParseArea parses an area in m² (80, 80.5, 5440.00) exactly into units of 0.01 m². For invalid text it returns 0 and
// the reason in Chinese. most is the largest area accepted, in 0.01 m².
func ParseArea(text string, most int64) (area int64, why string) {
	if strings.HasPrefix(text, "-") {
		return 0, "面积须大于零"
	}

	whole, part, point := strings.Cut(text, ".")
	if !allDigits(whole) || (point && !allDigits(part)) {
		return 0, "格式有误，仅可填写数字和小数点，如 80.00"
	}
	part = strings.TrimRight(part, "0")
	if len(part) > 2 {
		return 0, "最多两位小数"
	}

	n, err := strconv.ParseInt(whole+(part + "00")[:2], 10, 64)
	switch {
	case err != nil || n > most:
		return 0, "面积过大"
	case n == 0:
		return 0, "面积须大于零"
	}

	return n, ""
}

func allDigits(text string) bool {
	return text != "" && strings.Trim(text, "0123456789") == ""
}
