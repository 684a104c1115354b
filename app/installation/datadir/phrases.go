package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"gongzhi/app/installation/backupfile"
	"gongzhi/internal/platform/durable"
)

const phraseSuffix = ".phrase"

// restoredPhraseFile holds, from a restore until the next start, the phrase that opened the backup. It is inside the
// data folder, so that a rehearsal leaves no phrase behind.
const restoredPhraseFile = "restored" + phraseSuffix

// BackupsDir returns the default folder of the daily backups, which lies beside the data folder dir.
func BackupsDir(dir string) string { return dir + "-backups" }

// PhraseFile returns the file beside the data folder dir that holds its recovery phrases, one a line, newest first.
func PhraseFile(dir string) string { return dir + phraseSuffix }

// ReadPhrases returns the recovery phrases of the data folder dir, newest first.
func ReadPhrases(dir string) ([]string, error) {
	return readPhraseFiles(PhraseFile(dir), filepath.Join(dir, restoredPhraseFile))
}

// PhrasesIn returns the recovery phrases of all data folders in parent, as far as they can be read.
func PhrasesIn(parent string) (all []string) {
	names, _ := fs.Glob(os.DirFS(parent), "*"+phraseSuffix) // the pattern is valid
	for _, name := range names {
		phrases, _ := readPhraseFiles(filepath.Join(parent, name)) // it may be another account's
		all = append(all, phrases...)
	}
	return all
}

// readPhraseFiles returns the different phrases in those of the files that exist.
func readPhraseFiles(files ...string) (phrases []string, _ error) {
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("恢复口令的文件读不了：%w", err)
		}
		for line := range strings.Lines(string(text)) {
			if phrase := backupfile.ParsePhrase(line); phrase != "" && !slices.Contains(phrases, phrase) {
				phrases = append(phrases, phrase)
			}
		}
	}
	return phrases, nil
}

// AddPhrase makes phrase the newest of the data folder dir. The earlier ones stay, since they open earlier backups.
func AddPhrase(dir, phrase string) error {
	earlier, err := ReadPhrases(dir)
	if err != nil {
		return err
	}
	return writePhrases(PhraseFile(dir), append([]string{phrase}, earlier...)...)
}

// KeepRestoredPhrase leaves in a restored data folder the phrase that opened its backup, so that its own backups are
// encrypted on a new machine too.
func KeepRestoredPhrase(dir, phrase string) error {
	return writePhrases(filepath.Join(dir, restoredPhraseFile), phrase)
}

// MoveRestoredPhrase moves the phrase that KeepRestoredPhrase has left, if any, to the end of PhraseFile.
func MoveRestoredPhrase(dir string) error {
	restored := filepath.Join(dir, restoredPhraseFile)
	if _, err := os.Stat(restored); errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	phrases, err := ReadPhrases(dir)
	if err != nil {
		return err
	}
	if err := writePhrases(PhraseFile(dir), phrases...); err != nil {
		return err
	}
	return os.Remove(restored)
}

func writePhrases(file string, phrases ...string) error {
	return durable.WriteFile(file, []byte(strings.Join(phrases, "\n")+"\n"), 0o600)
}
