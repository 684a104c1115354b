package interpreter

import (
	"cmp"
	"encoding/json"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file runs the `open` step of a definition, which starts another case (the child), such as a vote, and waits for
// its result.

// runChildCase opens a child, waits for it and returns its decision, or Rejected if this case or lane ends first.
// If the child cannot be filed or ends without a decision, its applicant is asked to try again, with a new child,
// or to end this case.
func (c flowCase) runChildCase(line flow.Line, values flow.Values) flow.Result {
	name, o := line.Name, line.Open
	over := flow.Result{Answer: procedure.Answer(procedure.Rejected)} // returned when this case or this lane has ended
	sub := caserun.Subcase{Kind: o.Kind, Form: o.Constants(values), Take: o.Take}
	if o.Who != nil {
		stage := c.flow.StartStage(name)
		sub.Segment = stage.Segment
		if o.Within != nil {
			stage.Within = new(c.RegisterSpan(*o.Within))
		}
		if !c.askToFile(stage, &sub, c.period, o.Name()+"未发起，本办件未形成结论") {
			return over
		}
	}

	for {
		sub.Key, sub.Ends = flow.ChildKey(name, c.NextRound(name)), c.usesNewPathFromNow(gate.FlowChildEnds)
		child := c.Links().Launch(sub)
		if child == nil {
			return over
		}

		failure := "「" + cmp.Or(child.Name, string(o.Kind)) + "」未能发起：" + child.Refused
		if child.Case != "" {
			c.Await(procedure.Waiting{
				What:         procedure.WaitChild,
				For:          child.Title() + "办结",
				AwaitedParty: procedure.Time,
				Outside:      true,
				Segment:      sub.Segment,
			}, func() bool { return child.Outcome != nil || c.isLaneCancelled() })
			if child.Outcome == nil {
				return over
			}
			if answer, decided := flow.Decision(*child.Outcome); decided {
				return flow.Result{
					Answer: procedure.Answer(answer),
					Cause:  child.Outcome.Cause,
					Learnt: c.voteFigures(line, child),
				}
			}
			failure = child.Title() + "已结束，未形成结论：" + child.Outcome.Ending()
			if v := child.Outcome.Vote; v != nil && v.Void {
				failure = child.Title() + "已结束，未形成结论：" + child.Outcome.Result
			}
		}

		if c.isLaneCancelled() || !c.usesNewPathFromNow(gate.FlowChildFailure) {
			return over
		}

		stage, givesUp := c.flow.FailureStage(name), "不再发起，本办件未形成结论"
		if o.Who == nil {
			givesUp = c.Filing().ApplicantWord() + givesUp
			// If a service account filed the case, the stage keeps its seat, the first post that may start the
			// procedure.
			if role := c.Filing().Initiator.Role; role != procedure.Service {
				stage.Seat.Role = role
			}
		}

		if !c.askToFile(stage, &sub, failure, procedure.FullStop(failure)+givesUp) {
			return over
		}
	}
}

// askToFile runs a stage that asks its holder to file the child sub, and reports whether the holder agreed; it sets
// sub.By and sub.Answered. If the holder gives up, this case is terminated with the result text givenUp. subject is
// the task's subject.
func (c flowCase) askToFile(stage procedure.Stage, sub *caserun.Subcase, subject, givenUp string) bool {
	typed := stage.Options[0].Opens != nil
	if typed {
		form, err := json.Marshal(sub.Form)
		c.Fail(err)
		stage.Options[0].Opens = &procedure.Prefill{Kind: sub.Kind, Form: form, Take: sub.Take}
	}

	r := c.RunRound(stage, nil, nil, caserun.About(subject), caserun.Until(c.isLaneCancelled),
		caserun.AnsweredBy(&sub.By))
	if r != nil && r.Answer() == flow.GiveUp {
		c.End(procedure.Outcome{State: procedure.Terminated, Result: givenUp}, sub.By)
	}

	if r == nil || c.IsOver() || c.isLaneCancelled() {
		return false
	}
	if typed {
		sub.Answered = c.FilingCommand(r)
	}

	return true
}

// voteFigures returns the figures of a child's vote or election as values for later lines, with the winners if
// a line uses them.
func (c flowCase) voteFigures(line flow.Line, child *procedure.Child) flow.Values {
	var winners string
	if c.flow.ReadsWinners(line.Name) {
		var family *activities.Family // it only names the activity
		c.Write("读取当选人", family.ChildWinners, &winners, *child)
	}
	return line.Figures(*cmp.Or(child.Outcome.Vote, &procedure.VoteResult{}), winners)
}
