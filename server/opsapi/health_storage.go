package opsapi

import (
	"context"
	"fmt"
	"maps"
	"slices"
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

// StorageView is the health of the file store, the disks and the backups. What could not be asked is absent, and is
// among the troubles.
type StorageView struct {
	Files  *FilesFigures  `json:"files,omitempty"`
	Disks  []Disk         `json:"disks"`
	Backup *BackupFigures `json:"backup,omitempty"`

	filesError, disksError, backupError string
}

// FilesFigures is the result of a probe of the file store.
type FilesFigures struct {
	TookMS int64 `json:"took_ms" doc:"the milliseconds taken to write, read and delete a small file"`
}

// Disk is the file system under one of the folders of the server that answers.
type Disk struct {
	Place string `json:"place" enum:"data,files,backup"`
	Title string `json:"title" doc:"the Chinese name of the location, such as 数据目录"`
	Free  int64  `json:"free" doc:"the free space in bytes"`
	Size  int64  `json:"size" doc:"the size in bytes"`

	Device int64 `json:"-"` // the same for folders on one file system
}

// BackupFigures is the status of the backups.
type BackupFigures struct {
	Age     *int64 `json:"age,omitempty" doc:"the seconds since a backup last passed its check; absent if none did"`
	Overdue bool   `json:"overdue" doc:"whether there has been no good backup for longer than the settings allow"`
	Failed  bool   `json:"failed" doc:"whether the daily backup, or a cluster's backup command, has failed since the last good one"`

	IsMisdated bool `json:"-"` // the last good backup is dated in the future, so Overdue is unknown
	// Damage has the damaged attachments. Those that a later backup finds have another cause, and so are told anew.
	Damage ops.Troubles `json:"-"`
}

// queryStorage probes the file store (with a test file), the disks and the backups concurrently. It returns nil if
// s.Storage is nil.
func (s *Service) queryStorage(ctx context.Context) *StorageView {
	if s.Storage == nil {
		return nil
	}
	v := &StorageView{Disks: []Disk{}}
	var parts sync.WaitGroup
	parts.Go(func() { v.Files, v.filesError = queryComponent(ctx, s, "附件存储", s.Storage.Files) })
	parts.Go(func() { v.Backup, v.backupError = queryComponent(ctx, s, "备份状态", s.Storage.Backup) })
	var disks *[]Disk
	if disks, v.disksError = queryComponent(ctx, s, "磁盘", s.Storage.Disks); disks != nil {
		v.Disks = append(v.Disks, *disks...)
	}
	parts.Wait()
	return v
}

// fullDisk is the free space, in bytes, below which nothing can be saved.
const fullDisk = 1 << 20

// troubles returns the problems of the storage. It omits a failed query of the backup status if the database, which
// stores it, is down.
func (v *StorageView) troubles(databaseDown bool) (found []module.Condition) {
	if v == nil {
		return nil
	}

	degraded := func(format string, args ...any) {
		found = append(found, module.Condition{Level: module.LevelDegraded, Text: fmt.Sprintf(format, args...)})
	}

	for _, d := range v.Disks {
		if d.isFull() {
			found = append(found, module.Condition{
				Level: module.LevelDown,
				Text:  d.Title + "所在磁盘已满，无法写入数据。请先释放空间。",
			})
		}
	}

	found = append(found, v.fileTroubles()...)
	if v.disksError != "" {
		degraded("%s", v.disksError)
	}
	for _, d := range v.Disks {
		if d.Free >= fullDisk && ops.IsDiskLow(d.Free, d.Size) {
			degraded("%s", d.describeLow())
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
		degraded("%s", backupFailed)
	}
	if b.Overdue {
		degraded("%s", b.describeOverdue())
	}
	if b.IsMisdated {
		degraded("%s", backupMisdated)
	}
	for _, text := range slices.Sorted(maps.Values(b.Damage)) {
		degraded("%s", text)
	}

	return found
}

func (d Disk) isFull() bool { return d.Size > 0 && d.Free < fullDisk }

// fileTroubles returns a problem if the file store fails, unless a full disk explains that.
func (v *StorageView) fileTroubles() []module.Condition {
	if v == nil || v.Files != nil || slices.ContainsFunc(v.Disks, Disk.isFull) {
		return nil
	}
	return []module.Condition{{
		Level: module.LevelDown,
		Text:  v.filesError + "附件无法上传，下载也可能失败；不涉及附件的业务可正常办理。",
	}}
}

const backupFailed = "上次备份失败，原因见日志或备份命令的输出。"

const backupMisdated = "最近一份备份的日期晚于当前时间，请重新备份。"

func (b BackupFigures) describeOverdue() string {
	if b.Age == nil {
		return "暂无通过核验的备份。"
	}
	return "最近一份通过核验的备份生成于 " + ops.FormatDuration(time.Duration(*b.Age)*time.Second) + "前。"
}

func (d Disk) describeLow() string {
	return fmt.Sprintf("%s所在磁盘空间不足，仅剩 %d MB。", d.Title, d.Free>>20)
}

// StorageIncidents returns the problems of backups and disks that open an incident, each with its remedy.
func StorageIncidents(backup BackupFigures, disks []Disk) ops.Troubles {
	troubles := ops.Troubles{}
	maps.Copy(troubles, backup.Damage)
	if backup.Failed {
		troubles["backup.failed"] = backupFailed + "请排除故障后手动备份。"
	}
	if backup.Overdue {
		troubles["backup.overdue"] = backup.describeOverdue() + "请手动备份，并检查定时备份设置。"
	}
	if backup.IsMisdated {
		troubles["backup.misdated"] = backupMisdated
	}

	lowByDevice := map[int64]Disk{}
	for _, d := range disks {
		if !ops.IsDiskLow(d.Free, d.Size) {
			continue
		}
		if first, shared := lowByDevice[d.Device]; shared {
			d.Place = first.Place
			d.Title = first.Title + "、" + d.Title
		}
		lowByDevice[d.Device] = d
		troubles["disk."+d.Place] = d.describeLow() + "请清理磁盘或扩容。"
	}

	return troubles
}
