package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

func roofProposal() sim.Object {
	return sim.Object{
		"animal":   ownersVote,
		"rule":     "cc278.special",
		"estate":   "望江花园",
		"title":    "屋面改造",
		"question": "是否同意改造方案？",
		"cost":     "每户 60 元。",
		"proposer": "residents_committee",
		"counting": "owner",
	}
}

// alsoSecretary returns a new holder of a post who is the community's only Party secretary too.
func alsoSecretary(w *sim.World, role procedure.Role) *sim.Actor {
	sim.DismissAll(w, "0101", procedure.PartySecretary)
	filer := sim.AppointOnly(w, "0101", role)
	w.GivePost(w.NewActor(filer.User, filer.Name, "0101", procedure.PartySecretary))
	return filer
}

func fileUndriven(by *sim.Actor, form sim.Object) *consentPoll {
	c, r := by.W.FileDriven(by, "consent", form, func(*sim.Case) sim.Driver { return sim.Driver{} })
	r.Must()
	return &consentPoll{Case: c}
}

func TestASecretaryIsNotAskedAboutHerOwnProposal(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		director := alsoSecretary(w, procedure.CommunityDirector)
		check := director.Post("/procedures/consent/check", sim.Object{"form": roofProposal()}).Must()
		require.True(t, check.Mentions("form.own_step"))
		require.False(t, check.Mentions(`"stage":"advice"`), "the timetable allows no days for it")

		p := fileUndriven(director, roofProposal())
		require.Equal(t, []string{"roll"}, sim.OpenStageNames(p.Case))
		require.Regexp(t, "前置审查.*发起时一并登记）"+director.Name, sim.ApprovalText(p.Case, director))

		// The vote goes back over the advice, which stands although she has left that post.
		sim.DismissAll(w, "0101", procedure.PartySecretary)
		residents := sim.Object{"animal": residentsVote, "rule": "seed75.of_all", "counting": "household"}
		sim.CorrectAtOnce(p.Case, director, residents)
		require.Equal(t, []string{"deliberation"}, sim.OpenStageNames(p.Case))
		require.Len(t, sim.EventsOf[procedure.Entered](p.Case, procedure.StageEntered), 3)
		w.LoseEngine()
	})
}

func TestAChairWhoIsTheSecretaryStaysRecusedFromTheAdvice(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileUndriven(alsoSecretary(w, procedure.OwnersCommittee), roofProposal())
		require.NotEqual(t, procedure.PartySecretary, sim.OpenTask(p.Case, "advice").Holder.Role)
	})
}

func TestADraftedProposalNeedsNoSecondAdviceAndNoSecondUpload(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		director, colleague := alsoSecretary(w, procedure.CommunityDirector), w.Assistant("0101")
		scheme, unrelated := colleague.Attach(), colleague.Attach()
		filing := sim.Object{"kind": "consent", "form": roofProposal(), "files": []string{scheme}}
		var draft cases.PreparationRef
		colleague.Post("/preparations", filing).Must().Into(&draft)
		filing["preparation"] = draft
		var filed struct{ Number string }
		director.Post("/cases", filing).Must().Into(&filed)
		w.Observe()

		tasks := w.ReadPage(filed.Number).Tasks
		require.Len(t, tasks, 1)
		require.Equal(t, "roll", tasks[0].Stage)

		attach := func(file string) *sim.Response {
			publish := sim.Object{"action": procedure.ActAnswer, "answer": procedure.Publish, "files": []string{file}}
			return sim.Act(director, tasks[0].ID, publish)
		}
		importTwoHomes(&consentPoll{Case: w.Cases[len(w.Cases)-1]})
		require.True(t, attach(unrelated).Says("attachment.unknown"))
		attach(scheme).Must()
	})
}

