package pattern

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// allTexts returns all texts of at most length of the characters.
func allTexts(characters []string, length int) []string {
	texts := []string{""}
	if length == 0 {
		return texts
	}
	for _, rest := range allTexts(characters, length-1) {
		for _, c := range characters {
			texts = append(texts, c+rest)
		}
	}
	return texts
}

func TestResultsAreThoseOfRegexp(t *testing.T) {
	t.Parallel()
	texts := allTexts([]string{"已", "故", "k", "K", "\u212A", "1", " ", "\xff"}, 3)
	for _, expression := range []string{
		``, `^$`, `已故`, `已|故k|1+ `, `已|`, `已?故`, `已*`, `(已|故)+1`, `已{0,2}k`, `[0-9]{2}`, `(?i)k1|已`, `(?i)[j-l]`,
		`[^已]故`, `\p{Han}|1`, `(^| )[已故]($|1)`, `\s*[已,]\s*|k`, `.1|已`, `\x{FFFD}`, `\bk`, `(已(故|k)|1(k| ))$`,
	} {
		p := MustCompile(expression)
		for _, text := range texts {
			about := expression + " on " + text
			require.Equal(t, p.Regexp.MatchString(text), p.MatchString(text), about)
			require.Equal(t, p.Regexp.FindStringSubmatch(text), p.FindStringSubmatch(text), about)
			require.Equal(t, p.Regexp.FindStringSubmatchIndex(text), p.FindStringSubmatchIndex(text), about)
			require.Equal(t, p.Regexp.FindAllStringSubmatch(text, -1), p.FindAllStringSubmatch(text, -1), about)
			require.Equal(t, p.Regexp.ReplaceAllString(text, "<$0>"), p.ReplaceAllString(text, "<$0>"), about)
			require.Equal(t, p.Regexp.ReplaceAllStringFunc(text, strings.ToUpper),
				p.ReplaceAllStringFunc(text, strings.ToUpper), about)
			require.Equal(t, p.Regexp.Split(text, -1), p.Split(text, -1), about)
			require.Nil(t, p.Split(text, 0), about)
		}
	}
}

func TestOrdinaryTextsAreNotSearched(t *testing.T) {
	t.Parallel()
	p := MustCompile(`死亡|已故|(无|没有)选举权|[0-9]+号楼`)
	for _, text := range []string{"", "陈一", "101", "已经"} {
		require.True(t, p.cannotMatch(text), text)
	}
}
