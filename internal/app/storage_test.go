package app

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/outbound"
	"gongzhi/internal/platform/seal"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/opsapi"
	"gongzhi/server/rest"
)

func TestAgeOfTheLastGoodBackup(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 9, 7, 1, 0, 0, 0, time.UTC)
	ago := func(hours time.Duration) string { return now.Add(-hours * time.Hour).Format(time.RFC3339Nano) }
	damaged := map[string]string{"files/abc": "XW-ZR-2026-014"}
	for name, c := range map[string]struct {
		kept keptSettings
		want opsapi.BackupFigures
	}{
		"new":   {keptSettings{backupfile.FirstStartSetting: ago(48)}, opsapi.BackupFigures{}},
		"never": {keptSettings{backupfile.FirstStartSetting: ago(49)}, opsapi.BackupFigures{Overdue: true}},
		"old": {
			keptSettings{backupfile.GoodSetting: ago(50)},
			opsapi.BackupFigures{Age: new(int64(180000)), Overdue: true},
		},
		"failed since": {
			keptSettings{backupfile.GoodSetting: ago(2), backupfile.FailedSetting: ago(1)},
			opsapi.BackupFigures{Age: new(int64(7200)), Failed: true},
		},
		"damage": {
			keptSettings{
				backupfile.GoodSetting:   ago(1),
				backupfile.DamageSetting: backupfile.History{Good: now}.DamageAfter(damaged),
			},
			opsapi.BackupFigures{
				Age:    new(int64(3600)),
				Damage: ops.Troubles{"files." + ago(0): backupfile.Damage{IntactAt: now, Cases: damaged}.Describe()},
			},
		},
		"good again": {
			keptSettings{backupfile.GoodSetting: ago(1), backupfile.FailedSetting: ago(2)},
			opsapi.BackupFigures{Age: new(int64(3600))},
		},
	} {
		s := &storage{
			cfg:      config.Config{Backup: config.BackupSettings{Dir: "/backup"}},
			settings: c.kept,
			maxAge:   48 * time.Hour,
			now:      func() time.Time { return now },
		}
		got, err := s.Backup(t.Context())
		require.NoError(t, err)
		require.Equal(t, c.want, got, name)
		for cause, text := range got.Damage {
			require.Equal(t, text, opsapi.StorageIncidents(got, nil)[cause])
		}
	}
}

func TestProbeFindsAVanishedFolder(t *testing.T) {
	t.Parallel()
	dir, now := t.TempDir(), time.Now()
	bucket, err := filestore.Open(t.Context(), "file://"+dir, outbound.Proxy{})
	require.NoError(t, err)
	defer bucket.Close()

	s := &storage{cfg: config.Config{BlobURL: "file://" + dir}, bucket: bucket, now: func() time.Time { return now }}
	_, err = s.Files(t.Context())
	require.NoError(t, err)

	disks, err := s.Disks(t.Context())
	require.NoError(t, err)
	require.Len(t, disks, 1)
	require.Positive(t, disks[0].Free)
	require.NoError(t, os.Remove(dir), "the probe has left nothing")
	now = now.Add(probeValidFor)
	_, err = s.Files(t.Context())
	require.ErrorIs(t, err, os.ErrNotExist)
}

func TestAHungBackupFolderHidesNoOtherDisk(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &storage{
			cfg: config.Config{BlobURL: "file://" + t.TempDir(), Backup: config.BackupSettings{Dir: t.TempDir()}},
		}
		s.calls.DoChan("disk.backup", func() (any, error) {
			<-t.Context().Done()
			return opsapi.Disk{}, nil
		})
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		disks, err := s.Disks(ctx)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.Len(t, disks, 1)
		require.Equal(t, "files", disks[0].Place)
	})
}

// givenDisks is a storage whose disks answer as a test says.
type givenDisks struct {
	*storage
	disks []opsapi.Disk
	err   error
}

