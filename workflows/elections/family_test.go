package elections

import (
	"slices"
	"testing"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/elections/programme"
	"gongzhi/internal/elections/recall"
	"gongzhi/internal/elections/ruling"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

var family = &wt.Family{
	Workflows: Catalog(),
	Procedures: map[procedure.Kind]wt.BuiltIn{
		election.Kind:  {Declare: election.Procedure, Intake: election.Intake(nil)},
		party.Kind:     {Declare: party.Procedure, Intake: party.Intake(nil)},
		programme.Kind: {Declare: programme.Procedure, Intake: programme.Intake(nil)},
		recall.Kind:    {Declare: recall.Procedure, Intake: recall.Intake(nil)},
		departure.Kind: {Declare: departure.Procedure, Intake: departure.Intake(nil)},
		byelection.Kind: {
			Declare:     byelection.Procedure,
			Intake:      byelection.Intake(nil),
			SharedWaits: []string{election.WaitRollAnswers},
		},
		elections.Complaint:    {Declare: ruling.Complaints, Intake: ruling.ComplaintIntake(nil)},
		elections.Annulment:    {Declare: ruling.Annulments, Intake: ruling.AnnulmentIntake(nil)},
		elections.Postponement: {Declare: ruling.Postponements, Intake: ruling.PostponementIntake(nil)},
	},
	Scripts:          mainScripts,
	Variants:         variants,
	Fake:             &fakeCount{},
	ServerAmendments: []string{election.LateVetting.Name, election.MoreNominees.Name, election.LateMeeting.Name},
}

func TestScripts(t *testing.T) {
	t.Parallel()
	family.Check(t)
}

func mainScripts() []wt.Script {
	votes := slices.Concat(electionScripts(), recallScripts(), byElectionScripts())
	return slices.Concat(votes, boxScripts(votes), additionScripts(), programmeScripts(), departureScripts(),
		rulingScripts(), partyScripts(), goneScripts())
}

func variants(main []wt.Script) []wt.Script {
	set := wt.NewScriptSet(main)
	all := slices.Concat(rareElectionScripts(), reopenedScripts(), repairScripts(), sectionScripts(set),
		resultScripts(set), delayScripts(), partyReturnScripts(set), formerScripts(set))
	return append(all,
		electionEnteredLate(),
		set.Get("election-plain").ContinuedFrom("2026-11-16 10:00"),
		set.Get("party-second").ContinuedFrom("2026-10-12 10:00"))
}
