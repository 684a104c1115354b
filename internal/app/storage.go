package app

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"gocloud.dev/blob"
	"gocloud.dev/gcerrors"
	"golang.org/x/sync/singleflight"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/jobs"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/telemetry"
	"gongzhi/server/opsapi"
	"gongzhi/server/rest"
)

// probeValidFor is how long a successful probe of the file store is reused. A bucket with versioning stores
// every probe for good.
const probeValidFor = 30 * time.Second

// storage implements opsapi.Storage, and gives the same figures as metrics.
type storage struct {
	cfg      config.Config
	bucket   *blob.Bucket
	settings keyring.SettingReader
	maxAge   time.Duration // how old the last good backup may be; 0: no limit
	now      func() time.Time

	calls  singleflight.Group
	probed time.Time // probed and probe are accessed only within the call "files"
	probe  opsapi.FilesFigures
}

// newStorage returns the monitor of files, disks and backups. Except in a demo, it stores the time of the
// installation's first start, from which a backup counts as overdue until there is one.
func newStorage(
	ctx context.Context, cfg config.Config, bucket *blob.Bucket, settings keyring.Settings, demo bool,
) (*storage, error) {
	s := &storage{cfg: cfg, bucket: bucket, settings: settings, now: time.Now}
	if demo {
		return s, nil
	}
	var err error
	if s.maxAge, err = cfg.Backup.MaxAge(); err != nil {
		return s, err
	}
	_, err = settings.InitSetting(ctx, backupfile.FirstStartSetting, s.now().Format(time.RFC3339Nano))
	return s, err
}

// callShared returns the result of ask, which concurrent callers with the same name share. If ctx ends first, it
// returns ctx's error and leaves ask running: a call to a network folder that hangs ignores contexts.
func callShared[T any](
	ctx context.Context, calls *singleflight.Group, name string, ask func() (T, error),
) (none T, _ error) {
	select {
	case r := <-calls.DoChan(name, func() (any, error) { return ask() }):
		return r.Val.(T), r.Err
	case <-ctx.Done():
		return none, ctx.Err()
	}
}

// Files writes, reads and deletes a small file in the file store, and returns how long that took. It reuses a success
// for probeValidFor.
func (s *storage) Files(ctx context.Context) (opsapi.FilesFigures, error) {
	return callShared(ctx, &s.calls, "files", func() (opsapi.FilesFigures, error) {
		began := s.now()
		if began.Sub(s.probed) < probeValidFor {
			return s.probe, nil
		}
		if dir := s.filesDir(); dir != "" { // writing would create a folder that has vanished
			if _, err := os.Stat(dir); err != nil {
				return s.probe, err
			}
		}
		if err := filestore.Probe(context.WithoutCancel(ctx), s.bucket); err != nil {
			return s.probe, err
		}
		s.probed, s.probe = began, opsapi.FilesFigures{TookMS: s.now().Sub(began).Milliseconds()}
		return s.probe, nil
	})
}

// filesDir is the folder of the file store; empty for an object store.
func (s *storage) filesDir() string {
	if u, err := url.Parse(s.cfg.BlobURL); err == nil && u.Scheme == "file" && u.Host == "" {
		return u.Path
	}
	return ""
}

// Disks returns the free and total space under the folders of data, attachments and backups. It omits a missing folder,
// which the probe or the backup that needs it reports. With an error it still returns the disks that have answered.
func (s *storage) Disks(ctx context.Context) ([]opsapi.Disk, error) {
	var dataDir string
	if file, isSQLite := strings.CutPrefix(s.cfg.DatabaseURL, "sqlite:"); isSQLite {
		dataDir = filepath.Dir(file)
	}
	folders := []watchedFolder{
		{place: "data", title: "数据目录", dir: dataDir},
		{place: "files", title: "附件目录", dir: s.filesDir()},
		{place: "backup", title: "备份目录", dir: s.cfg.Backup.Folder()},
	}

	disks := make([]opsapi.Disk, len(folders))
	errs := make([]error, len(folders))
	var asking sync.WaitGroup
	for i, f := range folders {
		asking.Go(func() { disks[i], errs[i] = callShared(ctx, &s.calls, "disk."+f.place, f.disk) })
	}

	asking.Wait()
	var answered []opsapi.Disk
	var failed error
	for i, err := range errs {
		if err == nil {
			answered = append(answered, disks[i])
		} else if !errors.Is(err, fs.ErrNotExist) {
			failed = errors.Join(failed, &fs.PathError{Op: "statfs", Path: folders[i].dir, Err: err})
		}
	}

	return answered, failed
}

type watchedFolder struct{ place, title, dir string }

// disk measures the file system that holds the folder.
func (f watchedFolder) disk() (opsapi.Disk, error) {
	var stat syscall.Stat_t
	if err := syscall.Stat(f.dir, &stat); err != nil {
		return opsapi.Disk{}, err
	}
	free, size, err := backupfile.DiskSpace(f.dir)
	return opsapi.Disk{Place: f.place, Title: f.title, Free: free, Size: size, Device: int64(stat.Dev)}, err
}

// Backup returns the age of the last good backup, and whether a backup is overdue or has failed since.
func (s *storage) Backup(ctx context.Context) (opsapi.BackupFigures, error) {
	h, err := backupfile.ReadHistory(ctx, s.settings.Setting)
	now := s.now()
	f := opsapi.BackupFigures{
		Overdue:    h.IsOverdue(now, s.maxAge),
		Failed:     s.cfg.ReportsFailedBackups() && h.HasFailedSince(),
		IsMisdated: h.IsMisdated(s.maxAge),
	}
	if len(h.Damage) > 0 {
		f.Damage = ops.Troubles{}
	}
	for _, d := range h.Damage {
		f.Damage["files."+d.IntactAt.Format(time.RFC3339Nano)] = d.Describe()
	}
	if !h.Good.IsZero() {
		f.Age = new(int64(secondsSince(now, h.Good)))
	}
	return f, err
}

