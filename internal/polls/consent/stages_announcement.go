package consent

import (
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
)

// The stages that display the list of voters (the roll) and announce the vote.
var (
	Roll = procedure.Stage{
		Name:    "roll",
		Title:   "核定清册",
		Next:    "预览并公示清册",
		Segment: "清册",
		Does:    "导入清册并公示",
		Shows:   []string{"estate", "counting"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "最高法建筑物区分所有权解释（2020）第八条：面积依次按登记簿、实测、合同认定",
			Tag:  rules.TextRead,
		},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "清册须在表决前核定并公示，核定环节不设期限",
		Options: []procedure.Option{{
			Answer:   procedure.Publish,
			Label:    "清册已导入，开始公示",
			Requires: voting.OnRoll,
			Effect:   procedure.Forward,
			Then:     []string{"scheme"},
		}},
	}
	RollObjections = procedure.Stage{
		Name:    polls.RollObjectionsStage,
		Title:   "复核异议",
		Next:    "确定清册",
		Segment: "公告",
		Does:    "答复清册异议并确定清册",
		Shows:   []string{"estate", "counting"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "业主大会和业主委员会指导规则（建房〔2009〕274号）：有异议的，表决前复核并答复",
			Tag:  rules.TextRead,
		},
		Seat:             organiser,
		EscalateTo:       street,
		Undated:          "公示期满即可办理，须在表决开始前办结；异议全部答复后方可确定清册",
		AwaitsCorrection: true,
		BesideSection:    true,
		Options: []procedure.Option{
			{
				Answer:   procedure.Submit,
				Label:    "无异议或已答复，确定清册",
				Requires: voting.OnShownRoll,
				Effect:   procedure.Forward,
			},
			{
				Answer:   Renew,
				Label:    "清册有更正，重新公示",
				Requires: voting.OnRoll,
				Said:     "重新公示",
				Effect:   procedure.Forward,
				Opinion:  true,
				Then:     []string{"roll-objections"},
			},
			{
				Answer:   FreezeUncorrected,
				Label:    "不再更正，公布理由并确定清册",
				Said:     "未更正即确定清册",
				Requires: polls.OnUncorrectedRoll,
				Effect:   procedure.Forward,
				Opinion:  true,
				Danger:   true,
				Gained:   true,
			},
		},
	}
	Scheme = procedure.Stage{
		Name:    polls.SchemeStage,
		Title:   "方案",
		Next:    "预览并发布表决公告",
		Segment: "公告",
		Does:    "提交改造方案、预算和费用分摊",
		Shows:   []string{"question", "effect", "cost", "rule", "silent", "proxy", "extension"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "系统默认：方案、预算、费用分摊和补偿随议题公示，未经公示不得表决",
			Tag:  rules.Default,
		},
		Seat:             organiser,
		EscalateTo:       street,
		Undated:          "方案由提议人准备，不设期限",
		AwaitsCorrection: true,
		Options: []procedure.Option{{
			Answer:          procedure.Submit,
			Label:           "方案齐备，发布表决公告",
			Requires:        voting.OnRoll,
			Effect:          procedure.Forward,
			Attachment:      true,
			AttachmentTitle: "方案、预算和费用分摊",
			Publishes:       procedure.Enclosed{Files: true},
		}},
	}
)
