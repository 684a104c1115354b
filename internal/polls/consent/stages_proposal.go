package consent

import (
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// The stages in which a proposal is discussed before it goes to a vote.
var (
	Advice = procedure.Stage{
		Name:    "advice",
		Title:   "前置审查",
		Segment: "提议",
		Does:    "研究提议并提出意见",
		Shows:   proposalFields,
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第十条第七项：指导业主大会；期限为系统默认的 5 日",
			Tag:  rules.Default,
		},
		Seat:       secretary,
		Within:     procedure.Days(AdvicePeriod),
		RemindDays: 1,
		EscalateTo: street,
		Options: []procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "同意提交表决，核定清册",
				Effect: procedure.Forward,
				Then:   []string{"roll"},
			},
			{Answer: procedure.Object, Label: "不宜提交表决", Effect: procedure.Stop, Opinion: true, Danger: true},
		},
	}
	// CommitteeAdvice is asked only in the versions that wait for it. CommitteeOpinion has taken its place.
	CommitteeAdvice = procedure.Stage{
		Name:    "committee-advice",
		Title:   "居委会意见",
		Segment: "提议",
		Does:    "对提议提出意见",
		Shows:   proposalFields,
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第十条第七项：指导业主大会；期限为系统默认的 5 日",
			Tag:  rules.Default,
		},
		Seat:       committee,
		Within:     procedure.Days(AdvicePeriod),
		RemindDays: 1,
		EscalateTo: street,
		Silence:    procedure.Noted,
		Reviews:    []string{},
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "无不同意见", Effect: procedure.Forward, Then: []string{"roll"}},
			{
				Answer:  procedure.Object,
				Label:   "有不同意见，供社区党组织和业主参考",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"roll"},
			},
		},
	}
	CommitteeOpinion = procedure.Stage{
		Name:     "committee-opinion",
		Title:    "居委会意见",
		Segment:  "提议",
		Does:     "对提议提出意见",
		Shows:    proposalFields,
		AbsentIn: EveryAdviceIsAwaited,
		Binding:  true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第十条第七项：指导业主大会；不等待该意见为系统默认",
			Tag:  rules.Default,
		},
		Seat:       committee,
		Optional:   true,
		Undated:    "表决截止前均可提出，不影响表决进行",
		EscalateTo: street,
		Reviews:    []string{},
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "无不同意见", Effect: procedure.Forward},
			{
				Answer:  procedure.Object,
				Label:   "有不同意见，供社区党组织和业主参考",
				Effect:  procedure.Forward,
				Opinion: true,
			},
		},
	}
	Deliberation = procedure.Stage{
		Name:    "deliberation",
		Title:   "议题协商",
		Segment: "提议",
		Does:    "组织协商，形成方案",
		Shows:   proposalFields,
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第三十二条：涉及居民切身利益的事项，居民委员会应当组织协商",
			Tag:  rules.TextRead,
		},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "协商会的次数和时间由组织者确定，法律未规定期限",
		Options: []procedure.Option{
			{
				Answer:          procedure.Submit,
				Label:           "协商形成方案，核定清册",
				Effect:          procedure.Forward,
				Attachment:      true,
				AttachmentTitle: "协商记录",
				Then:            []string{"roll"},
			},
			{
				Answer:  procedure.Object,
				Label:   "协商不成，不提交表决",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
)
