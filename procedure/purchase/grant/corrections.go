package grant

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// correctionRules returns what follows when a value of a call is corrected. It goes back between the screening and the published list.
func correctionRules() procedure.CorrectionRules {
	isScreened := func(p procedure.Progress) bool {
		return purchasing.LastExit(p.History, Screening.Name) > purchasing.LastEntry(p.History, Notice.Name) && !p.HasPassed(Review.Name)
	}
	published := procedure.OncePassed(Result.Name)
	terms := procedure.Trigger{
		Fields: []string{"needs", "budget", "ceiling", "social", "conditions", "criteria", "last", "change"}, Once: procedure.OncePosted(NoticeCall),
	}
	const callIsOut = "征集公告已经发布，社会组织按它申报"
	basis := PlatformBasis("公布的条件对所有申报者一样，不能事后改变")
	return procedure.CorrectionRules{
		Clerical: []string{"contact"},
		Names:    []string{"proposals.name", "sheets.bidder", "signs.bidders", "grants.name", "judges.name", "sheets.expert"},
		Sections: [][]string{{Screening.Name, Completion.Name, None.Name, Few.Name, Review.Name, Selection.Name, Decision.Name, Objections.Name, Result.Name}},
		Consequences: []procedure.Consequence{
			{Trigger: procedure.Trigger{Facts: []string{"passed", "expected"}, Once: isScreened}, Rework: &procedure.Rework{}},
			{
				Trigger: procedure.Trigger{Facts: []string{"ranking"}, Once: procedure.OncePassed(Decision.Name)},
				Rework:  &procedure.Rework{Stages: []string{Decision.Name}},
			},
		},
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: terms.Fields, Once: published}, Why: callIsOut, Basis: basis,
				Instead: "请按公告的条件办理；项目不能继续的，在它的办件里办理「终止项目」",
			},
			{
				Trigger: terms, Why: callIsOut, Basis: basis,
				Instead: "截止以前，可以在「" + Change.Title + "」里说明，或者改截止日期；其他情况请撤销这次征集，按正确的内容重新发起",
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"passed", "scores", "ranking"}, Once: published},
				Why:     "这样更正会改变得分或者资助，而资助名单已经公布", Basis: PlatformBasis("名单经公示、公布以后，各项目已经立项"),
				Instead: "不应资助的项目，在它的办件里登记放弃资助，或者办理「终止项目」；还没有签订协议就放弃的，由下一名递补",
			},
		},
		Retracted: func(p procedure.Progress) []procedure.PostedNotice {
			return slices.DeleteFunc(slices.Clone(p.Notices), func(n procedure.PostedNotice) bool { return n.What != NoticeList })
		},
	}
}
