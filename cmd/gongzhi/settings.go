package main

import (
	"errors"
	"os"
	"path/filepath"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/maintenance/doctor"
	"gongzhi/internal/embedded"
)

// useFolder replaces the settings of a cluster by the database, key and attachments of the data folder dir. The caller
// sets the address and the credential of the embedded engine.
func useFolder(cfg *config.Config, dir string) {
	cfg.DatabaseURL = "sqlite:" + filepath.Join(dir, datadir.RecordFile)
	cfg.BlobURL = datadir.FilesURL(dir)
	cfg.BallotKeyFile = filepath.Join(dir, datadir.KeyFile)
	cfg.Backup.DataDir = dir
	cfg.TemporalAddress, cfg.TemporalAccess = "", config.TemporalAccess{}
	cfg.TemporalNamespace, cfg.WorkerVersions = embedded.DefaultNamespace, ""
}

// loadSettings returns the settings of the environment, with those that the data folder and the flags replace.
func (u *up) loadSettings() (config.Config, error) {
	dir, err := filepath.Abs(u.data)
	if err != nil {
		return config.Config{}, err
	}
	cfg, err := config.Load(os.Getenv)
	useFolder(&cfg, dir)
	if u.demo {
		cfg.Backup.DataDir = ""
	}
	cfg.Listen = config.NormalizeListen(u.listen)
	if u.metrics != "" {
		cfg.MetricsListen = config.NormalizeListen(u.metrics)
	}
	return cfg, err
}

// checkSettings validates the settings as doctor does. It runs before the data folder is touched, so that a start that
// is refused for them upgrades no database.
func (u *up) checkSettings() error {
	cfg, err := u.loadSettings()
	return errors.Join(err, doctor.CheckSettings(cfg, true, false))
}
