package db

import (
	"errors"
	"strings"
	"unicode/utf8"

	"gongzhi/internal/procedure"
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

// NotFound returns a refusal because something does not exist.
func NotFound(code, format string, args ...any) error {
	return procedure.Errorf(procedure.NotFound, code, format, args...)
}

// Invalid returns a refusal of malformed input.
func Invalid(code, format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, code, format, args...)
}

// Conflict returns a refusal of a request that conflicts with the stored state.
func Conflict(code, format string, args ...any) error {
	return procedure.Errorf(procedure.Conflict, code, format, args...)
}

// CheckText refuses texts that PostgreSQL cannot store (NUL, invalid UTF-8), so that both databases accept the same.
func CheckText(texts ...string) error {
	for _, t := range texts {
		if !utf8.ValidString(t) || strings.ContainsRune(t, 0) {
			return Invalid(CodeText, "文字中含有无法保存的字符，请删除后重试")
		}
	}
	return nil
}

// IsDuplicateKey reports whether an error is the violation of a unique or primary key.
func IsDuplicateKey(err error) bool {
	const uniqueViolation, primaryKey, unique = "23505", 1555, 2067
	var postgres interface{ SQLState() string }
	var sqlite interface{ Code() int }
	return (errors.As(err, &postgres) && postgres.SQLState() == uniqueViolation) ||
		(errors.As(err, &sqlite) && (sqlite.Code() == primaryKey || sqlite.Code() == unique))
}
