package elections

import (
	"fmt"
	"slices"

	"go.temporal.io/sdk/workflow"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/internal/elections/programme"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// A programme is a parent case with which a street (a subdistrict office) runs the elections of its communities. Each
// election is a child case.

// summaryActivities names the activity of a programme by method; its value is never used.
var summaryActivities *electionactivities.Summaries

// ElectionProgramme is the workflow that opens the elections of each community of a street, that of the Party
// organisation first, and waits until all have ended.
func ElectionProgramme(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts programme.Facts
	describe := func() caserun.Facts { return caserun.Facts{Title: facts.Title, Communities: facts.Communities} }
	c, err := caserun.Open(ctx, programme.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}

	opened, failed := openElections(c, facts)
	for failed > 0 && c.Decide(programme.Again) == procedure.Submit {
		opened, failed = openElections(c, facts)
	}
	for _, child := range opened {
		c.Links().AwaitOutcome(child)
	}

	c.Decide(programme.Conclude)
	return c.Close(procedure.Completed, summarizeElections(c, facts, opened))
}

// summarizeElections returns the programme's result: how many communities have elected. A void election counts only
// once it has been repeated.
func summarizeElections(c caserun.Case, facts programme.Facts, opened []*procedure.Child) string {
	numbers := slicex.Map(opened, func(child *procedure.Child) string { return child.Case })
	var annulled []electionactivities.Annulled
	if c.UsesNewPath(gate.SummaryAppliesAnnulments) {
		c.Write("核对选举无效的认定", summaryActivities.AnnulledElections, &annulled, numbers)
	}

	held, repeated := map[procedure.Kind]int{}, 0
	for _, child := range opened {
		at := slices.IndexFunc(annulled, func(a electionactivities.Annulled) bool { return a.Case == child.Case })
		switch {
		case at >= 0 && annulled[at].Repeated:
			repeated++
		case at < 0 && child.Outcome != nil && child.Outcome.State == procedure.Completed:
			held[child.Kind]++
		}
	}

	result := fmt.Sprintf("%d 个社区已选出新一届居民委员会，共 %d 个",
		held[programme.Committee]+repeated, len(facts.Communities))
	if facts.Parts == programme.Both {
		result = fmt.Sprintf("%d 个社区已选出新一届党组织，", held[programme.Party]) + result
	}
	if repeated > 0 {
		result += fmt.Sprintf("；%d 个经重新选举产生", repeated)
	}
	if waiting := len(annulled) - repeated; waiting > 0 {
		result += fmt.Sprintf("；%d 个选举无效，重新选举尚未办结", waiting)
	}

	return result
}

// openElections opens the programme's elections that have no case yet. It returns all cases, ended ones too, and how
// many were refused.
func openElections(c caserun.Case, facts programme.Facts) (opened []*procedure.Child, failed int) {
	for _, community := range facts.Communities {
		var first string
		var elections []caserun.Subcase
		if form := facts.PartyForm(community); form != nil {
			first = "party-" + community
			elections = append(elections, caserun.Subcase{Key: first, Kind: programme.Party, Form: form})
		}

		for _, s := range append(elections, caserun.Subcase{
			Key:   community,
			Kind:  programme.Committee,
			Form:  facts.ElectionForm(community),
			After: first,
		}) {
			s.Ends, s.Segment = true, programme.Elections
			child := c.Links().Launch(s)
			if child == nil {
				return opened, 0 // the case is over
			}
			if child.Case == "" {
				failed++
				continue
			}
			opened = append(opened, child)
		}
	}
	return opened, failed
}
