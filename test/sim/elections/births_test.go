package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAPartyCandidatesNumberIsPrintedOnlyForThoseWhoReadItThere(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		const card, born = "990101198811200020", "1988年11月"
		workers := withoutCommitteePost(e, "社甲", "社乙")
		clerk := workers[0]
		fileWithClerks(e, "社甲")
		chooseCommitteeAs(e, clerk)
		electPartySecretary(e, workers[1], "委戊", card)
		publishRollWithCards(e)
		people := ScriptedPeople(ScriptedNames...)
		people[len(people)-1]["party"] = "member"
		e.Submit("nomination", sim.Object{"people": people})

		sim.ReadPaper(t, e.W.Auditor, e.Case, "election.vetting", "委戊 | 女 | "+born+" | "+card)
		paper := sim.ReadPaper(t, clerk, e.Case, "election.vetting", "1970年3月", "委戊的身份证号登记在")
		require.NotRegexp(t, card+"|"+born, paper)
		require.NotContains(t, sim.ReadPaper(t, e.Witness, e.Case, "election.nominations", "委戊"), born)
	})
}

func TestTheClerkOfAClosedPartyElectionPrintsTheNumbersThatSheTyped(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		const card = "990101198811200020"
		clerk := withoutCommitteePost(e, "社甲")[0]
		fileWithClerks(e, "社甲")
		chooseCommitteeAs(e, clerk)
		party := electPartySecretary(e, clerk, "委戊", card)
		require.False(t, party.Case.State.Open())
		publishRollWithCards(e)
		people := ScriptedPeople(ScriptedNames...)
		people[len(people)-1]["party"] = "member"
		e.Submit("nomination", sim.Object{"people": people})

		sim.ReadPaper(t, clerk, e.Case, "election.vetting", "委戊 | 女 | 1988年11月 | "+card)
	})
}

// electPartySecretary plays a Party election of the scripted community until its result is approved.  The clerk
// enters it.
func electPartySecretary(e *ScriptedElection, clerk *sim.Actor, name, card string) *sim.Case {
	secretary := e.W.Appoint(ScriptedCommunity, procedure.PartySecretary)
	filing := sim.Object{"term": 5, "day": "2026-10-16", "seats": 3}

	c := sim.MustFile(secretary, "party", filing)
	submit := func(stage string, form sim.Object) {
		reply := sim.Reply{By: clerk, Form: form, Attach: true}
		sim.SendAnswer(c, stage, procedure.Submit, reply).Must()
	}
	agree := func(stage string, form sim.Object) {
		sim.SendAnswer(c, stage, procedure.Agree, sim.Reply{Form: form, Attach: true}).Must()
	}

	agree("reply", sim.Object{"clerks": []string{clerk.User}})
	submit("recommend", sim.Object{
		"people":      []string{name, "李四", "王五", "赵六"},
		"particulars": []sim.Object{{"name": name, "card": card}},
	})
	agree("approve", nil)

	e.To("2026-10-16")
	votes := []partyVote{{name, 45}, {"李四", 40}, {"王五", 38}, {"赵六", 10}}
	meeting := sim.Object{"held": "2026-10-16", "secretary": name, "votes": votes}
	for _, item := range []string{"due", "present", "issued", "returned"} {
		meeting[item] = 50
	}
	submit("meeting", meeting)
	ScriptedParty{Case: c}.Recheck(votes).Must()
	agree("approval", nil)
	return c
}
