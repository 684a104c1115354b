package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"gongzhi/app"
)

func backupCommand(cfg app.Config) *cobra.Command {
	var recordOnly bool
	c := &cobra.Command{Use: "backup FILE.zip", Short: "把记录、流程引擎和附件备份成一个文件；不用停机", Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if err := app.Backup(c.Context(), cfg, args[0], recordOnly); err != nil {
				return err
			}
			fmt.Fprintf(c.OutOrStdout(), "已备份到 %s。里面有个人信息，请保管好；密钥不在里面\n", args[0])
			if !recordOnly && cfg.TemporalVisibilityURL == "" {
				fmt.Fprintln(c.OutOrStdout(), "没有设置 GONGZHI_TEMPORAL_VISIBILITY_URL：引擎的 visibility 在别处的，不在这份备份里")
			}
			return nil
		}}
	c.Flags().BoolVar(&recordOnly, "record-only", false, "不备份流程引擎")
	return c
}

func restoreCommand(cfg app.Config) *cobra.Command {
	return &cobra.Command{Use: "restore FILE.zip", Short: "把备份恢复到空的数据库，并核验全部办件；也用来演练", Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return app.Restore(c.Context(), c.OutOrStdout(), cfg, args[0])
		}}
}
