package sim

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/definitions"
	"gongzhi/server/residents"
)

const stepsHead = `format: 2
name: 示例事项
summary: 示例事项
prefix: SL
starts: [community.director]
title: "{community}{matter}"
concerned: community
above: {role: street.head, at: streets}
form: [{name: matter, title: 事项, type: text}, {name: community, title: 所在社区, type: unit, level: community}]
`

const stepsReview = `order:
  - name: review
    ask: {title: 受理, does: 受理, who: {role: street.office, at: streets}, undated: 随时, basis: {text: 本区设定, tag: D}, answers: [{answer: done, label: 受理}]}
`

const liftByVote = stepsHead + "public: true\n" + stepsReview + `  - name: vote
    open:
      kind: consent
      title: 业主表决
      who: {role: community.director, at: communities}
      within: {n: 5, unit: workday}
      take: {estate: matter}
      write: {title: "{matter}加装电梯", question: "是否同意{matter}加装电梯？"}
      set: {animal: UNIT_LIFT, rule: lift.cc278, counting: owner, proposer: unit_owners, vote_only: true}
  - {when: [{of: vote, is: [rejected]}], end: {state: rejected, text: "没有通过：{vote.all}/{vote.cast}/{vote.agreed}"}}
  - {when: [{of: vote.agreed, share: {num: 1, den: 2, of: vote.all}}], end: {state: completed, text: "通过：{vote.all}/{vote.cast}/{vote.agreed}"}}
  - end: {state: completed, text: 同意的不到一半}
`

const byElection = stepsHead + stepsReview + `  - {name: poll, open: {kind: election, who: {role: street.office, at: streets}, take: {community: community}}}
  - end: {state: completed, text: "当选 {poll.seated} 人：{poll.winners}"}
`

func publishFile(t *testing.T, w *World, file string) (v definitions.DefinitionView) {
	t.Helper()
	w.Admin.Post("/definitions", Object{"file": file}).Into(&v)
	var proof definitions.DefinitionProof
	w.Admin.Post("/definitions/"+string(v.Kind)+"/proof", Object{"definition": v.Definition}).Into(&proof)
	require.Empty(t, proof.Flaws)
	require.True(t, w.publish(v))
	return v
}

// fileOnline files a resident's application that must be accepted.
func fileOnline(w *World, kind procedure.Kind, form Object) *Case {
	var receipt residents.PublicReceipt
	w.fileAsResident(kind, form).Into(&receipt)
	w.Observe()
	return w.Case(receipt.Number)
}

// followCode returns what a resident sees of a case with a code.
func followCode(resident *Client, code string) (seen residents.Followed) {
	resident.Post("/public/cases/follow", Object{"code": code}).Into(&seen)
	return seen
}

func TestAResidentsCaseWaitsForARealVote(t *testing.T) {
	story(t, func(w *World) {
		v, community := publishFile(t, w, liftByVote), w.Communities[0].Code
		director := only(w, community, procedure.CommunityDirector)
		c := fileOnline(w, v.Kind, Object{"matter": "3 号楼", "community": community})
		say(only(w, w.StreetOf(community), procedure.StreetOffice), c.OpenTasks()[0].ID, "done").Must()
		move := func() {
			t.Helper()
			v.Definition.Summary += "，改过"
			require.True(t, w.publish(w.draft(v.Kind, &v.Definition)))
			require.Empty(t, w.migrate(v.Kind)[0].Refusal)
		}
		move() // at the task that files the vote
		file := func(answer procedure.Answer, form Object) *Response {
			return act(director, c.OpenTasks()[0].ID, Object{"action": "answer", "answer": answer, "form": form})
		}
		require.True(t, file(flow.FileChild, Object{"rule": "lift.two_thirds_heads"}).Says("form.given"))
		file(flow.FileChild, Object{"effect": "费用由业主分摊"}).Must()
		unfit := w.Cases[1]
		require.Equal(t, []any{"是否同意3 号楼加装电梯？", "费用由业主分摊", director.User}, []any{unfit.Form()["question"], unfit.Form()["effect"], unfit.Case.Initiator})
		require.Contains(t, followCode(w.Stranger("resident"), w.library().codes[c.Number]).Sentence, unfit.Number)

		say(only(w, community, procedure.PartySecretary), unfit.OpenTasks()[0].ID, procedure.Object).Must()
		require.True(t, c.At("vote"+procedure.ChildFailedSuffix), "a vote that was never held is no rejection")
		file(flow.Retry, Object{}).Must()
		move() // during the vote
		vote := w.Cases[2]
		poll := &consentPoll{Case: vote, choices: map[string]string{}, popular: true}
		vote.Decode(vote.Filing.Form, &poll.form)
		vote.driver = Driver{Step: poll.vote, Answer: poll.answer}
		w.PlayOut()
		require.Equal(t, procedure.Completed, c.Case.State, c.Case.Result)
		require.Equal(t, fmt.Sprintf("通过：%d/%d/%d", poll.weight().Heads, poll.weight("yes", "no", "abstain").Heads, poll.weight("yes").Heads), c.Case.Result)
	})
}

