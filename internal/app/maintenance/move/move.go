// Package move moves the data of one machine to a cluster.
package move

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/url"
	"path/filepath"
	"strconv"
	"time"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/binding"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/app/maintenance/doctor"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/app/polls"
	"gongzhi/internal/engine"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// moveSetting holds the id of the move that has filled a database. It is committed with the rows.
const moveSetting = "move.id"

// Options are the flags of the command.
type Options struct {
	Dir    string // the data folder; the caller holds its lock
	DryRun bool   // check everything, and change neither side
	Demo   bool   // the folder is a demonstration, and stays one
	AsIs   bool   // move a folder that fails verification
}

// Deps is what a move needs of the program. Package app provides it.
type Deps struct {
	// OpenStore opens and upgrades a database as a start would, with the stores of the features registered.
	OpenStore func(context.Context, config.Config) (*stores.Store, error)
	Repairer  repair.Opener
}

// move is one call of Run.
type move struct {
	Options
	Deps
	cfg    config.Config
	out    io.Writer
	engine *engine.Inspector
	mark   datadir.Mark
}

// Run moves a one-machine data folder to the database, file store and engine of cfg, verifies the result, and marks
// the folder. The audit log names the actor of ctx. The folder's own files are only read: the work is done on a
// copy of its database.
//
// If Run is interrupted before the tables are committed, the target's database stays empty and the next run starts
// over. After the commit, the next run only verifies the data and rebuilds the running cases in the engine.
func Run(ctx context.Context, cfg config.Config, d Deps, out io.Writer, o Options) (err error) {
	if o.Dir, err = filepath.Abs(o.Dir); err != nil {
		return err
	}

	m := &move{Options: o, Deps: d, cfg: cfg, out: out}
	if m.mark, err = datadir.ReadMark(m.Dir); err != nil {
		return err
	}
	if err := m.checkSettings(); err != nil {
		return err
	}

	copied, err := m.isCopiedByThisMove(ctx)
	switch {
	case err != nil:
		return err
	case copied && m.mark.Done:
		m.printf("这个目录已经搬到 %s，没有要做的", m.mark.To)
		return nil
	case !copied && m.mark.ID != "" && (m.mark.Done || m.mark.To != m.target()):
		// two clusters would have the same cases
		return m.mark.Refusal(m.Dir)
	}

	cases, err := cfg.Dial(cfg.TemporalNamespace, slog.New(slog.DiscardHandler), nil)
	if err != nil {
		return fmt.Errorf("无法连接集群的 Temporal（GONGZHI_TEMPORAL_ADDRESS）：%w", err)
	}
	defer cases.Close()

	if err := binding.RequireNamespace(ctx, cases, cfg.TemporalNamespace); err != nil {
		return err
	}
	m.engine = engine.NewInspector(cases, cfg.TemporalNamespace)

	// personal data stays in the folder; the copy that a killed run has left is removed
	work, err := backupfile.NewScratch(m.Dir)
	if err != nil {
		return err
	}
	defer work.Remove()

	if copied {
		m.printf("上一次已经把记录、附件和检查点搬到 %s，还差核验和重建在办的办件", m.mark.To)
	} else if err := m.checkAndCopyToCluster(ctx, work.Dir); err != nil {
		return fmt.Errorf("未执行搬迁：%w", err)
	}

	if m.DryRun {
		return nil
	}

	switch err := m.finish(ctx); {
	case errors.Is(err, repair.ErrUnrecovered):
		return fmt.Errorf("%w\n其余数据均已搬迁，可以启动集群。也可退回单机，办结上述办件后再搬迁。"+datadir.WayBack, err,
			datadir.MarkPath(m.Dir))
	case err != nil:
		return fmt.Errorf("搬迁未完成：%w\n记录已写入集群数据库，排除故障后重新执行即可继续。"+datadir.WayBack,
			err, datadir.MarkPath(m.Dir))
	}

	return nil
}

func (m *move) printf(format string, args ...any) { fmt.Fprintf(m.out, format+"\n", args...) }

