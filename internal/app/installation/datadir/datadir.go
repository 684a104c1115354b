// Package datadir describes the data folder of one machine: its files, and the mark of a folder that was
// moved to a cluster.
package datadir

import (
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"gongzhi/internal/app/installation/backupfile"
)

// What a backup has of a data folder. The checkpoints of votes stay out, because they are how an old
// copy is recognised.
const (
	RecordFile  = "gongzhi.db"
	EngineFile  = "temporal.db"
	KeyFile     = "ballot.key"
	FilesFolder = "files"
)

// IsIgnorableEntry reports whether an entry of a data folder is lost+found or a scratch folder.
func IsIgnorableEntry(d fs.DirEntry) bool {
	return d.IsDir() && (d.Name() == "lost+found" || strings.HasPrefix(d.Name(), backupfile.ScratchPrefix))
}

// IsInside reports whether path is folder or lies below it, following links as far as the path exists.
func IsInside(folder, path string) bool {
	outer, err := os.Stat(folder)
	if err != nil {
		return false
	}
	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		path = resolved
	}
	for path, _ = filepath.Abs(path); path != filepath.Dir(path); path = filepath.Dir(path) {
		if here, err := os.Stat(path); err == nil && os.SameFile(outer, here) {
			return true
		}
	}
	return false
}

// CheckBackupDir refuses a backup folder inside the folder of attachments: every later backup would contain the earlier
// ones, and any reader of the attachments would get the keys.
func CheckBackupDir(blobURL, dir string) error {
	if u, err := url.Parse(blobURL); err == nil && u.Scheme == "file" && IsInside(u.Path, dir) {
		return fmt.Errorf("备份不能放在附件目录 %s 里面，请换一个目录", u.Path)
	}
	return nil
}

// FilesURL returns the address of the file store in a data folder.
func FilesURL(dir string) string {
	return (&url.URL{Scheme: "file", Path: filepath.Join(dir, FilesFolder)}).String()
}
