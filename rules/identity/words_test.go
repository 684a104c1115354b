package identity

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSplitWordsAgreesWithItsExpression(t *testing.T) {
	t.Parallel()
	word := regexp.MustCompile(`[0-9]+|[A-Z]+|[^0-9A-Z\s\pP\pS]+`)
	for r := range rune(0x10000) {
		c := string(r)
		text := c + "1" + c + "A" + c + "东\xff" + c
		require.Equal(t, word.FindAllString(text, -1), splitWords(text))
	}
}

// A trailing space makes each function take its general path.
func TestShortcutsAgreeWithTheGeneralPath(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"990101196103020011", "99010119610302001X", "090101196103020011", "990101196113020011", "990101196103020000",
		"910101196113020011",
	} {
		want, wantWhy := ReadNumber(text + " ")
		got, why := ReadNumber(text)
		require.Equal(t, want, got)
		require.Equal(t, wantWhy, why)
		require.Equal(t, HasNumber(text+" "), HasNumber(text), text)
	}

	for _, text := range []string{"陈一", "陈一丶林二", "陈一和林二", "陈和"} {
		for known := range 3 {
			want, wantMore := ReadNames(text+" ", known)
			got, more := ReadNames(text, known)
			require.Equal(t, want, got)
			require.Equal(t, wantMore, more)
		}
	}

	for _, p := range []Place{
		{Building: "01", Stair: "", Floor: "", Room: "0101"},
		{Building: "1", Stair: "02", Floor: "3", Room: "302"},
		{Building: "1", Stair: "", Floor: "3", Room: "002"},
		{Building: "1", Stair: "东", Floor: "", Room: "101"},
		{Building: "1", Stair: "2", Floor: "", Room: "1-2-03"},
	} {
		spaced := p
		spaced.Room += " "
		require.Equal(t, spaced.Key(), p.Key())
	}
}
