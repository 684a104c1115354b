package purchases

import (
	"fmt"
	"testing"

	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

func TestMovingTheServiceIntoAnotherYearIsCheckedForSplitting(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		sim.FillPurchasePosts(s.W, s.Street)
		year := s.W.Today().AddDays(120).Year
		term := func(year int) sim.Object {
			return sim.Object{"from": fmt.Sprintf("%d-12-01", year), "until": fmt.Sprintf("%d-10-31", year+1)}
		}
		purchaseIn := func(year int) sim.Object {
			return sampleform.Override(s.purchaseForm(sim.Object{"budget": 150_000_000}), term(year))
		}
		sim.MustFile(s.Clerk(), "purchase", purchaseIn(year))
		s.prepare(purchaseIn(year + 1))

		notice := sim.Object{"open": s.W.Today().AddDays(30).String()}
		s.Refused(s.Answer(s.C, "start", "publish", sampleform.Override(notice, term(year))), "rules.purchase_split")
		notice["until"] = fmt.Sprintf("%d-09-30", year+2)
		s.Answer(s.C, "start", "publish", notice).Must()

		var bidders, offers []sim.Object
		for i, name := range []string{"示例-甲", "示例-乙", "示例-丙"} {
			bidders = append(bidders, sim.Object{"name": name, "price": 140_000_000 + i*i*100, "passed": true})
			offers = append(offers, sim.Object{"name": name, "price": 140_000_000 + i*i*100})
		}
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": bidders}).Must()
		s.Answer(s.C, "report", "submit", withSheets(sim.Object{"offers": offers, "judges": threeJudges}, 66)).Must()
		s.award(s.C)
		contract := func(from, until string) sim.Object {
			return sim.Object{"from": from, "until": until, "parts": []sim.Object{{"day": until, "price": 140_000_000}}}
		}
		earlier := contract(fmt.Sprintf("%d-12-01", year), fmt.Sprintf("%d-09-30", year+1))
		s.Refused(s.Answer(s.C, "signed", "submit", earlier), "rules.purchase_split")
		s.Answer(s.C, "signed", "submit", contract(fmt.Sprintf("%d-11-01", year+1), fmt.Sprintf("%d-08-31", year+2))).
			Must()
	})
}
