package elections

import (
	"cmp"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// Departure is the workflow in which a member leaves a residents' committee, from the resignation or judgement to the
// public notice and any by-election.
func Departure(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts departure.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: []string{facts.Community}}
	}
	c, err := caserun.Open(ctx, departure.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c.Deadlines().RedateOnCorrection("day", func(caserun.Case) calendar.Date { return facts.Deemed })

	var stays procedure.Outcome
	c.Repeatable(func() { stays = decideDeparture(c, &facts) })
	if stays.State != "" {
		return c.CloseWith(stays)
	}
	follows := announceVacancy(c, facts.Community, cmp.Or(facts.Ended, c.Today()), facts.Serving-1, facts.Notice)
	return c.Close(procedure.Completed, "职务已终止"+follows)
}

// decideDeparture has the end of an office decided and filed. It returns the case's outcome if the member stays,
// and otherwise zero.
func decideDeparture(c caserun.Case, facts *departure.Facts) procedure.Outcome {
	if facts.Cause != departure.Resignation {
		if c.Decide(departure.Verify) == procedure.Object {
			return procedure.Outcome{State: procedure.Rejected, Result: "职务终止的事实不成立，继续任职"}
		}
	} else {
		answer := procedure.Submit
		// too few came: the meeting is held again
		for asked := true; asked; asked = answer == procedure.Submit && !facts.Valid() {
			answer = c.Decide(departure.Adopt, caserun.DueOn(facts.Deemed))
			c.MakeIrrevocable()
		}
		switch {
		case answer == procedure.Abandon:
			return procedure.Outcome{State: procedure.Withdrawn, Result: "本人撤回辞职，继续任职"}
		case answer == procedure.Submit && !facts.Adopted():
			return procedure.Outcome{
				State:  procedure.Rejected,
				Result: facts.Body.Name() + "未通过辞职，继续任职：" + facts.Result(),
			}
		}
	}

	how := caserun.WithoutAnswer(procedure.Object)
	if facts.Doubt != "" {
		how = caserun.WithReason(procedure.Publish, "经核实属实，写明依据，公布并备案")
	}
	if c.Decide(departure.Change, how, caserun.About(facts.Doubt)) == procedure.Object {
		return procedure.Outcome{State: procedure.Rejected, Result: "经街道核实，辞职不成立，继续任职"}
	}

	return procedure.Outcome{}
}
