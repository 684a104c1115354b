package api

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestSecondEntryNeverGoesToWhoMadeTheFirst(t *testing.T) {
	t.Parallel()
	directors := procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}
	secretaries := procedure.Holder{Unit: "0101", Role: procedure.PartySecretary}
	office := procedure.Holder{Unit: "01", Role: procedure.StreetOffice}
	byName := func(id string) procedure.Holder { return procedure.Holder{Unit: "0101", User: id} }
	person := func(id string, posts ...procedure.Holder) enterer {
		return enterer{User: record.User{ID: id}, posts: posts, byName: byName(id)}
	}
	director, both, street := person("first", directors), person("first", directors, secretaries), person("street", office)
	canvasser, typist := person("canvasser"), person("typist")
	canvasser.door, typist.paper = true, true
	paper := ballot.Sheet{State: ballot.SheetOnce, First: &ballot.Entry{By: "first"}}
	door := paper
	door.Channel, door.Witness, door.WitnessUser = ballot.Door, "见证人", "canvasser"
	different := ballot.Sheet{State: ballot.SheetDifferent, First: paper.First, Second: &ballot.Entry{By: "street"}}

	for name, row := range map[string]struct {
		people []enterer
		sheet  ballot.Sheet
		want   procedure.Holder
	}{
		"another post of the unit":      {[]enterer{canvasser, street, director, person("secretary", secretaries)}, paper, secretaries},
		"no task for one only named":    {[]enterer{director, person("secretary", secretaries), typist}, paper, secretaries},
		"a colleague in the same post":  {[]enterer{director, person("colleague", directors)}, paper, byName("colleague")},
		"the secretary is the director": {[]enterer{canvasser, street, both}, paper, office},
		"nobody else has an account":    {[]enterer{both}, paper, office},
		"the witness at the door":       {[]enterer{director, typist, canvasser}, door, office},
		"that witness has left":         {[]enterer{person("first", secretaries), typist}, door, directors},
		"both enter anew":               {[]enterer{street, director, typist}, different, directors},
	} {
		staff := entryStaff{people: row.people, organiser: directors, street: office,
			roles: []procedure.Role{procedure.Witness, directors.Role, secretaries.Role, office.Role}}
		require.Equal(t, row.want, staff.chooseHolders([]ballot.WaitingSheet{{Sheet: row.sheet}})[0], name)
	}
}
