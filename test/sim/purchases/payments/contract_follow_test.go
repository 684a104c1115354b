package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

// signWithAdvance signs a small purchase of 40,000 yuan with an advance of 10,000.
func signWithAdvance(s purchases.ScriptedSmall) *sim.Case {
	from := s.W.Today().AddDays(20).String()
	c := s.File(40_000,
		sim.Object{"quotes": purchases.OtherQuotes(41_000, 42_000), "from": from, "until": from})
	s.Answer(c, "approval", "agree", nil).Must()
	s.Answer(c, "meeting", "agree", nil).Must()
	s.Task(c, "signing")
	s.Answer(c, "signing", "submit", sim.Object{
		"signed_on":     s.W.Today().String(),
		"contract_no":   "HT-7",
		"provider_code": purchases.ScriptedFirms[0].Code,
		"advance":       10_000_00,
	}).Must()
	return c
}

// storeEntry writes an entry past the server, as a request that broke off has left it.
func storeEntry(s purchases.ScriptedSmall, id string, e contracts.Entry) {
	limits, err := contracts.LoadLimits(procedure.Filing{})
	require.NoError(s, err)
	e.At = s.W.Today().Start()
	_, err = purchasestore.New(s.W.Program.Store.Core).WriteContract(s.Context(), id, e, limits, s.W.Today())
	require.NoError(s, err)
}

// voidAsSystem voids the book of a case without registering another.
func voidAsSystem(s purchases.ScriptedSmall, c *sim.Case) {
	id := s.ContractOf(c).ID
	storeEntry(s, id,
		contracts.Entry{Key: id + ".void", By: procedure.SystemEngine, Void: &contracts.Void{Why: "已经更正"}})
}

func TestContract_KeepsItsAuthorThroughAConfirmedCorrection(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := signWithAdvance(s)
		first := s.ContractOf(c)
		s.CorrectAndConfirm(c, sim.Object{"title": "重阳节敬老宴"}, procedure.StreetHead)
		second := s.ContractOf(c)
		require.Equal(t, "重阳节敬老宴", second.Terms.Title)
		require.Equal(t, first.Lines[0].By, second.Lines[0].By)
		s.Clerk().Get("/contracts/" + first.ID).Into(&first)
		require.Equal(t, procedure.SystemEngine.Name, first.Lines[0].By)

		review := sim.Object{"seq": 1, "approved": true}
		require.False(t, s.Enter(s.Clerk(), c, "review", review).OK())
		s.Enter(s.W.Actor(s.Street, procedure.StreetHead), c, "review", review).Must()
	})
}

func TestContract_ThatHasMissedACorrectionTakesNoEntry(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := signWithAdvance(s)
		terms := s.ContractOf(c).Terms
		terms.Number = "HT-0"
		voidAsSystem(s, c)
		clerk := procedure.Actor{
			User: s.Clerk().User,
			Name: s.Clerk().Name,
			Unit: s.Street,
			Role: procedure.StreetOffice,
		}
		storeEntry(s, "outdated", contracts.Entry{Key: "outdated", By: clerk, Agreed: &terms, FromSigning: true})

		s.Refused(s.Enter(s.Clerk(), c, "payment", sim.Object{
			"milestone": 1,
			"fen":       10_000_00,
			"voucher":   "P-1",
		}), contracts.CodePurchase)
		require.Equal(t, "HT-7", s.ContractOf(c).Terms.Number)
	})
}

func TestContract_WhoseReplacementWasLostIsRegisteredAtTheNextCorrection(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := signWithAdvance(s)
		voidAsSystem(s, c)
		s.CorrectAndConfirm(c, sim.Object{"contract_no": "HT-1"})
		require.Equal(t, "HT-1", s.ContractOf(c).Terms.Number)
	})
}
