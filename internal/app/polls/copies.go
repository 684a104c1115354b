package polls

import (
	"errors"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// A checkpoint is a signed statement of the size and root hash of a poll's ballot log. Copies are kept in files, so
// that lost ballots are noticed even if the database is restored from an older backup.

// copies implements ballot.Copies: folders that hold the newest checkpoint of each poll, one file per poll.
type copies []string

const copySuffix = ".txt"

func checkpointFileName(number string) string { return url.PathEscape(number) + copySuffix }

// Numbers returns the sorted numbers of the polls that have a checkpoint file in any folder.
func (c copies) Numbers() ([]string, error) {
	var numbers []string
	for _, folder := range c {
		files, err := os.ReadDir(folder)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		for _, f := range files {
			escaped, ours := strings.CutSuffix(f.Name(), copySuffix)
			number, err := url.PathUnescape(escaped)
			if ours && err == nil && checkpointFileName(number) == f.Name() {
				numbers = append(numbers, number)
			}
		}
	}

	slices.Sort(numbers)
	return slices.Compact(numbers), nil
}

// Read returns a poll's signed checkpoint from each folder that has one.
func (c copies) Read(number string) ([]string, error) {
	var notes []string
	for _, folder := range c {
		text, err := os.ReadFile(filepath.Join(folder, checkpointFileName(number)))
		switch {
		case err == nil:
			notes = append(notes, string(text))
		case !errors.Is(err, fs.ErrNotExist):
			return nil, err
		}
	}
	return notes, nil
}

// Write replaces a poll's signed checkpoint in every folder. It continues after a failure, and returns
// all errors joined.
func (c copies) Write(number, note string) error {
	var errs []error
	for _, folder := range c {
		errs = append(errs, writeFileAtomically(folder, checkpointFileName(number), note))
	}
	return errors.Join(errs...)
}

// writeFileAtomically writes and syncs a file, unless it has that text already.
func writeFileAtomically(folder, name, text string) error {
	path := filepath.Join(folder, name)
	if old, err := os.ReadFile(path); err == nil && string(old) == text {
		return nil
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}

	f, err := os.CreateTemp(folder, "."+name+"-*")
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	if err = errors.Join(err, f.Sync(), f.Close()); err == nil {
		err = os.Rename(f.Name(), path)
	}

	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return nil
}
