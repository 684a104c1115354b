// Command gongzhi-worker carries the cases of a cluster.
package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"

	"github.com/spf13/cobra"

	"gongzhi/app"
	"gongzhi/cmd/internal/program"
)

func main() {
	program.Main(&cobra.Command{Use: "gongzhi-worker", Short: "共治：办理程序", Long: "没有子命令时启动办理程序。" + program.Settings(),
		RunE: func(c *cobra.Command, _ []string) error { return run(c.Context()) }})
}

func run(ctx context.Context) error {
	cfg, err := app.Load(os.Getenv)
	if err != nil {
		return err
	}
	app.KeepMemory(ctx)
	a, err := app.New(ctx, cfg, app.Parts{Worker: true, Logger: slog.New(slog.NewJSONHandler(os.Stderr, nil))})
	if err != nil {
		return err
	}
	fmt.Println("共治办理程序已启动")
	if a.Metrics != "" {
		fmt.Println("指标：http://" + a.Metrics + "/metrics")
	}
	return a.Run(ctx)
}
