package move

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	commonpb "go.temporal.io/api/common/v1"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/app/maintenance/doctor"
	"gongzhi/internal/app/maintenance/integrity"
	"gongzhi/internal/app/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// checkSettings validates the settings without connecting to anything.
func (m *move) checkSettings() error {
	var errs []error
	if !strings.HasPrefix(m.cfg.DatabaseURL, "postgres") {
		errs = append(errs,
			errors.New("请将 GONGZHI_DATABASE_URL 设为集群的 PostgreSQL（postgres://…），且须为新建的空库"))
	}
	if m.cfg.BlobURL == "" {
		errs = append(errs, errors.New("请将 GONGZHI_BLOB_URL 设为集群的附件存储位置（file:///… 或 s3://…）"))
	}
	if u, err := url.Parse(m.cfg.BlobURL); err == nil && u.Scheme == "file" && datadir.IsInside(m.Dir, u.Path) {
		errs = append(errs, errors.New("GONGZHI_BLOB_URL 不得位于数据目录内：数据目录须原样保留"))
	}
	if m.cfg.CheckpointDir != "" && datadir.IsInside(m.Dir, m.cfg.CheckpointDir) {
		errs = append(errs, errors.New("GONGZHI_CHECKPOINT_DIR 不得位于数据目录内：数据目录须原样保留"))
	}
	if m.cfg.BallotKey == "" {
		errs = append(errs, m.errBallotKey("未设置 GONGZHI_BALLOT_KEY"))
	}

	if errs != nil {
		return errors.Join(errs...)
	}
	return doctor.CheckSettings(m.cfg, true, true)
}

func (m *move) ballotKeyPath() string { return filepath.Join(m.Dir, datadir.KeyFile) }

// errBallotKey returns an error with the cause, and advice on where to find the ballot key for the cluster. It
// never shows a key.
func (m *move) errBallotKey(cause string) error {
	from := "数据目录中无 ballot.key，请使用单机设置中的 GONGZHI_BALLOT_KEY；如未设置该项，请从备份中找回 ballot.key"
	if _, err := os.Stat(m.ballotKeyPath()); err == nil {
		from = "请将 " + m.ballotKeyPath() +
			" 的内容写入每台 server 和 worker 的 GONGZHI_BALLOT_KEY，或将该文件复制到各服务器，并通过 GONGZHI_BALLOT_KEY_FILE 指定。" +
			"如单机已设置 GONGZHI_BALLOT_KEY，请沿用该值"
	}
	return fmt.Errorf("%s。集群必须沿用单机的表决密钥，不得重新生成：%s（move.ballot_key）", cause, from)
}

// checkKeys refuses keys that are not the folder's, and stores the fingerprints of the cluster's keys in s.
func (m *move) checkKeys(ctx context.Context, s *stores.Store) error {
	kept, err := keyring.ReadFingerprints(ctx, s, keyring.BallotSetting)
	if err != nil {
		return err
	}

	if len(kept) == 0 { // early releases noted no fingerprint before the first vote
		own, err := keyring.BallotFingerprints(keyring.Keys{BallotKeyFile: m.ballotKeyPath()})
		if err == nil && own != nil {
			_, err = s.InitSetting(ctx, keyring.BallotSetting, own[0])
		}
		if err != nil {
			return err
		}
	}

	if _, err := keyring.OpenRing(ctx, m.cfg.Keys(), s); errors.Is(err, keyring.ErrOtherBallotKey) {
		return m.errBallotKey("GONGZHI_BALLOT_KEY 与该目录使用的密钥不一致")
	} else if err != nil {
		return err
	}

	err = keyring.CheckPayloadKey(ctx, m.cfg.PayloadKey, s, func(context.Context) (*commonpb.Payload, error) {
		return nil, nil
	})
	if errors.Is(err, keyring.ErrNoPayloadKey) || errors.Is(err, keyring.ErrOtherPayloadKey) {
		return errors.New("单机使用过 GONGZHI_PAYLOAD_KEY，但集群未设置该密钥。请沿用单机的设置；如需更换，请将原密钥列在新密钥之后，以逗号分隔（move.payload_key）")
	}

	return err
}

