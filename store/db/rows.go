package db

import (
	"encoding/json"
	"fmt"

	jsonv1 "github.com/go-json-experiment/json/v1"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// Convert turns rows into what readers get.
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

// Encode turns a value into the JSON that a row keeps of it.
func Encode(v any) (string, error) {
	b, err := json.Marshal(v)
	if err != nil {
		return "", fmt.Errorf("encode %T: %w", v, err)
	}
	return string(b), nil
}

// Decode reads what Encode gives, by the rules of encoding/json in about half of its time.
func Decode[V any](body string) (V, error) {
	var v V
	if err := jsonv1.Unmarshal([]byte(body), &v); err != nil {
		return v, fmt.Errorf("decode %T: %w", v, err)
	}
	return v, nil
}

func columns(names []string) []clause.Column {
	list := make([]clause.Column, len(names))
	for i, name := range names {
		list[i] = clause.Column{Name: name}
	}
	return list
}

// Once inserts a row unless one with the same key exists.
func Once(tx *gorm.DB, key ...string) *gorm.DB {
	return tx.Clauses(clause.OnConflict{Columns: columns(key), DoNothing: true})
}

// Replace inserts a row, or writes over the one with the same key.
func Replace(tx *gorm.DB, key ...string) *gorm.DB {
	return tx.Clauses(clause.OnConflict{Columns: columns(key), UpdateAll: true})
}
