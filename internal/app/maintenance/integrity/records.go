// Package integrity verifies the stored records and attachments, and checks the results of cases against the rules.
package integrity

import (
	"context"
	"errors"
	"fmt"
	"io"

	"gocloud.dev/gcerrors"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// ErrOnlyFiles says that the faults that VerifyAll has found are all in attachments, and pass CheckDamage.
var ErrOnlyFiles = errors.New("都是附件")

// VerifyAll verifies all event logs, the audit log and, unless the URL filesAt is "", the attachments there, with the
// keys and the proxy of cfg. It prints faults, then fails.
func VerifyAll(ctx context.Context, out io.Writer, s *stores.Store, filesAt string, cfg config.Config) error {
	wrong := 0
	say := func(format string, args ...any) {
		wrong++
		fmt.Fprintf(out, "  "+format+"\n", args...)
	}

	judge := func(of string, v record.Verification, err error) {
		if err != nil {
			say("%s 读不出来：%v", of, err)
		}
		for _, b := range v.Broken {
			say("%s 第 %d 条：%s", of, b.Seq, b.Why)
		}
	}

	numbers, err := s.RecordedCases(ctx)
	if err != nil {
		return err
	}

	var events int64
	for _, number := range numbers {
		v, err := s.VerifyCase(ctx, number)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		judge(number, v, err)
		events += v.Events
	}

	auditEntries, err := s.VerifyAuditLog(ctx)
	judge("操作日志", auditEntries, err)
	wrongRecords := wrong
	files := "不知道附件在哪里（GONGZHI_BLOB_URL），没有核验附件"
	var unusable error
	if filesAt != "" {
		files, unusable = verifyFiles(ctx, s, filesAt, cfg, say)
	}

	fmt.Fprintf(out, "%d 件办件的 %d 条记录，%d 条操作日志，%s\n", len(numbers), events, auditEntries.Events, files)
	switch {
	case wrongRecords > 0:
		return errors.Join(fmt.Errorf("有 %d 处缺少或者被改动过", wrong), unusable)
	case unusable != nil:
		return fmt.Errorf("附件无法读取：%w", unusable)
	case wrong > 0:
		return fmt.Errorf("有 %d 处缺少或者被改动过，%w", wrong, ErrOnlyFiles)
	}
	fmt.Fprintln(out, "记录完整，没有改动")
	return nil
}

// verifyFiles calls say for each missing or altered attachment in the file store whose URL is at, and returns
// a phrase that says how many it checked.
func verifyFiles(
	ctx context.Context, s *stores.Store, at string, cfg config.Config, say func(string, ...any),
) (string, error) {
	files, err := s.CaseFiles(ctx)
	if err != nil || len(files) == 0 {
		return CountFiles(0, 0), err
	}

	var blobs filestore.Blobs
	if blobs.Secrets, err = keyring.ReadSecrets(ctx, cfg.Keys(), s); err != nil {
		return "", err
	}
	if blobs.Bucket, err = filestore.Open(ctx, at, cfg.Proxy); err != nil {
		return "", err
	}
	defer blobs.Bucket.Close()

	locked := 0
	stored, damaged := map[string]bool{}, map[string]bool{} // by hash, since cases share files
	for _, f := range files {
		stored[f.SHA256] = true
		switch err := blobs.Verify(ctx, f.SHA256); {
		case gcerrors.Code(err) == gcerrors.NotFound:
			damaged[f.SHA256] = true
			say("%s 缺少附件「%s」（%s/%s）", f.Case, f.Name, datadir.FilesFolder, f.SHA256)
		case errors.Is(err, filestore.ErrChanged):
			damaged[f.SHA256] = true
			say("%s 的附件「%s」被改动过（%s/%s）", f.Case, f.Name, datadir.FilesFolder, f.SHA256)
		case errors.Is(err, filestore.ErrKeyLost):
			locked++
		case err != nil:
			return "", err
		}
	}

	return CountFiles(len(files), locked), CheckDamage(len(damaged), len(stored))
}

// CheckDamage fails if most of the stored files are missing or altered, as with a store that is not mounted.
func CheckDamage(damaged, stored int) error {
	if damaged > max(1, stored/2) {
		return fmt.Errorf("有 %d 个附件缺少或已损坏，超过半数。请核对附件的位置，以及磁盘是否已经挂载", damaged)
	}
	return nil
}

// CountFiles returns the phrase for all checked attachments, of which the locked ones could not be decrypted for lack
// of a key.
func CountFiles(all, locked int) string {
	if locked == 0 {
		return fmt.Sprintf("%d 个附件", all)
	}
	return fmt.Sprintf("%d 个附件（其中 %d 个缺少表决密钥，打不开，没有核验内容）", all, locked)
}
