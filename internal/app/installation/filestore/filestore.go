// Package filestore keeps the contents of attachments, encrypted, in a folder or an S3-compatible store.
package filestore

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"strings"
	"time"

	"gocloud.dev/blob"
	_ "gocloud.dev/blob/fileblob" // file:///…
	_ "gocloud.dev/blob/s3blob"   // s3://…

	"gongzhi/internal/platform/durable"
	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/platform/outbound"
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
		// other stores than Amazon's refuse its checksums; Blobs.Open checks every content itself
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

// Write stores bytes as they are, and replaces an earlier file atomically. In a folder it also syncs file and
// directory, which fileblob does not.
func Write(ctx context.Context, bucket *blob.Bucket, name string, stored []byte) error {
	ctx, discard := context.WithCancel(ctx)
	defer discard()
	var file *os.File

	w, err := bucket.NewWriter(ctx, name, &blob.WriterOptions{
		ContentType: "application/octet-stream",
		BeforeWrite: func(as func(any) bool) error { as(&file); return nil },
	})
	if err != nil {
		return err
	}

	if _, err = w.Write(stored); err == nil && file != nil {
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
