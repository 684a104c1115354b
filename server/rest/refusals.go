package rest

import (
	"errors"
	"strings"

	"gongzhi/procedure"
)

// RequireName trims the name of a unit or a person and refuses a blank one.
func RequireName(name string) (string, error) {
	if name = strings.TrimSpace(name); name == "" {
		return "", Invalid("name.blank", "请填写名称，不能只有空格。")
	}
	return name, nil
}

// Conflict returns a refusal that is caused by the current state (409).
func Conflict(code, format string, args ...any) *procedure.Error {
	return procedure.Errorf(procedure.Conflict, code, format, args...)
}

// ErrNotFound refuses a request for something that does not exist or that the caller may not see.
var ErrNotFound = procedure.Errorf(procedure.NotFound, "not_found", "未找到所请求的内容，或您无权查看。")

// Refusal returns the user-facing message of a refusal or problem. It is empty for nil and for internal errors.
func Refusal(err error) string {
	var refusal *procedure.Error
	var problem *Problem
	switch {
	case errors.As(err, &problem):
		return problem.Detail
	case errors.As(err, &refusal):
		return procedure.FullStop(refusal.Message)
	}
	return ""
}
