// Command gongzhi-worker runs the workflows and activities of a cluster.
package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"

	"github.com/spf13/cobra"

	"gongzhi/cmd/internal/program"
	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/config"
)

func main() {
	root := &cobra.Command{
		Use:   "gongzhi-worker",
		Short: "共治：流程处理服务",
		Long:  "未指定子命令时启动流程处理服务。",
		RunE:  func(c *cobra.Command, _ []string) error { return runWorker(c.Context()) },
	}

	root.AddCommand(&cobra.Command{
		Use:   "take-over",
		Short: "将任务交回本版本的流程处理服务，用于版本回退",
		Args:  cobra.NoArgs,
		RunE:  takeOver,
	})

	root.AddCommand(program.Doctor(false, nil))
	program.Before(root, func(*cobra.Command) error { return program.ReadSettings("worker.env") })
	program.Main(root, program.Help{
		Commands: []string{"doctor", "version"},
		Settings: []string{
			"GONGZHI_DATABASE_URL", "GONGZHI_TEMPORAL_ADDRESS", "GONGZHI_BALLOT_KEY", "GONGZHI_PUBLIC_URL",
		},
	})
}

// takeOver runs the command take-over: it has the engine route all work to the workers with this program's
// version and settings.
func takeOver(c *cobra.Command, _ []string) error {
	cfg, err := config.Load(os.Getenv)
	if err != nil {
		return err
	}
	if err := app.TakeOver(c.Context(), cfg); err != nil {
		return fmt.Errorf("交接失败：%w", err)
	}
	fmt.Fprintln(c.OutOrStdout(), "已交接：办件的下一步由版本和设置与本程序相同的办理程序处理")
	return nil
}

// runWorker runs a worker until ctx ends.
func runWorker(ctx context.Context) error {
	cfg, err := config.Load(os.Getenv)
	if err != nil {
		return err
	}
	app.LimitMemory(ctx, app.MaxCachedCases)
	a, err := app.New(ctx, cfg, app.Parts{Worker: true, Logger: slog.New(slog.NewJSONHandler(os.Stderr, nil))})
	if err != nil {
		return program.UnlessStopped(ctx, err)
	}
	fmt.Println("共治办理程序已启动")
	if a.Metrics != "" {
		fmt.Println("指标：http://" + a.Metrics + "/metrics")
	}
	return a.Run(ctx)
}
