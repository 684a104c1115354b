package roll

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
)

// TruncateList cuts a list of an import report to spreadsheet.MaxReported entries.
func TruncateList[T any](list []T) []T { return list[:min(len(list), spreadsheet.MaxReported)] }

// Import checks the preconditions for importing one kind of voter list (roll). Its fields are that kind's name and
// error codes.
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

// Reason returns the reason to record for a new version. current is the latest version, 0 for none. Every import after
// the first is a correction and needs a reason.
func (i Import) Reason(given string, current int) (string, error) {
	switch {
	case given != "":
		return given, nil
	case current > 0:
		return "", procedure.Errorf(procedure.Invalid, i.NoReason, "%s已有第 %d 版。再次导入视为更正，请填写更正说明。",
			i.Name, current)
	}
	return "导入", nil
}

// CheckReport refuses a file with unanswered questions, or with bad rows that the user has not chosen to skip.
func (i Import) CheckReport(questions []spreadsheet.Question, badRows int, skipBad bool) error {
	switch open := spreadsheet.CountUnanswered(questions); {
	case open > 0:
		return procedure.Errorf(procedure.Invalid, i.Unanswered,
			"核对报告中尚有 %d 个问题待确认，请确认后再导入。", open)
	case badRows > 0 && !skipBad:
		return procedure.Errorf(procedure.Invalid, i.BadRows,
			"有 %d 行数据有误，未导入。请更正后重新上传，或选择跳过错误行。", badRows)
	}
	return nil
}
