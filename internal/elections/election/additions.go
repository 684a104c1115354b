package election

import (
	"slices"

	"gongzhi/internal/procedure"
)

// After the first nominations, the polling places and the proxies have been entered, more may come in until a last day.
// Often nothing does, so no task waits for it. Each is an amendment (an addition) that takes the form of the stage
// that it continues, and is checked and recorded like an answer to that stage.

// The additions.
var (
	MoreNominees = continuing(Nomination, "more_nominees", "继续登记提名", "登记提名截止前新收到的提名", procedure.Amendment{
		During: []string{WaitNominations},
		Closed: "仅可在首次保存提名名单后、提名截止前办理。尚未保存的，请办理「提名」待办；资格审查后需增加人选的，请办理「补充提名」",
	})
	ChangePlace = continuing(Place, "change_place", "更改投票安排", "更改已公布的投票时间、投票站或工作人员", procedure.Amendment{
		During: []string{WaitPlace},
		Closed: "仅可在投票安排公布后、公布期限届满前更改。此后需增加投票站的，请办理「增设投票站」；填写有误的，请点击「更正」",
	})
	MoreProxies = continuing(Proxies, "more_proxies", "登记委托投票", "登记并公布新收到的委托", procedure.Amendment{
		During: []string{WaitProxies},
		Closed: "仅可在投票安排公布后、委托投票截止前登记。由居民代表选举的，不设委托投票",
	})
)

// continuing returns the addition that continues a stage.
func continuing(stage procedure.Stage, name, title, does string, when procedure.Amendment) procedure.Stage {
	stage.Name, stage.Title = name, title
	stage.Does = does
	stage.Undated = "需要时办理，截止后自动结束"
	stage.AbsentIn = AdditionsByTask
	stage.OptionalDuring = ""
	stage.Optional, stage.Binding = true, true
	stage.Amends = &when
	stage.Options = withoutOpinion(procedure.AmendmentOptions(stage.Options[0].Label))
	stage.Options[0].Said, stage.Options[0].After = "已登记", ""
	return stage
}

// continuedStage returns the stage that an addition continues. It returns any other stage unchanged.
func continuedStage(stage string) string {
	switch stage {
	case MoreNominees.Name:
		return Nomination.Name
	case ChangePlace.Name:
		return Place.Name
	case MoreProxies.Name:
		return Proxies.Name
	}
	return stage
}

// withAdditions returns the stages followed by the additions that continue them.
func withAdditions(stages ...string) []string {
	all := slices.Clone(stages)
	for _, addition := range []string{MoreNominees.Name, ChangePlace.Name, MoreProxies.Name} {
		if slices.Contains(stages, continuedStage(addition)) {
			all = append(all, addition)
		}
	}
	return all
}
