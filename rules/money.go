package rules

import (
	"regexp"
	"strconv"
	"strings"
)

// typedYuan is a sum after its signs were made half-width: digits that are grouped in threes or not at all, decimals, and a unit.
var typedYuan = regexp.MustCompile(`^¥? ?([1-9]\d{0,2}(?:,\d{3})+|[1-9]\d{0,2}(?: \d{3})+|\d+)(?:\.(\d*))? ?(万|亿)? ?元?$`)

// ReadYuan parses an amount in yuan as people type it and returns fen: 960,000.50, ９６００元, 12万, 1.5万元. It refuses with
// CodeMoney an ambiguous amount (1200,50), fractions of a fen, and more than 1 billion yuan. Zero is valid.
//
// The console has the same parser; both are tested with testdata/money.json.
func ReadYuan(typed string) (fen int64, err error) {
	m := typedYuan.FindStringSubmatch(strings.Join(strings.Fields(strings.Map(halfWidth, typed)), " "))
	if m == nil {
		return 0, unreadableSum()
	}
	places := map[string]int{"": 2, "万": 6, "亿": 10}[m[3]]
	if len(m[2]) > places {
		return 0, unreadableSum()
	}
	whole := strings.NewReplacer(",", "", " ", "").Replace(m[1])
	fen, err = strconv.ParseInt(whole+m[2]+strings.Repeat("0", places-len(m[2])), 10, 64)
	if err != nil || fen > largestFen {
		return 0, refuse(CodeMoney, "金额过大，最多 10 亿元")
	}
	return fen, nil
}

func unreadableSum() error {
	return refuse(CodeMoney, "金额请用数字填写，单位是元，最多两位小数，小数点不能写成逗号，如 9600.50 或 12万")
}

// halfWidth undoes what an input method makes of digits and signs.
func halfWidth(r rune) rune {
	switch {
	case r >= '！' && r <= '～':
		return r - '！' + '!'
	case r == '。':
		return '.'
	case r == '￥':
		return '¥'
	}
	return r
}
