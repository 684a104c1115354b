package records

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/domain/table"
)

// tableFile is a spreadsheet to import, with the answers that the command line gives to questions about it.
type tableFile struct {
	name    string
	content []byte
	answers *answerFlag
	// warnings is standard error, where the command says which question each answer was applied to.
	warnings io.Writer
}

// newTableFile returns the file at path, which the command c imports.
func newTableFile(c *cobra.Command, path string, content []byte, answers *answerFlag) tableFile {
	return tableFile{name: filepath.Base(path), content: content, answers: answers, warnings: c.ErrOrStderr()}
}

// printSummaryOrRefuse prints how a table was read, and returns an error if it has rejected rows or needs an answer.
func printSummaryOrRefuse(out io.Writer, s answeredTable) error {
	if err := s.requireAnswers(out); err != nil {
		return err
	}

	for _, b := range s.Bad {
		fmt.Fprintf(out, "%s %s「%s」：%s\n", b.At(), b.Column, b.Value, b.Why)
	}
	if len(s.Bad) > 0 {
		return fmt.Errorf("表中有 %d 处须先更正，未导入", len(s.Bad))
	}

	for _, q := range s.Assumed {
		s.printQuestion(out, q)
	}
	for _, d := range s.Doubts {
		fmt.Fprintf(out, "%s 请核对：%s%s\n", d.At(), d.Column, d.Why)
	}

	for _, n := range s.Notes {
		fmt.Fprintln(out, n)
	}
	for _, l := range s.Left {
		fmt.Fprintf(out, "%s %s 不列入：%s\n", l.At(), l.Name, l.Why)
	}

	if len(s.Unused) > 0 {
		fmt.Fprintln(out, "没有用到的栏："+strings.Join(s.Unused, "、"))
	}
	return nil
}

// requireAnswers prints the questions that the user has not answered, and returns an error if any needs an answer.
func (t answeredTable) requireAnswers(out io.Writer) error {
	for _, q := range t.Questions {
		if q.Answer == "" || q.Display != "" {
			t.printQuestion(out, q)
		}
	}

	if n := table.CountUnanswered(t.Questions); n > 0 {
		return fmt.Errorf("有 %d 处待确认，未导入。请将所选项对应的 --answer 参数加入命令后重新执行", n)
	}
	return nil
}

// printQuestion prints a question with its position, if it has one, and its choices.
func (t answeredTable) printQuestion(out io.Writer, q table.Question) {
	name := "另一问"
	if position := t.positions[q.ID]; position != "" {
		name = "第 " + position + " 问"
	}

	switch {
	case q.NeedsAnswer():
	case q.Answer == "":
		name += "（可以不答，不答就照样导入，请核对标出的行）"
	default:
		name += "（可以不答）"
	}

	fmt.Fprintf(out, "%s：%s\n", name, q.Text)
	printChoices(out, q)
}

// printChoices prints the numbered choices of a question, each with its stable form, and marks the one that holds.
func printChoices(out io.Writer, q table.Question) {
	for n, c := range q.Choices {
		if c.Value == q.Answer {
			c.Label += "（按这一项）"
		}
		fmt.Fprintf(out, "  %d. %s  %s\n", n+1, c.Label, answerArgument(q.ID, c.Value))
	}
}

// readFile reads at most most+1 bytes of a file, so that the caller can detect one that is too large.
func readFile(name string, most int64) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(io.LimitReader(f, most+1))
	return content, errors.Join(err, f.Close())
}

// writeNew writes a new file, and fails if it exists.
func writeNew(name string, content []byte, mode os.FileMode) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if errors.Is(err, os.ErrExist) {
		return fmt.Errorf("%s 已存在，未覆盖", name)
	}
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	return errors.Join(err, f.Sync(), f.Close())
}