// target names the cluster's database without credentials.
func (m *move) target() string {
	u, err := url.Parse(m.cfg.DatabaseURL)
	if err != nil {
		return "PostgreSQL"
	}
	return u.Host + u.Path
}

// isCopiedByThisMove reports whether the cluster's database was filled by the move that the folder's mark names.
func (m *move) isCopiedByThisMove(ctx context.Context) (bool, error) {
	if m.mark.ID == "" {
		return false, nil
	}
	s, err := stores.Open(ctx, store.Options{URL: m.cfg.DatabaseURL})
	if err != nil { // the mark is written after the migration, so this is another database or none
		return false, fmt.Errorf("%w\n集群的数据库：%w",
			m.mark.Refusal(m.Dir), doctor.ExplainAddress(m.cfg, err, "GONGZHI_DATABASE_URL", m.cfg.DatabaseURL))
	}
	id, _, err := s.Setting(ctx, moveSetting)
	return id == m.mark.ID, errors.Join(err, s.Close())
}

// source is a checked copy of the folder's database, and what lies beside it.
type source struct {
	url     string
	store   *stores.Store
	files   []string // the keys of the stored files, sorted
	secrets keyring.Secrets
	ledgers polls.Ledgers
	whole   bool // verification found nothing wrong
}

// checkAndCopyToCluster checks the folder and the cluster, and copies files, checkpoints and tables, in this order, so
// that no row names a missing file. Just before the tables are committed, it writes the mark that stops the old folder
// from starting. A dry run only reports what it would copy. work is a scratch folder for the copy of the database.
func (m *move) checkAndCopyToCluster(ctx context.Context, work string) error {
	if err := m.checkTarget(ctx); err != nil {
		return err
	}
	if err := doctor.CheckWritableFolder(m.cfg.CheckpointDir, true); m.cfg.CheckpointDir != "" && err != nil {
		return fmt.Errorf("GONGZHI_CHECKPOINT_DIR 指定的位置无法存放检查点：%w", err)
	}
	bucket, err := filestore.Open(ctx, m.cfg.BlobURL, m.cfg.Proxy)
	if err == nil {
		defer bucket.Close()
		err = filestore.Probe(ctx, bucket)
	}
	if err != nil {
		return fmt.Errorf("GONGZHI_BLOB_URL 指定的位置无法存放附件：%w",
			doctor.ExplainAddress(m.cfg, err, "GONGZHI_BLOB_URL", m.cfg.BlobURL))
	}
	from, err := m.loadSource(ctx, filepath.Join(work, datadir.RecordFile))
	if from.store != nil {
		defer from.store.Close()
	}
	if err != nil {
		return err
	}
	err = errors.Join(checkNoForeignFiles(ctx, bucket, from.files), m.checkCheckpointDir(from.ledgers))
	if err != nil {
		return err
	}
	if m.DryRun {
		return m.dryRun(ctx, from)
	}
	if err := m.checkRecoverable(ctx, from); err != nil {
		return err
	}

	m.printf("复制 %d 个文件", len(from.files))
	blobs := filestore.Blobs{Bucket: bucket, Secrets: from.secrets}
	if err := copyFolderFiles(ctx, filepath.Join(m.Dir, datadir.FilesFolder), from.files, blobs); err != nil {
		return err
	}
	if m.cfg.CheckpointDir != "" {
		if err := from.ledgers.SaveCheckpoints(m.cfg.CheckpointDir); err != nil {
			return fmt.Errorf("GONGZHI_CHECKPOINT_DIR：%w", err)
		}
	}
	m.mark = datadir.Mark{ID: rand.Text(), To: m.target(), At: time.Now().Truncate(time.Second), AsIs: !from.whole}
	if err := m.recordMove(ctx, from); err != nil {
		return err
	}
	m.printf("复制数据库到 %s，每张表读回来核对行数和摘要", m.mark.To)
	var sums []store.TableSum
	err = store.Copy(ctx, from.url, m.cfg.DatabaseURL, store.CopyHooks{
		Copied: func(t store.TableSum) {
			sums = append(sums, t)
			if t.Rows > 0 {
				m.printf("  %-28s %9d 行  %.16s", t.Name, t.Rows, t.Digest())
			}
		},
		BeforeCommit: func() error { return m.mark.Write(m.Dir) }, // at no moment can both sides be started
	})
	if err == nil {
		m.printf("%d 张表的 %d 行，两边相同", len(sums), countRows(sums))
	}
	return err
}

