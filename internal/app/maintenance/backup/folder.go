package backup

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/platform/durable"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// Folder is the data folder of one machine, for backup and restore. Config.TemporalNamespace is that of
// its embedded engine.
type Folder struct {
	Dir    string
	Config config.Config
	// HasKeys says that Config is that of the running program, so that a missing key is an error.
	HasKeys bool
	// AskPhrase, if set, asks for the phrase of a backup that nothing on this machine opens. It returns "" for none.
	AskPhrase func() string
}

// Backup writes the folder into one file, whether or not its program runs, and checks the result. If the check passes,
// it stores the time of the backup in the database. recordOnly leaves out the engine's database.
func (f Folder) Backup(ctx context.Context, out io.Writer, to string, recordOnly bool) error {
	if _, err := os.Stat(filepath.Join(f.Dir, datadir.RecordFile)); err != nil {
		return fmt.Errorf("%s 里读不到 %s：%w", f.Dir, datadir.RecordFile, err)
	}
	c := &backupCheck{out: out, cfg: f.Config, rebuild: "gongzhi recover", keysOptional: !f.HasKeys}
	if err := f.writeAndCheck(ctx, c, to, recordOnly); err != nil {
		return err
	}
	db, err := backupfile.OpenSQLite(filepath.Join(f.Dir, datadir.RecordFile))
	noteBackup(ctx, out, backupfile.GoodSetting, c.damaged, db, err)
	return nil
}

// writeAndCheck does the work of Backup: it writes the backup file to, and checks it, but does not store the time.
func (f Folder) writeAndCheck(ctx context.Context, c *backupCheck, to string, recordOnly bool) error {
	passphrase, err := f.passphrase(ctx)
	if err != nil {
		return err
	}
	if err := datadir.CheckBackupDir(datadir.FilesURL(f.Dir), filepath.Dir(to)); err != nil {
		return wrapBackupNotWritten(ctx, err)
	}

	databases := f.databases(recordOnly)
	for _, engine := range databases[1:] {
		if err := checkOpensAsSQLite(ctx, engine); err != nil {
			return fmt.Errorf(
				"%s 读不出来：%w。只备份记录，请加 --record-only；在办的办件可以用 gongzhi recover 从记录重建",
				engine, err,
			)
		}
	}

	if err := f.checkSpace(filepath.Dir(to), recordOnly); err != nil {
		return err
	}
	stage, err := backupfile.NewScratch(f.Dir) // not beside the backup: the copies are not encrypted
	if err != nil {
		return err
	}
	defer stage.Remove()

	cost := backupfile.PassphraseCost
	if f.Config.Backup.Passphrase == "" {
		cost = backupfile.PhraseCost
	}
	m, err := backupfile.Write(ctx, to, passphrase, cost, func(w *backupfile.Writer) error {
		w.Manifest.Version = config.Version()
		w.Manifest.Shape = backupfile.OneMachine
		w.Manifest.RecordOnly = recordOnly
		return addFilesAndDatabases(w, func() error { return f.addFiles(ctx, w) }, func() error {
			return f.addDatabases(ctx, w, stage.Dir, databases)
		})
	})
	if err != nil {
		return wrapBackupNotWritten(ctx, err)
	}

	c.cfg.Backup.Passphrase = passphrase
	c.printManifest(m)
	c.checkFolder(ctx, stage.Dir, m, func(s *stores.Store, record backupfile.Tables) {
		c.checkHashChains(ctx, s)
		c.checkAttachments(ctx, record, m, datadir.FilesURL(f.Dir))
	})
	return c.backupVerdict(ctx, to, m)
}

func checkOpensAsSQLite(ctx context.Context, file string) error {
	if _, err := os.Stat(file); err != nil {
		return errors.Unwrap(err)
	}
	db, err := backupfile.OpenSQLite(file)
	if err != nil {
		return err
	}
	_, err = db.ExecContext(ctx, "SELECT count(*) FROM sqlite_master")
	return errors.Join(err, db.Close())
}

