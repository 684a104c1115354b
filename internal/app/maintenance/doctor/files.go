package doctor

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"strings"

	"gocloud.dev/blob"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/datadir"
)

// checkDataFiles runs SQLite's check on the databases of a single machine that is not running.
func (e *examination) checkDataFiles(ctx context.Context) Finding {
	if _, err := e.engine(); err == nil {
		return Findingf(Skipped, "程序在运行时不逐页检查；每次备份都检查")
	}

	_, _ = e.store() // whether there is a log must not change from here on; the check of the database reports the error
	var intact []string
	// a damaged record comes first: nothing can be rebuilt from it
	for _, name := range []string{datadir.RecordFile, datadir.EngineFile} {
		file := filepath.Join(e.Folder, name)
		err := backupfile.CheckFileIntact(ctx, file)
		if name == datadir.EngineFile && err == nil {
			if rows := backupfile.CheckFileStartable(ctx, file); backupfile.IsDamage(rows) {
				err = rows
			}
		}

		switch {
		case err == nil:
			intact = append(intact, name)
		case errors.Is(err, fs.ErrNotExist): // other checks say whether it should be there
		case ctx.Err() != nil:
			return Findingf(Warning, "%s 没有在限时内查完，请用 --timeout 10m 放宽", name)
		case !backupfile.IsDamage(err):
			return Explain(err, file)
		case name == datadir.RecordFile:
			return Findingf(Failed,
				"%s 已经损坏（%.200v）。请留着这个目录，用 gongzhi restore 把最近的备份恢复到另一个目录", name, err)
		default:
			return Findingf(Failed,
				"%s 已经损坏（%.200v）。请把它连同 %[1]s-wal、%[1]s-shm 移到别处，再执行 gongzhi recover --data %[3]s，从记录重建在办的办件",
				name, err, e.Folder)
		}
	}

	if intact == nil {
		return Findingf(Skipped, "还没有数据文件")
	}
	return Findingf(OK, "%s 通过 SQLite 的完整性检查", strings.Join(intact, "、"))
}

const attachmentSampleSize = 20

// checkAttachmentSample checks that an evenly spread sample of the cases' attachments exists in bucket; a nil
// bucket has no files. The caller must ignore the Finding unless failed is true. failed is false, too, if the
// database cannot be opened.
func (e *examination) checkAttachmentSample(ctx context.Context, bucket *blob.Bucket) (_ Finding, failed bool) {
	s, err := e.store()
	if err != nil { // the check of the database reports it
		return Finding{}, false
	}

	files, err := s.CaseFiles(ctx)
	if err != nil {
		return Explain(err, e.settingName("GONGZHI_DATABASE_URL")), true
	}

	setting := e.settingName("GONGZHI_BLOB_URL")
	tried := min(len(files), attachmentSampleSize)
	lost := 0
	for i := range tried {
		there := false
		if bucket != nil {
			if there, err = bucket.Exists(ctx, files[i*(len(files)-1)/max(tried-1, 1)].SHA256); err != nil {
				return Explain(err, setting), true
			}
		}
		if !there {
			lost++
		}
	}

	f := Findingf(Failed, "数据库里有 %d 个附件，抽查 %d 个，有 %d 个不在这里", len(files), tried, lost)
	f.Advice = setting + "：是不是原来放附件的地方，网络目录是否已经挂载。缺哪些，见命令 verify all"
	return f, lost > 0
}
