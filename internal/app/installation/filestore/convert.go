package filestore

import (
	"context"
	"errors"
	"io"
	"strings"
	"time"

	"gocloud.dev/blob"
	"gocloud.dev/gcerrors"

	"gongzhi/internal/platform/each"
)

// abandonedAfter is how long nothing must have been written to a temporary file before it counts as left by a program
// that was killed.
const abandonedAfter = time.Minute

// EncryptAll encrypts with the current key each stored file that is clear or has a former key, and deletes abandoned
// temporary files. It replaces each file atomically and keeps no other state, so it may be killed at any point. A file
// that cannot be opened stays as it is.
func (b Blobs) EncryptAll(ctx context.Context) error {
	var failed error
	for token := blob.FirstPageToken; len(token) > 0; {
		page, next, err := b.Bucket.ListPage(ctx, token, 1000, nil)
		if err != nil {
			return errors.Join(failed, err)
		}

		describe := func(o *blob.ListObject) string { return "文件 " + o.Key }
		err = each.Do(ctx, page, describe, func(o *blob.ListObject) error { return b.encryptStored(ctx, o) })
		failed = errors.Join(failed, err)
		token = next
	}
	return failed
}

// encryptStored does the work of EncryptAll for one entry of the bucket.
func (b Blobs) encryptStored(ctx context.Context, o *blob.ListObject) error {
	name, suffix, _ := strings.Cut(o.Key, ".")
	switch {
	case !IsContentName(name):
		return nil
	//gongzhi:wallclock it is the time of a file
	case strings.HasSuffix(suffix, ".tmp") && time.Since(o.ModTime) > abandonedAfter:
		return b.Delete(ctx, o.Key)
	case name != o.Key || o.Size == 0:
		return nil
	}

	err := b.encryptWithCurrentKey(ctx, name)
	if errors.Is(err, ErrChanged) || errors.Is(err, ErrKeyLost) || gcerrors.Code(err) == gcerrors.NotFound {
		return nil
	}
	return err
}

// encryptWithCurrentKey stores a file anew unless the current key has encrypted it.
func (b Blobs) encryptWithCurrentKey(ctx context.Context, name string) error {
	head, err := readAndClose(b.Bucket.NewRangeReader(ctx, name, 0, headSize, nil))
	if err != nil {
		return err
	}
	if (fileLock{name, b.Secrets.Keys[:1]}).tryHeader(head) == nil {
		return nil
	}

	content, err := readAndClose(b.Open(ctx, name))
	if err != nil {
		return err
	}
	encrypted, err := b.Encrypt(name, content)
	if err != nil {
		return err
	}

	if exists, err := b.Bucket.Exists(ctx, name); !exists { // it may have been erased while it was read
		return err
	}
	return Write(ctx, b.Bucket, name, encrypted)
}

// readAndClose returns all that r has, or the error from opening it.
func readAndClose(r io.ReadCloser, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(r)
}
