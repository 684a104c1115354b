package main

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"gongzhi/cmd/internal/records"
	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/maintenance/move"
	"gongzhi/internal/embedded"
)

// This file has the command move, which moves a stopped single-machine installation to a cluster.

func moveCommand() *cobra.Command {
	var o move.Options
	c := &cobra.Command{
		Use:   "move",
		Short: "将单机的数据目录搬迁至集群：PostgreSQL、附件存储和 Temporal；须先停止程序",
		Args:  cobra.NoArgs,
		Long: "将单机的数据目录搬迁至集群并核验。须先停止程序；中断后可重新执行。\n" +
			"目标位置取自集群的设置：GONGZHI_DATABASE_URL（空库）、GONGZHI_BLOB_URL、GONGZHI_CHECKPOINT_DIR、GONGZHI_TEMPORAL_…、GONGZHI_PAYLOAD_KEY。\n" +
			"GONGZHI_BALLOT_KEY 须为数据目录中 ballot.key 的内容。",
		RunE: func(c *cobra.Command, _ []string) error {
			if _, err := os.Stat(filepath.Join(o.Dir, datadir.RecordFile)); err != nil {
				return fmt.Errorf(
					"%s 不是单机的数据目录，无法读取 gongzhi.db；如为备份文件，请先用 gongzhi restore 恢复为目录：%w",
					o.Dir, err,
				)
			}
			cfg, err := config.Load(os.Getenv)
			if err != nil {
				return err
			}
			return embedded.WhileStopped(o.Dir, func() error {
				return app.Move(records.AsOperator(c.Context()), cfg, c.OutOrStdout(), o)
			})
		},
	}

	f := c.Flags()
	f.StringVar(&o.Dir, "data", "./data", "数据目录")
	f.BoolVar(&o.DryRun, "dry-run", false, "预演：仅检查单机和集群，不作改动")
	f.BoolVar(&o.AsIs, "as-is", false, "数据目录未通过核验时仍按原样搬迁")
	f.BoolVar(&o.Demo, "demo", false, "使用演示数据演练搬迁，不读取 /etc/gongzhi/ 中的设置")
	return c
}
