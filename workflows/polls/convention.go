package polls

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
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
	c := conventionCase{Case: base, facts: &facts, isFilerSecretary: facts.FilerIsSecretary}

	var outcome procedure.Outcome
	c.Repeatable(func() { outcome = c.revise() })
	return c.CloseWith(outcome)
}

type conventionCase struct {
	caserun.Case
	facts *convention.Facts
	// isFilerSecretary is the filing's own value. Each later answer with the form computes the facts anew, for the
	// user who gives it.
	isFilerSecretary bool
}

// revise runs all steps of the revision, and returns its outcome.
func (c conventionCase) revise() procedure.Outcome {
	if c.isFilerSecretary {
		c.RecordOwnConsent(convention.Study, c.facts.Studied)
	} else if c.Decide(convention.Study, caserun.DatedFrom(c.facts.Studied)) == procedure.Object {
		return procedure.Outcome{State: procedure.Rejected, Result: "社区党组织研究认为暂不修订"}
	}

	c.displayNotice(convention.NoticeOpinions, convention.OpinionPeriod, convention.Opinions, c.facts.DraftPosted)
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
		isFiled = c.askStreet() != convention.Correct
	}

	var published calendar.Date
	c.Decide(convention.Publication, caserun.NotingDay(&published))
	c.displayNotice(convention.NoticeAdopted, convention.DisplayPeriod, convention.Display, published)
	return procedure.Outcome{State: procedure.Completed, Result: "居民公约已公布"}
}

// askStreet has the street record an adopted convention. Its period runs from today, but it may have done so on paper
// at any time since the meeting.
func (c conventionCase) askStreet() procedure.Answer {
	if c.facts.Has(convention.ReportIsATask) {
		return c.reportAndAskStreet()
	}

	c.Deadlines().ReachedOn(c.Today())
	return c.Decide(convention.Filing, caserun.DatedFrom(c.facts.Held))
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
		c.Decide(convention.Assembly, caserun.NotingForm(&entered), caserun.DatedFrom(c.facts.DraftPosted))
		valid = entered && c.facts.Valid() // the numbers of an earlier meeting decide nothing
	}
}

// callMeeting publishes the notice of a meeting. It does not wait for its period, because the law allows a
// shorter one in special circumstances, and the meeting's form asks for the real days.
func (c conventionCase) callMeeting(isCalledOnPaper bool) {
	switch {
	case isCalledOnPaper:
		c.Post(c.facts.PaperNotice(convention.NoticeMeeting))
	case c.facts.Has(convention.MeetingAwaitsNotice):
		c.awaitMeetingNotice()
	default:
		c.showNotice(convention.NoticeMeeting, convention.MeetingNotice, convention.Notice)
	}
}

// displayNotice publishes the notice of kind what, and waits for its display period. figure is the rule pack's key for
// the days. posted is the earlier day on which the notice was posted in the community, or zero; the period then counts
// from that day.
func (c conventionCase) displayNotice(what, figure string, basis procedure.Basis, posted calendar.Date) {
	title, _ := c.facts.DisplayNotice(what)
	if posted.IsZero() {
		c.showNotice(what, figure, basis)
		c.AwaitDisplay(what, title, *procedure.Days(figure), basis)
		return
	}

	c.Post(c.facts.PaperNotice(what))
	c.AwaitDisplayFrom(posted, what, title, *procedure.Days(figure), basis)
}

// showNotice publishes the notice of kind what for its display period, and does not wait.
func (c conventionCase) showNotice(what, figure string, basis procedure.Basis) {
	span := *procedure.Days(figure)
	title, notice := c.facts.DisplayNotice(what)
	notice.Until = c.LastDay(title, span)
	c.Show(notice, span, basis)
}
