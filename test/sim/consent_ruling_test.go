package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/consent"
)

// contestedVote returns a vote that stands at 处理询异 with an upheld objection. One ballot decides it.
func contestedVote(w *World, side string) *consentPoll {
	aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: side}
	p := fileVote(w, aim, Object{"counting": "household", "affects_all": false, "vote_only": false, "extension": 0})
	withoutDetours(p.Case, "roll")
	stepTo(p.Case, "settle")
	p.upholdObjection()
	return p
}

func TestTheStreetVoidsAVoteWhichIsThenHeldAgain(t *testing.T) {
	t.Parallel()
	for _, side := range thresholdSides {
		playScript(t, scriptSeed, consentModel(), func(w *World) {
			p := contestedVote(w, side)
			require.Contains(t, string(sendAnswer(p.Case, "settle", procedure.Submit, reply{}).Body), "poll.upheld")
			sendAnswer(p.Case, "settle", consent.Refer, reply{}).Must()
			w.Observe()
			w.loseEngine()
			require.False(t, sendAnswer(p.Case, "ruling", consent.Annul, reply{}).OK(), "it needs a reason")
			sendAnswer(p.Case, "ruling", consent.Annul, reply{opinion: "一张纸质票录入有误，足以影响结果"}).Must()
			w.Observe()
			require.Equal(t, consent.VoidState, p.Case.Case.State)
			require.Empty(t, violationsOf(w, p.check))
			page := string(w.Stranger("neighbour").Get("//gs/" + p.Number).Body)
			require.Contains(t, page, "理由：一张纸质票录入有误，足以影响结果。")
			require.NotContains(t, page, upheldObjectionText)

			shownAsPassed := plantedFault{on: "GET /public/polls/", from: "表决无效", to: "通过"}
			require.Equal(t, []string{"consent.void"}, violationsWithFault(p.Case, shownAsPassed, p.checkRuling))
			for _, f := range []recordFault{
				{rule: "consent.upheld", from: `"answer":"refer"`, to: `"answer":"submit"`},
				{rule: "consent.ground", from: `"what":"ruling"`, to: `"what":"other"`},
			} {
				require.Equal(t, []string{f.rule}, violationsInRecord(t, p.Case, f, p.checkRuling))
			}
			repeatVoidVote(w)
			require.Len(t, w.Cases, 2)
		})
	}
}

func TestAnOrganiserWithAPostAtTheStreetDoesNotRule(t *testing.T) {
	t.Parallel()
	playScript(t, scriptSeed, consentModel(), func(w *World) {
		p := contestedVote(w, justMet)
		sendAnswer(p.Case, "settle", consent.Refer, reply{}).Must()
		w.Observe()
		office := openTask(p.Case, "ruling").Holder
		officer, organiser := w.Actor(office.Unit, office.Role), p.organiser()
		secondPost := w.givePost(w.newActor(organiser.User, organiser.Name, office.Unit, office.Role))
		stands := reply{by: secondPost, opinion: "差错不影响结果"}
		require.Contains(t, string(sendAnswer(p.Case, "ruling", procedure.Keep, stands).Body), "task.recused")

		stands.by = officer
		sendAnswer(p.Case, "ruling", procedure.Keep, stands).Must()
		w.Observe()
		w.loseEngine()
		stepTo(p.Case, "permit")
	})
}

func TestTheStreetHeadRulesWhereTheOfficeWorksInTheCommunity(t *testing.T) {
	t.Parallel()
	playScript(t, scriptSeed, consentModel(), func(w *World) {
		p := contestedVote(w, justMet)
		var community struct{ Code, Street string }
		for _, c := range w.Communities {
			if c.Code == p.Case.Case.Unit {
				community.Code, community.Street = c.Code, c.Parent
			}
		}
		w.Actor(community.Street, procedure.StreetOffice)
		for _, officer := range w.Holders(community.Street, procedure.StreetOffice) {
			w.givePost(w.newActor(officer.User, officer.Name, community.Code, procedure.PartySecretary))
		}
		head := w.Actor(community.Street, procedure.StreetHead)
		objections := func() string { return string(head.Get("/polls/" + p.Number + "/objections").Must().Body) }
		require.NotContains(t, objections(), upheldObjectionText)

		sendAnswer(p.Case, "settle", consent.Refer, reply{}).Must()
		w.Observe()
		require.Equal(t, procedure.StreetHead, openTask(p.Case, "ruling").Holder.Role)
		require.Contains(t, objections(), upheldObjectionText)
		sendAnswer(p.Case, "ruling", consent.Annul, reply{by: head, opinion: "差错足以影响结果"}).Must()
		require.NotContains(t, objections(), upheldObjectionText)
	})
}

func TestACopyThatIsFiledBeforeAVoteFailsWaitsForTheCoolOff(t *testing.T) {
	t.Parallel()
	playScript(t, scriptSeed, consentModel(), func(w *World) {
		aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justShort}
		form := Object{"counting": "household", "title": "同一方案", "extension": 0}
		first := fileVote(w, aim, form)
		copied := Object{"animal": ownersVote, "rule": "cc278.ordinary", "estate": "望江花园", "title": "同一方案", "question": "是否同意？",
			"proposer": "residents_committee", "counting": "owner"}
		second, r := w.FileDriven(first.organiser(), "consent", copied, func(*Case) Driver { return Driver{} })
		r.Must()
		withoutDetours(first.Case, "roll")
		stepTo(first.Case, "settle")
		_, r = w.FileDriven(first.organiser(), "consent", copied, func(*Case) Driver { return Driver{} })
		require.True(t, r.OK(), "a provisional result refuses no filing")

		sendAnswer(second, "advice", procedure.Agree, reply{}).Must()
		importTwoHomes(&consentPoll{Case: second})
		sendAnswer(second, "roll", procedure.Publish, reply{}).Must()
		passWait(second, "roll")
		sendAnswer(second, "roll-objections", procedure.Submit, reply{}).Must()
		require.True(t, sendAnswer(second, "scheme", procedure.Submit, reply{attach: true}).Says("consent.cool_off"))
	})
}
