package db

import (
	"errors"
	"strings"
	"unicode/utf8"

	"gongzhi/procedure"
)

// Codes of the refusals of this package. They are stable: the API hands them on.
const (
	CodeUnmigrated = "schema.unmigrated"
	CodeOlder      = "schema.older"
	CodeNewer      = "schema.newer"
	CodeURL        = "store.url"
	CodeUnsafe     = "store.unsafe"

	CodeCursor = "cursor.invalid"
	CodeLimit  = "page.limit"
	CodeText   = "text.invalid"
)

// NotFound refuses because there is no such thing.
func NotFound(code, format string, args ...any) error {
	return procedure.Errorf(procedure.NotFound, code, format, args...)
}

// Invalid refuses what cannot be right.
func Invalid(code, format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, code, format, args...)
}

// Conflict refuses what does not fit what is there.
func Conflict(code, format string, args ...any) error {
	return procedure.Errorf(procedure.Conflict, code, format, args...)
}

// CheckText refuses what PostgreSQL cannot keep, so that both databases keep the same.
func CheckText(texts ...string) error {
	for _, t := range texts {
		if !utf8.ValidString(t) || strings.ContainsRune(t, 0) {
			return Invalid(CodeText, "文字中含有无法保存的字符，请删除后重试")
		}
	}
	return nil
}

// Twice tells whether a row was refused because its key is there already.
func Twice(err error) bool {
	const uniqueViolation, primaryKey, unique = "23505", 1555, 2067
	var postgres interface{ SQLState() string }
	var sqlite interface{ Code() int }
	return errors.As(err, &postgres) && postgres.SQLState() == uniqueViolation ||
		errors.As(err, &sqlite) && (sqlite.Code() == primaryKey || sqlite.Code() == unique)
}
