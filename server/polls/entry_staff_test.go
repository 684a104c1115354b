package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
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
	director := person("first", directors)
	both := person("first", directors, secretaries)
	street := person("street", office)
	canvasser, typist := person("canvasser"), person("typist")
	canvasser.door, typist.paper = true, true
	paper := ballot.PaperBallot{State: ballot.PaperOnce, First: &ballot.Entry{By: "first"}}
	door := paper
	door.Channel = ballot.Door
	door.Witness = "见证人"
	door.WitnessUser = "canvasser"
	different := ballot.PaperBallot{
		State:  ballot.PaperDifferent,
		First:  paper.First,
		Second: &ballot.Entry{By: "street"},
	}

	for name, row := range map[string]struct {
		people []enterer
		sheet  ballot.PaperBallot
		want   procedure.Holder
	}{
		"another post of the unit": {
			people: []enterer{canvasser, street, director, person("secretary", secretaries)},
			sheet:  paper,
			want:   secretaries,
		},
		"no task for one only named": {
			people: []enterer{director, person("secretary", secretaries), typist},
			sheet:  paper,
			want:   secretaries,
		},
		"a colleague in the same post": {
			people: []enterer{director, person("colleague", directors)},
			sheet:  paper,
			want:   byName("colleague"),
		},
		"the secretary is the director": {people: []enterer{canvasser, street, both}, sheet: paper, want: office},
		"nobody else has an account":    {people: []enterer{both}, sheet: paper, want: office},
		"the witness at the door":       {people: []enterer{director, typist, canvasser}, sheet: door, want: office},
		"that witness has left": {
			people: []enterer{person("first", secretaries), typist},
			sheet:  door,
			want:   directors,
		},
		"both enter anew": {
			people: []enterer{street, director, typist},
			sheet:  different,
			want:   directors,
		},
	} {
		staff := entryStaff{
			people:    row.people,
			organiser: directors,
			street:    office,
			roles:     []procedure.Role{procedure.Witness, directors.Role, secretaries.Role, office.Role},
		}
		require.Equal(t, row.want, staff.chooseHolders([]ballot.WaitingPaper{{PaperBallot: row.sheet}})[0], name)
	}
}
