// Command gongzhi-server serves the API and the console of a cluster, and holds the commands that work on its record.
package main

import (
	"fmt"
	"log/slog"
	"os"

	"github.com/spf13/cobra"

	"gongzhi/app"
	"gongzhi/cmd/internal/program"
	"gongzhi/cmd/internal/records"
)

func main() {
	cfg, err := app.Load(os.Getenv)
	program.Must(err)
	root := &cobra.Command{
		Use: "gongzhi-server", Short: "共治：接口和页面",
		Long: "没有子命令时启动接口和页面。" + program.Settings(),
		RunE: func(c *cobra.Command, _ []string) error {
			app.KeepMemory(c.Context())
			a, err := app.New(c.Context(), cfg, app.Parts{Server: true, Logger: slog.New(slog.NewJSONHandler(os.Stderr, nil))})
			if err != nil {
				return err
			}
			fmt.Println("共治接口：http://" + a.Addr)
			if a.Metrics != "" {
				fmt.Println("指标：http://" + a.Metrics + "/metrics")
			}
			return a.Run(c.Context())
		}}
	root.AddCommand(records.Commands(cfg.DatabaseURL)...)
	program.Main(root)
}
