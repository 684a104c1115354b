package elections

import (
	"strings"

	"go.temporal.io/sdk/workflow"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/calendar"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/ruling"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file has the workflows in which an authority rules on an election: deciding a complaint, declaring the election
// void, and postponing it.

// postponementActivities names the activity of a postponement by method; its value is never used.
var postponementActivities *electionactivities.Postponements

// complaintActivities names the activity of a complaint by method; its value is never used.
var complaintActivities *electionactivities.Orders

// rulingCase is a complaint against an election, or its annulment.
type rulingCase struct {
	caserun.Case
	facts *ruling.Facts
}

// openRuling opens the case of a complaint against an election or of its annulment. The case is
// irrevocable from the start.
func openRuling(ctx workflow.Context, def procedure.Procedure, filing procedure.Filing) (rulingCase, error) {
	var facts ruling.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: []string{facts.Community}}
	}
	c, err := caserun.Open(ctx, def, filing, &facts, describe)
	if err != nil {
		return rulingCase{}, err
	}
	c.MakeIrrevocable()
	return rulingCase{c, &facts}, nil
}

// decideAndPost runs a stage, publishes the notices that follow its answer, and returns the answer.
func (c rulingCase) decideAndPost(stage procedure.Stage, how ...caserun.Option) procedure.Answer {
	var day calendar.Date
	answer := c.Decide(stage, append(how, caserun.NotingDay(&day))...)
	if option, _ := stage.Option(answer); !option.OffPlatform { // it takes effect with its publication here
		day = calendar.Date{}
	}

	for _, notice := range c.facts.Notices(stage.Name, answer, c.Filing().Figures) {
		c.Deadlines().PostOn(day, notice)
	}
	return answer
}

// ElectionComplaint is the workflow of a complaint against the result of an election, or of the review of its decision.
func ElectionComplaint(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	rulingCase, err := openRuling(ctx, ruling.Complaints(), filing)
	if err != nil {
		return procedure.Outcome{}, err
	}
	if rulingCase.facts.Own {
		return rulingCase.correctFiledResult()
	}

	var notes []string
	if rulingCase.facts.Above {
		notes = append(notes, "原决定由区级机关作出，请报上一级机关复核，并在此登记复核决定")
	}
	if rulingCase.facts.AfterAnnulment {
		notes = append(notes, ruling.Irreversible)
	}

	level, subject := rulingCase.facts.Level(), strings.Join(notes, "。")
	lastDay := func(lane caserun.Case) calendar.Date {
		return lane.DeadlineFrom(rulingCase.facts.Received.Start(), level.Decide.Title,
			calendar.Days(int(filing.Figures[ruling.DecisionFigure]))).Day
	}
	day := lastDay(rulingCase.Case)
	due := func() caserun.Option { return caserun.DueOn(day) } // a correction may move the day
	rulingCase.Deadlines().RedateOnCorrection("received", func(c caserun.Case) calendar.Date {
		day = lastDay(c)
		return day
	})

	for !rulingCase.IsOver() {
		var by procedure.Actor
		stage := level.Decide
		answer := rulingCase.decideAndPost(level.Decide, due(), caserun.About(subject), caserun.AnsweredBy(&by))
		if answer == election.Recount {
			rulingCase.orderRecount(by)
			stage, answer = level.Recount, rulingCase.decideAndPost(level.Recount, due(), caserun.About(recountAdvice))
		}

		if answer == ruling.Reseat {
			if rulingCase.decideAndPost(level.Reseat, due()) == procedure.Submit {
				return rulingCase.Close(procedure.Completed,
					rulingCase.facts.Outcome(level.Reseat.Name, procedure.Submit))
			}
			continue
		}

		switch answer {
		case procedure.Abandon:
			return rulingCase.Close(procedure.Withdrawn, "申诉人撤回申诉")
		case procedure.Object:
			return rulingCase.Close(procedure.Rejected, rulingCase.facts.Outcome(stage.Name, answer))
		case procedure.Keep:
			return rulingCase.Close(procedure.Completed, rulingCase.facts.Outcome(stage.Name, answer))
		}

		if rulingCase.decideAndPost(level.Annul, due()) == procedure.Submit {
			return rulingCase.Close(procedure.Completed, "申诉成立，"+rulingCase.carryOutAnnulment())
		}
	}

	return rulingCase.Close(procedure.Terminated, "")
}

