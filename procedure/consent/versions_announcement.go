package consent

import (
	"gongzhi/procedure"
	"gongzhi/procedure/consent/polling"
)

// declareEarlierAnnouncement gives an earlier version its stages of the roll and the notice, and its flowchart.
func declareEarlierAnnouncement(p *procedure.Procedure) {
	p.Graph = drawFlowchart(p.Differences)

	p.EditStage(polling.NoticeFollowsRoll, Roll, func(s *procedure.Stage) {
		s.Options[0].Then = []string{RollObjections.Name}
	})
	p.EditStage(polling.NoticeFollowsRoll, RollObjections, func(s *procedure.Stage) {
		s.Segment, s.BesideSection = Roll.Segment, false
		s.Undated = "公示期满即可办理；异议全部答复后方可确定清册"
		for i, option := range s.Options {
			if polling.NeedsShownRoll(option.Requires) {
				s.Options[i].Then = []string{Scheme.Name}
			}
		}
	})
	p.EditStage(polling.NoticeFollowsRoll, Scheme, func(s *procedure.Stage) { s.Options[0].Requires = "" })
}
