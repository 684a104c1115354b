package records

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestADistrictIsJoined(t *testing.T) {
	t.Parallel()
	_, run := installation(t)
	dir := t.TempDir()
	const people = "人员表\n单位,单位代码,单位层级,上级单位,姓名,账号,岗位\n星梧区,XW,区,云汀市,,,\n梧桐里街道,XW-01,街道,星梧区,,,\n银杏社区,0104,社区,梧桐里街道,示例-林杏,lin,社区主任\n"
	for name, text := range map[string]string{
		"good.csv": people,
		"bad.csv":  people + "枫桥街道,,,,,,\n石门镇,,,,,,\n香樟社区,,,,,,\n",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}

	all := ""
	for _, step := range []struct{ args, said, refusal string }{
		{"migrate", "", ""},
		{"unit add YT 云汀市 city", "", ""},
		{"staff table ~/empty.xlsx", "已写入", ""},
		{"staff import ~/bad.csv --yes --passwords ~/first", "请选择所属街道", "--answer"},
		{"staff import ~/good.csv", "第 2 行：本行为表头", ""},
		{"staff import ~/good.csv", "还没有保存", ""},
		{"staff import ~/good.csv --yes", "", "--passwords"},
		{"staff import ~/good.csv --yes --passwords ~/bad.csv", "", "未覆盖"},
		{"staff import ~/good.csv --yes --passwords ~/first", "3 个单位、1 个账号、1 个岗位", ""},
		{"staff import ~/good.csv --yes --passwords ~/first", "0 个单位、0 个账号、0 个岗位；1 个", ""},
	} {
		said, err := run("", strings.Fields(strings.ReplaceAll(step.args, "~", dir))...)
		all += said
		if step.refusal == "" {
			require.NoError(t, err, "%s: %s", step.args, said)
		} else {
			require.ErrorContains(t, err, step.refusal, step.args)
		}
		require.Contains(t, said, step.said, step.args)
	}

	first, err := os.ReadFile(filepath.Join(dir, "first"))
	require.NoError(t, err)
	require.Regexp(t, `^lin　示例-林杏　初始密码 \S{19}\n$`, string(first))
	require.NotContains(t, all, strings.Fields(string(first))[3])
}
