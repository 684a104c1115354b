package app

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"gocloud.dev/blob"
	"gocloud.dev/gcerrors"

	"gongzhi/store"
	"gongzhi/store/dump"
)

// WriteBackup writes a zip file that only its owner can read. It is renamed into place when complete.
func WriteBackup(to string, fill func(create func(name string) (io.Writer, error)) error) error {
	if _, err := os.Lstat(to); err == nil {
		return fmt.Errorf("%s 已经存在，没有覆盖", to)
	}
	f, err := os.CreateTemp(filepath.Dir(to), ".unfinished-")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	archive := zip.NewWriter(f)
	err = fill(func(name string) (io.Writer, error) {
		h := &zip.FileHeader{Name: name, Method: zip.Store} // not compressed: people may wait meanwhile
		h.SetMode(0o600)
		return archive.CreateHeader(h)
	})
	if err := errors.Join(err, archive.Close(), f.Sync(), f.Close()); err != nil {
		return err
	}
	return errors.Join(os.Rename(f.Name(), to), syncFolderOf(to))
}

// dumped is a database of a cluster, and its file in a backup.
type dumped struct{ file, setting, address string }

// databases are in the order of their snapshots: what lists workflows may be ahead of them, never behind.
func (c Config) databases() []dumped {
	return []dumped{{"temporal.dump", "GONGZHI_TEMPORAL_DATABASE_URL", c.TemporalDatabaseURL},
		{"visibility.dump", "GONGZHI_TEMPORAL_VISIBILITY_URL", c.TemporalVisibilityURL}, {"gongzhi.dump", "GONGZHI_DATABASE_URL", c.DatabaseURL}}
}

// Backup writes the databases and files of a working cluster into one file, with or without those of the engine.
func Backup(ctx context.Context, cfg Config, to string, recordOnly bool) error {
	if recordOnly {
		cfg.TemporalDatabaseURL, cfg.TemporalVisibilityURL = "", ""
	} else if cfg.TemporalDatabaseURL == "" {
		return errors.New("没有设置 GONGZHI_TEMPORAL_DATABASE_URL。Temporal 由别人备份的，请加 --record-only")
	}
	bucket, err := cfg.clusterFiles(ctx)
	if err != nil {
		return err
	}
	defer bucket.Close()
	var addresses, files []string
	for _, d := range cfg.databases() {
		if d.address != "" {
			addresses, files = append(addresses, d.address), append(files, d.file)
		}
	}
	return WriteBackup(to, func(create func(string) (io.Writer, error)) error {
		var moment dump.Moment
		defer moment.Close()
		if err := moment.Take(ctx, cfg.TemporalDatabaseURL, addresses); err != nil {
			return err
		}
		for i, file := range files {
			w, err := create(file)
			if err == nil {
				err = moment.Write(ctx, addresses[i], w)
			}
			if err != nil {
				return err
			}
		}
		moment.Close()
		return copyFiles(ctx, bucket, create) // afterwards: a file is there before a row names it, and never changes
	})
}

func (c Config) clusterFiles(ctx context.Context) (*blob.Bucket, error) {
	if !strings.HasPrefix(c.DatabaseURL, "postgres") || c.BlobURL == "" {
		return nil, errors.New("要设置 GONGZHI_DATABASE_URL（postgres://…）和 GONGZHI_BLOB_URL")
	}
	return openBucket(ctx, c.BlobURL)
}

func copyFiles(ctx context.Context, bucket *blob.Bucket, create func(string) (io.Writer, error)) error {
	for list := bucket.List(nil); ; {
		o, err := list.Next(ctx)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		r, err := bucket.NewReader(ctx, o.Key, nil)
		if gcerrors.Code(err) == gcerrors.NotFound { // cleared away meanwhile
			continue
		}
		if err != nil {
			return err
		}
		w, err := create("files/" + o.Key)
		if err == nil {
			_, err = io.Copy(w, r)
		}
		if err := errors.Join(err, r.Close()); err != nil {
			return err
		}
	}
}

// Restore loads a backup into the configured empty databases and bucket, and verifies the result.
func Restore(ctx context.Context, out io.Writer, cfg Config, from string) error {
	archive, err := zip.OpenReader(from)
	if err != nil {
		return fmt.Errorf("%s 打不开，或者不是完整的备份：%w", from, err)
	}
	defer archive.Close()
	bucket, err := cfg.clusterFiles(ctx)
	if err != nil {
		return err
	}
	defer bucket.Close()
	into := map[string]string{}
	for _, d := range cfg.databases() {
		switch _, err := fs.Stat(archive, d.file); {
		case err != nil && d.address == "":
			fmt.Fprintf(out, "备份里没有 %s\n", d.file)
		case err != nil:
			return fmt.Errorf("设置了 %s，备份里却没有 %s", d.setting, d.file)
		case d.address == "":
			return fmt.Errorf("备份里有 %s，请用 %s 说明恢复到哪里", d.file, d.setting)
		default:
			if into[d.file], err = d.address, dump.Empty(ctx, d.address); err != nil {
				return err
			}
		}
	}
	if err := eachFile(archive, func(_ string, r io.Reader) error { _, err := io.Copy(io.Discard, r); return err }); err != nil {
		return fmt.Errorf("备份已经损坏，没有恢复：%w", err)
	}
	err = eachFile(archive, func(name string, r io.Reader) error {
		if key, isFile := strings.CutPrefix(name, "files/"); isFile {
			if there, err := bucket.Exists(ctx, key); err != nil || there {
				return err
			}
			content, err := io.ReadAll(r)
			if err != nil {
				return err
			}
			return blobs{bucket}.Put(ctx, key, content, "")
		}
		if into[name] == "" {
			return nil
		}
		return dump.Read(ctx, into[name], r)
	})
	if err == nil {
		err = store.Migrate(ctx, cfg.DatabaseURL)
	}
	if err != nil {
		return fmt.Errorf("没有恢复完，请排除原因，换空库重来：%w", err)
	}
	s, err := store.Open(ctx, store.Options{URL: cfg.DatabaseURL})
	if err != nil {
		return err
	}
	return errors.Join(VerifyAll(ctx, out, s, cfg.BlobURL), s.Close())
}

func eachFile(archive *zip.ReadCloser, use func(name string, content io.Reader) error) error {
	for _, f := range archive.File {
		r, err := f.Open()
		if err == nil {
			err = errors.Join(use(f.Name, r), r.Close())
		}
		if err != nil {
			return fmt.Errorf("%s：%w", f.Name, err)
		}
	}
	return nil
}