func TestAnAssistantPreparesTheFilingOfAChild(t *testing.T) {
	story(t, func(w *World) {
		// The assistant may not read the phone number, which must not get into the form of the child.
		file := strings.NewReplacer("public: true\n", "", "form: [", "form: [{name: phone, title: 电话, type: phone, only: [review]}, ").Replace(liftByVote)
		v, community := publishFile(t, w, file), w.Communities[0].Code
		director, clerk := only(w, community, procedure.CommunityDirector), w.assistant(community)
		parent, _ := w.File(director, v.Kind, Object{"matter": "3 号楼", "community": community, "phone": "13900000000"})
		say(only(w, w.StreetOf(community), procedure.StreetOffice), parent.OpenTasks()[0].ID, "done").Must()
		task, form := parent.OpenTasks()[0].ID, Object{"effect": "费用由业主分摊"}
		body := Object{"action": "answer", "answer": flow.FileChild, "form": form}

		clerk.Post("/tasks/"+task+"/check", Object{"form": form}).Must()
		var prepared struct {
			ID      string `json:"id"`
			Version int    `json:"version"`
		}
		clerk.Do(http.MethodPut, "/tasks/"+task+"/preparation", body).Into(&prepared)
		require.False(t, act(clerk, task, body).OK())
		require.Len(t, w.Cases, 1, "only the signer files it")

		body["preparation"] = prepared
		act(director, task, body).Must()
		require.Equal(t, []any{"费用由业主分摊", director.User}, []any{w.Cases[1].Form()["effect"], w.Cases[1].Case.Initiator})
	})
}

func TestAVoteIsLostOrEndsWithItsParent(t *testing.T) {
	story(t, func(w *World) {
		v, community := publishFile(t, w, strings.Replace(liftByVote, "public: true\n", "", 1)), w.Communities[0].Code
		director, office := only(w, community, procedure.CommunityDirector), only(w, w.StreetOf(community), procedure.StreetOffice)
		untilVote := func() (parent, vote *Case) {
			parent, _ = w.File(director, v.Kind, Object{"matter": fmt.Sprint(len(w.Cases), " 号楼"), "community": community})
			say(office, parent.OpenTasks()[0].ID, "done").Must()
			act(director, parent.OpenTasks()[0].ID, Object{"action": "answer", "answer": flow.FileChild, "form": Object{}}).Must()
			return parent, w.Cases[len(w.Cases)-1]
		}
		parent, vote := untilVote()
		parent.Act(director, Object{"action": "withdraw", "opinion": "不装了"}).Must()
		w.Advance(w.Now())
		require.Equal(t, []any{procedure.Withdrawn, procedure.Terminated}, []any{parent.Case.State, vote.Case.State})

		parent, vote = untilVote()
		poll := &consentPoll{Case: vote, choices: map[string]string{}}
		vote.Decode(vote.Filing.Form, &poll.form)
		vote.driver = Driver{Answer: func(turn *Turn) { // nobody votes
			if turn.Task.Stage == "roll" {
				poll.answer(turn)
			}
		}}
		w.PlayOut()
		require.Equal(t, []any{procedure.Rejected, fmt.Sprintf("没有通过：%d/0/0", len(poll.areas))}, []any{parent.Case.State, parent.Case.Result})
	})
}

