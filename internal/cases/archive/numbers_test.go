package archive

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/width"
	"pgregory.net/rapid"
)

// visible is what is left of a text after blacking out.
func visible(t require.TestingT, text string) string {
	a := made(t, text)
	require.NoError(t, a.BlackOut(nil, nil))
	a, err := sent(t, a)
	require.NoError(t, err)
	return strings.ReplaceAll(string(a.Texts["a"]), string(Black), "")
}

func TestNumbersAreFoundHoweverTheyAreWritten(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		number := rapid.StringMatching(
			`[1-9][0-9]{5}(19|20)[0-9]{2}(0[1-9]|1[0-2])[0-3][0-9]{4}[0-9Xx]|1[3-9][0-9]{9}`,
		).Draw(t, "number")
		written := ""
		for i, r := range number {
			if i > 0 {
				written += rapid.SampledFrom([]string{
					"", "", " ", "　", "-", "－", " - ", "—", "\u00a0", "\u200b", `\t`,
				}).Draw(t, "separator")
			}
			written += rapid.SampledFrom([]string{string(r), width.Widen.String(string(r))}).Draw(t, "digit")
		}
		require.Equal(t, "号码：，下略", visible(t, "号码："+written+"，下略"))
	})
}

func TestWhichNumbersAreBlackedOut(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"990101 19900307 7774", "１３８００１３８０００", "86 138-0013-8000", "010-6500 0000", "0571）88880000",
		"990101 900307 777",
	} {
		require.Empty(t, visible(t, text), text)
	}
	for _, text := range []string{
		"2026-09-07 2026-09-13 09:00",
		"XW-ZR-2026-021 2026-09-08",
		"1380000.00 元",
		"2026-11-13T09:00:00.123456+08:00",
	} {
		require.Equal(t, text, visible(t, text))
	}
}

func FuzzNumbers(f *testing.F) {
	f.Add("990101 19900307 7774，１３８－００１３－８０００")
	f.Add(`13 138\t0013\t8000x`)
	f.Fuzz(func(t *testing.T, text string) {
		after := string(redactText([]byte(text), nil, nil))
		require.Len(t, []rune(after), len([]rune(text)))
		require.NotRegexp(t, `1[3-9]\d{9}|\d{17}[\dXx]`, after)
	})
}