// correctFiledResult has a filed result corrected although nobody has complained, and closes the case.
func (c rulingCase) correctFiledResult() (procedure.Outcome, error) {
	stage := c.facts.Level().Reseat
	if c.decideAndPost(stage) != procedure.Submit {
		return c.Close(procedure.Withdrawn, "不更正，选举结果不变")
	}
	return c.Close(procedure.Completed, c.facts.Outcome(stage.Name, procedure.Submit))
}

const recountAdvice = "选举尚未备案的，请在计票页重新录入计票单（尚未退回的，点击「更正计票单」）；已备案的，请当众清点，并在此附上记录"

// orderRecount reopens the ballot that the complaint is about in the name of by, if its election has not been filed.
func (c rulingCase) orderRecount(by procedure.Actor) {
	if c.UsesNewPath(gate.RecountReopensBallot) {
		c.AwaitStoredEvents()
		c.Write("退回计票单", complaintActivities.ReopenOrderedBallot, nil, c.Filing().Case, c.LastEvent(), by)
	}
}

// ElectionAnnulment is the workflow in which the street or the district declares an election void of its own accord.
func ElectionAnnulment(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	c, err := openRuling(ctx, ruling.Annulments(), filing)
	if err != nil {
		return procedure.Outcome{}, err
	}
	if c.decideAndPost(c.facts.Level().Annul) != procedure.Submit {
		return c.Close(procedure.Rejected, "不认定无效，选举结果不变")
	}
	return c.Close(procedure.Completed, c.carryOutAnnulment())
}

// carryOutAnnulment ends the election if it is wholly void, and asks a post to open the repeated election or
// by-election. It returns the text of this case's result.
func (c rulingCase) carryOutAnnulment() string {
	c.AwaitStoredEvents() // the election and its repetition are checked against the record
	if c.facts.WhollyVoid() {
		c.Links().DemandNow(election.Annul)
	}
	for why := ""; ; {
		var by procedure.Actor
		if c.Decide(ruling.Repeat, caserun.About(why), caserun.AnsweredBy(&by)) != procedure.Submit {
			return c.facts.Finding() + "；重新选举另行发起"
		}

		kind := election.Kind
		form := map[string]any{"community": c.facts.Community, "day": c.facts.Day, "repeats": c.Filing().Case}
		if c.facts.Partial {
			kind, form["since"] = committee.ByElection, c.Today()
		} else {
			form["term"], form["chooser"] = c.facts.Term, c.facts.Chooser
		}

		child := c.Links().Launch(caserun.Subcase{Key: "repeat", Kind: kind, By: by, Form: form})
		switch {
		case child == nil: // the case is over
			return ""
		case child.Case != "":
			return c.facts.Finding() + "；已发起重新选举 " + child.Case
		}

		why = "发起失败：" + child.Refused
	}
}

// ElectionPostponement is the workflow in which the district postpones the regular elections (换届); running
// elections get new days.
func ElectionPostponement(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts ruling.Postponing
	describe := func() caserun.Facts { return caserun.Facts{Title: facts.Title, Communities: facts.Communities} }
	c, err := caserun.Open(ctx, ruling.Postponements(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	if c.Decide(ruling.Approve) != procedure.Agree {
		return c.Close(procedure.Rejected, "不批准延期，按期换届")
	}

	c.MakeIrrevocable()
	c.Post(facts.Notice())
	c.CopyTo("换届已批准延期", election.Outgoing, "")
	c.AwaitStoredEvents() // the new days are checked against the new end of the term
	var refused []string
	c.Write("变更各社区的选举日", postponementActivities.MoveElections, &refused, filing.Case, filing.Initiator)
	if len(refused) > 0 {
		c.Decide(ruling.Follow, caserun.About(strings.Join(refused, "；")))
	}

	return c.Close(procedure.Completed, "批准延期至"+facts.Until.Long())
}
