// Command gongzhi is everything in one process: engine, database, workers, API and console on one folder.
package main

import (
	"os"

	"github.com/spf13/cobra"

	"gongzhi/cmd/internal/caseclient"
	"gongzhi/cmd/internal/program"
	"gongzhi/cmd/internal/records"
)

func main() {
	root := &cobra.Command{Use: "gongzhi", Short: "共治：社区治理事项的流程平台"}
	root.AddCommand(append(records.Commands(""), upCommand(), demoCommand(), backupCommand(), restoreCommand(), moveCommand(), recoverCommand())...)
	root.AddCommand(program.Doctor(true, configureForFolder), caseclient.Command(os.Getenv))
	program.Before(root, func(c *cobra.Command) error {
		if demo, _ := c.Flags().GetBool("demo"); demo { // a demonstration must not use the installation's keys, mail server and witnesses
			return program.ReadNamedSettings()
		}
		if c.Name() == "move" { // its target is what a server uses
			return program.ReadSettings("server.env")
		}
		return program.ReadSettings()
	})
	program.Main(root, program.Help{
		Commands: []string{"up", "doctor", "backup", "restore", "recover", "user", "verify", "version"},
		Settings: []string{"GONGZHI_PUBLIC_URL", "GONGZHI_TRUSTED_PROXIES", "GONGZHI_BACKUP_DIR"},
	})
}
