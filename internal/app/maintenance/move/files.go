package move

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"gocloud.dev/blob"
	"golang.org/x/sync/errgroup"

	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/platform/outbound"
)

// filesAtOnce bounds the files in memory during a move.
const filesAtOnce = 4

// listFolderFiles lists the stored files of the data folder dir, sorted, and those among them that are damaged.
func listFolderFiles(ctx context.Context, dir string, secrets keyring.Secrets) (keys, changed []string, _ error) {
	entries, err := os.ReadDir(filepath.Join(dir, datadir.FilesFolder))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}

	bucket, err := filestore.Open(ctx, datadir.FilesURL(dir), outbound.Proxy{})
	if err != nil {
		return nil, nil, err
	}
	defer bucket.Close()

	for _, e := range entries {
		if !filestore.IsContentName(e.Name()) {
			continue
		}
		keys = append(keys, e.Name())
		switch err := (filestore.Blobs{Bucket: bucket, Secrets: secrets}).Verify(ctx, e.Name()); {
		case ctx.Err() != nil:
			return nil, nil, ctx.Err()
		case errors.Is(err, filestore.ErrChanged):
			changed = append(changed, e.Name())
		case err != nil && !errors.Is(err, filestore.ErrKeyLost):
			return nil, nil, err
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
		if _, ours := slices.BinarySearch(keys, o.Key); !ours && filestore.IsContentName(o.Key) {
			return errors.New(
				"GONGZHI_BLOB_URL 指定的位置已有其他附件。请改用空目录或空存储桶（move.files_not_empty）",
			)
		}
	}
}

// copyFolderFiles copies the files keys from dir to the store to, and reads each back. It encrypts the clear files of
// earlier releases on the way. It skips identical files and overwrites differing ones.
func copyFolderFiles(ctx context.Context, dir string, keys []string, to filestore.Blobs) error {
	g, each := errgroup.WithContext(ctx)
	g.SetLimit(filesAtOnce)
	for _, key := range keys {
		if each.Err() != nil {
			break
		}
		g.Go(func() error {
			content, err := os.ReadFile(filepath.Join(dir, key))
			if err == nil && filestore.IsClear(key, content) {
				content, err = to.Encrypt(key, content)
			}
			if err != nil {
				return err
			}
			if there, err := to.Bucket.ReadAll(each, key); err == nil && slices.Equal(there, content) {
				return nil
			}
			if err := filestore.Write(each, to.Bucket, key, content); err != nil {
				return fmt.Errorf("附件 %s 写入失败：%w", key, err)
			}
			if there, err := to.Bucket.ReadAll(each, key); err != nil || !slices.Equal(there, content) {
				return errors.Join(fmt.Errorf("附件 %s 的副本与原件不一致", key), err)
			}
			return nil
		})
	}

	return errors.Join(g.Wait(), ctx.Err())
}
