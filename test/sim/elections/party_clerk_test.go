package elections

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// answerAs sends a user's answer to the open task of a stage.
func (p ScriptedParty) answerAs(by *sim.Actor, stage string, form sim.Object) *sim.Response {
	return sim.SendAnswer(p.Case, stage, procedure.Submit, sim.Reply{By: by, Form: form})
}

// check returns the result of checking a user's form for the open task of a stage.
func (p ScriptedParty) check(by *sim.Actor, stage string, form sim.Object) string {
	return string(by.Post("/tasks/"+sim.OpenTask(p.Case, stage).ID+"/check", sim.Object{"form": form}).Must().Body)
}

// listLockedInReply returns the fields that the street cannot edit in its reply.
func (p ScriptedParty) listLockedInReply(t *testing.T) []string {
	var layout struct{ Settled []string }
	require.NoError(t, json.Unmarshal(findTaskView(p.Street, p.Case, "reply").UI, &layout))
	return layout.Settled
}

// nameClerkInReply has the street agree to the election, and name one of the community's two workers.
func (p ScriptedParty) nameClerkInReply() (clerk, other *sim.Actor) {
	clerk = p.W.Appoint(p.Secretary.Unit, procedure.Assistant)
	other = p.W.Appoint(p.Secretary.Unit, procedure.Assistant)
	form := sim.Object{"departments": Vetters(1), "clerks": []string{clerk.User}}
	sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{Form: form}).Must()
	return clerk, other
}

func TestParty_TheClerkOfTheReplyEntersForTheOrganisationAndReadsNoReasons(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const reason = "曾受党纪处分"
		p := fileAuditedParty(w)
		require.Contains(t, p.check(p.Street, "reply", sim.Object{"clerks": []string{"查无此人"}}), "clerk.unknown")

		clerk, other := p.nameClerkInReply()
		people := sim.Object{"people": PartyCandidates}
		require.Equal(t, clerk.User, sim.OpenTask(p.Case, "recommend").Holder.User)
		require.False(t, p.answerAs(other, "recommend", people).OK())
		p.answerAs(clerk, "recommend", people).Must()
		answers := sim.EventsOf[procedure.Answered](p.Case, procedure.TaskAnswered)
		require.Equal(t, clerk.User, answers[1].Actor.User)
		require.Equal(t, "经办人，代党组织录入", answers[1].Actor.Post)

		sim.SendAnswer(p.Case, "vetting", procedure.Object, sim.Reply{Opinion: reason}).Must()
		for _, path := range []string{"/cases/" + p.Number, "/cases/" + p.Number + "/events"} {
			require.Contains(t, string(p.Secretary.Get(path).Must().Body), reason)
			require.NotContains(t, string(clerk.Get(path).Must().Body), reason)
		}
		p.answerAs(p.Secretary, "recommend", people).Must()

		sim.SendAnswer(p.Case, "vetting", procedure.Agree, sim.Reply{}).Must()
		sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{}).Must()

		sim.StepTo(p.Case, "meeting")
		votes := PartyVotes(45, 40, 38, 10)
		count := sim.Object{"held": w.Today(), "due": 50, "present": 50, "issued": 50, "returned": 50, "votes": votes}
		sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{By: clerk, Form: count, Attach: true}).Must()
		require.Equal(t, procedure.StreetParty, sim.OpenTask(p.Case, "recheck").Holder.Role)
		p.Recheck(votes).Must()
		leaders := sim.Reply{By: clerk, Form: sim.Object{"secretary": "丁一"}, Attach: true}
		sim.SendAnswer(p.Case, "session", procedure.Submit, leaders).Must()
		require.True(t, p.At("approval"))
	})
}

