package polls

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
)

func TestAResidentsCaseWaitsForARealVote(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v, community := sim.PublishFile(t, w, definitions.LiftByVote), w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		c := definitions.FileOnline(w, v.Kind, sim.Object{"matter": "3 号楼", "community": community})
		sim.Say(sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice), c.OpenTasks()[0].ID, "done").Must()
		move := func() {
			t.Helper()
			v.Definition.Summary += "，改过"
			require.True(t, w.Publish(definitions.DraftDefinition(w, v.Kind, &v.Definition)))
			require.Empty(t, definitions.Migrate(w, v.Kind)[0].Refusal)
		}
		move() // at the task that files the vote
		file := func(answer procedure.Answer, form sim.Object) *sim.Response {
			return sim.Act(director, c.OpenTasks()[0].ID, sim.Object{
				"action": "answer",
				"answer": answer,
				"form":   form,
			})
		}
		require.True(t, file(flow.FileChild, sim.Object{"rule": "lift.two_thirds_heads"}).Says("form.given"))
		file(flow.FileChild, sim.Object{"effect": "费用由业主分摊"}).Must()
		unfit := w.Cases[1]
		require.Equal(t, "是否同意3 号楼加装电梯？", unfit.Form()["question"])
		require.Equal(t, "费用由业主分摊", unfit.Form()["effect"])
		require.Equal(t, director.User, unfit.Case.Initiator)
		terms := (&consentPoll{Case: unfit}).poll().Terms
		require.Equal(t, polls.Versions.Latest(), terms.Version)
		require.True(t, terms.WithholdAreas && terms.Options.ExcludeParking, "it has the defaults of any new vote")
		require.EqualValues(t, mandatesPerAgent, terms.Proxies)
		require.Contains(t, definitions.FollowCode(w.Stranger("resident"), w.Library().Codes[c.Number]).Sentence,
			unfit.Number)

		sim.Say(sim.AppointOnly(w, community, procedure.PartySecretary), unfit.OpenTasks()[0].ID, procedure.Object).
			Must()
		require.True(t, c.At("vote"+procedure.ChildFailedSuffix), "a vote that was never held is no rejection")
		file(flow.Retry, sim.Object{}).Must()
		move() // during the vote
		vote := w.Cases[2]
		poll := &consentPoll{Case: vote, choices: map[string]string{}, popular: true}
		vote.Decode(vote.Filing.Form, &poll.form)
		vote.Driver = sim.Driver{Step: poll.step, Answer: poll.answer}
		w.PlayOut()
		require.Equal(t, procedure.Completed, c.Case.State, c.Case.Result)
		require.Equal(t,
			fmt.Sprintf("通过：%d/%d/%d",
				poll.weight().Heads, poll.weight("yes", "no", "abstain").Heads, poll.weight("yes").Heads),
			c.Case.Result,
		)
	})
}

// fileVoteOnLift has a resident apply for a lift, and the community's director file the vote.
func fileVoteOnLift(t *testing.T, director *sim.Actor) (application, vote *sim.Case) {
	w, community := director.W, director.Unit
	v := sim.PublishFile(t, w, definitions.LiftByVote)
	c := definitions.FileOnline(w, v.Kind, sim.Object{"matter": "3 号楼", "community": community})
	sim.Say(sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice), c.OpenTasks()[0].ID, "done").Must()

	sim.Act(director, c.OpenTasks()[0].ID, sim.Object{
		"action": "answer",
		"answer": flow.FileChild,
		"form":   sim.Object{},
	}).Must()
	return c, w.Cases[1]
}

func TestASecretaryWhoOpensAVoteIsNeitherAskedNorToldAboutIt(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		director := alsoSecretary(w, procedure.CommunityDirector)

		_, vote := fileVoteOnLift(t, director)

		require.Equal(t, []string{"roll"}, sim.OpenStageNames(vote))
		require.NotContains(t, strings.Join(sim.MessagesOf(director, notify.Opened), ""), vote.Number,
			"he has just filed it")
	})
}

func TestTheApplicantReadsWhyThereIsNoVote(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		director := sim.AppointOnly(w, "0101", procedure.CommunityDirector)
		secretary := sim.AppointOnly(w, "0101", procedure.PartySecretary)
		c, vote := fileVoteOnLift(t, director)

		sim.Act(secretary, vote.OpenTasks()[0].ID, sim.Object{
			"action":  "answer",
			"answer":  procedure.Object,
			"opinion": "占用消防通道",
		}).Must()
		sim.Act(director, c.OpenTasks()[0].ID, sim.Object{"action": "answer", "answer": flow.GiveUp}).Must()
		seen := definitions.FollowCode(w.Stranger("resident"), w.Library().Codes[c.Number])
		require.Contains(t, fmt.Sprint(seen.Steps), "占用消防通道")
	})
}

func TestAVoteIsLostOrEndsWithItsParent(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v := sim.PublishFile(t, w, strings.Replace(definitions.LiftByVote, "public: true\n", "", 1))
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		untilVote := func() (parent, vote *sim.Case) {
			parent, _ = w.File(director, v.Kind, sim.Object{
				"matter":    fmt.Sprint(len(w.Cases), " 号楼"),
				"community": community,
			})
			sim.Say(office, parent.OpenTasks()[0].ID, "done").Must()
			sim.Act(director, parent.OpenTasks()[0].ID, sim.Object{
				"action": "answer",
				"answer": flow.FileChild,
				"form":   sim.Object{},
			}).Must()
			return parent, w.Cases[len(w.Cases)-1]
		}
		parent, vote := untilVote()
		parent.Act(director, sim.Object{"action": "withdraw", "opinion": "不装了"}).Must()
		w.Advance(w.Now())
		require.Equal(t, procedure.Withdrawn, parent.Case.State)
		require.Equal(t, procedure.Terminated, vote.Case.State)

		parent, vote = untilVote()
		poll := &consentPoll{Case: vote, choices: map[string]string{}}
		vote.Decode(vote.Filing.Form, &poll.form)
		vote.Driver = sim.Driver{
			Answer: func(turn *sim.Turn) { // nobody votes
				if turn.Task.Stage == "roll" {
					poll.answer(turn)
				}
			},
		}
		w.PlayOut()
		require.Equal(t, procedure.Rejected, parent.Case.State)
		require.Equal(t, fmt.Sprintf("没有通过：%d/0/0", len(poll.areas)), parent.Case.Result)
	})
}
