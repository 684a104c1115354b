package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/doctor"
	"gongzhi/internal/embedded"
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
	d.Folder = dir
	d.StoredEngine = func(ctx context.Context) (string, error) { return embedded.StoredIdentity(ctx, dir) }
	useFolder(&d.Config, dir)
	address, credential, _ := strings.Cut(string(pem), "\n")
	d.Config.TemporalAddress, d.Config.TemporalAccess = address, config.SharedCredential(credential)
	return nil
}
