package consent

import (
	"gongzhi/procedure"
	"gongzhi/procedure/consent/polling"
)

// declareEarlierDecisions gives an earlier version its stages of the witness and the objections.
func declareEarlierDecisions(p *procedure.Procedure) {
	recount := procedure.Option{
		Answer:  Recount,
		Said:    "要求重新核对",
		Effect:  procedure.Forward,
		Opinion: true,
		Danger:  true,
		Then:    []string{Count.Name},
	}
	p.EditStage(polling.WitnessSendsCountBack, Witnessing, func(s *procedure.Stage) {
		s.Options[1] = recount
		s.Options[1].Label = "要求重新核对（已计入的票不可更改）"
	})
	p.EditStage(polling.WitnessSendsCountBack, Settle, func(s *procedure.Stage) {
		recount.Label, recount.Replaced = "重新核对计票表（已计入的票不可更改）", true
		s.Options = append(s.Options, recount)
	})
}
