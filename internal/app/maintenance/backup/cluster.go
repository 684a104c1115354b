// Package backup writes, restores and checks the backups of a data folder or a cluster.
package backup

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"gocloud.dev/blob"
	"gocloud.dev/gcerrors"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/app/maintenance/doctor"
	"gongzhi/internal/store/dump"
	"gongzhi/internal/store/stores"
)

// The dumps in the backup of a cluster.
const (
	recordDump = "gongzhi.dump"
	engineDump = "temporal.dump"
)

// clusterDatabase is a database of a cluster, and its file in a backup.
type clusterDatabase struct {
	file, setting, address string
	table                  string // one by which the database is recognised
}

// databasesOf returns a cluster's databases in the order of their snapshots: the visibility store may be ahead of the
// engine, never behind.
func databasesOf(c config.Config) []clusterDatabase {
	return []clusterDatabase{
		{file: engineDump, setting: "GONGZHI_TEMPORAL_DATABASE_URL", address: c.TemporalDatabaseURL, table: "shards"},
		{
			file:    "visibility.dump",
			setting: "GONGZHI_TEMPORAL_VISIBILITY_URL",
			address: c.TemporalVisibilityURL,
			table:   "executions_visibility",
		},
		{file: recordDump, setting: "GONGZHI_DATABASE_URL", address: c.DatabaseURL, table: "cases"},
	}
}

// checkConnection connects to the database and, if filled is set, checks that d.table exists. Its error
// names the setting.
func (d clusterDatabase) checkConnection(ctx context.Context, cfg config.Config, filled bool) error {
	db, err := sql.Open("pgx", d.address)
	if err == nil {
		defer db.Close()
		err = db.PingContext(ctx)
	}
	if err == nil && filled {
		_, err = db.ExecContext(ctx, "SELECT 1 FROM "+d.table+" LIMIT 0")
	}
	return doctor.ExplainAddress(cfg, err, d.setting, d.address)
}

// WriteCluster writes the databases and attachments of a running cluster into the backup file to, and checks the dumped
// snapshots. recordOnly leaves out the engine's databases. It stores the time of a success or a failure in the
// database, because nobody may read what a scheduled command prints. An interruption and the refusal to overwrite a
// file are not failures.
func WriteCluster(ctx context.Context, out io.Writer, cfg config.Config, to string, recordOnly bool) error {
	existing, err := os.Stat(to)
	isRepeated := err == nil && !existing.IsDir()
	c := &backupCheck{out: out, cfg: cfg, rebuild: "gongzhi-server recover", keysOptional: true}
	failure := writeAndCheckCluster(ctx, c, to, recordOnly)
	hasDatabase := strings.HasPrefix(cfg.DatabaseURL, "postgres")
	if isRepeated || !hasDatabase || ctx.Err() != nil {
		return failure
	}
	setting := backupfile.GoodSetting
	if failure != nil {
		setting = backupfile.FailedSetting
	}
	db, err := sql.Open("pgx", cfg.DatabaseURL)
	noteBackup(ctx, out, setting, c.damaged, db, err)
	return failure
}

func writeAndCheckCluster(ctx context.Context, c *backupCheck, to string, recordOnly bool) error {
	cfg := c.cfg
	if recordOnly {
		cfg.TemporalDatabaseURL, cfg.TemporalVisibilityURL = "", ""
	} else if cfg.TemporalDatabaseURL == "" {
		return errors.New("未设置 GONGZHI_TEMPORAL_DATABASE_URL。如 Temporal 已另行备份，请加 --record-only")
	}

	if err := cfg.Backup.CheckPassphrase(); err != nil {
		return err
	}
	bucket, err := openClusterFiles(ctx, cfg)
	if err != nil {
		return err
	}
	defer bucket.Close()

	if err := datadir.CheckBackupDir(cfg.BlobURL, filepath.Dir(to)); err != nil {
		return wrapBackupNotWritten(ctx, err)
	}
	var moment dump.Moment
	defer moment.Close()

	fill := func(w *backupfile.Writer) error {
		w.Manifest.Version = config.Version()
		w.Manifest.Shape = backupfile.Cluster
		w.Manifest.RecordOnly = recordOnly
		return addFilesAndDatabases(w, func() error { return addBucket(ctx, w, bucket) }, func() error {
			return addDumps(ctx, w, cfg, &moment)
		})
	}
	m, err := backupfile.Write(ctx, to, cfg.Backup.Passphrase, backupfile.PassphraseCost, fill)
	if err != nil {
		return wrapBackupNotWritten(ctx, err)
	}

	c.printManifest(m)
	err = moment.Query(ctx, cfg.DatabaseURL, func(record *sql.Tx) error {
		c.checkAttachments(ctx, record, m, cfg.BlobURL)
		c.checkKeys(ctx, manifestFingerprints(m.Keys))
		if recordOnly {
			c.reportRecordOnly(ctx, record)
			return nil
		}
		return moment.Query(ctx, cfg.TemporalDatabaseURL, func(engine *sql.Tx) error {
			c.checkEngine(ctx, record, engine)
			return nil
		})
	})
	if err != nil {
		c.addError("数据库读不出来：%w", err)
	}

	c.printf("没有核对记录链，也没有试着装入数据库：这两项在恢复演练时做")
	if !recordOnly && cfg.TemporalVisibilityURL == "" {
		c.printf("没有设置 GONGZHI_TEMPORAL_VISIBILITY_URL：引擎的 visibility 在别处的，不在这份备份里")
	}
	return c.backupVerdict(ctx, to, m)
}

