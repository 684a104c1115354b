package opsapi

import (
	"context"
	"fmt"
	"sync"
	"time"

	"gongzhi/internal/ops"
	"gongzhi/server/module"
)

// Storage queries the file store, the disks and the backups. Each query may fail alone.
type Storage interface {
	// Files writes, reads and deletes a small file in the file store.
	Files(ctx context.Context) (FilesFigures, error)
	Disks(ctx context.Context) ([]Disk, error)
	Backup(ctx context.Context) (BackupFigures, error)
}

// StorageView is the health of the file store, the disks and the backups. What could not be asked is absent, and is among the troubles.
type StorageView struct {
	Files  *FilesFigures  `json:"files,omitempty"`
	Disks  []Disk         `json:"disks"`
	Backup *BackupFigures `json:"backup,omitempty"`

	filesError, disksError, backupError string
}

// FilesFigures is the result of a probe of the file store.
type FilesFigures struct {
	TookMS int64 `json:"took_ms" doc:"to write, read and delete a small file"`
}

// Disk is the file system under one of the folders of the server that answers.
type Disk struct {
	Place string `json:"place" enum:"data,files,backup"`
	Title string `json:"title" doc:"数据目录"`
	Free  int64  `json:"free" doc:"bytes"`
	Size  int64  `json:"size" doc:"bytes"`
}

// BackupFigures is the status of the backups.
type BackupFigures struct {
	Age     *int64 `json:"age,omitempty" doc:"seconds since a backup last passed its check; absent if none did"`
	Overdue bool   `json:"overdue" doc:"there has been no good backup for longer than the settings allow"`
	Failed  bool   `json:"failed" doc:"the daily backup has failed since the last good one"`
}

// queryStorage probes the file store (with a test file), the disks and the backups concurrently. It returns nil if s.Storage is nil.
func (s *Service) queryStorage(ctx context.Context) *StorageView {
	if s.Storage == nil {
		return nil
	}
	v := &StorageView{Disks: []Disk{}}
	var parts sync.WaitGroup
	parts.Go(func() { v.Files, v.filesError = queryComponent(ctx, s, "附件存储", s.Storage.Files) })
	parts.Go(func() { v.Backup, v.backupError = queryComponent(ctx, s, "备份的情况", s.Storage.Backup) })
	var disks *[]Disk
	if disks, v.disksError = queryComponent(ctx, s, "磁盘", s.Storage.Disks); disks != nil {
		v.Disks = append(v.Disks, *disks...)
	}
	parts.Wait()
	return v
}

// fullDisk is the free space, in bytes, below which nothing can be saved.
const fullDisk = 1 << 20

// troubles returns the problems of the storage. It omits a failed query of the backup status if the database, which stores it, is down.
func (v *StorageView) troubles(databaseDown bool) (found []module.Condition) {
	if v == nil {
		return nil
	}
	degraded := func(format string, args ...any) {
		found = append(found, module.Condition{Level: module.LevelDegraded, Text: fmt.Sprintf(format, args...)})
	}
	for _, d := range v.Disks {
		if d.Size > 0 && d.Free < fullDisk {
			found = append(found, module.Condition{Level: module.LevelDown, Text: d.Title + "所在的磁盘满了，什么也存不进去。请先腾出空间。"})
		}
	}
	if v.Files == nil && found == nil {
		found = append(found, module.Condition{Level: module.LevelDown, Text: v.filesError + "附件不能上传，也可能下载不了；不带附件的事照常办理。"})
	}
	if v.disksError != "" {
		degraded("%s", v.disksError)
	}
	for _, d := range v.Disks {
		if d.Free >= fullDisk && ops.IsDiskLow(d.Free, d.Size) {
			degraded("%s所在的磁盘快满了：只剩 %d MB。", d.Title, d.Free>>20)
		}
	}
	b := v.Backup
	if b == nil {
		if !databaseDown {
			degraded("%s", v.backupError)
		}
		return found
	}
	if b.Failed {
		degraded("上一次定时备份没有成功，原因已写入日志。")
	}
	switch {
	case b.Overdue && b.Age == nil:
		degraded("还没有做过通过核验的备份。")
	case b.Overdue:
		degraded("最近一份通过核验的备份是 %s以前的。", ops.FormatDuration(time.Duration(*b.Age)*time.Second))
	}
	return found
}
