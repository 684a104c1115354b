package main

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"gongzhi/app"
	"gongzhi/cmd/internal/records"
	"gongzhi/internal/embedded"
	"gongzhi/store"
)

// A backup is a zip file of a data folder at rest: record and engine are of one moment only then. The checkpoints of votes stay out of it,
// because they are what tells an old copy.

func backupCommand() *cobra.Command {
	var data string
	c := &cobra.Command{Use: "backup FILE.zip", Short: "把数据目录备份成一个文件；程序须先停下", Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if err := isDataFolder(os.DirFS(data), data); err != nil {
				return err
			}
			if err := embedded.Stopped(data, func() error { return pack(c.Context(), os.DirFS(data), args[0]) }); err != nil {
				return err
			}
			fmt.Fprintf(c.OutOrStdout(), "已备份到 %s。里面有个人信息和数据目录里的密钥，请保管好\n", args[0])
			return nil
		}}
	c.Flags().StringVar(&data, "data", "./data", "数据目录")
	return c
}

func restoreCommand() *cobra.Command {
	var data string
	c := &cobra.Command{Use: "restore FILE.zip", Short: "把备份恢复到一个新目录，并核验全部办件；也用来演练", Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			dir, err := filepath.Abs(data)
			if err != nil {
				return err
			}
			if _, err := os.Lstat(dir); err == nil {
				return fmt.Errorf("%s 已经存在。恢复不覆盖任何东西：请先把它改名，或者换一个目录", dir)
			}
			if err := unpack(c.Context(), args[0], dir); err != nil {
				return fmt.Errorf("没有恢复：%w", err)
			}
			fmt.Fprintln(c.OutOrStdout(), "已恢复到 "+dir+"。要用它代替原来的目录，启动以前把原来的 checkpoints/ 复制进来")
			return records.VerifyFolder(c, dir)
		}}
	c.Flags().StringVar(&data, "data", "./data", "恢复到哪里：一个还不存在的目录")
	return c
}

func isDataFolder(folder fs.FS, name string) error {
	for _, file := range []string{"gongzhi.db", "temporal.db"} {
		if _, err := fs.Stat(folder, file); err != nil {
			return fmt.Errorf("%s 里读不到 %s：%w", name, file, err)
		}
	}
	return nil
}

// copyKept copies the files that a backup has. Each is walked from its own name, which may be a link to another disk.
func copyKept(ctx context.Context, from fs.FS, put func(name string, content io.Reader) error) error {
	for _, top := range []string{"gongzhi.db", "gongzhi.db-wal", "temporal.db", "temporal.db-wal", "ballot.key", "files"} {
		err := fs.WalkDir(from, top, func(name string, d fs.DirEntry, err error) error {
			if name == top && errors.Is(err, fs.ErrNotExist) {
				return nil
			}
			if err = errors.Join(err, ctx.Err()); err != nil || d.IsDir() {
				return err
			}
			f, err := from.Open(name)
			if err != nil {
				return err
			}
			return errors.Join(put(name, f), f.Close())
		})
		if err != nil {
			return fmt.Errorf("%s：%w", top, err)
		}
	}
	return nil
}

func pack(ctx context.Context, folder fs.FS, to string) error {
	return app.WriteBackup(to, func(create func(string) (io.Writer, error)) error {
		return copyKept(ctx, folder, func(name string, content io.Reader) error {
			w, err := create(name)
			if err == nil {
				_, err = io.Copy(w, content)
			}
			return err
		})
	})
}

// unpack makes a data folder of a backup, in the schema of this program. It gets its name when it is whole.
func unpack(ctx context.Context, backup, to string) error {
	archive, err := zip.OpenReader(backup)
	if err != nil {
		return fmt.Errorf("%s 打不开，或者不是完整的备份：%w", backup, err)
	}
	defer archive.Close()
	if err := isDataFolder(archive, backup); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(filepath.Dir(to), ".unfinished-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	err = copyKept(ctx, archive, func(name string, content io.Reader) error {
		name = filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			return err
		}
		f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return err
		}
		if _, err = io.Copy(f, content); errors.Is(err, zip.ErrChecksum) {
			err = errors.New("备份已经损坏")
		}
		return errors.Join(err, f.Sync(), f.Close())
	})
	if err := errors.Join(err, os.MkdirAll(filepath.Join(dir, "files"), 0o700)); err != nil {
		return err
	}
	if err := store.Migrate(ctx, "sqlite:"+filepath.Join(dir, "gongzhi.db")); err != nil {
		return err
	}
	return os.Rename(dir, to)
}
