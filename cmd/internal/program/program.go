// Package program holds what the three programs share: version, help, signal handling, settings files, the doctor
// command and exit codes.
package program

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/integrity"
)

// Main adds the command version and the help to root, runs it with a context that SIGINT and SIGTERM cancel, and
// exits on an error.
func Main(root *cobra.Command, help Help) {
	root.SilenceUsage = true
	root.SilenceErrors = true
	root.Version = config.Version()
	root.SetVersionTemplate("{{.Name}} {{.Version}}\n")
	root.AddCommand(&cobra.Command{
		Use:   "version",
		Short: "显示程序版本",
		Args:  cobra.NoArgs,
		Run:   func(c *cobra.Command, _ []string) { fmt.Fprintln(c.OutOrStdout(), root.Name(), root.Version) },
	})
	rejectUnknownCommands(root)
	help.addTo(root)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	Must(root.ExecuteContext(ctx))
}

// UnlessStopped returns the error of a failed start, or nil if a signal has ended ctx and so interrupted the start.
func UnlessStopped(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// Must prints a non-nil error and exits with status 1, or with 2 for integrity.WrongResults (intact logs,
// but wrong results).
func Must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "错误："+err.Error())
		if errors.As(err, new(integrity.WrongResults)) { // the event logs are intact
			os.Exit(2)
		}
		os.Exit(1)
	}
}

// rejectUnknownCommands makes a mistyped subcommand an error. Cobra would print the help and exit with 0, which a
// script takes for success.
func rejectUnknownCommands(c *cobra.Command) {
	if !c.HasSubCommands() {
		return
	}

	c.Args = func(c *cobra.Command, args []string) error {
		if len(args) > 0 {
			return fmt.Errorf("命令「%s」不存在，可用命令见 %s --help", args[0], c.CommandPath())
		}
		return nil
	}
	if !c.Runnable() {
		c.RunE = func(c *cobra.Command, _ []string) error { return c.Help() }
	}

	for _, below := range c.Commands() {
		rejectUnknownCommands(below)
	}
}
