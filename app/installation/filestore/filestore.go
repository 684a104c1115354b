// Package filestore keeps the contents of attachments in a folder or an S3-compatible store.
package filestore

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"strings"
	"time"

	"gocloud.dev/blob"
	_ "gocloud.dev/blob/fileblob" // file:///…
	_ "gocloud.dev/blob/s3blob"   // s3://…
	"gocloud.dev/gcerrors"

	"gongzhi/internal/platform/durable"
	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/platform/outbound"
	"gongzhi/procedure"
)

// Open opens the bucket of the attachments. In a folder, a file is first written beside its final name: from the
// system's temporary folder, which is the default, it could not be renamed into another mount.
func Open(ctx context.Context, address string, proxy outbound.Proxy) (*blob.Bucket, error) {
	u, err := url.Parse(address)
	if err != nil {
		return nil, fmt.Errorf("GONGZHI_BLOB_URL：%w", err)
	}
	if u.Scheme == "" {
		return nil, errors.New("GONGZHI_BLOB_URL 的开头要有 file:// 或 s3://，目录写作 file:///var/lib/…")
	}

	q := u.Query()
	unlessSaid := func(name, value string) {
		if !q.Has(name) {
			q.Set(name, value)
		}
	}

	switch {
	case u.Scheme == "file":
		unlessSaid("no_tmp_dir", "true")
		unlessSaid("metadata", "skip") // the database has the type, and a second file could be torn
	case u.Scheme == "s3" && q.Has("endpoint"):
		// other stores than Amazon's refuse its checksums; Open checks every content itself
		unlessSaid("request_checksum_calculation", "when_required")
		unlessSaid("response_checksum_validation", "when_required")
		if needsPathStyle(q.Get("endpoint")) && !q.Has("s3ForcePathStyle") { // the parameter's former name
			unlessSaid("use_path_style", "true")
		}
	}

	u.RawQuery = q.Encode()
	bucket, err := blob.OpenBucket(ctx, u.String())
	if err != nil {
		return nil, err
	}

	configureS3(bucket, proxy)
	return bucket, nil
}

// needsPathStyle says whether an endpoint cannot have the bucket's name before its host: an IP address, or a name
// without a domain.
func needsPathStyle(endpoint string) bool {
	u, err := url.Parse(endpoint)
	return err == nil && (net.ParseIP(u.Hostname()) != nil || !strings.Contains(u.Hostname(), "."))
}

// Probe writes, reads and deletes a small file, to detect a broken store before the first upload does.
func Probe(ctx context.Context, b *blob.Bucket) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	ctx, withCause := netfault.Trace(ctx)
	key := "trial-" + rand.Text()
	if err := b.WriteAll(ctx, key, []byte(key), nil); err != nil {
		return withCause(err)
	}
	_, err := b.ReadAll(ctx, key)
	return errors.Join(err, b.Delete(ctx, key))
}

// Blobs keeps contents in a bucket: a folder or an S3-compatible store.
type Blobs struct{ Bucket *blob.Bucket }

// Put stores a file's content. In a folder it also syncs file and directory, which fileblob does not.
func (b Blobs) Put(ctx context.Context, key string, content []byte, contentType string) error {
	ctx, discard := context.WithCancel(ctx)
	defer discard()
	var file *os.File

	w, err := b.Bucket.NewWriter(ctx, key, &blob.WriterOptions{
		ContentType: cmp.Or(contentType, "application/octet-stream"),
		BeforeWrite: func(as func(any) bool) error { as(&file); return nil },
	})
	if err != nil {
		return err
	}

	if _, err = w.Write(content); err == nil && file != nil {
		err = file.Sync()
	}
	if err != nil {
		discard()
	}

	if err = cmp.Or(err, w.Close()); err != nil || file == nil {
		return err
	}
	return durable.SyncName(file.Name())
}

// Delete removes a file. A missing file is not an error.
func (b Blobs) Delete(ctx context.Context, key string) error {
	if err := b.Bucket.Delete(ctx, key); gcerrors.Code(err) != gcerrors.NotFound {
		return err
	}
	return nil
}

// Open returns a file's content. It refuses content whose SHA-256 is not the key.
func (b Blobs) Open(ctx context.Context, key string) (io.ReadCloser, error) {
	r, err := b.Bucket.NewReader(ctx, key, nil)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	content := make([]byte, r.Size()) // io.ReadAll would allocate twice as much
	if _, err := io.ReadFull(r, content); err != nil {
		return nil, err
	}
	if sum := sha256.Sum256(content); hex.EncodeToString(sum[:]) != key {
		return nil, procedure.Errorf(procedure.Conflict, "file.changed",
			"该文件在提交后被改动，无法使用。请联系系统管理员从备份恢复。")
	}
	return io.NopCloser(bytes.NewReader(content)), nil
}
