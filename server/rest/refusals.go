package rest

import (
	"errors"
	"strings"

	"gongzhi/internal/procedure"
)

// RequireName trims the name of a unit or a person and refuses a blank one.
func RequireName(name string) (string, error) {
	if name = strings.TrimSpace(name); name == "" {
		return "", procedure.Invalidf("name.blank", "请填写名称，不得仅含空格。")
	}
	return name, nil
}

// Refusal returns the user-facing message of a *Problem (of any status) or a *procedure.Error, and "" for nil
// and other errors.
func Refusal(err error) string {
	if problem, ok := errors.AsType[*Problem](err); ok {
		return problem.Detail
	}
	if refusal, ok := errors.AsType[*procedure.Error](err); ok {
		return procedure.FullStop(refusal.Message)
	}
	return ""
}
