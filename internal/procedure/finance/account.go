package finance

import (
	"fmt"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// Banks number their accounts in many ways, so these bounds only keep out what cannot be a whole number.
const (
	shortestAccount = 8
	longestAccount  = 32
)

// ParseAccount returns the digits of a bank account that is typed with blanks, dashes or full-width digits. If the text
// is no such number, why completes a sentence that begins with the field's title.
func ParseAccount(text string) (number, why string) {
	number = strings.Map(func(c rune) rune {
		if unicode.In(c, unicode.White_Space, unicode.Dash, unicode.Cf) {
			return -1
		}
		return c
	}, width.Fold.String(text))

	others := strings.Trim(number, "0123456789")
	switch {
	case strings.ContainsFunc(others, func(c rune) bool { return unicode.Is(unicode.Han, c) }):
		return "", "仅填写数字，请勿填写开户银行或户名"
	case strings.Contains(others, "E+"):
		return "", "已被表格软件改为科学计数法，请对照银行卡重新输入"
	case strings.Contains(others, "*"):
		return "", "含有 * 号，请填写完整的号码"
	case others != "":
		return "", fmt.Sprintf("含有数字以外的字符“%c”，请核对", []rune(others)[0])
	case len(number) < shortestAccount:
		return "", fmt.Sprintf("仅有 %d 位，请填写完整的号码", len(number))
	case len(number) > longestAccount:
		return "", fmt.Sprintf("有 %d 位，请仅填写一个账号", len(number))
	}
	return number, ""
}