func TestAnAnnulledElectionDecidesNothing(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		w := e.W
		parent, _ := w.File(e.director, publishFile(t, w, byElection).Kind, Object{"matter": "换届", "community": scriptedCommunity})
		say(e.street, parent.OpenTasks()[0].ID, "done").Must()
		act(e.street, parent.OpenTasks()[0].ID, Object{"action": "answer", "answer": flow.FileChild,
			"form": Object{"term": 7, "day": "2026-11-22", "chooser": "representatives"}}).Must()
		e.Case = w.Cases[1]
		e.untilElected()
		e.to("2026-11-23")
		e.annul("committee")
		w.Advance(w.Now())
		require.True(t, parent.At("poll"+procedure.ChildFailedSuffix), parent.Case.Result)
	})
}

func TestADefinitionOpensARealElection(t *testing.T) {
	story(t, func(w *World) {
		v := publishFile(t, w, byElection)
		community := w.Communities[0].Code
		c, _ := w.File(w.Actor(community, procedure.CommunityDirector), v.Kind, Object{"matter": "换届", "community": community})
		w.PlayOut()
		require.Regexp(t, `^当选 [1-9] 人：.+（(主任|副主任|委员)）`, c.Case.Result)
	})
}

func TestAScheduleFilesOneCaseForEachUnitAndPeriod(t *testing.T) {
	story(t, func(w *World) {
		month := calendar.Date{Year: w.Today().Year, Month: w.Today().Month, Day: 1}.AddMonths(1)
		reach := func(months, day, periods int) {
			t.Helper()
			w.Advance(month.AddMonths(months).AddDays(day - 1).Start().Add(9 * time.Hour))
			w.housekeep()
			w.housekeep()
			require.Len(t, w.Cases, periods*len(w.Communities))
		}
		reach(0, 25, 0)
		v := publishFile(t, w, stepsHead+"schedule: {every: month, day: 10, period_field: matter, unit_field: community}\n"+stepsReview+
			"  - end: {state: completed, text: 已办结}\n")
		reach(0, 26, 0) // nothing for the time before it was published
		reach(1, 9, 0)
		dismissAll(w, w.Communities[0].Code, procedure.CommunityDirector) // a unit with a vacant post gets its case too
		raced := false
		w.Race("Plan", func() { // a second server begins while the first is at its first unit
			for _, a := range w.program.Activities {
				if chores, ok := a.(*activities.Housekeeping); ok {
					raced = chores.Scheduled(t.Context()) == nil
				}
			}
		}, func() { reach(1, 25, 1) }) // caught up
		require.True(t, raced)
		c := w.Cases[0]
		require.Equal(t, procedure.SystemSchedule.Name, c.Events[0].Actor.Name)
		require.Contains(t, c.Case.Title, fmt.Sprintf("年%d月", month.AddMonths(1).Month))
		require.True(t, c.Act(w.Actor(c.Case.Unit, procedure.CommunityDirector), Object{"action": "withdraw", "opinion": "不想办"}).Says("case.not_initiator"))

		v.Definition.Schedule.Day = 26
		require.True(t, w.publish(w.draft(v.Kind, &v.Definition)))
		reach(2, 20, 1) // the new day brings no second case
		reach(5, 20, 2) // only the latest period
		w.setRetired(v.Kind, true)
		reach(6, 20, 2)
		w.setRetired(v.Kind, false)
		reach(6, 21, 2)
	})
}

func TestTheSuccessorOfAMergedCommunityFilesItsChildCase(t *testing.T) {
	story(t, func(w *World) {
		v := publishFile(t, w, liftByVote)
		merged, successor := w.Communities[0].Code, w.Communities[1].Code
		director := only(w, merged, procedure.CommunityDirector)
		parent, _ := w.File(director, v.Kind, Object{"matter": "3 号楼", "community": merged})
		say(only(w, w.StreetOf(merged), procedure.StreetOffice), parent.OpenTasks()[0].ID, "done").Must()
		w.applyUnitChange(unitChange{action: "merge", unit: merged, to: successor})

		body := Object{"action": "answer", "answer": flow.FileChild, "form": Object{"effect": "费用由业主分摊"}}
		act(w.Actor(successor, procedure.CommunityDirector), parent.OpenTasks()[0].ID, body).Must()
		require.Len(t, w.Cases, 2)
		require.Equal(t, successor, w.Cases[1].Case.Unit)
	})
}
