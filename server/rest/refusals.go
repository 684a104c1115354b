package rest

import (
	"errors"
	"strings"

	"gongzhi/procedure"
)

// RequireName is the name of a unit or of a person without the spaces around it; something must be left.
func RequireName(name string) (string, error) {
	if name = strings.TrimSpace(name); name == "" {
		return "", Invalid("name.blank", "请填写名称，不能只有空格。")
	}
	return name, nil
}

func Conflict(code, format string, args ...any) *procedure.Error {
	return procedure.Errorf(procedure.Conflict, code, format, args...)
}

var ErrNotFound = procedure.Errorf(procedure.NotFound, "not_found", "未找到所请求的内容，或您无权查看。")

// Refusal is what a refusal says to the person; empty for no error and for a fault.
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
