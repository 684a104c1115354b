package polls

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/convention"
	"gongzhi/workflows/caserun"
)

// Convention is the workflow in which a community revises its code of conduct, the residents' convention (居民公约),
// from the draft to its publication.
func Convention(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts convention.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: []string{facts.Community}}
	}
	base, err := caserun.Open(ctx, convention.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := conventionCase{base, &facts}

	var outcome procedure.Outcome
	c.Repeatable(func() { outcome = c.revise() })
	return c.CloseWith(outcome)
}

type conventionCase struct {
	caserun.Case
	facts *convention.Facts
}

// revise runs all steps of the revision, and returns its outcome.
func (c conventionCase) revise() procedure.Outcome {
	if c.Decide(convention.Study) == procedure.Object {
		return procedure.Outcome{State: procedure.Rejected, Result: "社区党组织研究认为暂不修订"}
	}

	c.displayNotice(convention.NoticeOpinions, convention.OpinionPeriod, convention.Opinions)
	for isFiled := false; !isFiled; {
		if c.Decide(convention.Draft) == procedure.Abandon {
			return procedure.Outcome{State: procedure.Withdrawn, Result: "居民委员会决定不再修订"}
		}
		c.holdAssembly()
		if !c.facts.Adopted() {
			if c.revisesRejectedDraft() {
				continue
			}
			return procedure.Outcome{
				State:  procedure.Rejected,
				Result: c.facts.Body.Name() + "未通过：" + c.facts.Result(),
			}
		}
		c.Decide(convention.Report)
		isFiled = c.Decide(convention.Filing) != convention.Correct
	}

	c.Decide(convention.Publication)
	c.displayNotice(convention.NoticeAdopted, convention.DisplayPeriod, convention.Display)
	return procedure.Outcome{State: procedure.Completed, Result: "居民公约已公布"}
}

// revisesRejectedDraft asks the committee whether it revises a draft that the meeting has rejected.
func (c conventionCase) revisesRejectedDraft() bool {
	return c.Decide(convention.Rejection) == convention.Redraft
}

// holdAssembly convenes the residents or their representatives, repeatedly until they have a quorum.
func (c conventionCase) holdAssembly() {
	for valid := false; !valid && !c.IsOver(); {
		c.displayNotice(convention.NoticeMeeting, convention.MeetingNotice, convention.Notice)
		entered := false
		c.Decide(convention.Assembly, caserun.NotingForm(&entered))
		valid = entered && c.facts.Valid() // the numbers of an earlier meeting decide nothing
	}
}

// displayNotice publishes the notice of kind what, and waits for its display period. figure is the rule pack's
// key for the days.
func (c conventionCase) displayNotice(what, figure string, basis procedure.Basis) {
	span := procedure.Span{Figure: figure, Unit: calendar.Day}
	title, notice := c.facts.DisplayNotice(what)
	notice.Until = c.LastDay(title, span)
	c.Show(notice, span, basis)
	c.AwaitDisplay(what, title, span, basis)
}