// checkDemoFlag refuses demo or training data, whose cases have virtual time, without --demo, and real data with it.
func (m *move) checkDemoFlag(ctx context.Context, s *stores.Store) error {
	_, demo, err := s.Setting(ctx, config.DemoClockSetting)
	switch {
	case err != nil:
		return err
	case demo && !m.Demo:
		return errors.New("演示或培训数据使用虚拟时间，无法用于集群。如仅需演练搬迁，请加 --demo 并使用临时数据库（move.demo）")
	case !demo && m.Demo:
		return errors.New("该数据不是演示数据，请去掉 --demo。如需预演，请使用 --dry-run")
	}
	return nil
}

// checkTarget returns an error unless the cluster's database is empty and the engine's namespace has no
// cases, open or closed.
func (m *move) checkTarget(ctx context.Context) error {
	err := store.CheckEmpty(ctx, m.cfg.DatabaseURL)
	if refusal, ok := errors.AsType[*procedure.Error](err); ok && refusal.Code == store.CodeNotEmpty {
		return fmt.Errorf(
			"%s。搬迁不合并也不覆盖数据：请新建一个空库，搬迁完成前请勿启动 server 和 worker（move.not_empty）",
			refusal.Message,
		)
	} else if err != nil {
		return fmt.Errorf("集群的数据库：%w",
			doctor.ExplainAddress(m.cfg, err, "GONGZHI_DATABASE_URL", m.cfg.DatabaseURL))
	}

	numbers, err := m.engine.BegunSince(ctx, time.Unix(0, 0))
	if err != nil {
		return fmt.Errorf("GONGZHI_TEMPORAL_ADDRESS：%w", err)
	}
	if len(numbers) > 0 {
		return fmt.Errorf("集群的 Temporal 命名空间 %s 中已有 %d 件办件（如 %s）。请新建一个命名空间，写入 GONGZHI_TEMPORAL_NAMESPACE（move.engine_not_empty）",
			m.cfg.TemporalNamespace, len(numbers), numbers[0])
	}

	return nil
}

// verify checks the hash chains, the attachments at the URL filesAt and the poll ledgers (against the checkpoint
// folders given and the cluster's), and prints the faults. whole is true if there are none; an error means that the
// check could not be completed.
func (m *move) verify(
	ctx context.Context, s *stores.Store, filesAt string, checkpoints ...string,
) (l polls.Ledgers, whole bool, _ error) {
	broken := integrity.VerifyAll(ctx, m.out, s, filesAt, m.cfg)
	if broken != nil {
		m.printf("%v", broken)
	}
	if m.cfg.CheckpointDir != "" {
		checkpoints = append(checkpoints, m.cfg.CheckpointDir)
	}

	l, err := polls.CheckLedgers(ctx, s, checkpoints...)
	if err := errors.Join(err, ctx.Err()); err != nil {
		return l, false, err
	}
	for _, fault := range l.Faults {
		m.printf("  %s", fault)
	}

	if l.Faults == nil {
		m.printf("%d 次表决（%d 次正在收票）的 %d 条表决记录与检查点相符", l.Polls, l.Open, l.Leaves)
	}
	return l, broken == nil && l.Faults == nil, nil
}

// checkRunning returns the number of open cases, or an error if one of them has no running workflow in the engine.
func (m *move) checkRunning(ctx context.Context, s *stores.Store) (int, error) {
	var open, missing []string
	if err := s.EachOpenCase(ctx, func(o record.Opened) { open = append(open, o.Case) }); err != nil {
		return 0, err
	}

	for _, number := range open {
		in, known, err := m.engine.Inside(ctx, number)
		if err != nil {
			return 0, err
		}
		if known && in.Status == "Running" {
			continue
		}
		if state, err := s.CaseState(ctx, number); err != nil {
			return 0, err
		} else if state.Open() { // a worker may have ended it since it was listed
			missing = append(missing, number)
		}
	}

	if missing != nil {
		return 0, fmt.Errorf("%d 件在办的办件不在流程引擎中，例如 %s", len(missing), missing[0])
	}
	return len(open), nil
}
