package program

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/app/installation/config"
)

// Help says what a program's --help shows first. All other commands and settings follow as advanced.
type Help struct {
	Commands []string // the everyday commands, in their order
	Settings []string // the everyday settings, in their order; each has an entry in settingMeanings
}

// settingMeanings describes the settings that some program counts as everyday.
var settingMeanings = map[string]string{
	"GONGZHI_DATABASE_URL":     "数据库，postgres://…；必须设置",
	"GONGZHI_TEMPORAL_ADDRESS": "流程引擎 Temporal 的地址，默认 127.0.0.1:7233",
	"GONGZHI_BLOB_URL":         "附件存储位置，file:///路径 或 s3://桶；必须设置",
	"GONGZHI_BALLOT_KEY":       "表决密钥，64 位十六进制数；必须设置，并另行备份",
	"GONGZHI_PUBLIC_URL":       "对外访问地址，用于二维码和消息",
	"GONGZHI_TRUSTED_PROXIES":  "前置代理的地址；未设置时无法从其他计算机登录",
	"GONGZHI_LISTEN":           "监听地址，默认 127.0.0.1:8080",
	"GONGZHI_BACKUP_DIR":       "每日备份的存放目录；默认在数据目录旁，如 data-backups",
}

// addTo divides root's commands into everyday and advanced ones, and appends the settings to root's own help.
func (h Help) addTo(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	root.SetHelpCommandGroupID("advanced")
	root.AddGroup(&cobra.Group{ID: "everyday", Title: "常用命令："}, &cobra.Group{
		ID:    "advanced",
		Title: "高级命令（不常用）：",
	})

	cobraOwn := map[string]string{"help": "查看命令用法", "completion": "生成 shell 的补全脚本"}
	commands := slices.Clone(root.Commands())
	for _, c := range commands {
		c.GroupID = "advanced"
		if slices.Contains(h.Commands, c.Name()) {
			c.GroupID = "everyday"
		}
		c.Short = cmp.Or(cobraOwn[c.Name()], c.Short)
	}

	slices.SortStableFunc(commands, func(a, b *cobra.Command) int {
		return slices.Index(h.Commands, a.Name()) - slices.Index(h.Commands, b.Name())
	})
	cobra.EnableCommandSorting = false // cobra has no other way to keep an order
	root.RemoveCommand(commands...)
	root.AddCommand(commands...)
	printCommands := root.HelpFunc()

	root.SetHelpFunc(func(c *cobra.Command, args []string) {
		printCommands(c, args)
		if c == root {
			fmt.Fprint(c.OutOrStdout(), h.describeSettings())
		}
	})
}

// describeSettings returns the everyday settings with their meanings, and the names of all others.
func (h Help) describeSettings() string {
	var out strings.Builder
	fmt.Fprintf(&out, "\n设置写在 %s/env（或 %s 指定的文件）中，环境变量优先。各项也可用 名称_FILE 指向文件。\n",
		settingsFolder, settingsFile)
	out.WriteString("\n常用设置：\n")
	for _, name := range h.Settings {
		fmt.Fprintf(&out, "  %-25s %s\n", name, settingMeanings[name])
	}

	out.WriteString("\n高级设置（按需设置，见手册的“设置”一页）：\n")
	advanced := slices.DeleteFunc(config.Variables(), func(name string) bool {
		return slices.Contains(h.Settings, name)
	})
	for row := range slices.Chunk(slices.Sorted(slices.Values(advanced)), 3) {
		line := ""
		for _, name := range row {
			line += fmt.Sprintf("  %-31s", name)
		}
		out.WriteString(strings.TrimRight(line, " ") + "\n")
	}

	return out.String()
}
