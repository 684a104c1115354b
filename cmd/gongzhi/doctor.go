package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"gongzhi/internal/embedded"
	"gongzhi/internal/installation/config"
	"gongzhi/internal/installation/datadir"
	"gongzhi/internal/maintenance/doctor"
)

// configureForFolder points the settings of d at the database, key, attachments and embedded engine of its data folder.
func configureForFolder(d *doctor.Diagnosis) error {
	dir, err := filepath.Abs(d.Folder)
	if err != nil {
		return err
	}
	// The file is there while the engine runs, and after it was killed.
	pem, err := os.ReadFile(filepath.Join(dir, embedded.CredentialFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		d.Unread = errors.Join(d.Unread, fmt.Errorf("流程引擎的凭据读不了：%w", err))
	}
	cfg := &d.Config
	d.Folder = dir
	d.StoredEngine = func(ctx context.Context) (string, error) { return embedded.StoredIdentity(ctx, dir) }
	cfg.DatabaseURL, cfg.BallotKeyFile = "sqlite:"+filepath.Join(dir, datadir.RecordFile), filepath.Join(dir, datadir.KeyFile)
	cfg.BlobURL = datadir.FilesURL(dir)
	address, credential, _ := strings.Cut(string(pem), "\n")
	cfg.TemporalAddress, cfg.TemporalNamespace, cfg.TemporalAccess = address, embedded.DefaultNamespace, config.SharedCredential(credential)
	return nil
}
