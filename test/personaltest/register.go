// Package personaltest reads the inventory of personal data, internal/personal/register.json, for the tests that
// compare it with the schema and write it into the handbook.
package personaltest

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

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

// ReadRegister reads the inventory from the file at path.
func ReadRegister(t testing.TB, path string) Register {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	var r Register
	require.NoError(t, json.Unmarshal(text, &r))
	return r
}

// Entries returns the sorted names of all columns and JSON fields in the inventory, personal or not. It
// keeps duplicates.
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
