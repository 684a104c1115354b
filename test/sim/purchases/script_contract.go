package purchases

import (
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/server/purchases/contracts"
	"gongzhi/test/sim"
)

// ContractOf returns the page of the contract that a case links to.
func (s *ScriptedTender) ContractOf(c *sim.Case) (v contracts.ContractView) {
	s.Helper()
	var d cases.CaseDetail
	s.Clerk().Get("/cases/" + c.Number).Into(&d)
	require.True(s, d.Contract != nil && d.Contract.ID != "", "no contract is registered")
	s.Clerk().Get("/contracts/" + d.Contract.ID).Into(&v)
	return v
}

// Enter writes an entry, dated today, into the book of a case.
func (s *ScriptedTender) Enter(by *sim.Actor, c *sim.Case, kind string, entry sim.Object) *sim.Response {
	s.Helper()
	defer s.W.Observe()
	if kind != "review" && kind != "undo" {
		entry["day"] = s.W.Today().String()
	}
	return by.Post(s.entriesOf(c), sim.Object{kind: entry})
}

// entriesOf returns the path of the entries in the book of a case.
func (s *ScriptedTender) entriesOf(c *sim.Case) string {
	return "/contracts/" + s.ContractOf(c).ID + "/entries"
}

// AppointToFinance has the district define a post of its streets, and appoints somebody to it.
func (s *ScriptedTender) AppointToFinance(street, title string) *sim.Actor {
	s.W.Admin.Post("/post-types", sim.Object{"title": title, "level": "street"}).Must()
	return s.W.Appoint(street, procedure.OwnRole(procedure.Street, title, nil))
}

func AcceptanceOf(milestone int, verdict sim.Object) sim.Object {
	verdict["item"] = 1
	return sim.Object{
		"milestone": milestone,
		"items":     []sim.Object{verdict},
		"asked":     20,
		"satisfied": 18,
		"opinion":   "按时上门",
		"group":     []string{"示例-甲", "示例-乙"},
	}
}

// SignHalves signs 900,000 yuan in two halves with an advance of 360,000, as it was approved. It returns the last days
// of the halves.
func (s *ScriptedTender) SignHalves() (first, last calendar.Date) {
	planned := s.W.Today().AddDays(100)
	term := sim.Object{"from": planned.String(), "until": planned.AddDays(10).String()}
	s.need = sim.Object{"advance_rate": 40}
	s.announce(withoutDeposit(sampleform.Override(term, s.Filing)))
	s.evaluateOnPaper()
	s.award(s.C)
	s.Task(s.C, "signed")
	today := s.W.Today()
	first, last = today.AddDays(5), today.AddDays(10)

	s.Answer(s.C, "signed", "submit", sim.Object{
		"signed_on":     today.String(),
		"from":          today.String(),
		"until":         last.String(),
		"contract_no":   "HT-1",
		"provider_code": ScriptedFirms[0].Code,
		"advance":       360_000_00,
		"parts": []sim.Object{
			{"day": first.String(), "price": 450_000_00},
			{"day": last.String(), "price": 450_000_00},
		},
	}).Must()

	s.Answer(s.C, "contract_notice", "publish", nil).Must()
	return first, last
}

// Hear waits until a part has ended, and has the community rate it.
func (s *ScriptedTender) Hear(end calendar.Date, answer procedure.Answer, opinion string) {
	s.W.Advance(end.End().Add(9 * time.Hour))
	s.Task(s.C, "opinion")
	sim.SendAnswer(s.C, "opinion", answer, sim.Reply{Opinion: opinion}).Must()
}
