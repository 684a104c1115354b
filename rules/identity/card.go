package identity

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"gongzhi/calendar"
)

// Card is a complete resident identity number (公民身份号码) with a valid check digit.
type Card struct {
	Number string // 18 ASCII characters; the last may be a capital X
	Born   calendar.Date
}

var cardPattern = regexp.MustCompile(`^[0-9]*X?$`)

// ParseCard reads an identity number that somebody has typed into a form. Unlike ReadNumber it takes no masked, old or
// other number. Spaces, hyphens, full-width characters and a lower-case x are accepted. why is the error, in Chinese;
// it does not quote the number.
func ParseCard(text string) (card Card, why string) {
	number := strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) || r == '-':
			return -1
		case r == '×':
			return 'X'
		}
		return unicode.ToUpper(r)
	}, norm.NFKC.String(text))

	switch {
	case strings.Contains(number, "*"):
		return Card{}, "有隐去的数位，请填写完整的 18 位号码"
	case !cardPattern.MatchString(number):
		return Card{}, "仅可包含数字，末位可为 X"
	case len(number) == oldPlaces:
		return Card{}, "为 15 位，一代身份证已停用，请填写现行身份证的 18 位号码"
	case len(number) != places:
		return Card{}, fmt.Sprintf("应为 18 位，当前为 %d 位", len(number))
	}

	born := parseBirthDate(number[bornFrom:bornTo])
	switch {
	case born.IsZero():
		return Card{}, "第 7 至 14 位不是出生日期，请核对"
	case checkDigit(number[:places-1]) != number[places-1:]:
		return Card{}, "校验未通过，请对照身份证逐位核对"
	}

	return Card{Number: number, Born: born}, ""
}

// NewCard builds a valid identity number for sample data from a region, a day of birth and a serial number below 1000.
func NewCard(region string, born calendar.Date, serial int) string {
	number := fmt.Sprintf("%s%04d%02d%02d%03d", region, born.Year, born.Month, born.Day, serial)
	return number + checkDigit(number)
}
