package records

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestAListWithQuestions: what the page asks about a file, the command asks too, and takes the answers.
func TestAListWithQuestions(t *testing.T) {
	t.Parallel()
	_, run := installation(t)
	for _, step := range [][]string{{"migrate"}, {"unit", "add", "XW", "星梧区", "district"}} {
		_, err := run("", step...)
		require.NoError(t, err)
	}
	file := filepath.Join(t.TempDir(), "清单.csv")
	require.NoError(t, os.WriteFile(file, []byte("序号,要做的事,类别,谁来做\n1,居务公开,自治事项,居委会\n2,居民协商,自治事项,居委会\n"), 0o600))

	said, err := run("", "list", "import", file, "--yes")
	require.ErrorContains(t, err, "--answer")
	choice := regexp.MustCompile(`--answer (\w+)=column:要做的事`).FindStringSubmatch(said)
	require.NotNil(t, choice, said)

	_, err = run("", "list", "import", file, "--answer", choice[1]+"=99")
	require.ErrorContains(t, err, "无“99”选项")
	said, err = run("", "list", "import", file, "--yes", "--answer", choice[1]+"=column:要做的事")
	require.NoError(t, err)
	require.Contains(t, said, "共 2 项")
}