// addDatabases adds snapshots of the databases and the key file to w, and fills in the manifest. Copies stay in
// the folder stage.
func (f Folder) addDatabases(ctx context.Context, w *backupfile.Writer, stage string, databases []string) error {
	if err := backupfile.Snapshot(ctx, stage, databases...); err != nil {
		return err
	}

	record, err := backupfile.OpenSQLite(filepath.Join(stage, datadir.RecordFile))
	if err != nil {
		return err
	}
	if err := errors.Join(w.Manifest.FillFromDatabase(ctx, record), record.Close()); err != nil {
		return fmt.Errorf("%s 读不出来：%w", datadir.RecordFile, err)
	}

	key, err := os.ReadFile(filepath.Join(f.Dir, datadir.KeyFile))
	if err == nil {
		err = os.WriteFile(filepath.Join(stage, datadir.KeyFile), key, 0o600)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	for _, name := range []string{datadir.RecordFile, datadir.EngineFile, datadir.KeyFile} {
		if err := addFile(ctx, w, os.DirFS(stage), name); err != nil {
			return err
		}
	}

	return nil
}

// addFiles adds the stored files that the backup does not have yet. Their folder may be a link to another disk.
func (f Folder) addFiles(ctx context.Context, w *backupfile.Writer) error {
	folder := os.DirFS(f.Dir)
	return fs.WalkDir(folder, datadir.FilesFolder, func(name string, d fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil
		case d != nil && datadir.IsIgnorableEntry(d):
			return fs.SkipDir
		case err != nil || d.IsDir() || w.Has(name) || isTransient(d.Name()):
			return err
		}
		return addFile(ctx, w, folder, name)
	})
}

// addFile copies the file name from folder into the backup w. It returns nil if the file does not exist.
func addFile(ctx context.Context, w *backupfile.Writer, folder fs.FS, name string) error {
	file, err := folder.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return errors.Join(w.Copy(ctx, name, file), file.Close())
}

// Restore unpacks the backup file from into f.Dir, which must be absent or empty. It migrates the database, records the
// restore (which skips case numbers), and checks the result. A folder that fails the check stays, because its event
// logs may still be of use.
func (f Folder) Restore(ctx context.Context, out io.Writer, from string) error {
	_, err := os.Lstat(f.Dir)
	exists := err == nil
	if exists {
		if entries, err := os.ReadDir(f.Dir); err != nil {
			return fmt.Errorf("%s 已存在，但不是可读取的目录：%w", f.Dir, errors.Unwrap(err))
		} else if entries = slices.DeleteFunc(entries, datadir.IsIgnorableEntry); len(entries) > 0 {
			return fmt.Errorf("%s 已存在且含有 %s。恢复不会覆盖现有内容，请先移走其中的文件或更换目录",
				f.Dir, entries[0].Name())
		}
	}

	a, passphrase, err := f.open(ctx, from)
	if err != nil {
		return fmt.Errorf("没有恢复：%w", err)
	}
	defer a.Close()

	switch {
	case a.Has(recordDump):
		return fmt.Errorf(
			"没有恢复：%s 是集群的备份，不能恢复成单机的数据目录。请用 gongzhi-server restore 恢复到 PostgreSQL", from,
		)
	case !a.Has(datadir.RecordFile):
		return fmt.Errorf("没有恢复：%s 里没有 %s，不是本系统的备份", from, datadir.RecordFile)
	}

	if err := f.unpack(ctx, a, exists); err != nil {
		return fmt.Errorf("没有恢复：%w", err)
	}
	c := &backupCheck{out: out, cfg: f.Config, rebuild: "gongzhi recover --data " + f.Dir}
	c.printManifest(a.Manifest)

	c.checkFolder(ctx, f.Dir, a.Manifest, func(s *stores.Store, _ backupfile.Tables) {
		c.recordRestore(ctx, s, a.Manifest)
		if err := f.keepPhrase(ctx, s, passphrase); err != nil {
			c.addError("恢复口令没能保存：%w", err)
		}
		c.checkRestored(ctx, s, datadir.FilesURL(f.Dir))
	})

	if err := c.restoreVerdict(ctx, "解开在 "+f.Dir+" 的数据", "先清空这个目录，或者换一个"); err != nil {
		return err
	}
	c.printf("已恢复到 %s，%s。要用它代替原来的目录，而原目录中有 checkpoints/ 的，启动前先复制进来", f.Dir, c.passed())
	return nil
}