func countRows(sums []store.TableSum) int64 {
	return slicex.Sum(sums, func(t store.TableSum) int64 { return t.Rows })
}

// loadSource copies the folder's database to a file, upgrades and encrypts the copy as a start would, and verifies it.
// It refuses damaged data without --as-is. The caller closes from.store, also after an error.
func (m *move) loadSource(ctx context.Context, file string) (from source, err error) {
	m.printf("核验数据目录 %s", m.Dir)
	if err := store.CopyFile(ctx, filepath.Join(m.Dir, datadir.RecordFile), file); err != nil {
		return from, fmt.Errorf("gongzhi.db 无法读取，或数据目录所在磁盘的空间不足以存放其副本：%w", err)
	}

	from.url = "sqlite:" + file
	cfg := m.cfg
	cfg.DatabaseURL = from.url
	if from.store, err = m.OpenStore(ctx, cfg); err != nil {
		return from, err
	}
	if err := m.checkDemoFlag(ctx, from.store); err != nil {
		return from, err
	}
	if err := m.checkKeys(ctx, from.store); err != nil {
		return from, err
	}
	if err := m.encryptPlainText(ctx, from.store); err != nil {
		return from, err
	}
	if from.secrets, err = keyring.ReadSecrets(ctx, m.cfg.Keys(), from.store); err != nil {
		return from, err
	}

	from.ledgers, from.whole, err = m.verify(ctx, from.store, datadir.FilesURL(m.Dir),
		filepath.Join(m.Dir, "checkpoints"))
	if err != nil {
		return from, err
	}

	var changed []string
	if from.files, changed, err = listFolderFiles(ctx, m.Dir, from.secrets); err != nil {
		return from, err
	}
	for _, key := range changed {
		m.printf("  文件 files/%s 的内容与摘要不符", key)
	}

	from.whole = from.whole && changed == nil
	if !from.whole && !m.AsIs {
		return from,
			errors.New("核验未通过，问题见上文。请先从备份补齐；如无法补齐，可加 --as-is 按原样搬迁，此操作将记入操作日志（move.damaged）")
	}

	return from, nil
}

// encryptPlainText encrypts what earlier releases stored in plain text, so that it never reaches the
// cluster's disks and logs.
func (m *move) encryptPlainText(ctx context.Context, s *stores.Store) error {
	ring, err := keyring.OpenRing(ctx, m.cfg.Keys(), s)
	if err != nil {
		return err
	}
	if err := s.EncryptWithRing(ctx, ring); err != nil {
		return err
	}
	return s.WipePlainText(ctx)
}

// checkCheckpointDir returns an error if a poll is open and the cluster has no checkpoint folder. The poll would lose
// the checkpoint by which a restored, older database is noticed.
func (m *move) checkCheckpointDir(l polls.Ledgers) error {
	if m.cfg.CheckpointDir == "" && l.Open > 0 {
		return fmt.Errorf(
			"有 %d 次表决正在收票，请设置 GONGZHI_CHECKPOINT_DIR：集群仅在该目录另存检查点（move.checkpoints）", l.Open,
		)
	}
	return nil
}

