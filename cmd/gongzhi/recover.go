package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"gongzhi/cmd/internal/records"
	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/maintenance/repair"
)

// This file has the command recover for a single machine. It starts the embedded Temporal server, and rebuilds the
// workflows of open cases from their event logs.

func recoverCommand() *cobra.Command {
	u := &up{}
	return records.RecoverCommand(&u.data, func(ctx context.Context, out io.Writer, o repair.RecoverOptions) error {
		if _, err := os.Stat(filepath.Join(u.data, datadir.RecordFile)); err != nil {
			return fmt.Errorf("%s 不是数据目录，无法读取 gongzhi.db：%w", u.data, err)
		}
		if err := datadir.CheckNotMoved(u.data); err != nil {
			return err
		}
		if err := checkEngineFile(ctx, u.data); err != nil {
			return err
		}

		log := slog.New(slog.DiscardHandler) // whatever matters ends in an error
		eng, stop, err := startEngine(ctx, u.data, log)
		if err != nil {
			return err
		}

		cfg, _, err := u.prepareConfig(ctx, eng, log)
		if err != nil {
			return errors.Join(err, stop(o.DryRun))
		}
		err = app.Recover(ctx, cfg, out, o)
		return errors.Join(err, stop(o.DryRun))
	})
}
