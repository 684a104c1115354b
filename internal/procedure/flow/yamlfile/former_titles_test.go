package yamlfile

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFileMayUseTheFormerTitlesOfValues(t *testing.T) {
	t.Parallel()
	for code, titles := range formerTitles {
		require.Subset(t, chineseWordsFor(code)[1:], titles)
	}
}
