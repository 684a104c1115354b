// Package integrity verifies the stored records and attachments, and checks the results of cases against the rules.
package integrity

import (
	"context"
	"errors"
	"fmt"
	"io"

	"gocloud.dev/gcerrors"

	"gongzhi/app/installation/filestore"
	"gongzhi/internal/platform/outbound"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/stores"
)

// VerifyAll verifies all event logs, the audit log and, unless the URL filesAt is "", the attachments there. It prints
// faults, then fails.
func VerifyAll(ctx context.Context, out io.Writer, s *stores.Store, filesAt string, proxy outbound.Proxy) error {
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
	judge("管理记录", auditEntries, err)
	files := "不知道附件在哪里（GONGZHI_BLOB_URL），没有核验附件"
	if filesAt != "" {
		n, err := verifyFiles(ctx, s, filesAt, proxy, say)
		if err != nil {
			return fmt.Errorf("附件无法读取：%w", err)
		}
		files = fmt.Sprintf("%d 个附件", n)
	}

	fmt.Fprintf(out, "%d 件办件的 %d 条记录，%d 条管理记录，%s\n", len(numbers), events, auditEntries.Events, files)
	if wrong > 0 {
		return fmt.Errorf("有 %d 处缺少或者被改动过", wrong)
	}
	fmt.Fprintln(out, "记录完整，没有改动")
	return nil
}

// verifyFiles calls say for each missing or altered attachment in the file store whose URL is at, and returns
// how many it checked.
func verifyFiles(
	ctx context.Context, s *stores.Store, at string, proxy outbound.Proxy, say func(string, ...any),
) (int, error) {
	files, err := s.CaseFiles(ctx)
	if err != nil || len(files) == 0 {
		return 0, err
	}

	bucket, err := filestore.Open(ctx, at, proxy)
	if err != nil {
		return 0, err
	}
	defer bucket.Close()

	for _, f := range files {
		switch _, err := (filestore.Blobs{Bucket: bucket}).Open(ctx, f.SHA256); {
		case gcerrors.Code(err) == gcerrors.NotFound:
			say("%s 缺少附件「%s」", f.Case, f.Name)
		case errors.As(err, new(*procedure.Error)), errors.Is(err, io.EOF): // the latter: left empty by a power cut
			say("%s 的附件「%s」被改动过", f.Case, f.Name)
		case err != nil:
			return 0, err
		}
	}

	return len(files), nil
}
