package purchases

import (
	"gongzhi/calendar"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// Approve files a small purchase that needs a contract, and plays it until its signing is due.
func (s ScriptedSmall) Approve(yuan int64, from, until calendar.Date) *sim.Case {
	c := s.File(yuan, sim.Object{
		"quotes": OtherQuotes(yuan+1000, yuan+2000),
		"from":   from.String(),
		"until":  until.String(),
	})
	s.Answer(c, "approval", "agree", nil).Must()
	s.Answer(c, "meeting", "agree", nil).Must()
	s.Task(c, "signing")
	return c
}

// Sign signs the contract of a small purchase today, with some further fields.
func (s ScriptedSmall) Sign(c *sim.Case, fields sim.Object) {
	signing := sim.Object{"signed_on": s.W.Today().String(), "provider_code": ScriptedFirms[0].Code}
	s.Answer(c, "signing", "submit", sampleform.Override(signing, fields)).Must()
}

// SignYear awards a year's service for 900,000 yuan, whose documents announce an advance of 30 % and a bond of 5 %. It
// signs the contract as announced, apart from some fields.
func (s *ScriptedTender) SignYear(fields sim.Object) {
	s.need = sim.Object{"advance_rate": 30, "bond_rate": 5}
	s.announce(withoutDeposit(s.Filing))
	s.evaluateOnPaper()
	s.award(s.C)
	s.Task(s.C, "signed")

	s.Answer(s.C, "signed", "submit", sampleform.Override(sim.Object{
		"signed_on":        s.W.Today().String(),
		"provider_code":    ScriptedFirms[0].Code,
		"advance":          270_000_00,
		"performance_bond": 45_000_00,
		"parts":            []sim.Object{{"day": s.C.Form()["until"], "price": 900_000_00}},
	}, fields)).Must()
	s.Answer(s.C, "contract_notice", "publish", nil).Must()
}
