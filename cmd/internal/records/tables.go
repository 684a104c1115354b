package records

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// tableFile is a spreadsheet to import, with the answers that the command line gives to questions about it.
type tableFile struct {
	name    string
	content []byte
	answers answerFlag
	// warnings is standard error, where the command says which answers have met no question.
	warnings io.Writer
}

// newTableFile returns the file at path, which the command c imports.
func newTableFile(c *cobra.Command, path string, content []byte, answers answerFlag) tableFile {
	return tableFile{name: filepath.Base(path), content: content, answers: answers, warnings: c.ErrOrStderr()}
}

// printSummaryOrRefuse prints how a table was read, and returns an error if it has rejected rows or needs an answer.
func (f tableFile) printSummaryOrRefuse(out io.Writer, s spreadsheet.Summary) error {
	if err := f.answers.checkIDs(f.warnings, s); err != nil {
		return err
	}
	if err := requireAnswers(out, s.Questions); err != nil {
		return err
	}

	for _, b := range s.Bad {
		fmt.Fprintf(out, "%s %s「%s」：%s\n", b.At(), b.Column, b.Value, b.Why)
	}
	if len(s.Bad) > 0 {
		return fmt.Errorf("表中有 %d 处须先更正，未导入", len(s.Bad))
	}

	for _, q := range s.Assumed {
		printQuestion(out, "可以不答", q)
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

// requireAnswers prints the questions that the user has not answered, and returns an error if there are any.
func requireAnswers(out io.Writer, questions []spreadsheet.Question) error {
	open := slicex.Filter(questions, spreadsheet.Question.NeedsAnswer)
	for _, q := range open {
		printQuestion(out, "待确认", q)
	}

	if len(open) > 0 {
		return fmt.Errorf("有 %d 处待确认，未导入。请将所选项对应的 --answer 参数加入命令后重新执行", len(open))
	}
	return nil
}

// printQuestion prints a question after a label, and its choices, each with its argument. It marks the one that holds.
func printQuestion(out io.Writer, label string, q spreadsheet.Question) {
	fmt.Fprintf(out, "%s：%s\n", label, q.Text)
	for _, c := range q.Choices {
		if c.Value == q.Answer {
			c.Label += "（按这一项）"
		}
		fmt.Fprintf(out, "  %s  %s\n", c.Label, answerArgument(q.ID, c.Value))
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
