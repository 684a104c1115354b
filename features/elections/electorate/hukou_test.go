package electorate_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/elections/electorate"
)

func TestAColumnOfHukouIsNeverReplacedByLocal(t *testing.T) {
	t.Parallel()
	local, resident := electorate.Local, electorate.Resident
	for name, c := range map[string]struct {
		first, second string
		kinds         []electorate.Kind // nil: the user is asked
	}{
		"here and elsewhere":    {"本社区", "外地", []electorate.Kind{local, resident}},
		"only elsewhere":        {"外省", "外地", []electorate.Kind{resident, resident}},
		"no places":             {"农业", "居民", []electorate.Kind{local, local}},
		"an unknown value":      {"本社区", "不详", nil},
		"a blank and elsewhere": {"", "外地", nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			content := "姓名,证件号码,居民小组,户籍\n" +
				"示例-陈一," + person("19610302", 1) + ",1组," + c.first + "\n" +
				"示例-林二," + person("19881120", 2) + ",1组," + c.second + "\n"

			report, err := electorate.Read(t.Context(), "名单.csv", []byte(content), occasion())
			require.NoError(t, err)

			if c.kinds == nil {
				require.NotEmpty(t, report.Questions)
				return
			}
			require.Empty(t, report.Questions)
			require.Len(t, report.Voters, 2)
			require.Equal(t, c.kinds, []electorate.Kind{report.Voters[0].Kind, report.Voters[1].Kind})
		})
	}
}
