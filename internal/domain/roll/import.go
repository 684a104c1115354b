package roll

import (
	"context"
	"maps"
	"time"

	"gongzhi/internal/domain/table"
	"gongzhi/procedure"
)

// TruncateList cuts a list of an import report to table.MaxReported entries.
func TruncateList[T any](list []T) []T { return list[:min(len(list), table.MaxReported)] }

// TableAnswers stores what each unit has answered about the headings of its spreadsheets.
type TableAnswers interface {
	// TableAnswers returns a unit's stored answers by question ID.
	TableAnswers(ctx context.Context, unit string) (map[string]string, error)
	// SaveTableAnswers adds answers to those stored.
	SaveTableAnswers(ctx context.Context, unit string, answers map[string]string, by string, at time.Time) error
}

// Answers returns a unit's stored answers to import questions, by question ID, overridden by those given with this upload.
func Answers(ctx context.Context, stored TableAnswers, unit string, given map[string]string) (map[string]string, error) {
	answers, err := stored.TableAnswers(ctx, unit)
	if err != nil {
		return nil, err
	}
	maps.Copy(answers, given)
	return answers, nil
}

// Import checks the preconditions for importing one kind of roll. Its fields are that kind's name and error codes.
type Import struct {
	Name                                       string // as in messages: 清册, 选民名单
	NotAccepted, NoReason, Unanswered, BadRows string
}

// CheckAccepted refuses an import whose report the user has not accepted.
func (i Import) CheckAccepted(accepted bool) error {
	if !accepted {
		return procedure.Errorf(procedure.Invalid, i.NotAccepted, "请先核对导入报告，确认后再导入。")
	}
	return nil
}

// Reason returns the reason to record for a new version. current is the latest version, 0 for none. Every import after the first is a
// correction and needs a reason.
func (i Import) Reason(given string, current int) (string, error) {
	switch {
	case given != "":
		return given, nil
	case current > 0:
		return "", procedure.Errorf(procedure.Invalid, i.NoReason, "%s已有第 %d 版。再次导入是更正，请写明更正了什么。", i.Name, current)
	}
	return "导入", nil
}

// CheckReport refuses a file with unanswered questions, or with bad rows that the user has not chosen to skip.
func (i Import) CheckReport(questions []table.Question, badRows int, skipBad bool) error {
	switch open := table.CountUnanswered(questions); {
	case open > 0:
		return procedure.Errorf(procedure.Invalid, i.Unanswered, "核对报告里还有 %d 个问题没有回答，没有导入。请先回答。", open)
	case badRows > 0 && !skipBad:
		return procedure.Errorf(procedure.Invalid, i.BadRows, "有 %d 行不能使用，没有导入。请改好后重新上传，或选择略过这些行。", badRows)
	}
	return nil
}
