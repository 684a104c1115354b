package records

import (
	"bytes"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// installation runs commands on an empty database, and returns what they say.
func installation(t *testing.T) (url string, run func(stdin string, args ...string) (string, error)) {
	t.Helper()
	url = "sqlite:" + filepath.Join(t.TempDir(), "gongzhi.db")
	return url, func(stdin string, args ...string) (string, error) {
		var out bytes.Buffer
		root := &cobra.Command{Use: "gongzhi", SilenceUsage: true, SilenceErrors: true}
		root.AddCommand(Commands(url)...)
		root.SetArgs(args)
		root.SetIn(strings.NewReader(stdin))
		root.SetOut(&out)
		err := root.ExecuteContext(t.Context())
		return out.String(), err
	}
}

const password = "Nine-Rivers-2026\n"

// TestFirstAccounts: the commands judge as the API does, say what they made, and leave nothing half done.
func TestFirstAccounts(t *testing.T) {
	t.Parallel()
	url, run := installation(t)
	for _, step := range []struct {
		args string
		said string // of a success
		want string // of a refusal
	}{
		{"migrate", "数据库的结构与本程序相符", ""},
		{"unit add YT 云汀市 city", "已建立单位 YT（云汀市），没有上级", ""},
		{"unit add XW 星梧区 district YT", "已建立单位 XW（星梧区），上级：云汀市", ""},
		{"unit add XW 另一区 street", "", "单位代码 XW 已被使用"},
		{"unit add XW-SJJ 区数据局 departement XW", "", "department（区级部门）"},
		{"unit add XW/SJJ 区数据局 department XW", "", "单位编码仅可包含字母"},
		{"unit add XW-SJJ 区数据局 department XV", "", "上级单位 XV 不存在"},
		{"unit add XW-SJJ 区数据局 department XW", "已建立单位 XW-SJJ（区数据局），上级：星梧区", ""},
		{"user add admin.one 张某 --unit XW-SJ", "", "不存在"},
		{"user add admin.one 张某", "", "--unit"},
		{"user add admin.one 张某 --unit XW-SJJ --role boss", "", "岗位「boss」不存在"},
		{"user add 张某 张某 --unit XW-SJJ", "", "登录名须以小写字母或数字开头"},
		{"user add admin.one 张某 --unit XW-SJJ", "已建立账号 admin.one（张某），岗位：区数据局·系统管理", ""},
		{"user add admin.one 李某 --unit XW-SJJ", "", "已存在"},
	} {
		said, err := run(password, strings.Fields(step.args)...)
		if step.want != "" {
			require.ErrorContains(t, err, step.want, step.args)
			require.Empty(t, said, step.args)
			continue
		}
		require.NoError(t, err, step.args)
		require.Contains(t, said, step.said)
		require.Equal(t, 1, strings.Count(said, "\n"), "one line: %s", said)
	}

	said, err := run("", "verify", "deeds")
	require.NoError(t, err)
	require.Contains(t, said, "操作日志：5 条记录", "three units, an account and its post")
	s, err := stores.Open(t.Context(), store.Options{URL: url})
	require.NoError(t, err)
	defer func() { require.NoError(t, s.Close()) }()

	district, err := s.Unit(t.Context(), "XW")
	require.NoError(t, err)
	require.Equal(t, "星梧区 /YT/XW/", district.Name+" "+district.Path, "neither renamed nor moved")
	auditEntries, err := s.AuditEntries(t.Context(), record.AuditFilter{Thing: "admin.one"})
	require.NoError(t, err)
	require.Len(t, auditEntries.Items, 2)
	require.Contains(t, auditEntries.Items[0].By.Name, "命令行")

	users, err := s.Users(t.Context(), record.UserFilter{})
	require.NoError(t, err)
	require.Len(t, users, 1)
	require.Equal(t, "张某", users[0].Name)
	require.Equal(t, "XW-SJJ", users[0].Posts[0].Unit)
}

func TestUnitsAreMovedAndMergedOnlyWithYes(t *testing.T) {
	t.Parallel()
	url, run := installation(t)
	must := func(args string) string {
		said, err := run("", strings.Fields(args)...)
		require.NoError(t, err, args)
		return said
	}

	for _, args := range []string{
		"migrate", "unit add XW 星梧区 district", "unit add A 东关街道 street XW", "unit add B 西苑街道 street XW",
		"unit add C 槐荫社区 community A", "unit add D 柳岸社区 community B",
	} {
		must(args)
	}

	unit := func() record.Unit {
		s, err := stores.Open(t.Context(), store.Options{URL: url})
		require.NoError(t, err)
		defer func() { require.NoError(t, s.Close()) }()
		u, err := s.Unit(t.Context(), "C")
		require.NoError(t, err)
		return u
	}
	require.Contains(t, must("unit move C B"), "还没有保存")
	require.Equal(t, "A", unit().Parent)
	require.Contains(t, must("unit move C B --yes"), "已保存")
	require.Equal(t, "B", unit().Parent)
	require.False(t, unit().Disabled)

	must("unit merge C D --yes")
	require.True(t, unit().Disabled)
}

func TestMigrateCreatesAMissingFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	run := func(program string, args ...string) error {
		root := &cobra.Command{Use: program, SilenceUsage: true, SilenceErrors: true}
		root.AddCommand(Commands("")...)
		root.SetArgs(args)
		root.SetOut(io.Discard)
		return root.ExecuteContext(t.Context())
	}
	require.ErrorContains(t, run("gongzhi-server", "migrate"), "无法打开", "a cluster whose database has not been set")
	require.ErrorContains(t, run("gongzhi", "rebuild"), "无法打开")
	require.NoError(t, run("gongzhi", "migrate", "--data", "new/data"))
	require.FileExists(t, filepath.Join("new", "data", datadir.RecordFile))
}
