package payments

import (
	"testing"

	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestAContractThatIsRegisteredAgainWithMoreTimeIsNotPaidAlone(t *testing.T) {
	inEachVersion(t, purchases.LatestVersion(), func(s purchases.ScriptedSmall, version int) {
		s.SignYear(version, sim.Object{"pay_within": 30})
		page := s.ContractOf(s.C)
		s.Clerk().Post("/contracts/"+page.ID+"/entries", sim.Object{"void": sim.Object{"why": "登记错了"}}).Must()

		page.Terms.PayWithin = 60
		s.Clerk().Post("/contracts", page.Terms).Must()
		s.W.Observe()
		requireNotAlone(s, s.C, 1, 1, "60 日，长于签订时的 30 日")
	})
}
