package caseapi

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"

	"gongzhi/internal/cases/archive"
)

// spool holds the attachments of an archive in a temporary file, between signing and sending them. The file has no
// name, so it disappears with the process.
type spool struct {
	*os.File
	size        int64
	attachments map[string]archive.Attachment
}

const largeAttachment = 8 << 20

func newSpool() (*spool, error) {
	f, err := os.CreateTemp("", "gongzhi-archive-")
	if err != nil {
		return nil, fmt.Errorf("create a temporary file: %w", err)
	}
	if err := os.Remove(f.Name()); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &spool{File: f, attachments: map[string]archive.Attachment{}}, nil
}

// Write appends to the temporary file. It returns archive.ErrTooLarge beyond archive.MaxBytes.
func (s *spool) Write(content []byte) (int, error) {
	s.size += int64(len(content))
	if s.size > archive.MaxBytes {
		return 0, archive.ErrTooLarge
	}
	if len(content) > largeAttachment {
		defer runtime.GC() // the next one reuses the pages of those before
	}
	return s.File.Write(content)
}

// add registers a reader in s.attachments under name for what write appends to the temporary file.
func (s *spool) add(name string, write func(io.Writer) error) error {
	start := s.size
	if err := write(s); err != nil {
		return err
	}

	size := s.size - start
	s.attachments[name] = func() (io.ReadCloser, error) {
		return io.NopCloser(io.NewSectionReader(s, start, size)), nil
	}
	return nil
}

// addBytes is add for content that is in memory.
func (s *spool) addBytes(name string, content []byte) error {
	return s.add(name, func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}
