package polls

import (
	"go.temporal.io/sdk/workflow"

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
	if c.facts.StudiedByFiler {
		c.RecordOwnConsent(convention.Study)
	} else if c.Decide(convention.Study) == procedure.Object {
		return procedure.Outcome{State: procedure.Rejected, Result: "社区党组织研究认为暂不修订"}
	}

	c.displayDraft()
	for isFiled := false; !isFiled; {
		drafted := c.Decide(convention.Draft)
		if drafted == procedure.Abandon {
			return procedure.Outcome{State: procedure.Withdrawn, Result: "居民委员会决定不再修订"}
		}
		c.holdAssembly(drafted == convention.CalledOnPaper)
		if !c.facts.Adopted() {
			if c.revisesRejectedDraft() {
				continue
			}
			return procedure.Outcome{
				State:  procedure.Rejected,
				Result: c.facts.Body.Name() + "未通过：" + c.facts.Result(),
			}
		}
		if c.facts.Has(convention.ReportIsATask) {
			c.Decide(convention.Report)
		}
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
// isCalledOnPaper says that the notice of the first meeting has already been posted in the community.
func (c conventionCase) holdAssembly(isCalledOnPaper bool) {
	for valid := false; !valid && !c.IsOver(); isCalledOnPaper = false {
		c.callMeeting(isCalledOnPaper)
		entered := false
		c.Decide(convention.Assembly, caserun.NotingForm(&entered))
		valid = entered && c.facts.Valid() // the numbers of an earlier meeting decide nothing
	}
}

// callMeeting publishes the notice of a meeting. Today's steps do not wait for its period, because the law allows a
// shorter one in special circumstances, and the meeting's form asks for the real days.
func (c conventionCase) callMeeting(isCalledOnPaper bool) {
	switch {
	case isCalledOnPaper:
		c.Post(c.facts.PaperNotice(convention.NoticeMeeting))
	case c.facts.Has(convention.MeetingAwaitsNotice):
		c.displayNotice(convention.NoticeMeeting, convention.MeetingNotice, convention.Notice)
	default:
		c.showNotice(convention.NoticeMeeting, convention.MeetingNotice, convention.Notice)
	}
}

// displayDraft publishes the draft, and waits for the residents' comments. If it was posted in the community before,
// their period counts from that day.
func (c conventionCase) displayDraft() {
	const what = convention.NoticeOpinions
	if c.facts.DraftPosted.IsZero() {
		c.displayNotice(what, convention.OpinionPeriod, convention.Opinions)
		return
	}

	title, _ := c.facts.DisplayNotice(what)
	c.Post(c.facts.PaperNotice(what))
	c.AwaitDisplayFrom(c.facts.DraftPosted, what, title, *procedure.Days(convention.OpinionPeriod), convention.Opinions)
}

// displayNotice publishes the notice of kind what, and waits for its display period. figure is the rule pack's
// key for the days.
func (c conventionCase) displayNotice(what, figure string, basis procedure.Basis) {
	title := c.showNotice(what, figure, basis)
	c.AwaitDisplay(what, title, *procedure.Days(figure), basis)
}

// showNotice is displayNotice without the wait. It returns the title of the display period.
func (c conventionCase) showNotice(what, figure string, basis procedure.Basis) string {
	span := *procedure.Days(figure)
	title, notice := c.facts.DisplayNotice(what)
	notice.Until = c.LastDay(title, span)
	c.Show(notice, span, basis)
	return title
}
