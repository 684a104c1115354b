package mishaps

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

// askThreeDepartments returns a Party election that three departments are to vet, of which the last has nobody to.
func askThreeDepartments(w *sim.World) elections.ScriptedParty {
	p := elections.FileScriptedParty(w)
	w.Actor(elections.Vetters(3)[0], procedure.AdmissionMember)
	w.Actor(elections.Vetters(3)[1], procedure.AdmissionMember)
	w.Actor(elections.Vetters(3)[2], procedure.DepartmentHead)
	sim.DismissAll(w, elections.Vetters(3)[2], procedure.AdmissionMember)

	p.AskVetters(3)
	people := sim.Object{"people": elections.PartyCandidates}
	sim.SendAnswer(p.Case, "recommend", procedure.Submit, sim.Reply{Form: people}).Must()
	return p
}

func TestADepartmentWithNobodyToVetIsDroppedUnasked(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := askThreeDepartments(w)
		right := sim.Object{"departments": elections.Vetters(2)}

		require.Empty(t, sim.CorrectAtOnce(p.Case, p.Street, right).Confirmers)
		require.Equal(t, []string{"vetting", "vetting"}, sim.OpenStageNames(p.Case))
		require.Contains(t, sim.CopiedRoles(p.Case), procedure.DepartmentHead)
	})
}

func TestADepartmentThatCanVetConfirmsThatItIsDropped(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := askThreeDepartments(w)

		preview := sim.CorrectAtOnce(p.Case, p.Street, sim.Object{"departments": elections.Vetters(1)})
		require.Len(t, preview.Confirmers, 1)
		require.Equal(t, elections.Vetters(3)[1], preview.Confirmers[0].Holder.Unit)
		sim.RequireWords(t, sim.PendingCorrection(p.Case, p.Street).KeepsWaiting[0], "「联审」")

		sim.ConfirmCorrection(p.Case)
		require.Equal(t, []string{"vetting"}, sim.OpenStageNames(p.Case), "the vacant one is not asked later either")
		require.Contains(t, sim.CopiedRoles(p.Case), procedure.DepartmentHead)
	})
}

func TestADepartmentThatHasVettedIsNotDroppedUnaskedOnceItsMemberHasLeft(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.Nominate()
		sim.DismissAll(w, elections.Vetters(3)[0], procedure.AdmissionMember)
		sim.CorrectAtOnce(p.Case, p.Street, sim.Object{"departments": elections.Vetters(2)})
		sim.ConfirmCorrection(p.Case)

		require.NotEmpty(
			t,
			sim.CorrectAtOnce(p.Case, p.Street, sim.Object{"departments": elections.Vetters(3)[1:2]}).Confirmers,
		)
	})
}

func TestATelephoneInAClosedCaseIsCorrectedAtOnceAlsoWhileVotesAwaitConfirmation(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := closeParty(w, 45, 40, 38, 10)
		votes := sim.CorrectAtOnce(p.Case, p.Secretary, sim.Object{"votes": elections.PartyVotes(45, 41, 38, 10)})
		require.NotEmpty(t, votes.Confirmers)

		const contact = "街道党工委 201 室，电话 5550199"
		require.Empty(t, sim.CorrectAtOnce(p.Case, p.Secretary, sim.Object{"contact": contact}).Confirmers)
		require.Equal(t, contact, p.Form()["contact"])
		require.Equal(
			t,
			p.Secretary.User,
			sim.EventsOf[procedure.Corrected](p.Case, procedure.CaseCorrected)[0].Actor.User,
		)
		require.Contains(t, sim.CopiedRoles(p.Case), procedure.StreetParty)

		sim.ConfirmCorrection(p.Case)
		require.Equal(t, contact, p.Form()["contact"])
		require.Nil(t, p.Case.Case.Correction)
		require.Equal(t, procedure.Completed, p.Case.Case.State)
	})
}
