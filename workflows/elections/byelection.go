package elections

import (
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// A by-election (补选) fills vacant seats on a community's residents' committee between two regular elections.

// ByElection is the workflow of a by-election, from its scheme to the certificate.
func ByElection(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts byelection.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: []string{facts.Community}}
	}
	base, err := caserun.Open(ctx, byelection.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := newElectionCase(base, &facts)

	if facts.Repeat != nil {
		c.prepareRepeat()
	} else {
		c.prepareByElection()
	}
	members, follows := c.holdElection().Sitting, ""
	if c.UsesNewPath(gate.VacanciesAfterByElection) { // a member may have won a higher office, or left meanwhile
		c.AwaitStoredEvents()
		members = countMembers(c.Case, members)
		if committee.IsTooSmall(members, filing.Figures) {
			follows = openByElection(c.Case, facts.Community, c.Today())
		}
	}
	return c.Close(procedure.Completed,
		fmt.Sprintf("补选完成：居民委员会现有成员 %d 人，补选成员的任期至本届届满", members)+follows)
}

// prepareByElection runs a by-election from its scheme to the final list of candidates, with a roll of its own if
// the rules say so.
func (c electionCase) prepareByElection() {
	beforeFiling := c.datedFrom(c.Today().AddMonths(-12))
	c.postNotices(byelection.Scheme.Name, c.Decide(byelection.Scheme, beforeFiling))
	if c.facts.HasOwnRoll(c.Filing().Figures) && c.UsesNewPath(gate.ByElectionRoll) {
		c.registerVoters()
		c.selectCandidates()
	} else {
		c.nominate()
		c.publishFinalList()
	}
}

// countMembers returns how many members the residents' committee has now, from the event logs of its cases. It returns
// own, the caller's figure, if they do not tell.
func countMembers(c caserun.Case, own int64) int64 {
	var now elections.Remaining
	c.Write("核对现任成员", countActivities.CountMembers, &now, c.Filing().Case)
	if now.Known {
		return now.Members
	}
	return own
}

// announceVacancy publishes a vacancy. If too few members remain, it calls openByElection and returns its text, and
// otherwise it returns "". left is the caller's count of remaining members (see countMembers). notice builds the notice
// from a sentence on the next steps.
func announceVacancy(
	c caserun.Case, community string, since calendar.Date, left int64, notice func(follows string) procedure.Posted,
) string {
	if c.UsesNewPath(gate.MembersLeftByRecord) { // others may have left since the case was filed
		left = countMembers(c, left)
	}
	postMidtermNotice(c, notice(committee.VacancyNote(left, c.Filing().Figures)))
	if !committee.IsTooSmall(left, c.Filing().Figures) {
		return ""
	}
	// The by-election's filing is validated against the stored events, so wait until the notice is stored. Otherwise it
	// would be stored only with the reply to the current command.
	if c.UsesNewPath(gate.VacancyOnRecord) {
		c.AwaitStoredEvents()
	}
	return openByElection(c, community, since)
}

// openByElection opens a by-election for a seat that is vacant since a day, and returns the text to append to
// the case's result.
func openByElection(c caserun.Case, community string, since calendar.Date) string {
	form := election.HandOnVersion(map[string]any{"community": community, "since": since}, c.Filing())
	child := c.Links().Launch(caserun.Subcase{Key: "by-election", Kind: committee.ByElection, Form: form})
	switch {
	case child == nil: // the case is over
		return ""
	case child.Case == "":
		return "；补选未自动发起，请街道办理：" + child.Refused
	}
	return "；已发起补选 " + child.Case
}
