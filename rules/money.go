package rules

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file parses sums of money as people type them. A fen is a hundredth of a yuan. The Chinese units 万 (wan) and
// 亿 mean ten thousand and a hundred million.

var (
	// typedYuan splits a half-width sum into its number and its unit.
	typedYuan = regexp.MustCompile(`^(?:人民币)? ?¥? ?(\d(?:[\d,. ]*[\d.])?) ?(万|亿)? ?(?:元整?)?$`)
	// plainNumber has digits that are grouped in threes or not at all, and decimals.
	plainNumber = regexp.MustCompile(`^([1-9]\d{0,2}(?:,\d{3})+|[1-9]\d{0,2}(?: \d{3})+|\d+)(?:\.(\d*))?$`)
	// spokenWan is 12万5, which in speech is 125,000.
	spokenWan  = regexp.MustCompile(`^¥? ?(\d+)万(\d{1,4})元?$`)
	separators = strings.NewReplacer(",", "", ".", "", " ", "")
)

// fenPlaces has, for each unit, the number of decimal places at which one fen is reached.
var fenPlaces = map[string]int{"": 2, "万": 6, "亿": 10}

// ReadYuan parses an amount in yuan as people type it and returns fen: 960,000.50, ９６００元, 12万, 1.5万元. It
// refuses with CodeMoney fractions of a fen, more than 1 billion yuan, and an ambiguous amount (1200,50), whose
// readings the message names. Zero is valid.
//
// The console has the same parser; both are tested with testdata/money.json.
func ReadYuan(typed string) (fen int64, err error) {
	text := normalizeYuan(typed)
	if m := typedYuan.FindStringSubmatch(text); m != nil {
		if n := plainNumber.FindStringSubmatch(m[1]); n != nil && len(n[2]) <= fenPlaces[m[2]] {
			if fen, ok := toFen(n[1], n[2], m[2]); ok {
				return fen, nil
			}
			return 0, newError(CodeMoney, "金额过大，最多 10 亿元")
		}
	}

	var asked []string
	for _, fen := range YuanReadings(typed) {
		asked = append(asked, Yuan(fen)+" 元")
	}

	switch len(asked) {
	case 0:
		return 0, newError(CodeMoney, "金额请用数字填写，单位为元，最多两位小数，如 9600.50 或 12万")
	case 1:
		asked[0] += "吗"
	}

	return 0, newError(CodeMoney, "“%.40s”是 %s？请重新填写，小数点用“.”，最多两位小数",
		text, strings.Join(asked, "，还是 "))
}

// YuanReadings returns, in ascending order, the amounts in fen that a text refused by ReadYuan may mean: 1200,50 is
// 1,200.50 or 120,050.00.
func YuanReadings(typed string) (all []int64) {
	add := func(whole, decimals, unit string) {
		if fen, ok := toFen(whole, strings.TrimRight(decimals, "0"), unit); ok {
			all = append(all, fen)
		}
	}

	text := normalizeYuan(typed)
	if m := spokenWan.FindStringSubmatch(text); m != nil {
		add(m[1], m[2], "万")
		add(m[1], strings.Repeat("0", 4-len(m[2]))+m[2], "万")
	} else if m := typedYuan.FindStringSubmatch(text); m != nil {
		number, unit := m[1], m[2]
		last := strings.LastIndexAny(number, ",. ")
		if last < 0 {
			return nil
		}
		add(number[:last], number[last+1:], unit)
		// a point may group thousands
		if number[last] != '.' || (len(number)-last == 4 && !strings.Contains(number, ",") && number[0] != '0') {
			add(number, "", unit)
		}
	}

	slices.Sort(all)
	return slices.Compact(all)
}

// toFen converts an amount to fen, given its digits before and after the decimal point and its unit ("", 万 or 亿). ok
// is false for a fraction of a fen and above maxFen.
func toFen(whole, decimals, unit string) (fen int64, ok bool) {
	missing := fenPlaces[unit] - len(decimals)
	if missing < 0 {
		return 0, false
	}
	fen, err := strconv.ParseInt(separators.Replace(whole)+decimals+strings.Repeat("0", missing), 10, 64)
	return fen, err == nil && fen <= maxFen
}

// normalizeYuan converts a typed amount to half-width characters and collapses its white space.
func normalizeYuan(typed string) string {
	return strings.Join(strings.Fields(strings.Map(toHalfWidth, typed)), " ")
}

// toHalfWidth converts the digits and signs that a Chinese input method produces to their usual forms.
func toHalfWidth(r rune) rune {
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

var capitalDigits = strings.Split("零壹贰叁肆伍陆柒捌玖", "")

// CapitalYuan writes fen in capital words (大写金额), as contracts and bills do: 12000000 → 人民币壹拾贰万元整.
func CapitalYuan(fen int64) string {
	text, n := "人民币", uint64(fen)
	if fen < 0 {
		text, n = text+"负", -n
	}
	yuan := n / 100
	jiao := n / 10 % 10
	rest := n % 10
	if yuan > 0 || n == 0 {
		text += capitalNumber(yuan) + "元"
	}

	switch {
	case jiao > 0:
		text += capitalDigits[jiao] + "角"
	case rest == 0:
		text += "整"
	case yuan > 0:
		text += "零"
	}

	if rest > 0 {
		text += capitalDigits[rest] + "分"
	}
	return text
}

// capitalNumber writes n in financial Chinese numerals: 120 → 壹佰贰拾.
func capitalNumber(n uint64) string {
	for _, unit := range []struct {
		size uint64
		name string
	}{{100_000_000, "亿"}, {10_000, "万"}, {1000, "仟"}, {100, "佰"}, {10, "拾"}} {
		if n < unit.size {
			continue
		}
		text, rest := capitalNumber(n/unit.size)+unit.name, n%unit.size
		switch {
		case rest == 0:
			return text
		case rest < unit.size/10:
			text += "零"
		}
		return text + capitalNumber(rest)
	}
	return capitalDigits[n]
}