func TestParty_AClerkWhoStandsLosesHerTasksToTheSecretary(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileAuditedParty(w)
		clerk, _ := p.nameClerkInReply()
		people := sim.Object{"people": []string{clerk.Name, p.Secretary.Name, "丁一", "于二"}}
		require.NotContains(t, p.check(clerk, "recommend", sim.Object{"people": PartyCandidates}), "clerk.party")
		require.Contains(t, p.check(clerk, "recommend", people), "clerk.party")

		p.answerAs(clerk, "recommend", people).Must()
		sim.SendAnswer(p.Case, "vetting", procedure.Object, sim.Reply{Opinion: "请更换人选。"}).Must()
		w.RunPeriodicWork()
		require.True(t, clerk.Get("/me/messages").Must().Mentions("是本次选举的候选人，应当回避"))
		require.True(t, p.Secretary.Get("/me/messages").Must().Mentions("已通知街道另行指定"))

		require.Equal(t, procedure.PartySecretary, sim.OpenTask(p.Case, "recommend").Holder.Role)
		sim.RequireWords(t, readBrief(p.Secretary, p.Case, "recommend"), "原经办人"+clerk.Name, "另行指定")
		require.False(t, p.answerAs(clerk, "recommend", people).OK())
		p.answerAs(p.Secretary, "recommend", people).Must()
	})
}

func TestParty_AProgrammeNamesTheClerkWhoEntersTheRequest(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0]
		other := w.Appoint(community.Code, procedure.Assistant)
		clerk := w.Appoint(community.Code, procedure.Assistant)
		p := DeployParty(w, clerk.User)
		require.Equal(t, clerk.User, sim.OpenTask(p.Case, "request").Holder.User)
		request := sim.WholeForm(p.Case, sim.Object{"people": PartyCandidates})
		p.answerAs(clerk, "request", request).Must()
		require.True(t, p.At("reply"))

		require.Contains(t, p.listLockedInReply(t), "clerks")
		require.Contains(t, p.check(p.Street, "reply", sim.Object{"clerks": []string{other.User}}), "clerk.settled")
		p.Street.Post("/cases/"+p.Number+"/clerks", sim.Object{"users": []string{other.User}}).Must()
	})
}

func TestParty_TheReplyNamesTheClerkOfACaseThatHasNoneAfterItsRequest(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0]
		w.Appoint(community.Code, procedure.Assistant)
		clerk := w.Appoint(community.Code, procedure.Assistant)
		p := DeployParty(w)
		p.answerAs(p.Secretary, "request", sim.WholeForm(p.Case, sim.Object{})).Must()
		sim.SendAnswer(p.Case, "reply", "amend", sim.Reply{Opinion: "请写明党组织全称。"}).Must()
		p.answerAs(p.Secretary, "request", sim.WholeForm(p.Case, sim.Object{})).Must()

		reply := sim.Object{"departments": Vetters(1), "clerks": []string{clerk.User}}
		require.NotContains(t, p.listLockedInReply(t), "clerks")
		require.NotContains(t, p.check(p.Street, "reply", reply), "party.clerks")
		sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{Form: reply}).Must()
		require.Equal(t, clerk.User, sim.OpenTask(p.Case, "recommend").Holder.User)
	})
}

func TestADeputyNamesNoClerkInTheReply(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0]
		w.Appoint(community.Code, procedure.Assistant)
		clerk := w.Appoint(community.Code, procedure.Assistant)
		p := DeployParty(w)
		p.answerAs(p.Secretary, "request", sim.WholeForm(p.Case, sim.Object{})).Must()
		holder := sim.OpenTask(p.Case, "reply").Holder
		deputy, today := w.Appoint(holder.Unit, procedure.Assistant), w.Today().String()
		delegation := sim.Object{"to": deputy.User, "begin": today, "end": today}
		w.Actor(holder.Unit, holder.Role).Post("/delegations", delegation).Must()

		reply := sim.Object{"departments": Vetters(1), "clerks": []string{clerk.User}}
		require.Contains(t, p.check(deputy, "reply", reply), "clerk.forbidden")
		sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{By: deputy, Form: reply}).Must()
		require.Empty(t, activeClerks(p.Case, community.Code))
	})
}
