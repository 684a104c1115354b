package backup

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/datadir"
)

// databases returns the SQLite files of a backup, the record first.
func (f Folder) databases(recordOnly bool) []string {
	files := []string{filepath.Join(f.Dir, datadir.RecordFile)}
	if !recordOnly {
		files = append(files, filepath.Join(f.Dir, datadir.EngineFile))
	}
	return files
}

// checkSpace refuses a backup into dir if the data's disk lacks room for copies of the databases, or the backup's disk
// for the backup.
func (f Folder) checkSpace(dir string, recordOnly bool) error {
	const margin = 64 << 20
	need := sizeOfDatabases(f.databases(recordOnly)) + margin
	if free, _, err := backupfile.DiskSpace(f.Dir); err == nil && free < need {
		return fmt.Errorf("没有备份：%s 所在的磁盘要有 %d MB 空闲，暂存数据库的副本，现在只有 %d MB",
			f.Dir, need>>20, free>>20)
	}
	if lacking := f.LackingSpace(dir, recordOnly); lacking > 0 {
		return fmt.Errorf("没有备份：%s 所在的磁盘空间不足，还差 %d MB", dir, lacking>>20+1)
	}
	return nil
}

// LackingSpace returns how many more bytes must be free under dir, so that a backup leaves 5% of the disk or 1 GiB,
// whichever is less. The alert of a low disk comes before that. It returns 0 if the space is unknown.
func (f Folder) LackingSpace(dir string, recordOnly bool) int64 {
	free, size, err := backupfile.DiskSpace(dir)
	if err != nil || size == 0 {
		return 0
	}

	databases := sizeOfDatabases(f.databases(recordOnly))
	need := databases + f.sizeOfFiles() + min(size/20, 1<<30)
	var here, there syscall.Stat_t
	if syscall.Stat(f.Dir, &here) == nil && syscall.Stat(dir, &there) == nil && here.Dev == there.Dev {
		need += databases // their copies
	}
	return max(0, need-free)
}

// sizeOfDatabases returns the size of SQLite files with their logs.
func sizeOfDatabases(files []string) (size int64) {
	for _, file := range files {
		for _, name := range []string{file, file + "-wal"} {
			if info, err := os.Stat(name); err == nil {
				size += info.Size()
			}
		}
	}
	return size
}

// sizeOfFiles returns the size of the stored files. It passes over those that cannot be read, which the backup reports.
func (f Folder) sizeOfFiles() (size int64) {
	_ = fs.WalkDir(os.DirFS(f.Dir), datadir.FilesFolder, func(_ string, d fs.DirEntry, err error) error {
		if err == nil {
			if info, err := d.Info(); err == nil {
				size += info.Size()
			}
		}
		return nil
	})
	return size
}
