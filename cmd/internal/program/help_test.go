package program

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
)

func TestHelpShowsTheEverydayFirstAndOmitsNothing(t *testing.T) {
	show := func(args ...string) string {
		root := &cobra.Command{Use: "gongzhi"}
		for _, name := range []string{"backup", "move", "up"} {
			root.AddCommand(&cobra.Command{Use: name, Run: func(*cobra.Command, []string) {}})
		}
		Help{Commands: []string{"up", "backup"}, Settings: []string{"GONGZHI_BACKUP_DIR"}}.addTo(root)
		var out strings.Builder
		root.SetOut(&out)
		root.SetArgs(args)
		require.NoError(t, root.Execute())
		return out.String()
	}

	text := show("--help")
	require.Regexp(t, `(?s)常用命令：\n  up .*  backup .*高级命令.*  move .*常用设置：\n  GONGZHI_BACKUP_DIR +每日.*高级设置`, text)
	require.Subset(t, strings.Fields(text), config.Variables())
	require.NotContains(t, show("up", "--help"), "常用设置")
}

func TestAnEmptyVariableIsNoUnknownSetting(t *testing.T) {
	environ := []string{"GONGZHI_DB_PASSWORD=", "GONGZHI_LISTN=:1", "GONGZHI_BALLOT_KEY_FILE=/key", "HOME=/"}
	require.Equal(t, []string{"GONGZHI_LISTN"}, unknownSettings(environ))
}
