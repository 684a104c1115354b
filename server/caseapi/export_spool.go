package caseapi

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"

	"gongzhi/internal/domain/archive"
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

// add appends content to the temporary file, and registers a reader for it in s.attachments under name.
func (s *spool) add(name string, content []byte) error {
	start, size := s.size, int64(len(content))
	if _, err := s.Write(content); err != nil {
		return fmt.Errorf("write a temporary file: %w", err)
	}
	s.size += size
	if size > largeAttachment {
		runtime.GC() // the next one reuses the pages of those before
	}
	s.attachments[name] = func() (io.ReadCloser, error) {
		return io.NopCloser(io.NewSectionReader(s, start, size)), nil
	}
	return nil
}
