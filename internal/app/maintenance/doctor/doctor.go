// Package doctor tries every configured connection, explains the errors and prints a report.
package doctor

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"gongzhi/internal/platform/netfault"
)

// Level is the outcome of a check, as it is printed.
type Level string

// The levels. Only Failed fails the command.
const (
	OK      Level = "正常"
	Skipped Level = "未查"
	Warning Level = "注意"
	Failed  Level = "失败"
)

// Finding is the result of a check.
type Finding struct {
	Level  Level
	Text   string
	Advice string // what to look at
	Err    error  // printed without its secrets
}

// Findingf returns a Finding with a formatted text.
func Findingf(level Level, format string, args ...any) Finding {
	return Finding{Level: level, Text: fmt.Sprintf(format, args...)}
}

// Check is one item of the doctor's report, with the function that examines it.
type Check struct {
	Name     string
	Target   string // the address, without credentials
	Settings string // named if the check does not end in time
	Run      func(context.Context) Finding
}

// grace is how long a check may take to explain its own timeout. After that it is abandoned: a network folder
// can hang for good.
const grace = 500 * time.Millisecond

// Run runs the checks concurrently within limit, prints their findings in order without secrets, and fails
// if one has failed.
func Run(ctx context.Context, out io.Writer, limit time.Duration, secrets []string, checks []Check) error {
	bounded, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	over, stop := context.WithTimeout(ctx, limit+grace)
	defer stop()
	results := make([]chan Finding, len(checks))
	for i, c := range checks {
		results[i] = make(chan Finding, 1)
		go func() { results[i] <- c.Run(bounded) }()
	}

	var failed []string
	for i, c := range checks {
		var f Finding
		select {
		case f = <-results[i]:
		case <-over.Done():
			f = Finding{
				Level:  Failed,
				Text:   string(netfault.Timeout),
				Advice: c.Settings + "：" + netfault.Timeout.Advice(),
			}
			if len(results[i]) > 0 {
				f = <-results[i]
			}
		}

		if ctx.Err() != nil {
			return errors.New("检查被中断")
		}
		if f.Level == Failed {
			failed = append(failed, c.Name)
		}

		fmt.Fprint(out, f.formatReportEntry(c, secrets))
	}

	if failed != nil {
		return fmt.Errorf("%d 项没有通过：%s", len(failed), strings.Join(failed, "、"))
	}
	fmt.Fprintln(out, "检查的各项没有失败的")
	return nil
}

func (f Finding) formatReportEntry(c Check, secrets []string) string {
	text := "[" + string(f.Level) + "] " + c.Name
	if c.Target != "" {
		text += "（" + c.Target + "）"
	}
	text += "：" + f.Describe(secrets)
	return strings.ReplaceAll(withoutCredentials(text), "\n", "\n       ") + "\n"
}

// Describe returns the finding's text, advice and error, each on a line. It removes the given secrets from the error.
func (f Finding) Describe(secrets []string) string {
	text := f.Text
	if f.Advice != "" {
		text += "\n请检查：" + f.Advice
	}
	if f.Err != nil {
		text += "\n原始错误：" + redactError(f.Err, secrets)
	}
	return text
}
