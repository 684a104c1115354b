package records

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/cases/archive"
)

// This file has the commands that verify and redact a case archive, the signed zip file to which a case is exported.
// They need only that file, and open no database.

func verifyArchiveCommand() *cobra.Command {
	var key string
	c := &cobra.Command{
		Use:   "archive FILE.zip",
		Short: "核验办件档案",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			a, file, err := openArchive(args[0], strings.TrimSpace(key))
			if err != nil {
				return err
			}
			defer file.Close()
			printArchive(c.OutOrStdout(), a)
			if strings.TrimSpace(key) == "" {
				fmt.Fprintf(c.OutOrStdout(), "还不知道是谁签的：请向出具档案的单位核对公钥 %q，或者加上 --key\n",
					a.Key())
			}
			return nil
		},
	}

	c.Flags().StringVar(&key, "key", "", "档案出具单位的公钥")
	return c
}

func redactArchiveCommand() *cobra.Command {
	var keep []string
	c := &cobra.Command{
		Use:   "black-out FILE.zip NEW.zip [WORD…]",
		Short: "遮盖档案中的经办人、号码和指定词语，并移除附件；签名仍然有效",
		Args:  cobra.MinimumNArgs(2),
		RunE: func(c *cobra.Command, args []string) error {
			a, file, err := openArchive(args[0], "")
			if err != nil {
				return err
			}
			defer file.Close()
			if err := a.BlackOut(args[2:], keep); err != nil {
				return err
			}
			f, err := os.OpenFile(args[1], os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
			if err != nil {
				return fmt.Errorf("新文件无法写入或已存在：%w", err)
			}
			if err = a.WriteZip(f); err == nil {
				printArchive(c.OutOrStdout(), a)
			}
			return errors.Join(err, f.Close())
		},
	}

	c.Flags().StringArrayVar(&keep, "keep", nil, "保留指定附件，如 材料/001.pdf；可指定多个")
	return c
}

// openArchive opens the archive file name and verifies its signature, against key if set. Close the Closer after
// reading attachments.
func openArchive(name, key string) (*archive.Archive, io.Closer, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, nil, err
	}

	var content io.ReaderAt = file
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil { // a pipe
		all, err := io.ReadAll(file)
		if err != nil {
			return nil, nil, errors.Join(err, file.Close())
		}
		content, size = bytes.NewReader(all), int64(len(all))
	}

	a, err := archive.Open(content, size, key)
	if err != nil {
		return nil, nil, errors.Join(err, file.Close())
	}
	return a, file, nil
}

// printArchive prints a summary of a verified archive: its number of files, and what was redacted.
func printArchive(out io.Writer, a *archive.Archive) {
	fmt.Fprintf(out, "档案 %s\n%d 个文件与签名相符。涂黑 %d 个字，抽走 %d 份附件\n",
		a.About, len(a.Texts)+len(a.Attachments), a.BlackLetters(), len(a.RemovedAttachments()))
}
