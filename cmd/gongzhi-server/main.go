// Command gongzhi-server serves the API and the console of a cluster, and holds the commands that work on its record.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"

	"github.com/spf13/cobra"

	"gongzhi/cmd/internal/program"
	"gongzhi/cmd/internal/records"
	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/doctor"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/web"
)

func main() {
	unread := program.ReadSettings("server.env")
	cfg, err := config.Load(os.Getenv)
	root := &cobra.Command{
		Use:   "gongzhi-server",
		Short: "共治：接口和页面",
		Long:  "未指定子命令时启动接口和页面。",
		RunE: func(c *cobra.Command, _ []string) error {
			app.LimitMemory(c.Context(), app.MaxCachedCases)
			a, err := app.New(c.Context(), cfg, app.Parts{
				Server:  true,
				Console: web.Handler,
				Logger:  slog.New(slog.NewJSONHandler(os.Stderr, nil)),
			})
			if err != nil {
				return program.UnlessStopped(c.Context(), err)
			}
			fmt.Println("共治接口：http://" + a.Addr + a.Base)
			if a.Metrics != "" {
				fmt.Println("指标：http://" + a.Metrics + "/metrics")
			}
			fmt.Print(a.Founding)
			return a.Run(c.Context())
		},
	}

	root.AddCommand(records.Commands(cfg.DatabaseURL)...)
	root.AddCommand(backupCommand(cfg), restoreCommand(cfg))
	doctorCommand := program.Doctor(true, nil)
	root.AddCommand(doctorCommand)

	root.AddCommand(records.RecoverCommand(nil,
		func(ctx context.Context, out io.Writer, o repair.RecoverOptions) error {
			if err := doctor.CheckSettings(cfg, false, true); err != nil {
				return err
			}
			return app.Recover(ctx, cfg, out, o)
		}))

	program.Before(root, func(c *cobra.Command) error {
		if c == doctorCommand { // it reports wrong settings and goes on
			return unread
		}
		return errors.Join(unread, err)
	})
	program.Main(root, program.Help{
		Commands: []string{"migrate", "doctor", "backup", "restore", "recover", "user", "verify", "version"},
		Settings: []string{
			"GONGZHI_DATABASE_URL", "GONGZHI_TEMPORAL_ADDRESS", "GONGZHI_BLOB_URL", "GONGZHI_BALLOT_KEY",
			"GONGZHI_PUBLIC_URL", "GONGZHI_TRUSTED_PROXIES", "GONGZHI_LISTEN",
		},
	})
}
