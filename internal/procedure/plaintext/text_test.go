package plaintext

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNormalizeText(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"一\r\n二\r三\n四\r\r\n":                             "一\n二\n三\n四\n\n",
		"\ufeff{}":                                       "{}",
		"\u202d138 0000 1111\u202c":                      "138 0000 1111",
		"\u200e1\u200b2\u00ad3\ufeff4\u2060\u2066\u2069": "1234",
		"一\v二\f三\u0085四\u2028五\u2029六":                   "一\n二\n三\n四\n五\n六",
		"ا\u200cب ᠠ\u180eᠠ ❤\ufe0f":                      "ا\u200cب ᠠ\u180eᠠ ❤\ufe0f",
		"\xff":                                           "\xff",
		"\u200b":                                         "",
		" \u2060\r\n\u3164\u2800　":                       "",
		"\ufe0f\u00ad\U000e0020":                         "",
		" 　":                                             " 　",
		"👨\u200d👩\u200d👧":                                "👨\u200d👩\u200d👧",
	} {
		require.Equal(t, want, NormalizeText(text), "%q", text)
	}
}

// FuzzNormalizeText checks that normalising twice changes nothing more, on which idempotent retries rely.
func FuzzNormalizeText(f *testing.F) {
	for _, seed := range []string{"a\r\r\nb", "\ufeff\ufeff \u200b", "\ufeff\r", "\xff\r"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		once := NormalizeText(text)
		require.NotContains(t, once, "\r")
		require.Equal(t, once, NormalizeText(once))
		require.Equal(t, IsBlank(text), IsBlank(once))
	})
}
