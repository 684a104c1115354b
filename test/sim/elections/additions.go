package elections

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// additions are the amendments that continue a stage during a wait.
var additions = []struct{ stage, continues, wait string }{
	{stage: "more_nominees", continues: "nomination", wait: "nominations"},
	{stage: "change_place", continues: "place", wait: "place_changes"},
	{stage: "more_proxies", continues: "proxies", wait: "further_proxies"},
}

// openAdditions opens each addition twice: it is abandoned first, and then made.
func (e *electionRun) openAdditions() {
	for _, a := range additions {
		if e.additions[a.stage] == 2 || e.Waiting(a.wait) == nil || e.At(a.continues) || e.At(a.stage) {
			continue
		}
		e.additions[a.stage]++
		e.Act(e.organiser(), sim.Object{"action": "amend", "stage": a.stage})
	}
}

// openLateMeeting opens the amendment that records the candidates' meeting, while the street reviews the result.
// Like an addition, it is abandoned first, and then made.
func (e *electionRun) openLateMeeting() {
	const stage = "late_meeting"
	if e.additions[stage] == 2 || !e.At("review") || e.At(stage) {
		return
	}
	e.additions[stage]++
	e.Act(e.organiser(), sim.Object{"action": "amend", "stage": stage})
}

// leaveMeetingOpen leaves the task of the candidates' meeting unanswered in every fourth world, so that it is
// recorded later. The world with seed 1, whose people are punctual, is not among them.
func (e *electionRun) leaveMeetingOpen(t *sim.Turn) {
	t.Skip = t.Skip || e.W.Seed%4 == 3
}

// dateLateMeeting enters the day before the election as that of the candidates' meeting, unless one is recorded.
func (e *electionRun) dateLateMeeting(t *sim.Turn) {
	isMeeting := func(answer sim.Payload[procedure.Answered]) bool { return answer.Value.Stage == "candidates_meeting" }
	answers := sim.EventsOf[procedure.Answered](e.Case, procedure.TaskAnswered)
	if t.Skip = slices.ContainsFunc(answers, isMeeting); t.Skip {
		return
	}
	t.Form["met_on"] = e.form().Day.AddDays(-1).String()
}

// adding returns the function that answers an addition with what fill enters.
func (e *electionRun) adding(fill func(*sim.Turn)) func(*sim.Turn) {
	return func(t *sim.Turn) {
		if !e.submitsOnce(t) || e.additions[t.Task.Stage] == 1 {
			t.Answer = procedure.Abandon
			return
		}
		fill(t)
		if t.Skip {
			t.Skip, t.Answer = false, procedure.Abandon
		}
	}
}

// addNominee enters one more nominee, unless the list is still to be completed.
func (e *electionRun) addNominee(t *sim.Turn) {
	people := e.form().People
	if t.Skip = e.incomplete; !t.Skip {
		t.Form["people"] = append(people, e.newNominee(sim.Pick(e.W, people).Office, false))
	}
}

// checkPublished holds that an accepted change of the polling arrangements or the proxies is published. before is how
// many notices the case had until then.
func (e *electionRun) checkPublished(t *sim.Turn, r *sim.Response, before int) {
	if !r.OK() || t.Answer != procedure.Submit {
		return
	}

	e.W.Observe()
	if len(e.Notices) == before {
		e.Failf("election.unpublished", "%s is changed without a notice", t.Task.Stage)
	}
}
