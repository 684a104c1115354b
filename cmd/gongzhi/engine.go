package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"go.temporal.io/sdk/worker"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/embedded"
)

// What the stop function of startEngine does with an engine file that this start has created.
const (
	keepNewFile    = false
	discardNewFile = true
)

// startEngine starts the embedded engine of a data folder, and refuses a damaged engine file. stop stops the engine.
// With discard it also deletes the file if this start has created it, so that no empty engine lies where the operator
// may still restore the right one.
func startEngine(
	ctx context.Context, dir string, log *slog.Logger,
) (engine *embedded.Server, stop func(discard bool) error, err error) {
	file := filepath.Join(dir, "temporal.db")
	_, err = os.Stat(file)
	isNewFile := errors.Is(err, fs.ErrNotExist)

	if err := backupfile.CheckFileStartable(ctx, file); backupfile.IsDamage(err) {
		return nil, nil, errDamagedEngine(dir, err)
	}

	worker.SetBinaryChecksum(config.Version()) // the engine's own worker would hash the whole program
	engine, err = embedded.Start(ctx, embedded.Options{
		Dir:             dir,
		Logger:          log,
		CachedWorkflows: 2 * cachedCases,
		Beside:          map[string]time.Duration{config.SweepsNamespace(embedded.DefaultNamespace): 24 * time.Hour},
	})

	stop = func(discard bool) error {
		if err := engine.Stop(); err != nil {
			return err
		}
		if discard && isNewFile {
			return removeEngineFile(file)
		}
		return nil
	}
	return engine, stop, err
}

// removeEngineFile deletes an SQLite file after the two files that SQLite keeps beside it.
func removeEngineFile(file string) error {
	for _, suffix := range []string{"-wal", "-shm", ""} {
		if err := os.RemoveAll(file + suffix); err != nil {
			return err
		}
	}
	return nil
}

// checkEngineFile reads the engine's whole file in dir, and returns an error with advice only if that file is empty or
// damaged. Opening the file will say what else is wrong.
func checkEngineFile(ctx context.Context, dir string) error {
	file := filepath.Join(dir, "temporal.db")
	problem := backupfile.CheckFileIntact(ctx, file)

	if info, err := os.Stat(file); err == nil && info.Size() == 0 {
		return errDamagedEngine(dir, errors.New("文件为空"))
	}
	if backupfile.IsDamage(problem) {
		return errDamagedEngine(dir, problem)
	}
	return nil
}

func errDamagedEngine(dir string, cause error) error {
	return fmt.Errorf(
		"流程引擎的文件 %s 已损坏（%.200v）。办理记录不在该文件中。请将其连同 temporal.db-wal、temporal.db-shm 移至其他目录，"+
			"再执行 gongzhi recover --data %s，即可按记录重建在办件（engine.damaged）",
		filepath.Join(dir, "temporal.db"),
		cause,
		dir,
	)
}

// cachedCases is how many cases a single machine keeps in memory. In a district days pass between two steps of a
// case, and replaying one takes milliseconds. The engine keeps twice as many, because it refuses work when all its
// entries are in use.
const cachedCases = 128
