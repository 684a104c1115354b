package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/platform/durable"
)

const phraseSuffix = ".phrase"

// BackupsDir returns the default folder of the daily backups, which lies beside the data folder dir.
func BackupsDir(dir string) string { return dir + "-backups" }

// PhraseFile returns the file beside the data folder dir that holds its recovery phrases, one a line, newest first.
func PhraseFile(dir string) string { return dir + phraseSuffix }

// ReadPhrases returns the recovery phrases of the data folder dir, newest first.
func ReadPhrases(dir string) ([]string, error) { return readPhraseFile(PhraseFile(dir)) }

// PhrasesIn returns the recovery phrases of each data folder in parent, as far as they can be read.
func PhrasesIn(parent string) (byFolder [][]string) {
	names, _ := fs.Glob(os.DirFS(parent), "*"+phraseSuffix) // the pattern is valid
	for _, name := range names {
		phrases, _ := readPhraseFile(filepath.Join(parent, name)) // it may be another account's
		byFolder = append(byFolder, phrases)
	}
	return byFolder
}

// readPhraseFile returns the phrases in a file, or none if it does not exist.
func readPhraseFile(file string) (phrases []string, _ error) {
	text, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("恢复口令的文件读不了：%w", err)
	}

	for line := range strings.Lines(string(text)) {
		if phrase := backupfile.ParsePhrase(line); phrase != "" {
			phrases = append(phrases, phrase)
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

	earlier = slices.DeleteFunc(earlier, func(one string) bool { return one == phrase })
	text := strings.Join(slices.Insert(earlier, 0, phrase), "\n") + "\n"
	return durable.WriteFile(PhraseFile(dir), []byte(text), 0o600)
}
