package ops

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"time"

	"gongzhi/procedure"
)

// Only a server has the folders and the settings of backups, but a worker runs the sweep. So the server keeps what it sees in
// this setting of the database, and the detector reads it there.
const storageSetting = "storage.troubles"

// StorageTroubles has a Chinese text for each problem of the backups and disks, by its cause.
type StorageTroubles map[string]string

// Settings stores named values.
type Settings interface {
	Setting(ctx context.Context, name string) (value string, found bool, err error)
	SaveSetting(ctx context.Context, name, value string) error
}

// StorageDetector finds failed or old backups and nearly full disks (备份和磁盘).
type StorageDetector struct {
	Settings Settings
}

// Kind returns Storage.
func (StorageDetector) Kind() Kind { return Storage }

// Report replaces the troubles that Detect finds. It writes only if they have changed.
func (d StorageDetector) Report(ctx context.Context, troubles StorageTroubles) error {
	known, err := d.read(ctx)
	if err != nil || maps.Equal(known, troubles) {
		return err
	}
	text, err := json.Marshal(troubles)
	if err != nil {
		return err
	}
	return d.Settings.SaveSetting(ctx, storageSetting, string(text))
}

// Detect returns a finding for each trouble that a server has last reported.
func (d StorageDetector) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	troubles, err := d.read(ctx)
	if err != nil {
		return nil, err
	}
	return procedure.Map(sortedKeys(troubles), func(cause string) Finding {
		return Finding{Cause: cause, Court: technicians, Sentence: plainSentence(troubles[cause], procedure.ToneRed)}
	}), nil
}

func (d StorageDetector) read(ctx context.Context) (StorageTroubles, error) {
	text, found, err := d.Settings.Setting(ctx, storageSetting)
	if !found {
		return nil, err
	}
	var troubles StorageTroubles
	if err := json.Unmarshal([]byte(text), &troubles); err != nil {
		return nil, fmt.Errorf("read the setting %s: %w", storageSetting, err)
	}
	return troubles, nil
}
