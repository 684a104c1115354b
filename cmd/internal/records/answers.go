package records

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/spreadsheet"
)

// When a spreadsheet is ambiguous, an import command prints multiple-choice questions about it, and the assumptions
// that it has made. This file has the flag --answer, with which the user answers them.

// answerFlag holds the values of --answer as the API takes them: by the ID of a question, the value of a choice.
type answerFlag map[string]string

// positionKey matches the number of a question or an assumption, such as 1 or a1, which no ID resembles.
var positionKey = regexp.MustCompile(`^a?[0-9]{1,6}$`)

// addAnswerFlag gives c the flag --answer.
func addAnswerFlag(c *cobra.Command) answerFlag {
	answers := answerFlag{}
	c.Flags().Var(answers, "answer",
		"答复导入时的待确认问题，格式为 问题编号=选项值（见命令输出），可多次指定")
	return answers
}

func (a answerFlag) Type() string { return "stringToString" }

func (a answerFlag) String() string { return "" }

// Set adds answers that are separated by commas. A comma that no other answer follows belongs to the value.
func (a answerFlag) Set(text string) error {
	var pairs []string
	for part := range strings.SplitSeq(text, ",") {
		if len(pairs) > 0 && !strings.Contains(part, "=") {
			pairs[len(pairs)-1] += "," + part
		} else {
			pairs = append(pairs, part)
		}
	}

	for _, pair := range pairs {
		key, value, hasValue := strings.Cut(pair, "=")
		switch {
		case !hasValue || value == "":
			return errors.New("格式应为 问题编号=选项值")
		case positionKey.MatchString(key):
			return fmt.Errorf("%s 是序号，请改用问题编号。去掉 --answer 执行一次，即可看到各选项的参数", key)
		}
		a[key] = value
	}

	return nil
}

// checkIDs refuses a value that its question does not offer, and warns of an ID that no question has.
func (a answerFlag) checkIDs(warnings io.Writer, s spreadsheet.Summary) error {
	questions := slices.Concat(s.Questions, s.Assumed)

	for _, id := range slices.Sorted(maps.Keys(a)) {
		value := a[id]
		at := slices.IndexFunc(questions, func(q spreadsheet.Question) bool { return q.ID == id })
		if at < 0 {
			fmt.Fprintf(warnings, "%s：这次读表没有这一问，请核对结果。\n", answerArgument(id, value))
			continue
		}

		q := questions[at]
		if !slices.ContainsFunc(q.Choices, func(c spreadsheet.Choice) bool { return c.Value == value }) {
			printQuestion(warnings, "待确认", q)
			return fmt.Errorf("问题 %s 无“%s”选项，未导入", id, value)
		}
	}

	return nil
}

// plainArgument matches a text that a shell passes on as it is.
var plainArgument = regexp.MustCompile(`^[\pL\pN=:._-]+$`)

// answerArgument returns an answer, ready to be pasted into a shell.
func answerArgument(id, value string) string {
	argument := id + "=" + value
	if !plainArgument.MatchString(argument) {
		argument = "'" + strings.ReplaceAll(argument, "'", `'\''`) + "'"
	}
	return "--answer " + argument
}
