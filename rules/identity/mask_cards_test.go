package identity

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestMaskCards_HoweverTheNumberIsTyped(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"11010519491231002X":                   "110105********002X",
		"丁一11010519491231002x等人":               "丁一110105********002x等人",
		"11010519491231002×":                   "110105********002×",
		"１１０１０５１９４９１２３１００２ｘ":                   "１１０１０５********００２ｘ",
		"110105　19491231  002 X":               "110105　********  002 X",
		"440524188001010015":                   "440524********0015",
		"440524188013010014":                   "440524********0014",
		"1101 0519 4912 3100 2X":               "1101 05** **** **00 2X",
		"110105-1949-12-31-002X":               "110105-****-**-**-002X",
		"1101051949\n1231\u200b002X":           "110105****\n****\u200b002X",
		"ID440524188001010014xyz":              "ID440524********0014xyz",
		"1.440524188001010014 500 元":           "1.440524********0014 500 元",
		"111010519491231002X500":               "1110105********002X500",
		"44052418800101001413800138000":        "440524********001413800138000",
		"13800138000440524188001010014":        "13800138000440524********0014",
		"440524188001010014440524188001010014": "440524********0014440524********0014",
	} {
		require.Equal(t, want, MaskCards(text))
		require.Equal(t, want, MaskCards(want))
	}
}

func TestMaskCards_LeavesOtherNumbers(t *testing.T) {
	t.Parallel()
	born := calendar.Date{Year: 2010, Month: 1, Day: 12}
	others := []string{
		"330501617535000012", "4405241880010100147", "26440524188001010014", "4405 2418 8001 0100 147",
		"91350100M000100Y43", "2026-09-08 2026-09-15 0571-88886666", NewCard("202609", born, 1),
	}
	for serial := range 1000 {
		if code := NewCard("913101", born, serial); hasValidCreditCheck(code) {
			others = append(others, code)
		}
		code := fmt.Sprintf("52330119781203%04d", serial)
		if _, why := ParseCard(code); why != "" && hasValidCreditCheck(code) {
			others = append(others, code)
		}
	}
	for _, text := range others {
		require.Equal(t, text, MaskCards(text))
	}
}