// manifestFingerprints is a keyring.SettingReader over the key fingerprints in a manifest.
type manifestFingerprints map[string]string

func (k manifestFingerprints) Setting(_ context.Context, name string) (string, bool, error) {
	value, there := k[name]
	return value, there, nil
}

func wrapBackupNotWritten(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return errors.New("备份被中断，没有留下文件")
	}
	return fmt.Errorf("没有备份：%w", err)
}

// backupVerdict returns the collected errors of a new backup, or prints that it succeeded. A file that fails the check
// is complete and stays: it may be the best available.
func (c *backupCheck) backupVerdict(ctx context.Context, to string, m *backupfile.Manifest) error {
	if err := c.verdict(ctx, "已写出 "+to+"，但是没有通过核验，不算可用的备份"); err != nil {
		return err
	}
	keys, encrypted := "密钥不在里面", "没有加密，请保管好"
	if _, has := m.Members[datadir.KeyFile]; has {
		keys = "数据目录里的密钥也在里面"
	}
	if c.cfg.Backup.Passphrase != "" {
		encrypted = "已经加密，没有口令不能恢复"
	}
	c.printf("已备份到 %s。里面有个人信息，%s；%s", to, keys, encrypted)
	return nil
}

// openClusterFiles opens the bucket of the attachments. It refuses settings without a PostgreSQL
// database or a blob URL.
func openClusterFiles(ctx context.Context, c config.Config) (*blob.Bucket, error) {
	if !strings.HasPrefix(c.DatabaseURL, "postgres") || c.BlobURL == "" {
		return nil, errors.New("须设置 GONGZHI_DATABASE_URL（postgres://…）和 GONGZHI_BLOB_URL")
	}
	bucket, err := filestore.Open(ctx, c.BlobURL, c.Proxy)
	return bucket, doctor.ExplainAddress(c, err, "GONGZHI_BLOB_URL", c.BlobURL)
}

// addDumps takes consistent snapshots of the databases, fills in the manifest and adds a dump of each. The snapshots
// stay open in moment.
func addDumps(ctx context.Context, w *backupfile.Writer, cfg config.Config, moment *dump.Moment) error {
	var addresses, files []string
	for _, d := range databasesOf(cfg) {
		if d.address == "" {
			continue
		}
		if err := d.checkConnection(ctx, cfg, true); err != nil {
			return err
		}
		addresses, files = append(addresses, d.address), append(files, d.file)
	}

	if err := moment.Take(ctx, cfg.TemporalDatabaseURL, addresses); err != nil {
		return err
	}

	err := moment.Query(ctx, cfg.DatabaseURL, func(record *sql.Tx) error {
		return w.Manifest.FillFromDatabase(ctx, record)
	})
	if err != nil {
		return fmt.Errorf("GONGZHI_DATABASE_URL 的记录读不出来：%w", err)
	}

	for i, file := range files {
		if err := w.Add(file, func(to io.Writer) error { return moment.Write(ctx, addresses[i], to) }); err != nil {
			return err
		}
	}

	return nil
}

