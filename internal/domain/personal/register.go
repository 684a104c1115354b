// Package personal is the inventory of personal data (个人信息): which database column holds what about whom, for
// what purpose, who reads it, how long it is kept and how it is protected. The store's tests fail for a column that
// it does not list.
package personal

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

//go:embed register.json
var registerJSON []byte

// Register classifies every column as personal data or not.
type Register struct {
	Sets []Set `json:"sets"`
	// None lists the columns of a table, or the fields of a document in a column, that hold no personal data, as
	// space-separated names.
	None map[string]string `json:"none"`
}

// Set is data about the same people, for the same purpose.
type Set struct {
	ID        string `json:"id"`
	Name      string `json:"name"`
	Whose     string `json:"whose"`
	What      string `json:"what"`
	Purpose   string `json:"purpose"`
	Readers   string `json:"readers"`
	Kept      string `json:"kept"`
	Protected string `json:"protected"`
	// Fields describes each column ("users.name") or field of a document in a column ("poll_persons.body/names").
	Fields map[string]string `json:"fields"`
}

// Load parses the embedded inventory of personal data, register.json.
func Load() (Register, error) {
	var r Register
	if err := json.Unmarshal(registerJSON, &r); err != nil {
		return r, fmt.Errorf("read the register of personal data: %w", err)
	}
	return r, nil
}

// Entries returns the sorted names of all columns and JSON fields in the inventory, personal or not. It keeps duplicates.
func (r Register) Entries() []string {
	var all []string
	for _, s := range r.Sets {
		all = slices.AppendSeq(all, maps.Keys(s.Fields))
	}
	for of, names := range r.None {
		between := "."
		if strings.Contains(of, ".") {
			between = "/" // a document
		}
		for _, name := range strings.Fields(names) {
			all = append(all, of+between+name)
		}
	}
	slices.Sort(all)
	return all
}
