package filestore

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/platform/outbound"
	"gongzhi/internal/platform/seal"
	"gongzhi/test/filetest"
)

// folderStore returns a store with the key 1 in a new folder.
func folderStore(t *testing.T) (_ Blobs, folder string) {
	t.Helper()
	folder = t.TempDir()
	bucket, err := Open(t.Context(), "file://"+folder, outbound.Proxy{})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, bucket.Close()) })
	return Blobs{Bucket: bucket}.with(1), folder
}

// with returns the store with other keys, which are all that its database has used.
func (b Blobs) with(keys ...byte) Blobs {
	b.Secrets = keyring.Secrets{IsComplete: true}
	for _, key := range keys {
		b.Secrets.Keys = append(b.Secrets.Keys, seal.Key{key})
	}
	return b
}

func nameOf(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}

func requireOpens(t *testing.T, b Blobs, content []byte) {
	t.Helper()
	read, err := readAndClose(b.Open(t.Context(), nameOf(content)))
	require.NoError(t, err)
	require.True(t, bytes.Equal(content, read))
}

// TestChangedFile: what was put there comes back, and nobody gets what was written over it.
func TestChangedFile(t *testing.T) {
	t.Parallel()
	b, folder := folderStore(t)
	content := bytes.Repeat([]byte("诊断"), 30_000)
	name := nameOf(content)
	require.NoError(t, b.Put(t.Context(), name, content))
	requireOpens(t, b, content)
	stored := filetest.Read(t, filepath.Join(folder, name))
	require.False(t, bytes.Contains(stored, []byte("诊断")))

	lost := b.with(2)
	lost.Secrets.IsComplete = false
	require.ErrorIs(t, lost.Verify(t.Context(), name), ErrKeyLost)

	another, err := b.Encrypt(nameOf([]byte("next")), []byte("next"))
	require.NoError(t, err)
	for what, changed := range map[string][]byte{
		"a clear text":     []byte("next"),
		"another file":     another,
		"empty":            nil,
		"cut off":          stored[:len(stored)-1],
		"with an addition": append(bytes.Clone(stored), 0),
	} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), changed, 0o600))
		_, err := b.OpenWhole(t.Context(), name)
		require.ErrorIs(t, err, ErrChanged, what)
	}
}

// s3Store returns a store with the key 1 on a server that answers with serve.
func s3Store(t *testing.T, serve http.HandlerFunc) Blobs {
	t.Helper()
	t.Setenv("AWS_ACCESS_KEY_ID", "id")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	s3 := httptest.NewServer(serve)
	t.Cleanup(s3.Close)

	bucket, err := Open(t.Context(), "s3://files?region=here&endpoint="+s3.URL, outbound.Proxy{})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, bucket.Close()) })
	return Blobs{Bucket: bucket}.with(1)
}

func TestABrokenConnectionIsNoChangedFile(t *testing.T) {
	stored, err := Blobs{}.with(1).Encrypt("name", make([]byte, 200_000))
	require.NoError(t, err)
	b := s3Store(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", strconv.Itoa(len(stored)))
		_, _ = w.Write(stored[:100_000]) // the client reports it
	})

	require.ErrorIs(t, b.Verify(t.Context(), "name"), io.ErrUnexpectedEOF)
}

func TestADownloadOutlastsItsRequest(t *testing.T) {
	stored, err := Blobs{}.with(1).Encrypt("name", make([]byte, 8<<20))
	require.NoError(t, err)
	b := s3Store(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(stored) }) // the client reports it

	request, end := context.WithCancel(t.Context())
	file, err := b.Open(request, "name")
	end()
	content, err := readAndClose(file, err)
	require.NoError(t, err)
	require.Equal(t, 8<<20, len(content))
}

func TestAFileErasedDuringItsConversionStaysErased(t *testing.T) {
	content := []byte("诊断")
	b := s3Store(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.Method {
		case http.MethodGet:
			_, _ = w.Write(content) // the client reports it
		case http.MethodHead:
			w.WriteHeader(http.StatusNotFound)
		default:
			t.Error("the file is written back")
		}
	})

	require.NoError(t, b.encryptWithCurrentKey(t.Context(), nameOf(content)))
}

func TestStalledDownloadsHoldLittleMemory(t *testing.T) {
	b, _ := folderStore(t)
	content := make([]byte, 20<<20)
	name := nameOf(content)
	require.NoError(t, b.Put(t.Context(), name, content))

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range 5 {
		file, err := b.OpenWhole(t.Context(), name)
		require.NoError(t, err)
		defer file.Close()
		_, err = io.CopyN(io.Discard, file, 100_000)
		require.NoError(t, err)

		runtime.ReadMemStats(&after)
		require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(len(content)/2))
	}
}

// endingContext is cancelled when it has been asked a number of times.
type endingContext struct {
	context.Context
	cancel func()
	left   int
}

func (c *endingContext) Err() error {
	c.left--
	if c.left < 0 {
		c.cancel()
	}
	return c.Context.Err()
}

// TestEncryptAll interrupts the conversion at every point at which it can notice that. All files open after each.
func TestEncryptAll(t *testing.T) {
	t.Parallel()
	b, folder := folderStore(t)
	uploaded, err := b.Encrypt(nameOf([]byte("内层")), []byte("内层")) // a user attaches a copy of a stored file
	require.NoError(t, err)
	contents := [][]byte{[]byte("诊断"), bytes.Repeat([]byte("病历"), 30_000), uploaded}
	for _, content := range contents {
		require.NoError(t, Write(t.Context(), b.Bucket, nameOf(content), content))
	}

	damaged := filepath.Join(folder, nameOf([]byte("原件")))
	abandoned, current := damaged+".1.tmp", damaged+".2.tmp"
	for _, file := range []string{damaged, abandoned, current} {
		require.NoError(t, os.WriteFile(file, []byte("残缺"), 0o600))
	}
	require.NoError(t, os.Chtimes(abandoned, time.Time{}, time.Now().Add(-time.Hour)))

	interruptions := 0
	for ; ; interruptions++ {
		ctx, cancel := context.WithCancel(t.Context())
		err := b.EncryptAll(&endingContext{Context: ctx, cancel: cancel, left: interruptions})
		cancel()
		for _, content := range contents {
			requireOpens(t, b, content)
		}
		if err == nil {
			break
		}
		require.ErrorIs(t, err, context.Canceled)
	}
	require.Greater(t, interruptions, len(contents))
	require.NoFileExists(t, abandoned)
	require.FileExists(t, current)
	require.Equal(t, "残缺", string(filetest.Read(t, damaged)))

	for _, content := range contents {
		require.ErrorIs(t, b.with(2).Verify(t.Context(), nameOf(content)), ErrChanged, "it needs the key")
	}
	first := filepath.Join(folder, nameOf(contents[0]))
	stored := filetest.Read(t, first)
	require.NoError(t, b.with(1, 2).EncryptAll(t.Context()))
	require.Equal(t, stored, filetest.Read(t, first), "it is not written again")

	require.NoError(t, b.with(2, 1).EncryptAll(t.Context()))
	for _, content := range contents {
		requireOpens(t, b.with(2), content)
	}
}