// metricSources returns the metrics of the file store, the disks and the backups. A failed probe shows in
// gongzhi_source_up.
func (s *storage) metricSources() []telemetry.Source {
	return []telemetry.Source{
		{
			Name: "files",
			Gauges: []telemetry.Gauge{
				{
					Name: "gongzhi_files_probe_seconds",
					Help: "Time to write, read and delete a small file in the file store.",
				},
			},
			Read: func(ctx context.Context, say setGauge) error {
				f, err := s.Files(ctx)
				say("gongzhi_files_probe_seconds", "", float64(f.TookMS)/1000)
				return err
			},
		},
		{
			Name: "disks",
			Gauges: []telemetry.Gauge{
				{
					Name:  "gongzhi_disk_free_bytes",
					Help:  "Free space under a folder of this program: data, files, backup.",
					Label: "place",
				},
				{Name: "gongzhi_disk_size_bytes", Help: "Size of that file system.", Label: "place"},
			},
			Read: func(ctx context.Context, say setGauge) error {
				disks, err := s.Disks(ctx)
				for _, d := range disks {
					say("gongzhi_disk_free_bytes", d.Place, float64(d.Free))
					say("gongzhi_disk_size_bytes", d.Place, float64(d.Size))
				}
				return err
			},
		},
		{
			Name: "backups",
			Gauges: []telemetry.Gauge{
				{
					Name: "gongzhi_backup_age_seconds",
					Help: "Time since a backup last passed its check; absent if never.",
				},
				{
					Name: "gongzhi_backup_overdue",
					Help: "1 if there has been no good backup for GONGZHI_BACKUP_ALERT_HOURS.",
				},
				{
					Name: "gongzhi_backup_failed",
					Help: "1 if the daily backup, or a cluster's backup command, has failed since the last good one.",
				},
			},
			Read: func(ctx context.Context, say setGauge) error {
				f, err := s.Backup(ctx)
				if f.Age != nil {
					say("gongzhi_backup_age_seconds", "", float64(*f.Age))
				}
				say("gongzhi_backup_overdue", "", boolGauge(f.Overdue))
				say("gongzhi_backup_failed", "", boolGauge(f.Failed))
				return err
			},
		},
	}
}

// watchStorage adds the server's storage to the health page and the metrics.
func (a *App) watchStorage(ctx context.Context, c *services, bucket *blob.Bucket) error {
	s, err := newStorage(ctx, c.cfg, bucket, c.store, c.demo != nil)
	if err != nil {
		return err
	}

	c.storage = s
	if c.cfg.Backup.Dir != "" && c.cfg.BallotKeyFile == "" {
		a.log.WarnContext(ctx,
			"only gongzhi up takes a daily backup into GONGZHI_BACKUP_DIR; for a cluster, schedule gongzhi-server backup")
	}
	if m := a.instruments.measures; m != nil {
		for _, source := range s.metricSources() {
			err = errors.Join(err, m.Watch(source, time.Now))
		}
	}

	return err
}

const reportStorageEvery = 10 * time.Second

// serverName tells the servers of a cluster apart, and stays the same after a restart.
func serverName(cfg config.Config) string { return hostName() + "/" + cfg.Listen }

func hostName() string {
	host, _ := os.Hostname() // without it, the address remains
	return host
}

// storageJob returns the job with which a server reports its backups and disks to their detector.
func storageJob(s opsapi.Storage, settings ops.Settings, server string) jobs.Job {
	detector := ops.ReportedDetector{Of: ops.Storage, Settings: settings, Engine: time.Now}
	var lastDisks []opsapi.Disk
	run := func(ctx context.Context) error {
		backup, err := s.Backup(ctx)
		if err != nil {
			return err
		}

		asking, cancel := context.WithTimeout(ctx, reportStorageEvery)
		defer cancel()
		disks, unanswered := s.Disks(asking) // a broken disk must not hide that the backup onto it has failed
		for _, last := range lastDisks {
			hasAnswered := slices.ContainsFunc(disks, func(d opsapi.Disk) bool { return d.Place == last.Place })
			if unanswered != nil && !hasAnswered { // its incident stays open
				disks = append(disks, last)
			}
		}
		lastDisks = disks
		err = detector.Report(ctx, server, opsapi.StorageIncidents(backup, disks))
		return errors.Join(unanswered, err)
	}

	return jobs.Job{Name: "storage", Title: "检查备份和磁盘", Every: reportStorageEvery, AtStart: true, Run: run}
}

// servedBlobs is the file store of a server. It wraps the store's failures in rest.FileStoreError.
type servedBlobs struct{ filestore.Blobs }

func (b servedBlobs) Put(ctx context.Context, key string, content []byte) error {
	return wrapFileStoreError(b.Blobs.Put(ctx, key, content))
}

func (b servedBlobs) Delete(ctx context.Context, key string) error {
	return wrapFileStoreError(b.Blobs.Delete(ctx, key))
}

func (b servedBlobs) Open(ctx context.Context, key string) (io.ReadCloser, error) {
	content, err := b.OpenWhole(ctx, key)
	if gcerrors.Code(err) == gcerrors.NotFound { // the store works, and trying again does not help
		return nil, err
	}
	return content, wrapFileStoreError(err)
}

// wrapFileStoreError wraps err in rest.FileStoreError. It returns nil, a procedure.Error and a cancellation unchanged.
func wrapFileStoreError(err error) error {
	if err == nil || procedure.AsError(err) != nil || errors.Is(err, context.Canceled) {
		return err
	}
	return rest.FileStoreError{Err: err}
}
