package main

import (
	"github.com/spf13/cobra"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/backup"
)

// This file has the commands backup, which writes a running cluster's data into one file, and restore, which loads such
// a file into empty databases and verifies it.

func backupCommand(cfg config.Config) *cobra.Command {
	var recordOnly bool
	c := &cobra.Command{
		Use:   "backup FILE.zip",
		Short: "将记录、流程引擎数据和附件备份为一个文件，无需停机",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return backup.WriteCluster(c.Context(), c.OutOrStdout(), cfg, args[0], recordOnly)
		},
	}
	c.Flags().BoolVar(&recordOnly, "record-only", false, "不备份流程引擎")
	return c
}

func restoreCommand(cfg config.Config) *cobra.Command {
	return &cobra.Command{
		Use:   "restore FILE.zip",
		Short: "将备份恢复到空的数据库，核验记录、流程引擎和密钥；也可用于演练",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return backup.RestoreCluster(c.Context(), c.OutOrStdout(), cfg, args[0])
		},
	}
}
