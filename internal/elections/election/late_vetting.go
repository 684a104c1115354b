package election

import (
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
)

// LateVetting is an optional step for an election whose vetting (the check that the nominees are eligible) is late.
// The head of the street (the subdistrict office) allows the nominees to be published after the deadline, and the
// election day stays. Only a deadline that this product sets can be waived, never one that the law sets.
var LateVetting = procedure.Stage{
	Name:        "late_vetting",
	Title:       timetable.WaiverTitle,
	Segment:     "候选人",
	Undated:     "资格审查逾期时办理",
	Does:        "同意逾期完成资格审查并公布被提名人名单，选举日不变",
	Shows:       []string{"day"},
	Basis:       PlatformBasis("经街道负责人同意，系统默认的期限可以放宽；法定期限不得缩短"),
	Seat:        procedure.Seat{Role: procedure.StreetHead, Where: procedure.AtStreets},
	RecusalRule: communityRecuses,
	Optional:    true,
	Binding:     true,
	Options:     lateVettingOptions(),
	Amends: &procedure.Amendment{
		During: []string{Nomination.Name, WaitNominations, Vetting.Name, Nominees.Name},
		Closed: "仅可在提名和资格审查期间办理",
	},
}

func lateVettingOptions() []procedure.Option {
	options := procedure.AmendmentOptions("写明理由，同意逾期审查")
	options[0].Requires = elections.OnWaivableLimit
	options[0].Said, options[0].After = "已同意", "资格审查可以继续办理，选举日不变"
	options[1].Label, options[1].Said = "不同意逾期", "不同意逾期"
	return options
}
