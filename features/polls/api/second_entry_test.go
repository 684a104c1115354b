package api

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestSecretaryIsAskedWhereNobodyWitnessesTheCount(t *testing.T) {
	t.Parallel()
	director := enterer{User: record.User{ID: "director"}, posts: []procedure.Role{procedure.CommunityDirector}}
	secretary := enterer{User: record.User{ID: "secretary"}, posts: []procedure.Role{procedure.PartySecretary}}
	street := enterer{User: record.User{ID: "street"}}
	canvasser := enterer{User: record.User{ID: "canvasser"}, doorOnly: true}
	staff := entryStaff{
		people:    []enterer{canvasser, street, director, secretary},
		roles:     []procedure.Role{procedure.Witness, procedure.CommunityDirector, procedure.PartySecretary},
		organiser: procedure.CommunityDirector,
	}
	sheet := ballot.Sheet{State: ballot.SheetOnce, First: &ballot.Entry{By: "director"}}
	require.Equal(t, []enterer{secretary}, staff.chooseEnterers(sheet))
	require.Equal(t, []procedure.Role{procedure.PartySecretary}, staff.chooseRoles([]ballot.WaitingSheet{{Sheet: sheet}}))

	different := ballot.Sheet{State: ballot.SheetDifferent, First: sheet.First, Second: &ballot.Entry{By: "street"}}
	require.Equal(t, []enterer{street, director}, staff.chooseEnterers(different))

	staff.people = []enterer{canvasser, street, director}
	require.Equal(t, []enterer{street}, staff.chooseEnterers(sheet), "nobody else is left in the unit")
}
