package identity

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSameReference(t *testing.T) {
	t.Parallel()
	for _, same := range [][2]string{
		{"P-1", "p-1"},
		{"P-1", "Ｐ－１"},
		{"P-1", " P-1 "},
		{"P-1", "P1"},
		{"P-1", "P—1\u200b"},
		{"1234 5678", "12345678"},
		{"记〔2027〕8号", "记[2027]8号"},
	} {
		require.True(t, SameReference(same[0], same[1]), same)
	}
	for _, other := range [][2]string{{"P-1", "P-11"}, {"P-1-12", "P-11-2"}, {"记-1", "付-1"}, {"#", "*"}} {
		require.False(t, SameReference(other[0], other[1]), other)
	}
}
