package db

import (
	"encoding/json"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// Map returns the result of one for each element of a list. Unlike slicex.Map, it never returns nil.
func Map[R, V any](list []R, one func(R) V) []V {
	values := make([]V, len(list))
	for i, r := range list {
		values[i] = one(r)
	}
	return values
}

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

// Decode reverses Encode.
func Decode[V any](body string) (V, error) {
	var v V
	if err := json.Unmarshal([]byte(body), &v); err != nil {
		return v, fmt.Errorf("decode %T: %w", v, err)
	}
	return v, nil
}

func clauseColumns(names []string) []clause.Column {
	return Map(names, func(name string) clause.Column { return clause.Column{Name: name} })
}

// Once makes the following Create skip a row whose key exists. Without columns, any unique key counts.
func Once(tx *gorm.DB, key ...string) *gorm.DB {
	return tx.Clauses(clause.OnConflict{Columns: clauseColumns(key), DoNothing: true})
}

// Replace makes the following Create overwrite a row whose key exists.
func Replace(tx *gorm.DB, key ...string) *gorm.DB {
	return tx.Clauses(clause.OnConflict{Columns: clauseColumns(key), UpdateAll: true})
}
