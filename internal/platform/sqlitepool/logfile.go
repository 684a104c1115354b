package sqlitepool

import (
	"errors"
	"os"
	"sync"
)

// logFile keeps one descriptor for the life of a write-ahead log. Linux reports a failed write to each descriptor that
// was open at the time, but hides it from a later one once any has been told (lib/errseq.c). SQLite's automatic
// checkpoint syncs the same file and drops the result, so a descriptor opened after the commit could miss the failure.
// SQLite holds no lock on this file that closing would release.
type logFile struct {
	mu   sync.Mutex
	name string // empty: nobody syncs the log
	open *os.File
}

// setName sets the path of the write-ahead log, and opens the file.
func (f *logFile) setName(name string) error {
	f.mu.Lock()
	f.name = name
	f.mu.Unlock()
	return f.reopenIfReplaced()
}

// reopenIfReplaced opens the log file unless f already has the file at that path open. SQLite replaces the log
// after its last connection has closed, and only when all of the log is in the database and on disk. Without a
// path it does nothing.
func (f *logFile) reopenIfReplaced() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.name == "" {
		return nil
	}

	present, err := os.Stat(f.name)
	if err != nil {
		return err
	}

	if f.open != nil {
		held, err := f.open.Stat()
		if err != nil || os.SameFile(held, present) {
			return err
		}
	}

	next, err := os.OpenFile(f.name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	former := f.open
	f.open = next
	if former == nil {
		return nil
	}

	return former.Close()
}

// sync calls fsync on the open log, and reopens the log if it was replaced. It fails if the new file cannot be opened,
// because a restart would not find the commits. A log that SQLite has removed is no error.
func (f *logFile) sync() error {
	if err := f.syncOpenFile(); err != nil {
		return err
	}
	if err := f.reopenIfReplaced(); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

func (f *logFile) syncOpenFile() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.open == nil {
		return errors.New("the log is closed")
	}
	return f.open.Sync()
}

func (f *logFile) close() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	open := f.open
	f.name, f.open = "", nil
	if open == nil {
		return nil
	}
	return open.Close()
}
