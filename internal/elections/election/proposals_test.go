package election

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

func TestAnAddedNomineeTakesOnlyANominatorThatTheUserHasChosen(t *testing.T) {
	t.Parallel()
	c := newCase(t).enrol()

	proposed := c.check(Nomination, func(f *Form) {
		f.People = people("主甲 主乙 副甲 副乙")
		f.People[0].By = ByParty
		f.People[1].By = ""
		f.People[2].By = ByVoters
		f.People[3].By = ""
	}).Proposed

	assert.NotContains(t, proposed, "people.1.by")
	assert.NotContains(t, proposed, "people.2.by")
	assert.EqualValues(t, ByVoters, proposed["people.3.by"])
}

func TestTheProposedSecretaryHasNothingThatOnlyReadersOfTheRollSee(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("王芳").enrol()
	c.roll[0].Hukou = "elsewhere"
	c.party = &elections.PartyRecord{Secretary: "王芳", Members: list("王芳")}

	assert.Equal(t,
		[]map[string]any{{"name": "王芳", "no": "00001", "office": rules.Chair, "by": ByParty}},
		c.check(Nomination, nil).Proposed["people"])
}
