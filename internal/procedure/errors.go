package procedure

import (
	"errors"
	"fmt"
	"strings"

	"gongzhi/calendar"
)

// Error is a refusal: a stable code and a Chinese message for the user that says what happened and what to do.
type Error struct {
	Code    string // "task.closed"; stable, part of the API
	Message string // 中文
	Kind    Refusal
	Fields  []FieldError `json:",omitempty"` // the invalid fields of the input, if they are known
	Kept    string       `json:",omitempty"` // a sentence on what was saved of the input, such as a draft
}

// FieldError describes one invalid field. Path is its path in the input, such as form.start.
type FieldError struct{ Path, Code, Message string }

// Refusal is the category of an Error, which determines the HTTP status.
type Refusal string

// The kinds of refusal.
const (
	Invalid   Refusal = "invalid"   // the input is wrong (422)
	Conflict  Refusal = "conflict"  // the state does not allow it (409)
	Forbidden Refusal = "forbidden" // the actor may not (403)
	NotFound  Refusal = "not_found" // no such thing, or not yours (404)

	Unauthenticated Refusal = "unauthenticated" // the caller is not known (401)
)

func (e *Error) Error() string { return e.Code + ": " + e.Message }

// FullStop returns text with a Chinese full stop appended, unless it is empty or ends as a sentence already. Texts that
// are also items of a list or parts of a sentence are written without one.
func FullStop(text string) string {
	if text == "" || strings.HasSuffix(text, "。") || strings.HasSuffix(text, "？") || strings.HasSuffix(text, "！") {
		return text
	}
	return text + "。"
}

// Errorf returns an Error with a formatted message.
func Errorf(kind Refusal, code, format string, args ...any) *Error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...), Kind: kind}
}

// Invalidf returns a refusal of invalid input.
func Invalidf(code, format string, args ...any) *Error { return Errorf(Invalid, code, format, args...) }

// Conflictf returns a refusal that is caused by the current state.
func Conflictf(code, format string, args ...any) *Error {
	return Errorf(Conflict, code, format, args...)
}

// ErrNotFound is the refusal for something that does not exist or that the caller may not see.
var ErrNotFound = Errorf(NotFound, "not_found", "未找到所请求的内容，或您无权查看。")

// AsError returns the Error in err's chain, or nil for an internal error. A calendar error becomes an Invalid one.
func AsError(err error) *Error {
	if refusal, ok := errors.AsType[*Error](err); ok {
		return refusal
	}
	if date, ok := errors.AsType[*calendar.Error](err); ok {
		return &Error{Code: date.Code, Message: date.Text, Kind: Invalid}
	}
	return nil
}

// IsNotFound reports whether err is a refusal of the kind NotFound.
func IsNotFound(err error) bool {
	refusal := AsError(err)
	return refusal != nil && refusal.Kind == NotFound
}

// BlockReason is why something cannot be done yet; empty means that it can. Activities return it instead of an error,
// which Temporal would retry for ever although a person must act first.
type BlockReason struct {
	Code string `json:"code,omitempty"`
	Why  string `json:"why,omitempty"`
}

// AsBlockReason converts a refusal into a BlockReason and returns every other error unchanged.
func AsBlockReason(err error) (BlockReason, error) {
	if refusal, ok := errors.AsType[*Error](err); ok {
		return BlockReason{refusal.Code, refusal.Message}, nil
	}
	return BlockReason{}, err
}
