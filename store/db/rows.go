package db

import (
	"encoding/json"
	"fmt"

	jsonv1 "github.com/go-json-experiment/json/v1"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// Convert maps rows to values, and stops at the first error.
func Convert[R, V any](rows []R, one func(R) (V, error)) ([]V, error) {
	list := make([]V, 0, len(rows))
	for _, row := range rows {
		v, err := one(row)
		if err != nil {
			return nil, err
		}
		list = append(list, v)
	}
	return list, nil
}

// Encode returns the JSON of a value, for a text column.
func Encode(v any) (string, error) {
	b, err := json.Marshal(v)
	if err != nil {
		return "", fmt.Errorf("encode %T: %w", v, err)
	}
	return string(b), nil
}

// Decode reverses Encode, by the rules of encoding/json in about half of its time.
func Decode[V any](body string) (V, error) {
	var v V
	if err := jsonv1.Unmarshal([]byte(body), &v); err != nil {
		return v, fmt.Errorf("decode %T: %w", v, err)
	}
	return v, nil
}

func clauseColumns(names []string) []clause.Column {
	list := make([]clause.Column, len(names))
	for i, name := range names {
		list[i] = clause.Column{Name: name}
	}
	return list
}

// Once makes the following Create skip a row whose key exists.
func Once(tx *gorm.DB, key ...string) *gorm.DB {
	return tx.Clauses(clause.OnConflict{Columns: clauseColumns(key), DoNothing: true})
}

// Replace makes the following Create overwrite a row whose key exists.
func Replace(tx *gorm.DB, key ...string) *gorm.DB {
	return tx.Clauses(clause.OnConflict{Columns: clauseColumns(key), UpdateAll: true})
}