// recordMove writes the move's id and audit entry into the source's copy, and clears its backup status. It
// binds the copy to an engine that does not exist, so that the cluster's programs refuse to start until the
// running cases are rebuilt.
func (m *move) recordMove(ctx context.Context, from source) error {
	for name, value := range map[string]string{
		moveSetting:                  m.mark.ID,
		binding.EngineSetting:        binding.MovingEngine,
		backupfile.GoodSetting:       "",
		backupfile.FailedSetting:     "",
		backupfile.FirstStartSetting: m.mark.At.Format(time.RFC3339Nano),
	} {
		if err := from.store.SaveSetting(ctx, name, value); err != nil {
			return err
		}
	}

	result := "通过"
	if !from.whole {
		result = "没有通过，照原样搬迁"
	}

	changes := []record.AuditChange{
		{Name: "数据库", Before: m.Dir, After: m.mark.To},
		{Name: "文件数", After: strconv.Itoa(len(from.files))},
		{Name: "搬迁前的核验", After: result},
		{Name: "程序版本", After: config.Version()},
	}
	return from.store.WriteAudit(ctx, record.AuditEntry{
		Kind:    record.AuditOperation,
		What:    "从单机搬到集群",
		Thing:   m.mark.ID,
		Name:    "全部数据",
		Changes: changes,
	})
}

// dryRun prints how many tables, rows and files would be moved, and whether the running cases could be rebuilt.
// It reads every row.
func (m *move) dryRun(ctx context.Context, from source) error {
	sums, err := store.Sums(ctx, from.url)
	if err != nil {
		return err
	}
	m.printf("要搬到 %s：%d 张表的 %d 行，%d 个文件", m.target(), len(sums), countRows(sums), len(from.files))
	return m.tryRecovery(ctx, from, m.out)
}

// tryRecovery runs the command recover as a dry run on the copy of the database.
func (m *move) tryRecovery(ctx context.Context, from source, out io.Writer) error {
	cfg := m.cfg
	cfg.DatabaseURL = from.url
	return repair.Recover(ctx, cfg, m.Repairer, out, repair.RecoverOptions{DryRun: true})
}

// checkRecoverable refuses the move if an open case could not be rebuilt on the cluster. With --as-is
// it checks nothing.
func (m *move) checkRecoverable(ctx context.Context, from source) error {
	if m.AsIs {
		return nil
	}
	m.printf("试着重建在办的办件")
	err := m.tryRecovery(ctx, from, io.Discard)
	if errors.Is(err, repair.ErrUnrecovered) {
		return errors.New("部分在办件搬迁后无法继续办理，可加 --dry-run 查看明细。请先在单机上办结；如不再办理，请加 --as-is（move.unrecoverable）")
	}
	return err
}

// finish verifies the cluster's copy, rebuilds the running cases in its engine, and marks the folder's move as done.
func (m *move) finish(ctx context.Context) (err error) {
	s, err := m.OpenStore(ctx, m.cfg)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()

	if err := m.checkKeys(ctx, s); err != nil {
		return err
	}
	if _, err := keyring.Unlock(ctx, s, m.cfg.Keys()); err != nil {
		return err
	}

	m.printf("核验集群里的数据")
	if _, whole, err := m.verify(ctx, s, m.cfg.BlobURL); err != nil {
		return err
	} else if !whole && !m.mark.AsIs {
		return errors.New("集群中的数据未通过核验，问题见上文")
	}

	m.printf("在 Temporal 里重建在办的办件")
	var running int
	err = repair.Recover(ctx, m.cfg, m.Repairer, m.out, repair.RecoverOptions{})
	if err == nil {
		running, err = m.checkRunning(ctx, s)
	}

	m.mark.Done = err == nil || errors.Is(err, repair.ErrUnrecovered) // another run would rebuild no more
	if m.mark.Done {
		err = cmp.Or(m.mark.Write(m.Dir), err)
	}
	if err != nil {
		return err
	}

	m.printf("%d 件在办的办件都在流程引擎里", running)
	if m.Demo {
		m.printf("搬迁完成。这是演示的数据，server 和 worker 不会使用它。删除 %s，演示可以照常启动",
			datadir.MarkPath(m.Dir))
		return nil
	}

	m.printf(
		"搬迁完成，可以用这些设置启动 gongzhi-server 和 gongzhi-worker。数据目录原样留着，不能再启动。"+datadir.WayBack,
		datadir.MarkPath(m.Dir),
	)
	return nil
}
