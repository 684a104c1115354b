package consent

import "gongzhi/procedure"

// declareEarlierAnnouncement gives an earlier version its stages of the roll and the notice, its displays and its
// flowchart.
func declareEarlierAnnouncement(p *procedure.Procedure) {}