func TestTheCommitteesOpinionIsNotAwaitedAndStillHeard(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		sim.AppointOnly(w, "0101", procedure.PartySecretary)
		p := fileUndriven(sim.AppointOnly(w, "0101", procedure.OwnersCommittee), roofProposal())
		sim.SendAnswer(p.Case, "advice", procedure.Agree, sim.Reply{}).Must()
		require.ElementsMatch(t, []string{"roll", "committee-opinion"}, sim.OpenStageNames(p.Case))

		// The task follows the kind of vote.
		residents := sim.Object{"animal": residentsVote, "rule": "seed75.of_all", "counting": "household"}
		sim.CorrectAndConfirm(p.Case, residents)
		require.NotContains(t, sim.OpenStageNames(p.Case), "committee-opinion")
		sim.CorrectAndConfirm(p.Case, sim.Object{"animal": ownersVote, "rule": "cc278.special", "counting": "owner"})

		w.Advance(w.Today().AddDays(20).Start())
		w.LoseEngine()
		task := sim.OpenTask(p.Case, "committee-opinion")
		require.True(t, task.Optional)
		require.Nil(t, task.Due)
		sim.SendAnswer(p.Case, "committee-opinion", procedure.Object, sim.Reply{Opinion: "费用分摊不明。"}).Must()
		require.Subset(
			t,
			sim.CopiedRoles(p.Case),
			[]procedure.Role{procedure.PartySecretary, procedure.OwnersCommittee},
		)
		require.Equal(t, []string{"roll"}, sim.OpenStageNames(p.Case))
		w.LoseEngine()
	})
}

// voteAtWitness returns a residents' vote that has passed, and waits for its witness.
func voteAtWitness(w *sim.World) *consentPoll {
	aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justMet}
	p := fileVote(w, aim, sim.Object{
		"counting":    "household",
		"affects_all": false,
		"vote_only":   false,
		"extension":   0,
	})
	withoutDetours(p.Case, "roll")
	sim.StepTo(p.Case, "witness")
	return p
}

func TestAWitnessWhoDisagreesTakesTheResultToTheStreet(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		const reason = "3-1-302 的纸质票未录入"
		p := voteAtWitness(w)
		require.False(t, sim.SendAnswer(p.Case, "witness", consent.Recount, sim.Reply{Opinion: reason}).OK())
		sim.SendAnswer(p.Case, "witness", polls.Dispute, sim.Reply{Opinion: reason}).Must()
		page := string(w.Stranger("neighbour").Get("//gs/" + p.Number).Body)
		require.Contains(t, page, "监票人对计票有异议。票数不作更改，结果是否有效须由街道决定")
		require.NotContains(t, page, reason)
		unsaid := sim.RecordFault{Rule: "consent.dispute", From: `"answer":"dispute"`, To: `"answer":"agree"`}
		require.Equal(t, []string{unsaid.Rule}, sim.ViolationsInRecord(t, p.Case, unsaid, p.checkDispute))

		sim.StepTo(p.Case, "settle")
		require.NotNil(t, sim.OpenTask(p.Case, "settle").Due)
		dismissal := sim.Object{"answer": "经核对无误。", "upheld": false}
		require.True(t, p.post("/objections/"+ballot.DisputeID+"/answer", dismissal).Says(ballot.CodeObjection))
		require.True(t, sim.SendAnswer(p.Case, "settle", procedure.Submit, sim.Reply{}).Says(ballot.CodeUpheld))
		sim.SendAnswer(p.Case, "settle", consent.Refer, sim.Reply{}).Must()
		w.LoseEngine()

		office := sim.OpenTask(p.Case, "ruling").Holder
		var objections record.Page[ballot.Objection]
		w.Actor(office.Unit, office.Role).Get("/polls/" + p.Number + "/objections").Must().Into(&objections)
		require.Contains(t, objections.Items[0].Text, reason)
		sim.SendAnswer(p.Case, "ruling", procedure.Keep, sim.Reply{Opinion: "不影响结果"}).Must()
		require.NotContains(t, sim.NoticeTexts(p.Case, "ruling")[0], "异议成立")
		require.Contains(t, sim.NoticeTexts(p.Case, "result")[0], "监票人对计票有异议。街道已决定：结果有效")
		sim.StepTo(p.Case, "permit")
	})
}

func TestTheSettlementHasADeadlineOnlyWithAnObjection(t *testing.T) {
	t.Parallel()
	for _, objects := range []bool{false, true} {
		sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
			p := voteAtWitness(w)
			if objects {
				p.objectAsWitness()
			}
			sim.StepTo(p.Case, "settle")
			w.LoseEngine()
			require.Equal(t, objects, sim.OpenTask(p.Case, "settle").Due != nil)
			w.Auditor.Post("/cases/"+p.Number+"/forecast", sim.Object{}).Must()
		})
	}
}
