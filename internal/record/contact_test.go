package record_test

import (
	"net/mail"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

func TestMobiles(t *testing.T) {
	t.Parallel()
	for want, texts := range map[string][]string{
		"13800000001": {
			"13800000001", "138-0000-0001", "138 0000 0001", "+86 138 0000 0001", "+8613800000001", "008613800000001",
			"8613800000001", "(+86)13800000001", "１３８００００－０００１", "138–0000–0001", "0551-62345678 13800000001",
			"13800000001（同微信）", "13800000001/13800000001", "手机:13800000001",
		},
		"13800000001 13900000002": {
			"13800000001/13900000002",
			"13800000001 13900000002",
			"138 0000 0001；139 0000 0002",
		},
		"": {
			"", "0551-62345678", "1380000000", "138000000012", "1.38E+10", "12345", "340104199001011234",
			"010-1380-0000", "138****0001",
		},
	} {
		for _, text := range texts {
			require.Equal(t, want, strings.Join(record.Mobiles(text), " "), text)
		}
	}
}

func TestReadMailAndWorkplace(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		" Lin＠Example。CN ":          "Lin@example.cn",
		"林杏 <lin@example.cn>":       "lin@example.cn",
		"mailto:lin@example.cn":     "lin@example.cn",
		"lin":                       "",
		"lin@example":               "",
		"lin..x@example.cn":         "",
		"a@example.cn,b@example.cn": "",
		"林@example.cn":              "",
		`"a b"@example.cn`:          "",
	} {
		got, ok := record.ParseMail(text)
		require.Equal(t, want, got, text)
		require.Equal(t, want != "", ok, text)
	}
	for text, want := range map[string]bool{
		"ＬinXing ":            true,
		"0123456789012345678": true,
		"@all":                false,
		"a|b":                 false,
		"a,b":                 false,
		"林杏":                  false,
		"":                    false,
	} {
		_, ok := record.ParseWorkplace(text)
		require.Equal(t, want, ok, text)
	}
}

func FuzzContact(f *testing.F) {
	f.Add("+86 138-0000-0001/lin@example.cn")
	f.Add("林杏 <lin.x+1@mail.example.cn>")
	f.Fuzz(func(t *testing.T, text string) {
		for _, number := range record.Mobiles(text) {
			require.Regexp(t, `^1[3-9][0-9]{9}$`, number)
		}
		if address, ok := record.ParseMail(text); ok {
			parsed, err := mail.ParseAddress(address)
			require.NoError(t, err)
			require.Equal(t, address, parsed.Address)
		}
	})
}