// unpack extracts a backup's databases, any WAL files of earlier releases, key and attachments into a scratch folder,
// and renames that to f.Dir. exists says that f.Dir is already there: it may then be a mount point, so the entries are
// moved into it one by one.
func (f Folder) unpack(ctx context.Context, a *backupfile.Archive, exists bool) error {
	parent := filepath.Dir(f.Dir)
	if exists {
		parent = f.Dir
	}
	scratch, err := backupfile.NewScratch(parent)
	if err != nil {
		return err
	}
	defer scratch.Remove()

	err = a.Each(ctx, func(name string, content io.Reader) error {
		if !strings.HasPrefix(name, datadir.FilesFolder+"/") &&
			!slices.Contains([]string{
				datadir.RecordFile, datadir.EngineFile, datadir.KeyFile,
			}, strings.TrimSuffix(name, "-wal")) {
			return nil
		}
		name = filepath.Join(scratch.Dir, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			return err
		}
		file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return err
		}
		_, err = io.Copy(file, content)
		return errors.Join(err, file.Sync(), file.Close())
	})
	if err := errors.Join(err, os.MkdirAll(filepath.Join(scratch.Dir, datadir.FilesFolder), 0o700)); err != nil {
		return err
	}

	if !exists {
		return durable.Rename(scratch.Dir, f.Dir)
	}

	// the record is last
	for _, name := range []string{
		datadir.FilesFolder,
		datadir.KeyFile,
		datadir.EngineFile + "-wal",
		datadir.EngineFile,
		datadir.RecordFile + "-wal",
		datadir.RecordFile,
	} {
		err := durable.Rename(filepath.Join(scratch.Dir, name), filepath.Join(f.Dir, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}

	return nil
}

// checkFolder checks the databases and keys in dir, migrates the program's database, and calls contents
// with it for more checks.
func (c *backupCheck) checkFolder(
	ctx context.Context, dir string, m *backupfile.Manifest, contents func(*stores.Store, backupfile.Tables),
) {
	c.cfg.BallotKeyFile = filepath.Join(dir, datadir.KeyFile)
	record, err := openIntact(ctx, filepath.Join(dir, datadir.RecordFile))
	if err != nil {
		c.addError("%s 已经损坏：%w。请改用另一份备份", datadir.RecordFile, err)
		return
	}
	defer record.Close()

	c.printf("%s：通过 SQLite 的完整性检查", datadir.RecordFile)
	c.checkCounts(ctx, record, m)
	address := "sqlite:" + filepath.Join(dir, datadir.RecordFile)
	if err := c.migrateAndCheckStore(ctx, address, func(s *stores.Store) { contents(s, record) }); err != nil {
		c.addError("%s 打不开：%w", datadir.RecordFile, err)
	}

	if m != nil && m.RecordOnly {
		c.reportRecordOnly(ctx, record)
		return
	}

	engine, err := openIntact(ctx, filepath.Join(dir, datadir.EngineFile))
	if err != nil {
		c.addError("%s 不能用：%w。请改用另一份备份；或者把它移走，%s", datadir.EngineFile, err, c.rebuildAdvice())
		return
	}
	defer engine.Close()

	c.printf("%s：通过 SQLite 的完整性检查", datadir.EngineFile)
	c.checkEngine(ctx, record, engine)
}

// migrateAndCheckStore migrates and opens the database at address, calls verify with it, and checks the keys
// and poll ledgers.
func (c *backupCheck) migrateAndCheckStore(ctx context.Context, address string, verify func(*stores.Store)) error {
	if err := store.Migrate(ctx, address); err != nil {
		return err
	}
	s, err := stores.Open(ctx, store.Options{URL: address, Catalog: catalog.All()})
	if err != nil {
		return err
	}
	unlocked, err := keyring.Unlock(ctx, s, c.cfg.Keys()) // the chains need no key, and checkKeys reports a wrong one
	verify(s)
	c.checkKeys(ctx, s)
	c.checkLedgers(ctx, s, unlocked && err == nil && c.keyErrors == 0)
	return s.Close()
}

// openIntact opens an SQLite file, and refuses one that fails the integrity check.
func openIntact(ctx context.Context, file string) (*sql.DB, error) {
	if _, err := os.Stat(file); err != nil {
		return nil, errors.New("备份里没有这个文件")
	}
	db, err := backupfile.OpenSQLite(file)
	if err != nil {
		return nil, err
	}
	if err := backupfile.CheckIntact(ctx, db); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}

// addFilesAndDatabases calls files, sets the manifest's time, calls databases, and calls files again. So the backup
// has every attachment that the snapshots name: a file exists before a row names it and keeps its content, but may
// be erased soon afterwards.
func addFilesAndDatabases(w *backupfile.Writer, files, databases func() error) error {
	if err := files(); err != nil {
		return err
	}
	w.Manifest.Time = time.Now().Truncate(time.Second)
	if err := databases(); err != nil {
		return err
	}
	return files()
}

// isTransient reports whether key names a temporary file of the file store: a test file of a probe, or an
// unfinished upload.
func isTransient(key string) bool {
	return strings.HasPrefix(key, "trial-") || strings.HasSuffix(key, ".tmp")
}
