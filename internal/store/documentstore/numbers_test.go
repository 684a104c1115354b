package documentstore_test

import (
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/document"
	"gongzhi/internal/store/storetest"
)

// testDocumentNumbers: a document takes one number however many ask at once, and a series has no gaps.
func testDocumentNumbers(t *testing.T, b storetest.Bundle) {
	number := func(id, mark string, year int) string {
		got, err := b.NumberDocument(t.Context(), document.Identity{Case: "XW-1", Kind: "letter", ID: id},
			document.Series{District: "XW", Mark: mark, Year: year})
		assert.NoError(t, err)
		return got
	}

	var readers sync.WaitGroup
	for range 6 {
		readers.Go(func() { assert.Equal(t, "望办函〔2026〕1号", number("1", "望办函", 2026)) })
	}
	readers.Wait()
	require.Equal(t, "望办函〔2026〕2号", number("2", "望办函", 2026))
	require.Equal(t, "望办函〔2027〕1号", number("3", "望办函", 2027))
	require.Equal(t, "星民发〔2026〕1号", number("4", "星民发", 2026))
	require.Equal(t, "望办函〔2026〕1号", number("1", "星民发", 2027), "another template does not change it")
}
