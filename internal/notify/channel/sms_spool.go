package channel

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/notify"
)

// SpoolSMS writes each batch of text messages to a file of its own in a folder, for a gateway that runs under another
// account. The group may read a file, which gets its name only when it is complete.
type SpoolSMS struct {
	dir string
	now func() time.Time
}

// NewSpoolSMS makes a channel that writes into an existing folder.
func NewSpoolSMS(dir string, now func() time.Time) *SpoolSMS { return &SpoolSMS{dir, now} }

// Station implements notify.Sender: all parcels have the same destination key and form one group, as
// there is one folder.
func (*SpoolSMS) Station(notify.Parcel) string { return "folder" }

// Send writes the parcels to one new file and syncs it. It returns the same error, or nil, for all parcels.
func (s *SpoolSMS) Send(_ context.Context, parcels []notify.Parcel) []error {
	now := s.now()
	text, err := encodeSMSLines(parcels, now)
	if err == nil {
		err = s.write(text, now)
	}
	return slices.Repeat([]error{err}, len(parcels))
}

// write creates a .jsonl file with text in the folder, atomically and durably.
func (s *SpoolSMS) write(text []byte, now time.Time) error {
	f, err := os.CreateTemp(s.dir, "."+now.UTC().Format("20060102T150405.000000Z")+"-*")
	switch {
	case errors.Is(err, os.ErrNotExist):
		return missingFolderError{}
	case err != nil:
		return errors.New("短信目录无法写入")
	}

	_, err = f.Write(text)
	if err = errors.Join(err, f.Chmod(0o640), f.Sync(), f.Close()); err == nil { // whatever the umask is
		err = os.Rename(f.Name(), filepath.Join(s.dir, strings.TrimPrefix(filepath.Base(f.Name()), ".")+".jsonl"))
	}
	if err != nil {
		_ = os.Remove(f.Name()) // no gateway reads it
		return errors.New("短信文件无法写入")
	}

	dir, err := os.Open(s.dir)
	if err != nil || errors.Join(dir.Sync(), dir.Close()) != nil {
		return errors.New("短信目录无法写入")
	}
	return nil
}

// missingFolderError says that the folder for text messages does not exist. It is a notify.Refusal.
type missingFolderError struct{}

func (missingFolderError) Error() string   { return "短信目录不存在" }
func (missingFolderError) IsLasting() bool { return true }
