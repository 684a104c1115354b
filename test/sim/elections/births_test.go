package elections

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestAnEarlierElectionShowsATypedBirthToAllItsReaders(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		const born = "1969-07"
		people := ScriptedPeople(ScriptedNames...)
		people[0]["born"] = born
		e.UntilNomination()
		e.UntilFinal(people)

		other := e.W.Appoint(ScriptedCommunity, procedure.GridWorker)
		require.False(t, other.Get("/documents/election.vetting/docx?case="+e.Number).OK(), "reads no roll")
		for _, path := range []string{
			"/cases/" + e.Number, "/cases/" + e.Number + "/events", "/elections/" + e.Number + "/choices",
		} {
			require.Contains(t, string(other.Get(path).Must().Body), born, path)
		}

		e.Submit("final", sim.Object{})
		e.FromPlaceToReview()
		e.Do(e.Street, "review", "agree", nil)
		sim.ReadPaper(t, other, e.Case, "election.filing", "1969年7月")

		var committees electionapi.Committees
		other.Get("/committees").Must().Into(&committees)
		require.Equal(t, electionapi.Ages{AgeSum: 57, AgeKnown: 1}, committees.Total.Ages)
	})
}

func TestAPartyCandidatesNumberIsPrintedOnlyForThoseWhoReadItThere(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		const card, born = "990101198811200020", "1988年11月"
		clerk := withoutCommitteePost(e, "社甲")[0]
		fileWithClerks(e, "社甲")
		chooseCommitteeAs(e, clerk)
		electPartySecretary(e, nil, "委戊", card)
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

// electPartySecretary plays a Party election of the scripted community until its result is approved. The secretary
// enters it if clerk is nil.
func electPartySecretary(e *ScriptedElection, clerk *sim.Actor, name, card string) *sim.Case {
	secretary := e.W.Appoint(ScriptedCommunity, procedure.PartySecretary)
	filing := sim.Object{"version": 2, "term": 5, "day": "2026-10-16", "seats": 3}
	reply := sim.Object{}
	if clerk != nil {
		filing["version"] = 3
		reply["clerks"] = []string{clerk.User}
	}

	c := sim.MustFile(secretary, "party", filing)
	submit := func(stage string, form sim.Object) {
		reply := sim.Reply{By: cmp.Or(clerk, secretary), Form: form, Attach: true}
		sim.SendAnswer(c, stage, procedure.Submit, reply).Must()
	}
	agree := func(stage string, form sim.Object) {
		sim.SendAnswer(c, stage, procedure.Agree, sim.Reply{Form: form, Attach: true}).Must()
	}

	agree("reply", reply)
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
	SecondParty{Case: c}.recheck(votes).Must()
	agree("approval", nil)
	return c
}
