package envfile

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

func TestValues(t *testing.T) {
	for text, want := range map[string]string{
		"A=共治 <gongzhi@example.cn>\n": "共治 <gongzhi@example.cn>",
		"  A = b c \t\r\n":            "b c",
		"A=p$HOME#x ; it's \"so\"":    `p$HOME#x ; it's "so"`,
		"A=1\n# A=2\n; A=3":           "1",
		"A=1\nA=":                     "",
		"A=a\\\nb\\\\c\\ ":            `ab\c `,
		"A='a\\n\n \"b\" '":           "a\\n\n \"b\" ",
		`A="a\"\$\\\n"`:               `a"$\\n`,
		"A=\"a\\\nb\" 'c' d":          "abcd",
		"# a comment \\\nA=1":         "1",
	} {
		require.Equal(t, File{Values: map[string]string{"A": want}}, Parse(text), text)
	}
}

func TestMistakesAreFoundByLine(t *testing.T) {
	f := Parse("export A=1\nB='x\ny'\nC＝1\nD=\xb9\xb2\n# \xb9\xb2\nE=\"open\nF=1\n")
	require.Equal(t, File{
		Values:   map[string]string{"B": "x\ny", "E": "open\nF=1\n"},
		Ignored:  []int{1, 4},
		Invalid:  5,
		Unclosed: 7,
	}, f)
}

func FuzzParse(f *testing.F) {
	f.Add("A=\"a\\\nb\" 'c' d\\")
	f.Fuzz(func(t *testing.T, text string) {
		for name, value := range Parse(text).Values {
			require.Regexp(t, validName, name)
			require.NotContains(t, value, "\x00")
		}
		if utf8.ValidString(text) && !strings.Contains(text, "\x00") {
			quoted := `A="` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(text) + `"`
			require.Equal(t, File{Values: map[string]string{"A": text}}, Parse(quoted))
		}
	})
}
