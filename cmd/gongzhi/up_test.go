package main

import (
	"log/slog"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/embedded"
	"gongzhi/internal/platform/outbound"
)

// The attachments' address is a URL, in which these folder names would mean something else unless they are escaped.
func TestAttachmentsStayInTheDataFolder(t *testing.T) {
	for _, name := range []string{"数据#1", "100%", "a%20b"} {
		u := &up{data: filepath.Join(t.TempDir(), name)}
		cfg, _, err := u.prepareConfig(t.Context(), &embedded.Server{}, slog.New(slog.DiscardHandler))
		require.NoError(t, err, name)
		bucket, err := filestore.Open(t.Context(), cfg.BlobURL, outbound.Proxy{})
		require.NoError(t, err, name)
		require.NoError(t, filestore.Write(t.Context(), bucket, "paper", []byte("text")), name)
		require.NoError(t, bucket.Close())
		require.FileExists(t, filepath.Join(u.data, datadir.FilesFolder, "paper"))
	}
}
