package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// contestedVote returns a vote that stands at 处理异议 with an upheld objection. One ballot decides it.
func contestedVote(w *sim.World, side string) *consentPoll {
	aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: side}
	p := fileVote(w, aim, sim.Object{"counting": "household", "affects_all": false, "vote_only": false, "extension": 0})
	withoutDetours(p.Case, "roll")
	sim.StepTo(p.Case, "settle")
	p.upholdObjection()
	return p
}

func TestTheStreetVoidsAVoteWhichIsThenHeldAgain(t *testing.T) {
	t.Parallel()
	for _, side := range thresholdSides {
		sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
			p := contestedVote(w, side)
			require.Contains(t, string(sim.SendAnswer(p.Case, "settle", procedure.Submit, sim.Reply{}).Body),
				"poll.upheld")
			sim.SendAnswer(p.Case, "settle", consent.Refer, sim.Reply{}).Must()
			w.Observe()
			w.LoseEngine()
			require.False(t, sim.SendAnswer(p.Case, "ruling", consent.Annul, sim.Reply{}).OK(), "it needs a reason")
			sim.SendAnswer(p.Case, "ruling", consent.Annul, sim.Reply{Opinion: "一张纸质票录入有误，足以影响结果"}).Must()
			w.Observe()
			require.Equal(t, consent.VoidState, p.Case.Case.State)
			require.Empty(t, sim.ViolationsOf(w, p.check))
			page := string(w.Stranger("neighbour").Get("//gs/" + p.Number).Body)
			require.Contains(t, page, "理由：一张纸质票录入有误，足以影响结果。")
			require.NotContains(t, page, upheldObjectionText)

			shownAsPassed := sim.PlantedFault{On: "GET /public/polls/", From: "表决无效", To: "通过"}
			require.Equal(t, []string{"consent.void"}, sim.ViolationsWithFault(p.Case, shownAsPassed, p.checkRuling))
			for _, f := range []sim.RecordFault{
				{Rule: "consent.upheld", From: `"answer":"refer"`, To: `"answer":"submit"`},
				{Rule: "consent.ground", From: `"what":"ruling"`, To: `"what":"other"`},
			} {
				require.Equal(t, []string{f.Rule}, sim.ViolationsInRecord(t, p.Case, f, p.checkRuling))
			}
			repeatVoidVote(w)
			require.Len(t, w.Cases, 2)
		})
	}
}

func TestAnOrganiserWithAPostAtTheStreetDoesNotRule(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		p := contestedVote(w, justMet)
		sim.SendAnswer(p.Case, "settle", consent.Refer, sim.Reply{}).Must()
		w.Observe()
		office := sim.OpenTask(p.Case, "ruling").Holder
		officer, organiser := w.Actor(office.Unit, office.Role), p.organiser()
		secondPost := w.GivePost(w.NewActor(organiser.User, organiser.Name, office.Unit, office.Role))
		stands := sim.Reply{By: secondPost, Opinion: "差错不影响结果"}
		require.Contains(t, string(sim.SendAnswer(p.Case, "ruling", procedure.Keep, stands).Body), "task.recused")

		stands.By = officer
		sim.SendAnswer(p.Case, "ruling", procedure.Keep, stands).Must()
		w.Observe()
		w.LoseEngine()
		sim.StepTo(p.Case, "permit")
	})
}

func TestTheStreetHeadRulesWhereTheOfficeWorksInTheCommunity(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		p := contestedVote(w, justMet)
		var community struct{ Code, Street string }
		for _, c := range w.Communities {
			if c.Code == p.Case.Case.Unit {
				community.Code, community.Street = c.Code, c.Parent
			}
		}
		w.Actor(community.Street, procedure.StreetOffice)
		for _, officer := range w.Holders(community.Street, procedure.StreetOffice) {
			w.GivePost(w.NewActor(officer.User, officer.Name, community.Code, procedure.PartySecretary))
		}
		head := w.Actor(community.Street, procedure.StreetHead)
		objections := func() string { return string(head.Get("/polls/" + p.Number + "/objections").Must().Body) }
		require.NotContains(t, objections(), upheldObjectionText)

		sim.SendAnswer(p.Case, "settle", consent.Refer, sim.Reply{}).Must()
		w.Observe()
		require.Equal(t, procedure.StreetHead, sim.OpenTask(p.Case, "ruling").Holder.Role)
		require.Contains(t, objections(), upheldObjectionText)
		sim.SendAnswer(p.Case, "ruling", consent.Annul, sim.Reply{By: head, Opinion: "差错足以影响结果"}).Must()
		require.NotContains(t, objections(), upheldObjectionText)
	})
}
