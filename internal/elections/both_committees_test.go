package elections

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDescribeResident(t *testing.T) {
	t.Parallel()
	const card = "990101196103020011"
	herself := RollLine{No: "00001", Name: "王芳", ID: "990101********0011", Born: "1961-03"}
	other := RollLine{No: "00002", Name: "王芳", ID: "990101********0020", Born: "1988-11"}
	younger, outsider := herself, RollLine{Name: "王芳", Party: "none"}
	younger.Born = "1990-01"
	both := []RollLine{herself, other}

	for name, row := range map[string]struct {
		card    string
		lines   []RollLine
		entered Profile
		match   Match
		party   string
	}{
		"the numbers agree":       {card, both, Profile{No: "1"}, MatchByNumber, "secretary"},
		"her namesake":            {card, both, Profile{No: "2"}, NoMatch, ""},
		"born in another month":   {card, []RollLine{younger}, Profile{}, NoMatch, ""},
		"no roll":                 {card, nil, Profile{}, MatchByName, "secretary"},
		"entered as a member":     {"", []RollLine{herself}, Profile{Party: "member"}, MatchByName, "secretary"},
		"namesakes and no number": {"", both, Profile{No: "1"}, MatchInDoubt, ""},
		"namesakes, but stated":   {"", both, Profile{No: "1", Party: "secretary"}, MatchByName, "secretary"},
		"stated to be no member":  {"", both, Profile{No: "2", Party: "none"}, NoMatch, "none"},
		"the roll says no member": {"", []RollLine{outsider}, Profile{}, MatchInDoubt, "none"},
	} {
		party := PartyRecord{
			Members:   []string{"李四", "王芳"},
			Secretary: "王芳",
			Profiles:  []PartyCandidate{{Name: "王芳", Card: row.card}},
		}

		r := DescribeResident("王芳", row.entered, IndexRoll(row.lines), &party)

		assert.Equal(t, row.match, r.Match, name)
		assert.Equal(t, row.party, r.Party, name)
	}
}

func TestDescribeResident_TheResultSaysWhoIsSecretary(t *testing.T) {
	t.Parallel()
	party := PartyRecord{Members: []string{"李四", "王芳"}, Secretary: "李四"}
	stated := Profile{Party: "secretary"}

	assert.Equal(t, "member", DescribeResident("王芳", stated, nil, &party).Party)
	assert.Equal(t, "secretary", DescribeResident("王芳", stated, nil, nil).Party)
}

func TestDescribeResident_TheRollGivesTheHukouThatWasNotEntered(t *testing.T) {
	t.Parallel()
	roll := IndexRoll([]RollLine{{No: "00001", Name: "王芳", Hukou: "elsewhere"}})

	assert.Equal(t, "elsewhere", DescribeResident("王芳", Profile{}, roll, nil).Hukou)
	assert.Equal(t, "here", DescribeResident("王芳", Profile{Hukou: "here"}, roll, nil).Hukou)
}
