package records

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// scriptTables is the folder of the tables that scripts of earlier releases import.
const scriptTables = "../../../test/tables/testdata/scripts/"

// installDistrict returns a function that runs a command on a district with one street and one community.
func installDistrict(t *testing.T) func(args string) (string, error) {
	t.Helper()
	_, run := installation(t)
	paths := strings.NewReplacer("~/", scriptTables, "PASSWORDS", filepath.Join(t.TempDir(), "passwords"))
	command := func(args string) (string, error) { return run("", strings.Fields(paths.Replace(args))...) }

	for _, args := range []string{
		"migrate",
		"unit add XW 星梧区 district",
		"unit add XW-01 南屏街道 street XW",
		"unit add 0101 槐荫社区 community XW-01",
	} {
		_, err := command(args)
		require.NoError(t, err, args)
	}

	return command
}

// The results are those of the release 678f80b.
func TestAPositionHitsWhatItHitBefore(t *testing.T) {
	t.Parallel()
	run := installDistrict(t)

	for args, want := range map[string][]string{
		"staff import ~/staff-swapped.csv --answer a1=2":          {"1 个账号", "账号 lixiulan"},
		"staff import ~/staff-director.csv --answer a1=2":         {"3 个账号", "账号 zhanghaiyan"},
		"staff import ~/staff-two-questions.csv --answer 1=2,2=1": {"2 个账号", "王建国 不列入"},
		"staff import ~/staff-two-questions.csv --answer 1=1,2=2": {"2 个账号", "李秀兰 不列入"},
		"staff import ~/staff-liaison.xlsx --answer a1=2":         {"0 个账号"},
		"list import ~/list-unused.csv --answer 1=2":              {"没有用上", "2 处差别"},
		"list import ~/list-emptied.csv --answer a1=2":            {"2 处差别", "第 3 行 请核对"},
	} {
		said, err := run(args)
		require.NoError(t, err, "%s: %s", args, said)
		for _, text := range want {
			require.Contains(t, said, text, args)
		}
	}
}
