package main

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/backup"
	"gongzhi/internal/embedded"
)

func backupCommand() *cobra.Command {
	var data string
	var recordOnly bool
	c := &cobra.Command{
		Use:   "backup FILE.zip",
		Short: "将数据目录备份为一个文件并核验，无需停机",
		Args:  cobra.ExactArgs(1),
		Long:  "将数据目录备份为一个文件并核验，无需停机。备份用恢复口令加密；设置了 GONGZHI_BACKUP_PASSPHRASE 的，改用该口令。",
		RunE: func(c *cobra.Command, args []string) error {
			f, err := loadBackupFolder(data)
			if err != nil {
				return err
			}
			return f.Backup(c.Context(), c.OutOrStdout(), args[0], recordOnly)
		},
	}

	c.Flags().StringVar(&data, "data", "./data", "数据目录")
	c.Flags().BoolVar(&recordOnly, "record-only", false, "不备份流程引擎")
	return c
}

func restoreCommand() *cobra.Command {
	var data string
	c := &cobra.Command{
		Use:   "restore FILE.zip",
		Short: "将备份恢复到一个新目录，核验记录、流程引擎和密钥；也可用于演练",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			f, err := loadBackupFolder(data)
			if err != nil {
				return err
			}
			f.AskPhrase = func() string { return askPhrase(c) }
			return f.Restore(c.Context(), c.OutOrStdout(), args[0])
		},
	}

	c.Flags().StringVar(&data, "data", "./data", "恢复的目标目录，须为新目录或空目录")
	return c
}

// askPhrase reads a line from the standard input. It returns "" if there is none, or the command is interrupted.
func askPhrase(c *cobra.Command) string {
	fmt.Fprintln(c.ErrOrStderr(), "备份已加密，请输入恢复口令：")
	typed := make(chan string, 1)
	go func() {
		line, _ := bufio.NewReader(c.InOrStdin()).ReadString('\n') // the last line may have no end
		typed <- strings.TrimSpace(line)
	}()

	select {
	case line := <-typed:
		return line
	case <-c.Context().Done():
		return ""
	}
}

// loadBackupFolder returns a backup.Folder for the path data, with the settings from the environment. It does
// not read the folder.
func loadBackupFolder(data string) (backup.Folder, error) {
	dir, err := filepath.Abs(data)
	if err != nil {
		return backup.Folder{}, err
	}
	cfg, err := config.Load(os.Getenv)
	cfg.TemporalNamespace = embedded.DefaultNamespace
	return backup.Folder{Dir: dir, Config: cfg}, err
}
