package move

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"gocloud.dev/blob"
	"golang.org/x/sync/errgroup"

	"gongzhi/app/installation/filestore"
)

// filesAtOnce bounds the files in memory during a move.
const filesAtOnce = 4

// isContentKey reports whether name is a SHA-256 in hex, like the name of a stored file and unlike
// temporary or attribute files.
func isContentKey(name string) bool {
	sum, err := hex.DecodeString(name)
	return err == nil && len(sum) == sha256.Size
}

// listFolderFiles lists the stored files of a data folder, sorted, and those among them whose content does
// not match its name.
func listFolderFiles(ctx context.Context, dir string) (keys, changed []string, _ error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, nil, err
	}

	for _, e := range entries {
		if !isContentKey(e.Name()) {
			continue
		}
		content, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err := errors.Join(err, ctx.Err()); err != nil {
			return nil, nil, err
		}
		keys = append(keys, e.Name())
		if sum := sha256.Sum256(content); hex.EncodeToString(sum[:]) != e.Name() {
			changed = append(changed, e.Name())
		}
	}

	return keys, changed, nil
}

// checkNoForeignFiles returns an error if the bucket has a stored file that is not in keys, the sorted files of this
// move (an interrupted run may have copied those). Any other file belongs to another installation, which could delete
// files that both use.
func checkNoForeignFiles(ctx context.Context, bucket *blob.Bucket, keys []string) error {
	for list := bucket.List(nil); ; {
		o, err := list.Next(ctx)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if _, ours := slices.BinarySearch(keys, o.Key); !ours && isContentKey(o.Key) {
			return errors.New(
				"GONGZHI_BLOB_URL 指定的位置已有其他附件。请改用空目录或空存储桶（move.files_not_empty）",
			)
		}
	}
}

// copyFolderFiles copies the files keys from dir to bucket, and reads each back. It skips identical files and
// overwrites differing ones.
func copyFolderFiles(ctx context.Context, dir string, keys []string, bucket *blob.Bucket) error {
	g, each := errgroup.WithContext(ctx)
	g.SetLimit(filesAtOnce)
	for _, key := range keys {
		if each.Err() != nil {
			break
		}
		g.Go(func() error {
			content, err := os.ReadFile(filepath.Join(dir, key))
			if err != nil {
				return err
			}
			if there, err := bucket.ReadAll(each, key); err == nil && slices.Equal(there, content) {
				return nil
			}
			if err := (filestore.Blobs{Bucket: bucket}).Put(each, key, content, ""); err != nil {
				return fmt.Errorf("附件 %s 写入失败：%w", key, err)
			}
			if there, err := bucket.ReadAll(each, key); err != nil || !slices.Equal(there, content) {
				return errors.Join(fmt.Errorf("附件 %s 的副本与原件不一致", key), err)
			}
			return nil
		})
	}

	return errors.Join(g.Wait(), ctx.Err())
}
