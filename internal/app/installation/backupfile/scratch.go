package backupfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// ScratchPrefix begins the names of folders with unfinished work.
const ScratchPrefix = ".unfinished-"

// Scratch is a folder for unfinished work. It is locked while in use, so that one left by a killed process can be
// told from one in use.
type Scratch struct {
	Dir  string
	lock *os.File
}

// NewScratch makes a scratch folder in parent, and removes those that killed processes have left there.
func NewScratch(parent string) (*Scratch, error) {
	entries, _ := os.ReadDir(parent) // a folder may allow writing only
	for _, e := range entries {
		if e.IsDir() && strings.HasPrefix(e.Name(), ScratchPrefix) {
			removeAbandoned(filepath.Join(parent, e.Name()))
		}
	}

	dir, err := os.MkdirTemp(parent, ScratchPrefix)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("没有 %s 这个目录", parent)
	case err != nil:
		return nil, fmt.Errorf("目录 %s 不能写入：%w", parent, errors.Unwrap(err))
	}

	lock, err := os.Open(dir)
	if err != nil {
		return nil, errors.Join(err, os.Remove(dir))
	}

	// where there are no locks, nobody gets one to remove the folder either
	_ = syscall.Flock(int(lock.Fd()), syscall.LOCK_EX)
	return &Scratch{Dir: dir, lock: lock}, nil
}

// removeAbandoned deletes a scratch folder unless a process has locked it or has only just created it.
func removeAbandoned(dir string) {
	f, err := os.Open(dir)
	if err != nil {
		return
	}
	defer f.Close()
	names, _ := f.Readdirnames(1)
	//gongzhi:wallclock a new file may not be locked yet
	if info, err := f.Stat(); err != nil || (len(names) == 0 && time.Since(info.ModTime()) < time.Minute) {
		return
	}
	if syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil {
		_ = os.RemoveAll(dir) // the next backup tries again
	}
}

// Remove deletes the scratch folder with its contents, unless it was renamed, and releases its lock. It ignores errors.
func (s *Scratch) Remove() {
	_ = os.RemoveAll(s.Dir) // the next backup tries again
	_ = s.lock.Close()
}

// DiskSpace returns the free bytes, for an ordinary account, and the total size of the file system that holds a path.
func DiskSpace(path string) (free, size int64, _ error) {
	var s syscall.Statfs_t
	if err := syscall.Statfs(path, &s); err != nil {
		return 0, 0, err
	}
	return int64(s.Bavail) * int64(s.Bsize), int64(s.Blocks) * int64(s.Bsize), nil
}
