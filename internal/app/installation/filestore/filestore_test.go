package filestore

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"gocloud.dev/blob"

	"gongzhi/internal/platform/outbound"
)

// TestFilesAreMadeInTheirFolder: from the machine's temporary folder, a file could not be renamed into a folder on
// another mount. Here there is no such folder at all.
func TestFilesAreMadeInTheirFolder(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("TMPDIR", filepath.Join(folder, "none"))
	bucket, err := Open(t.Context(), "file://"+folder, outbound.Proxy{})
	require.NoError(t, err)
	require.NoError(t, Write(t.Context(), bucket, "a", []byte("text")))
	require.NoError(t, bucket.Close())

	bare, err := blob.OpenBucket(t.Context(), "file://"+folder)
	require.NoError(t, err)
	require.ErrorIs(t, Write(t.Context(), bare, "b", []byte("text")), os.ErrNotExist, "the control")
	require.NoError(t, bare.Close())
}

func TestAStoreWithoutAmazonsChecksums(t *testing.T) {
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID":         "id",
		"AWS_SECRET_ACCESS_KEY":     "secret",
		"AWS_EC2_METADATA_DISABLED": "true",
	} {
		t.Setenv(name, value)
	}

	s3 := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("X-Amz-Checksum-Crc32")+r.Header.Get("X-Amz-Trailer") != "" {
			w.WriteHeader(http.StatusBadRequest)
		}
	}))
	defer s3.Close()

	for more, works := range map[string]bool{"": true, "&request_checksum_calculation=when_supported": false} {
		bucket, err := Open(t.Context(), "s3://files?region=here&use_path_style=true&endpoint="+s3.URL+more,
			outbound.Proxy{})
		require.NoError(t, err)
		err = Probe(t.Context(), bucket)
		require.Equal(t, works, err == nil, "%s: %v", more, err)
		require.NoError(t, bucket.Close())
	}
}

func TestAnUploadCarriesItsMD5(t *testing.T) {
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID":         "id",
		"AWS_SECRET_ACCESS_KEY":     "secret",
		"AWS_EC2_METADATA_DISABLED": "true",
	} {
		t.Setenv(name, value)
	}

	sums := make(chan string, 1)
	s3 := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		sums <- r.Header.Get("Content-MD5")
	}))
	defer s3.Close()

	bucket, err := Open(t.Context(), "s3://files?region=here&endpoint="+s3.URL, outbound.Proxy{})
	require.NoError(t, err)
	defer bucket.Close()
	require.NoError(t, Write(t.Context(), bucket, "key", []byte("abc")))
	require.Equal(t, "kAFQmDzST7DWlj99KOF/cg==", <-sums)
}
