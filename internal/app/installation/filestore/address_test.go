package filestore

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/outbound"
)

func TestAStoreAtAnAddressByNumber(t *testing.T) {
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID":         "id",
		"AWS_SECRET_ACCESS_KEY":     "secret",
		"AWS_EC2_METADATA_DISABLED": "true",
	} {
		t.Setenv(name, value)
	}

	for endpoint, want := range map[string]bool{
		"http://10.0.0.5:9000":                 true,
		"https://[fd00::5]":                    true,
		"http://LocalHost:8333":                true,
		"http://minio:9000":                    true,
		"https://oss-cn-hangzhou.aliyuncs.com": false,
	} {
		require.Equal(t, want, needsPathStyle(endpoint), endpoint)
	}

	s3 := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, "/files/") {
			w.WriteHeader(http.StatusBadRequest)
		}
	}))
	defer s3.Close()

	bucket, err := Open(t.Context(), "s3://files?region=here&endpoint="+s3.URL, outbound.Proxy{})
	require.NoError(t, err)
	require.NoError(t, Probe(t.Context(), bucket))
	require.NoError(t, bucket.Close())
}
