package purchases

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// DisplayGrantList plays a call until its proposed list is on display.
func (s *ScriptedTender) DisplayGrantList() *sim.Case {
	s.W.HasCorrections = true // turns off the invariants of the model, which knows only its own proposals
	s.W.Actor(s.Street, procedure.StreetHead)
	from := s.W.Today().AddDays(60)
	c := sim.MustFile(s.Clerk(), "grant", sampleform.Override(sim.Object{
		"title":      "公益创投",
		"needs":      []sim.Object{{"community": s.W.CommunitiesOf(s.Street)[0].Code, "field": "为老", "text": "陪聊"}},
		"budget":     60_000_00,
		"source":     "社区公益金",
		"ceiling":    50_000_00,
		"expected":   1,
		"conditions": "依法登记。",
		"from":       from.String(),
		"until":      from.AddDays(200).String(),
		"criteria":   []sim.Object{{"name": "切合需求", "most": 100}},
	}, s.Filing))

	s.Answer(c, "approval", "agree", nil).Must()
	s.Task(c, "notice")
	sim.SendAnswer(c, "notice", "publish", sim.Reply{
		Form:   sim.WholeForm(c, sim.Object{"last": s.W.Today().AddDays(20).String()}),
		Attach: true,
	}).Must()
	s.Answer(c, "screening", "submit", sim.Object{"proposals": ProposalRows(2)}).Must()
	judges := []sim.Object{{"name": "评一"}, {"name": "评二"}, {"name": "评三"}}
	s.Answer(c, "review", "submit", sim.Object{"judges": judges, "sheets": ProposalSheets("90")}).Must()
	s.Answer(c, "selection", "submit", sim.Object{"grants": []sim.Object{
		{"name": "示例-甲", "points": "90.00", "fen": 50_000_00},
		{"name": "示例-乙", "points": "80.00", "fen": 0},
	}}).Must()
	s.Answer(c, "decision", "agree", nil).Must()
	return c
}
