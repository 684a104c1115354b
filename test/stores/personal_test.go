package stores

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	pollstore "gongzhi/internal/polls/store"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/personaltest"
)

// documents are the columns whose fields are classified one by one.
var documents = map[string]reflect.Type{
	"poll_lines.body":            reflect.TypeFor[ballot.Line](),
	"poll_persons.body":          reflect.TypeFor[pollstore.Person](),
	"poll_objections.body":       reflect.TypeFor[ballot.Objection](),
	"electorate_voters.body":     reflect.TypeFor[electorate.Elector](),
	"electorate_objections.body": reflect.TypeFor[electorate.Appeal](),
	"notify_choices.body":        reflect.TypeFor[notify.Choice](),
}

// TestPersonalDataIsRegistered: whoever adds a column, or a field to one of these documents, says in
// internal/personal/register.json whether it is about persons.
func TestPersonalDataIsRegistered(t *testing.T) {
	t.Parallel()
	url := storetest.SQLite(t)
	require.NoError(t, store.Migrate(t.Context(), url))

	rows, err := storetest.Bundle{URL: url}.Raw(t).QueryContext(t.Context(),
		`SELECT m.name || '.' || c.name FROM sqlite_master m JOIN pragma_table_info(m.name) c
			WHERE m.type = 'table' AND m.name NOT LIKE 'sqlite_%' AND m.name <> 'gongzhi_schema'`)
	require.NoError(t, err)
	defer func() { require.NoError(t, rows.Close()) }()

	var stored []string
	for rows.Next() {
		var column string
		require.NoError(t, rows.Scan(&column))
		if of, is := documents[column]; is {
			stored = append(stored, fields(column+"/", of)...)
		} else {
			stored = append(stored, column)
		}
	}

	require.NoError(t, rows.Err())
	slices.Sort(stored)
	const file = "internal/personal/register.json"
	registered := personaltest.ReadRegister(t, "../../"+file).Entries()
	require.Empty(t, without(stored, registered), "not classified in "+file)
	require.Empty(t, without(registered, stored), "gone, but still in "+file)
	require.Len(t, registered, len(stored), "something stands twice in "+file)
}

func without(list, others []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(s string) bool { return slices.Contains(others, s) })
}

// fields are those of a document as JSON names them. Of lists within it each has its own; what all documents share,
// such as a weight, is one.
func fields(at string, of reflect.Type) (all []string) {
	for i := range of.NumField() {
		f := of.Field(i)
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case name == "-":
		case f.Anonymous:
			all = append(all, fields(at, f.Type)...)
		case f.Type.Kind() == reflect.Slice && f.Type.Elem().Kind() == reflect.Struct:
			all = append(all, fields(at+name+"/", f.Type.Elem())...)
		default:
			all = append(all, at+name)
		}
	}
	return all
}
