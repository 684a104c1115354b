package grant

import (
	"context"
	"slices"
	"strconv"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// correctionRules returns the rules for correcting a mistyped value in a call for proposals. Between the screening of
// the proposals and the publication of the list of grants, a correction can send the case back to an earlier stage.
func (i intake) correctionRules() procedure.CorrectionRules {
	isScreened := func(p procedure.Progress) bool {
		return purchases.LastExit(p.History, Screening.Name) > purchases.LastEntry(p.History, Notice.Name) &&
			!p.HasPassed(Review.Name)
	}
	published := procedure.OncePosted(NoticeResult)
	terms := procedure.Trigger{
		Fields: []string{"needs", "budget", "ceiling", "social", "conditions", "criteria", "last", "change"},
		Once:   procedure.OncePosted(NoticeCall),
	}
	const callIsOut = "征集公告已发布，社会组织据此申报"
	basis := PlatformBasis("公布的条件对所有申报者同等适用，不得事后变更")

	return procedure.CorrectionRules{
		Clerical:    []string{"contact"},
		Informative: []string{"contact"},
		Names: []string{
			"proposals.name", "sheets.bidder", "signs.bidders", "grants.name", "judges.name", "sheets.expert",
		},
		Sections: [][]string{{
			Screening.Name, Completion.Name, None.Name, Few.Name, Review.Name, Selection.Name, Decision.Name,
			Objections.Name, Result.Name,
		}},
		Consequences: []procedure.Consequence{
			{
				Trigger: procedure.Trigger{Facts: []string{"passed", "expected"}, Once: isScreened},
				Rework:  &procedure.Rework{},
				Steps:   "按更正后合格申报的数量，转入「" + Review.Title + "」，或决定是否延长征集",
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"ranking"}, Once: procedure.OncePassed(Decision.Name)},
				Rework:  &procedure.Rework{Stages: []string{Decision.Name}},
			},
		},
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: terms.Fields, Once: published},
				Why:     callIsOut,
				Basis:   basis,
				Instead: "请按公告的条件办理；项目无法继续的，在该项目的办件中办理「终止项目」",
			},
			{
				Trigger: terms,
				Why:     callIsOut,
				Basis:   basis,
				Instead: "申报截止前，可在「" + Change.Title +
					"」中发布补充说明或修改截止日期；其他情况请撤销本次征集，按正确的内容重新发起",
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"passed", "scores", "ranking"}, Once: published},
				Why:     "资助名单已公布，该更正将改变得分或资助结果",
				Basis:   PlatformBasis("名单经公示、公布后，各项目已立项"),
				Instead: "不应资助的项目，在其办件中登记放弃资助，或办理「终止项目」；签订协议前放弃的，由下一名递补",
			},
		},
		FindFinals: i.findProjectFinals,
		Retracted: func(p procedure.Progress) []procedure.PostedNotice {
			return slices.DeleteFunc(slices.Clone(p.Notices), func(n procedure.PostedNotice) bool {
				return n.What != NoticeList
			})
		},
	}
}

// findProjectFinals returns the rules that refuse to correct what a funded project has already copied from the call:
// its organisation, title and funds.
func (i intake) findProjectFinals(ctx context.Context, number string) (finals []procedure.Final, err error) {
	history, err := procedure.ReadState(ctx, i, number, purchases.FoldHistory)
	if err != nil {
		return nil, err
	}

	for _, project := range history.Children {
		place, err := strconv.Atoi(project.Key)
		if err != nil || project.Case == "" {
			continue
		}

		renamed := procedure.Trigger{
			Fields: []string{"proposals"},
			Once:   func(p procedure.Progress) bool { return renamesProject(p, place) },
		}

		if slices.ContainsFunc(history.Outcomes, func(ended procedure.ChildNews) bool {
			return ended.Case == project.Case
		}) {
			finals = append(finals, procedure.Final{
				Trigger: renamed,
				Why:     "项目 " + project.Case + " 已按该名称办结",
				Basis:   PlatformBasis("征集办件须与项目的档案一致"),
				Instead: "请出具书面说明，与两个办件的档案一同保存",
			})
		}

		registered, err := purchases.FinalOnceRegistered(i, "source")(ctx, project.Case)
		if err != nil {
			return nil, err
		}

		for _, final := range registered {
			final.Why = "项目 " + project.Case + " 的" + final.Why
			finals = append(finals, final)
			final.Trigger = renamed
			finals = append(finals, final)
		}
	}

	return finals, nil
}

// renamesProject reports whether a correction changes the organisation or the title at a place of the list.
func renamesProject(p procedure.Progress, place int) bool {
	before, _ := Parse(p.Form) // it has been accepted
	after, err := Parse(p.Corrected)
	was, _ := before.ProposalAt(place)
	is, _ := after.ProposalAt(place)
	return err == nil && (was.Name != is.Name || was.Code != is.Code || was.Title != is.Title)
}
