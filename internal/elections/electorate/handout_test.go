package electorate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
)

// What a table does not say is not counted, and a word that nobody knows says nothing.
func TestTraits(t *testing.T) {
	t.Parallel()
	require.Len(t, strings.Fields(minorities), 55)
	read := func(sex, people, party string) Traits {
		row := &spreadsheet.Row{}
		row.SetText(colSex, sex)
		row.SetText(colPeople, people)
		row.SetText(colParty, party)
		return readTraits(row)
	}

	var c Composition
	c.Add(read("女", "彝族", "中共预备党员"), 2)
	c.Add(read("男", "汉", "群众"), 1)

	c.Add(read("", "其他", "？"), 1)
	require.Equal(t, Composition{
		Voters:     4,
		Women:      2,
		SexOpen:    1,
		Party:      2,
		PartyOpen:  1,
		Minority:   2,
		PeopleOpen: 1,
	}, c)
}