func (g *givenDisks) Disks(context.Context) ([]opsapi.Disk, error) { return g.disks, g.err }

func TestADiskThatDoesNotAnswerKeepsItsIncident(t *testing.T) {
	t.Parallel()
	settings := storetest.OpenURL(t, storetest.SQLite(t))
	given := &givenDisks{storage: &storage{settings: settings, now: time.Now}}
	job := storageJob(given, settings, "first")
	began := time.Now()
	detector := ops.ReportedDetector{Of: ops.Storage, Settings: settings, Engine: func() time.Time { return began }}

	findings := func(failure error, disks ...opsapi.Disk) []ops.Finding {
		given.disks = disks
		given.err = failure
		require.ErrorIs(t, job.Run(t.Context()), failure)
		found, err := detector.Detect(t.Context(), began)
		require.NoError(t, err)
		return found
	}
	require.Len(t, findings(nil, opsapi.Disk{Place: "data", Size: 1 << 30}), 1)
	require.Len(t, findings(context.DeadlineExceeded), 1)
	require.Empty(t, findings(context.DeadlineExceeded, opsapi.Disk{Place: "data", Free: 1 << 30, Size: 1 << 30}))
}

func TestARestartLeavesAnOverdueBackupReported(t *testing.T) {
	t.Parallel()
	settings := storetest.OpenURL(t, storetest.SQLite(t))
	daily := config.Config{Backup: config.BackupSettings{Dir: "/backup"}}
	findingsAfterStart := func() []ops.Finding {
		started, err := newStorage(t.Context(), daily, nil, settings, false)
		require.NoError(t, err)
		require.NoError(t, storageJob(&givenDisks{storage: started}, settings, "first").Run(t.Context()))

		detector := ops.ReportedDetector{Of: ops.Storage, Settings: settings, Engine: time.Now}
		found, err := detector.Detect(t.Context(), time.Now())
		require.NoError(t, err)
		return found
	}
	require.Empty(t, findingsAfterStart(), "a new installation has had no time for a backup")

	old := time.Now().Add(-72 * time.Hour).Format(time.RFC3339Nano)
	require.NoError(t, settings.SaveSetting(t.Context(), backupfile.GoodSetting, old))
	require.Len(t, findingsAfterStart(), 1)
	require.Len(t, findingsAfterStart(), 1)
}

func TestAFailingStoreIsNotTakenForTheDatabase(t *testing.T) {
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID":         "id",
		"AWS_SECRET_ACCESS_KEY":     "secret",
		"AWS_EC2_METADATA_DISABLED": "true",
	} {
		t.Setenv(name, value)
	}

	s3 := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
	}))
	defer s3.Close()
	bucket, err := filestore.Open(t.Context(), "s3://files?region=here&use_path_style=true&endpoint="+s3.URL,
		outbound.Proxy{})
	require.NoError(t, err)
	defer bucket.Close()

	var log strings.Builder
	explain := func(err error) string {
		return rest.Explain(context.Background(), slog.New(slog.NewTextHandler(&log, nil)), err).Code
	}
	served := servedBlobs{filestore.Blobs{Bucket: bucket, Secrets: keyring.Secrets{Keys: []seal.Key{{1}}}}}
	require.Equal(t, "files.unavailable", explain(served.Put(t.Context(), "a", []byte("text"))))

	_, err = served.Open(t.Context(), "a")
	require.Equal(t, "files.unavailable", explain(err))

	// a stopped store, which its library would try for seconds
	stopped := &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED}
	require.Equal(t, "files.unavailable", explain(wrapFileStoreError(stopped)))
	require.NotContains(t, log.String(), "database")
	require.Equal(t, "server.unavailable", explain(stopped), "the control")
}

// keptSettings are settings that can only be read.
type keptSettings map[string]string

func (k keptSettings) Setting(_ context.Context, name string) (string, bool, error) {
	value, there := k[name]
	return value, there, nil
}
