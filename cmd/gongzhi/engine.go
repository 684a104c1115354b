package main

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"gongzhi/app"
	"gongzhi/internal/embedded"
)

// startEngine starts the embedded engine of a data folder. With unwanted, stop removes a file that this start has made: an empty engine
// must not stand where somebody may still put the right one back.
func startEngine(ctx context.Context, dir string, log *slog.Logger) (eng *embedded.Server, stop func(unwanted bool) error, err error) {
	file := filepath.Join(dir, "temporal.db")
	_, err = os.Stat(file)
	made := errors.Is(err, fs.ErrNotExist)
	eng, err = embedded.Start(ctx, embedded.Options{Dir: dir, Logger: log, Beside: map[string]time.Duration{
		app.SweepsNamespace(embedded.DefaultNamespace): 24 * time.Hour}})
	return eng, func(unwanted bool) error {
		err := eng.Stop()
		for _, suffix := range []string{"-wal", "-shm", ""} {
			if made && unwanted && err == nil {
				err = os.RemoveAll(file + suffix)
			}
		}
		return err
	}, err
}
