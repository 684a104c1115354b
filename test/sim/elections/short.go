package elections

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// isShort reports whether the election has the steps of version 2 or a later one.
func (e *electionRun) isShort() bool { return e.form().Version >= 2 }

// openStandDown opens the amendment that records a withdrawal before the polling day.
func (e *electionRun) openStandDown() {
	isPossible := e.At("candidates_meeting") ||
		e.At("place") ||
		e.Waiting("polling") != nil ||
		e.Waiting("next_ballot") != nil
	if !isPossible || !e.isShort() || e.At("stand_down") {
		return
	}
	if e.scenario["withdrawal"] ||
		(e.scenario["reinstatement"] && len(e.form().Withdrawn) > 0 && e.audit.ballots == 0) || e.W.Upset(8) {
		e.Act(e.W.Actor(e.community.code, procedure.ElectionCommittee),
			sim.Object{"action": "amend", "stage": "stand_down"})
	}
}

// waiveVettingLimit has the street's head allow a late vetting, in every fourth world.
func (e *electionRun) waiveVettingLimit() {
	const stage = "late_vetting"
	if e.W.Seed%4 != 3 || !e.At("vetting") || e.leaveTried[stage] {
		return
	}
	e.leaveTried[stage] = true
	e.scenario[stage+"/abandon"] = e.W.Seed%8 == 7
	e.Act(e.W.Actor(e.W.StreetOf(e.community.code), procedure.StreetHead),
		sim.Object{"action": "amend", "stage": stage})
}

// completeShortAnswer adds to a turn what its stage has only in version 2, and holds that no task of the first
// version is asked.
func (e *electionRun) completeShortAnswer(t *sim.Turn) {
	switch t.Task.Stage {
	case "nominees":
		e.Failf("election.short.nominees", "the vetting has not published the nominees")
	case "stand_down":
		if t.Skip {
			t.Skip, t.Answer = false, procedure.Abandon
		}
	case "final":
		e.checkSettledRoll()
		e.addAnswerOf(e.place, t)
		if e.form().Mode != modeDelegates {
			e.addAnswerOf(e.proxies, t)
		}
	case "count":
		skipIfAnswered(e.Case, t)
	}
}

// skipIfAnswered skips a turn whose task the system has answered meanwhile, as it does when the last sheet is agreed.
func skipIfAnswered(c *sim.Case, t *sim.Turn) {
	c.W.Observe()
	t.Skip = t.Skip || !slices.ContainsFunc(c.OpenTasks(), func(o cases.TaskView) bool { return o.ID == t.Task.ID })
}

// checkSettledRoll holds that the roll has not settled itself while an objection has no answer.
func (e *electionRun) checkSettledRoll() {
	if e.roll == nil { // it is kept on paper
		return
	}

	var roll struct{ Settled bool }
	e.W.Auditor.Get(e.rollPath()).Into(&roll)
	if roll.Settled && len(e.objections) > 0 {
		e.Failf("election.short.objection", "the roll is settled although an objection has no answer")
	}
}

// addAnswerOf lets fill write the fields of another stage into a turn, and check the response too.
func (e *electionRun) addAnswerOf(fill func(*sim.Turn), t *sim.Turn) {
	part := *t
	part.Task.Subject, part.Done = "", nil
	fill(&part)
	t.Doubtful = t.Doubtful || part.Doubtful
	if part.Done != nil && t.Answer == procedure.Submit {
		own := t.Done
		t.Done = func(r *sim.Response) {
			if own != nil {
				own(r)
			}
			part.Done(r)
		}
	}
}