// addBucket copies to w the bucket's files that w does not have yet. It skips temporary files and those that are
// erased meanwhile.
func addBucket(ctx context.Context, w *backupfile.Writer, bucket *blob.Bucket) error {
	for list := bucket.List(nil); ; {
		o, err := list.Next(ctx)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("附件读不出来：%w", err)
		}

		name := datadir.FilesFolder + "/" + o.Key
		if w.Has(name) || isTransient(o.Key) || strings.HasSuffix(name, "/") ||
			strings.Contains(name, backupfile.ScratchPrefix) {
			continue
		}

		r, err := bucket.NewReader(ctx, o.Key, nil)
		if gcerrors.Code(err) == gcerrors.NotFound { // erased meanwhile
			continue
		}
		if err != nil {
			return err
		}
		if err := errors.Join(w.Copy(ctx, name, r), r.Close()); err != nil {
			return err
		}
	}
}

// RestoreCluster loads the backup file from into the configured empty databases and bucket, migrates, calls
// recordRestore, and checks all.
func RestoreCluster(ctx context.Context, out io.Writer, cfg config.Config, from string) error {
	bucket, err := openClusterFiles(ctx, cfg)
	if err != nil {
		return err
	}
	defer bucket.Close()

	a, err := backupfile.Open(ctx, from, cfg.Backup.Passphrase)
	if err != nil {
		return fmt.Errorf("没有恢复：%w", err)
	}
	defer a.Close()

	into, err := findRestoreTargets(ctx, out, cfg, a)
	if err != nil {
		return err
	}

	err = a.Each(ctx, func(name string, r io.Reader) error {
		if key, isFile := strings.CutPrefix(name, datadir.FilesFolder+"/"); isFile {
			if there, err := bucket.Exists(ctx, key); err != nil || there {
				return err
			}
			content, err := io.ReadAll(r)
			if err != nil {
				return err
			}
			return filestore.Write(ctx, bucket, key, content)
		}
		if into[name] == "" {
			return nil
		}
		return dump.Restore(ctx, into[name], r)
	})

	c := &backupCheck{out: out, cfg: cfg, rebuild: "gongzhi-server recover"}
	if err == nil {
		c.printManifest(a.Manifest)
		err = c.prepareAndCheckCluster(ctx, a.Manifest, into[engineDump])
	}

	if err != nil {
		return fmt.Errorf("没有恢复完，请排除原因，换空库重来：%w", err)
	}
	if err := c.restoreVerdict(ctx, "装入的数据", "先删掉装入的这几个库，再新建空库"); err != nil {
		return err
	}

	c.printf("已恢复，%s", c.passed())
	return nil
}

// findRestoreTargets maps each dump of a cluster's backup to the URL of its configured database, which must be
// reachable and empty.
func findRestoreTargets(
	ctx context.Context, out io.Writer, cfg config.Config, a *backupfile.Archive,
) (map[string]string, error) {
	switch {
	case a.Has(datadir.RecordFile):
		return nil, errors.New("该文件为单机备份，请用 gongzhi restore 恢复。如需改用集群，请在恢复后执行 gongzhi move")
	case !a.Has(recordDump):
		return nil, fmt.Errorf("里面没有 %s，不是本系统的备份", recordDump)
	}

	into := map[string]string{}
	for _, d := range databasesOf(cfg) {
		switch {
		case !a.Has(d.file):
			if a.Has(engineDump) { // for a backup of the record alone, the check says what is left to do
				fmt.Fprintln(out, "引擎的 visibility 库当时没有单独备份，不用恢复")
			}
		case d.address == "":
			return nil, fmt.Errorf("备份中含有 %s，请通过 %s 指定恢复位置", d.file, d.setting)
		default:
			if err := d.checkConnection(ctx, cfg, false); err != nil {
				return nil, err
			}
			if err := dump.CheckEmpty(ctx, d.address); err != nil {
				return nil, err
			}
			into[d.file] = d.address
		}
	}

	return into, nil
}

// prepareAndCheckCluster migrates the restored database, records the restore in it, and checks it. engineAt is the URL
// of the engine's restored database, which is checked too, or "".
func (c *backupCheck) prepareAndCheckCluster(ctx context.Context, m *backupfile.Manifest, engineAt string) error {
	record, err := sql.Open("pgx", c.cfg.DatabaseURL)
	if err != nil {
		return err
	}
	defer record.Close()

	c.checkCounts(ctx, record, m)
	err = c.migrateAndCheckStore(ctx, c.cfg.DatabaseURL, func(s *stores.Store) {
		c.recordRestore(ctx, s, m)
		c.checkRestored(ctx, s, c.cfg.BlobURL)
	})
	if err != nil {
		return err
	}
	if engineAt == "" {
		c.reportRecordOnly(ctx, record)
		return nil
	}

	engine, err := sql.Open("pgx", engineAt)
	if err != nil {
		return err
	}
	c.checkEngine(ctx, record, engine)
	return engine.Close()
}
