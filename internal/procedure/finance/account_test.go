package finance

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAnAccountGivesItsDigitsOrTheCause(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"0622 0212 3456", "0622-0212—3456", "０６２２　０２１２－３４５６", "\u200b062202123456\t"} {
		number, why := ParseAccount(typed)
		assert.Equal(t, "062202123456", number, why)
	}

	for typed, cause := range map[string]string{
		"开户行：中国银行，账号：62160001": "请勿填写开户银行",
		"6222 O212 3456":        "“O”",
		"6222 **** 3456":        "* 号",
		"6.22202E+18":           "科学计数法",
		"3456":                  "仅有 4 位",
		strings.Repeat("6", 38): "一个账号",
	} {
		number, why := ParseAccount(typed)
		assert.Empty(t, number, typed)
		assert.Contains(t, why, cause, typed)
	}
}
