package workflows

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/convention"
)

// Convention is the workflow of a revision of the residents' convention, from the draft to its publication.
func Convention(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts convention.Facts
	describe := func() Facts { return Facts{Title: facts.Title, Communities: []string{facts.Community}} }
	k, err := openWithFacts(ctx, convention.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := conventionCase{k, &facts}

	if c.Decide(convention.Study) == procedure.Object {
		return c.Close(procedure.Rejected, "社区党组织研究认为暂不修订")
	}
	c.displayNotice(convention.NoticeOpinions, convention.OpinionPeriod, convention.Opinions)
	for unlawful := true; unlawful; {
		if c.Decide(convention.Draft) == procedure.Abandon {
			return c.Close(procedure.Withdrawn, "居民委员会决定不再修订")
		}
		c.holdAssembly()
		if !facts.Adopted() {
			return c.Close(procedure.Rejected, facts.Body.Name()+"没有通过："+facts.Result())
		}
		c.Decide(convention.Report)
		unlawful = c.Decide(convention.Filing) == convention.Correct
	}
	c.Decide(convention.Publication)
	c.displayNotice(convention.NoticeAdopted, convention.DisplayPeriod, convention.Display)
	return c.Close(procedure.Completed, "居民公约已公布")
}

type conventionCase struct {
	Case
	matter *convention.Facts
}

// holdAssembly convenes the residents or their representatives, repeatedly until they have a quorum.
func (c conventionCase) holdAssembly() {
	for again := true; again; again = !c.isOver() && !c.matter.Valid() {
		c.displayNotice(convention.NoticeMeeting, convention.MeetingNotice, convention.Notice)
		c.matter.Meeting = convention.Meeting{Body: c.matter.Body} // an earlier one decides nothing
		c.Decide(convention.Assembly)
	}
}

// displayNotice publishes the notice of kind what, and waits for its display period. figure is the rule pack's key for the days.
func (c conventionCase) displayNotice(what, figure string, basis procedure.Basis) {
	span := procedure.Span{Figure: figure, Unit: calendar.Day}
	title, notice := c.matter.DisplayNotice(what)
	notice.Until = c.lastDay(title, span)
	c.Show(notice, span, basis)
	c.AwaitDisplay(what, title, span, basis)
}
