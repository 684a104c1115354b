package opsapi_test

import (
	"context"
	"errors"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

type storage struct {
	files  error
	disk   opsapi.Disk
	backup opsapi.BackupFigures
}

func (s storage) Files(context.Context) (opsapi.FilesFigures, error) {
	return opsapi.FilesFigures{}, s.files
}

func (s storage) Disks(context.Context) ([]opsapi.Disk, error) { return []opsapi.Disk{s.disk}, nil }

func (s storage) Backup(context.Context) (opsapi.BackupFigures, error) { return s.backup, nil }

func TestOpsHealth_Storage(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")

	troubles := func(s storage) (texts []string) {
		w.App.Ops.Storage = s
		w.After(opsapi.CheckupKeeps)
		v := servertest.Read[opsapi.HealthView](t, c.Do(http.MethodGet, "/ops/health", nil))
		for _, found := range v.Troubles {
			if found.Part == "storage" {
				require.Contains(t, v.Verdict.Why, found.Text)
				texts = append(texts, string(found.Level)+" "+found.Text)
			}
		}
		return texts
	}
	require.Empty(t, troubles(storage{disk: opsapi.Disk{Place: "data", Free: 5 << 30, Size: 1 << 40}}))
	require.Empty(t, troubles(storage{disk: opsapi.Disk{Place: "data", Free: 1 << 30, Size: 10 << 30}}))
	require.Equal(t, []string{"degraded 暂无通过核验的备份。"}, troubles(storage{backup: opsapi.BackupFigures{Overdue: true}}))
	damaged := opsapi.BackupFigures{Damage: ops.Troubles{"files": "附件已损坏。"}}
	require.Equal(t, []string{"degraded 附件已损坏。"}, troubles(storage{backup: damaged}))
	require.Equal(t, []string{
		"down 附件存储响应异常，原因已写入日志。附件无法上传，下载也可能失败；不涉及附件的业务可正常办理。",
		"degraded 数据目录所在磁盘空间不足，仅剩 1024 MB。",
		"degraded 上次备份失败，原因见日志或备份命令的输出。",
		"degraded 最近一份通过核验的备份生成于 3 天前。",
	}, troubles(storage{
		files:  errors.New("refused"),
		disk:   opsapi.Disk{Place: "data", Title: "数据目录", Free: 1 << 30, Size: 11 << 30},
		backup: opsapi.BackupFigures{Age: new(int64(3 * 86400)), Overdue: true, Failed: true},
	}))
}

func TestFoldersOnOneFullDiskAreOneIncident(t *testing.T) {
	t.Parallel()
	disks := []opsapi.Disk{
		{Place: "data", Title: "数据目录", Free: 1 << 30, Size: 20 << 30},
		{Place: "files", Title: "附件目录", Free: 1 << 30, Size: 20 << 30},
		{Place: "backup", Title: "备份目录", Free: 6 << 30, Size: 20 << 30, Device: 1},
	}
	want := ops.Troubles{"disk.data": "数据目录、附件目录所在磁盘空间不足，仅剩 1024 MB。请清理磁盘或扩容。"}
	require.Equal(t, want, opsapi.StorageIncidents(opsapi.BackupFigures{}, disks))
	disks[2].Free = 0
	want["disk.backup"] = "备份目录所在磁盘空间不足，仅剩 0 MB。请清理磁盘或扩容。"
	require.Equal(t, want, opsapi.StorageIncidents(opsapi.BackupFigures{}, disks))
}

func TestAMisdatedBackupIsAnIncident(t *testing.T) {
	t.Parallel()
	troubles := opsapi.StorageIncidents(opsapi.BackupFigures{IsMisdated: true}, nil)
	require.Equal(t, "最近一份备份的日期晚于当前时间，请重新备份。", troubles["backup.misdated"])
}
