package elections

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	cardOfMan   = "990101196103020011"
	cardOfWoman = "990101198811200020"
)

func namesakeLines() (man, woman RollLine) {
	man = RollLine{No: "00001", Name: "王芳", ID: "990101********0011", Born: "1961-03", Education: "大专"}
	woman = RollLine{No: "00002", Name: "王芳", ID: "990101********0020", Born: "1988-11", Education: "本科"}
	return man, woman
}

func TestDescribeResident_TakesParticularsOnlyFromTheSamePerson(t *testing.T) {
	t.Parallel()
	man, woman := namesakeLines()
	party := &PartyRecord{
		Members:  []string{"王芳"},
		Profiles: []PartyCandidate{{Name: "王芳", Card: cardOfWoman, Education: "研究生"}},
	}

	for name, row := range map[string]struct {
		entered         Profile
		lines           []RollLine
		party           *PartyRecord
		card, education string
	}{
		"the only voter":          {Profile{}, []RollLine{man}, nil, "", "大专"},
		"namesakes":               {Profile{}, []RollLine{man, woman}, party, "", ""},
		"namesakes, with number":  {Profile{No: "2"}, []RollLine{man, woman}, nil, "", "本科"},
		"a Party candidate":       {Profile{}, []RollLine{woman}, party, cardOfWoman, "本科"},
		"another identity number": {Profile{Card: cardOfWoman}, []RollLine{man}, nil, cardOfWoman, ""},
		"only the name, no roll":  {Profile{}, nil, party, "", ""},
		"a roll without numbers":  {Profile{}, []RollLine{{No: "00001", Name: "王芳"}}, party, "", ""},
		"a member of another sex": {Profile{Party: "member", Sex: "male"}, nil, party, "", ""},
		"a member of another age": {Profile{Party: "member", Born: "1961-03"}, nil, party, "", ""},
		"a stated Party member":   {Profile{Party: "member"}, nil, party, cardOfWoman, "研究生"},
	} {
		r := DescribeResident("王芳", row.entered, IndexRoll(row.lines), row.party)

		assert.Equal(t, row.card, r.Card, name)
		assert.Equal(t, row.education, r.Education, name)
		assert.Equal(t, name == "another identity number", r.DiffersFromRoll, name)
	}
}

func TestProfileOfCard(t *testing.T) {
	t.Parallel()
	assert.Equal(t, Profile{Card: cardOfWoman, Sex: "female", Born: "1988-11"}, ProfileOfCard(" "+cardOfWoman))
	assert.Equal(t, "male", ProfileOfCard(cardOfMan).Sex)
	assert.Zero(t, ProfileOfCard("990101********0011"))
}

func TestDescribePartyCandidate_NeverGuessesANamesake(t *testing.T) {
	t.Parallel()
	man, woman := namesakeLines()
	outsider := man
	outsider.Party = "none"

	for name, row := range map[string]struct {
		candidate   PartyCandidate
		lines       []RollLine
		isWholeRoll bool
		education   string
	}{
		"the only voter":          {PartyCandidate{Name: "王芳"}, []RollLine{man}, true, "大专"},
		"a roll of households":    {PartyCandidate{Name: "王芳"}, []RollLine{man}, false, ""},
		"namesakes":               {PartyCandidate{Name: "王芳"}, []RollLine{man, woman}, true, ""},
		"a name with a remark":    {PartyCandidate{Name: "王芳（大）"}, []RollLine{man}, true, ""},
		"no Party member":         {PartyCandidate{Name: "王芳"}, []RollLine{outsider}, true, ""},
		"namesakes, with number":  {PartyCandidate{Name: "王芳", Card: cardOfWoman}, []RollLine{man, woman}, false, "本科"},
		"another identity number": {PartyCandidate{Name: "王芳", Card: cardOfWoman}, []RollLine{man}, true, ""},
	} {
		known := Residents{Roll: IndexRoll(row.lines), ListsEverybody: row.isWholeRoll}

		assert.Equal(t, row.education, known.DescribePartyCandidate(row.candidate).Education, name)
	}
}

func TestDescribePartyCandidate_TakesANomineesNumberByNameOnlyFromAPartyMember(t *testing.T) {
	t.Parallel()
	for party, card := range map[string]string{"": "", "none": "", "member": cardOfWoman} {
		known := Residents{Nominees: map[string]Profile{"王芳": {Party: party, Card: cardOfWoman}}}

		assert.Equal(t, card, known.DescribePartyCandidate(PartyCandidate{Name: "王芳"}).Card, party)
	}
}
