package records

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"

	"gongzhi/internal/domain/table"
)

// tableFile is a spreadsheet to import, with the answers that the command line gives to questions about it.
type tableFile struct {
	name    string
	content []byte
	answers map[string]int // by the number of the question, the number of the choice; both from 1
}

// assumptionKey precedes the number of an assumption in --answer. A script that answers the questions of an earlier release by their
// numbers thus never changes an assumption.
const assumptionKey = "a"

// readWithAnswers calls the table parser once repeatedly, adding the answers from f.answers to its questions, until no answer is new.
// If it uses no answer, it says so on out. Otherwise a surplus answer is refused, because the others may then belong to other
// questions too.
func (f tableFile) readWithAnswers(out io.Writer, once func(answers map[string]string) (table.Summary, error)) error {
	answers, used := map[string]string{}, map[string]bool{}
	for {
		s, err := once(answers)
		if err != nil {
			return err
		}
		before, open := len(used), table.CountUnanswered(s.Questions)
		if err := f.addAnswers(answers, used, "", s.Questions); err != nil {
			return err
		}
		if open == 0 { // an answer may bring further assumptions
			if err := f.addAnswers(answers, used, assumptionKey, s.Assumed); err != nil {
				return err
			}
		}
		switch {
		case len(used) > before:
			continue
		case open > 0 || len(used) == len(f.answers):
			return nil
		case len(used) > 0:
			return fmt.Errorf("回答了 %d 问，这张表只用到 %d 问，没有导入。请去掉 --answer 再看一遍问题", len(f.answers), len(used))
		}
		fmt.Fprintln(out, "--answer 没有用上：这张表没有这几问。下面可以不答的各问按默认的一项，请核对。")
		return nil
	}
}

// addAnswers adds to answers those of f that name one of questions by prefix and its number, and notes their keys in used.
func (f tableFile) addAnswers(answers map[string]string, used map[string]bool, prefix string, questions []table.Question) error {
	for i, q := range questions {
		key := prefix + strconv.Itoa(i+1)
		choice, given := f.answers[key]
		if !given || used[key] {
			continue
		}
		if choice < 1 || choice > len(q.Choices) {
			return fmt.Errorf("第 %s 问有 %d 项可选，没有第 %d 项", key, len(q.Choices), choice)
		}
		answers[q.ID] = q.Choices[choice-1].Value
		used[key] = true
	}
	return nil
}

// printSummaryOrRefuse prints how a table was read, and returns an error if the table has open questions or rejected rows.
func printSummaryOrRefuse(out io.Writer, s table.Summary) error {
	if err := requireAnswers(out, s.Questions); err != nil {
		return err
	}
	for _, b := range s.Bad {
		fmt.Fprintf(out, "%s %s「%s」：%s\n", b.At(), b.Column, b.Value, b.Why)
	}
	if len(s.Bad) > 0 {
		return fmt.Errorf("表里有 %d 处须先改好，没有导入", len(s.Bad))
	}
	for i, q := range s.Assumed {
		fmt.Fprintf(out, "第 %s%d 问（可以不答）：%s\n", assumptionKey, i+1, q.Text)
		printChoices(out, q)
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

// requireAnswers prints the open questions with their choices, and returns an error if there are any.
func requireAnswers(out io.Writer, questions []table.Question) error {
	for i, q := range questions {
		if q.Answer != "" {
			continue
		}
		fmt.Fprintf(out, "第 %d 问：%s\n", i+1, q.Text)
		printChoices(out, q)
	}
	if n := table.CountUnanswered(questions); n > 0 {
		return fmt.Errorf("有 %d 处拿不准，没有导入。请用 --answer 回答，如第 1 问选第 2 项：--answer 1=2", n)
	}
	return nil
}

// printChoices prints the numbered choices of a question, and marks the one that holds.
func printChoices(out io.Writer, q table.Question) {
	for n, c := range q.Choices {
		if c.Value == q.Answer {
			c.Label += "（按这一项）"
		}
		fmt.Fprintf(out, "  %d. %s\n", n+1, c.Label)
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
		return fmt.Errorf("%s 已经存在，没有覆盖", name)
	}
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	return errors.Join(err, f.Sync(), f.Close())
}
