package purchases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/features/purchases/contracts"
	purchasestore "gongzhi/features/purchases/store"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// signWithAdvance signs a small purchase of 40,000 yuan with an advance of 10,000.
func (s scriptedSmall) signWithAdvance() *sim.Case {
	from := s.w.Today().AddDays(20).String()
	c := s.file(40_000, sim.Object{"version": 2, "quotes": otherQuotes(41_000, 42_000), "from": from, "until": from})
	s.answer(c, "approval", "agree", nil).Must()
	s.answer(c, "meeting", "agree", nil).Must()
	s.task(c, "signing")
	s.answer(c, "signing", "submit", sim.Object{
		"signed_on":     s.w.Today().String(),
		"contract_no":   "HT-7",
		"provider_code": scriptedFirms[0].code,
		"advance":       10_000_00,
	}).Must()
	return c
}

// storeEntry writes an entry past the server, as a request that broke off has left it.
func (s scriptedSmall) storeEntry(id string, e contracts.Entry) {
	limits, err := contracts.LoadLimits(procedure.Filing{})
	require.NoError(s, err)
	e.At = s.w.Today().Start()
	_, err = purchasestore.New(s.w.Program.Store.Core).WriteContract(s.Context(), id, e, limits, s.w.Today())
	require.NoError(s, err)
}

// voidAsSystem voids the book of a case without registering another.
func (s scriptedSmall) voidAsSystem(c *sim.Case) {
	id := s.contractOf(c).ID
	s.storeEntry(id, contracts.Entry{Key: id + ".void", By: procedure.SystemEngine, Void: &contracts.Void{Why: "已经更正"}})
}

func TestContract_KeepsItsAuthorThroughAConfirmedCorrection(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c := s.signWithAdvance()
		first := s.contractOf(c)
		s.correctAndConfirm(c, sim.Object{"title": "重阳节敬老宴"}, procedure.StreetHead)
		second := s.contractOf(c)
		require.Equal(t, "重阳节敬老宴", second.Terms.Title)
		require.Equal(t, first.Lines[0].By, second.Lines[0].By)
		s.clerk().Get("/contracts/" + first.ID).Into(&first)
		require.Equal(t, procedure.SystemEngine.Name, first.Lines[0].By)

		review := sim.Object{"seq": 1, "approved": true}
		require.False(t, s.enter(s.clerk(), c, "review", review).OK())
		s.enter(s.w.Actor(s.street, procedure.StreetHead), c, "review", review).Must()
	})
}

func TestContract_ThatHasMissedACorrectionTakesNoEntry(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c := s.signWithAdvance()
		terms := s.contractOf(c).Terms
		terms.Number = "HT-0"
		s.voidAsSystem(c)
		clerk := procedure.Actor{
			User: s.clerk().User,
			Name: s.clerk().Name,
			Unit: s.street,
			Role: procedure.StreetOffice,
		}
		s.storeEntry("outdated", contracts.Entry{Key: "outdated", By: clerk, Agreed: &terms, FromSigning: true})

		s.refused(s.enter(s.clerk(), c, "payment", sim.Object{
			"milestone": 1,
			"fen":       10_000_00,
			"voucher":   "P-1",
		}), contracts.CodePurchase)
		require.Equal(t, "HT-7", s.contractOf(c).Terms.Number)
	})
}

func TestContract_WhoseReplacementWasLostIsRegisteredAtTheNextCorrection(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c := s.signWithAdvance()
		s.voidAsSystem(c)
		s.correctAndConfirm(c, sim.Object{"contract_no": "HT-1"})
		require.Equal(t, "HT-1", s.contractOf(c).Terms.Number)
	})
}

func TestContract_AnotherUsersEntryClosesNoTask(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		first, _ := s.signHalves()
		s.w.Advance(first.End().Add(9 * time.Hour))
		s.task(s.c, "opinion")
		s.enter(s.clerk(), s.c, "acceptance", acceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		sim.SendAnswer(s.c, "opinion", procedure.Dissatisfied, sim.Reply{Opinion: "常常晚到"}).Must()
		colleague := s.w.Appoint(s.street, procedure.StreetOffice)
		s.enter(colleague, s.c, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		require.True(t, s.c.At("accepted"))

		s.enter(colleague, s.c, "payment", sim.Object{"milestone": 2, "fen": 270_000_00, "voucher": "P-2"}).Must()
		other := s.w.Appoint(s.street, procedure.StreetOffice)
		form := sim.WholeForm(s.c, sim.Object{
			"checked": []sim.Object{{"item": s.contractOf(s.c).Stages[1].Items[0].Name, "passed": true}},
		})
		other.Post("/tasks/"+s.task(s.c, "accepted").ID+"/actions", sim.Object{
			"action": "answer",
			"answer": "submit",
			"form":   form,
		}).Must()
		s.w.Observe()
		require.True(t, s.c.At("payment"), "the colleague has entered the payment")
	})
}
