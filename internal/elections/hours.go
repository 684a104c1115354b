package elections

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/plaintext"
)

// Polling hours are entered as free Chinese text. This file reads the closing time from it.

const numeral = `\d{1,2}|[零〇一二两三四五六七八九十]{1,3}`

var (
	timeOfDay = regexp.MustCompile(`(早|晨|上午|中午|下午|晚|夜)?[上间里]?(` + numeral +
		`)(?:[:.](\d\d)(?::\d\d)?|[点时](半|一刻|三刻|` + numeral + `)?)`)
	// bareStart finds the first hour of 8-18点, and bareRange both hours of 8-18.
	bareStart = regexp.MustCompile(`(^|[^\d:.点时-])(\d{1,2})[-至到]`)
	bareRange = regexp.MustCompile(`^(\d{1,2})[-至到](\d{1,2})$`)
	date      = regexp.MustCompile(`\d{4}[-./]\d{1,2}[-./]\d{1,2}|\d{1,2}月\d{1,2}[日号]`)
	remark    = regexp.MustCompile(`[（(][^）)]*[）)]`)
	counting  = regexp.MustCompile(`[^,，;；。]*(开箱|计票|唱票|公布)[^,，;；。]*`)
)

// ClosingTime returns when the polls close on a day, from hours as people write them: 8:00至18:00, 上午8点到下午6点半.
// Of several periods the latest end counts. ok is false unless the text has a beginning and a later end.
func ClosingTime(hours string, day calendar.Date) (closes time.Time, ok bool) {
	text := date.ReplaceAllString(strings.Map(toASCII, hours), "日")
	text = strings.ReplaceAll(text, " ", "")
	// Remarks and the time of the count are left out, unless the hours are in them.
	for _, part := range []string{counting.ReplaceAllString(remark.ReplaceAllString(text, ""), ""), text} {
		if end, ok := lastMinute(part); ok {
			return day.Start().Add(time.Duration(end) * time.Minute), true
		}
	}
	return time.Time{}, false
}

// lastMinute returns the latest time in a text, in minutes after midnight. ok is false if a time is invalid or none
// is after the first.
func lastMinute(text string) (last int, ok bool) {
	text = bareStart.ReplaceAllString(bareRange.ReplaceAllString(text, "${1}点至${2}点"), "${1}${2}点至")
	first, afternoon := -1, false
	for _, m := range timeOfDay.FindAllStringSubmatch(text, -1) {
		part := m[1]
		hour := parseNumeral(m[2])
		minute := parseNumeral(m[3] + m[4])

		at := hour*60 + minute
		switch {
		case hour == 12 && (part == "晚" || part == "夜"),
			hour < 12 && (part == "下午" || part == "晚" || part == "夜"),
			hour < 6 && part == "中午",
			hour < 12 && part == "" && (afternoon || (at < first && first <= 12*60)): // 8点到6点, 晚上7点到9点
			at, afternoon = at+12*60, true
		}

		if minute > 59 || at > 24*60 {
			return 0, false
		}
		last = max(last, at)
		if first < 0 {
			first = at
		}
	}

	return last, first >= 0 && last > first
}

// toASCII maps full-width characters to ASCII, and dashes and tildes to '-'.
func toASCII(r rune) rune {
	switch {
	case strings.ContainsRune("~～〜—–－", r):
		return '-'
	case r == '∶':
		return ':'
	}
	return plaintext.HalfWidth(r)
}

// parseNumeral reads an hour or minutes, in digits or in Chinese (半 is 30, 一刻 is 15). It returns 0 for
// empty or unknown text.
func parseNumeral(text string) (n int) {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	if n, ok := map[string]int{"半": 30, "一刻": 15, "三刻": 45}[text]; ok {
		return n
	}

	for _, r := range text {
		if r == '十' {
			n = max(n, 1) * 10
		} else {
			n += map[rune]int{
				'一': 1,
				'二': 2,
				'两': 2,
				'三': 3,
				'四': 4,
				'五': 5,
				'六': 6,
				'七': 7,
				'八': 8,
				'九': 9,
			}[r]
		}
	}

	return n
}
