package consent

import (
	"slices"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
)

// The stages from the entry of the ballots to the final result.
var (
	SecondEntry = procedure.Stage{
		Name:       voting.SecondEntryStage,
		Title:      "录第二遍",
		Segment:    "表决",
		Does:       "复录已初录的表决票",
		Shows:      []string{"question"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：纸质票和入户票由两人分别录入后方可计票", Tag: rules.Default},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "须在开票前完成录入，否则不得开票",
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "录入完毕", Requires: voting.OnSheets, Effect: procedure.Forward},
		},
	}
	Count = procedure.Stage{
		Name:       "count",
		Title:      "计票",
		Next:       "核对计票表",
		Segment:    "表决",
		Does:       "核对计票表",
		Shows:      []string{"question"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "计票由组织者办理、监票人监督；期限为系统默认的 3 日", Tag: rules.Default},
		Seat:       organiser,
		Within:     procedure.Days(CountingPeriod),
		RemindDays: 1,
		EscalateTo: street,
		Options: []procedure.Option{{
			Answer:   procedure.Submit,
			Label:    "计票表核对无误，送监票",
			Requires: voting.OnSheets,
			Effect:   procedure.Forward,
			Then:     []string{"witness"},
		}},
	}
	Certify = procedure.Stage{
		Name:       "certify",
		Title:      "录入平台结果",
		Next:       "提交认证结果",
		Segment:    "表决",
		Does:       "录入官方平台认证的表决结果",
		Shows:      []string{"question", "platform"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：在官方平台表决的，以该平台认证的结果为准", Tag: rules.Default},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "以官方平台出具结果的时间为准",
		Options: []procedure.Option{{
			Answer:   procedure.Submit,
			Label:    "认证结果已录入，核对计票表",
			Requires: voting.OnResult,
			Effect:   procedure.Forward,
			Then:     []string{"witness"},
		}},
	}
	Witnessing = procedure.Stage{
		Name:    "witness",
		Title:   "监票",
		Next:    "核对计票并监票",
		Segment: "表决",
		Does:    "监督计票并签字",
		Shows:   []string{"question"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）：居务监督委员会监督；计票期限为系统默认的 3 日",
			Tag:  rules.Default,
		},
		Seat:       witness,
		Within:     procedure.Days(CountingPeriod),
		RemindDays: 1,
		EscalateTo: street,
		Options: []procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "计票属实，公布初步统计结果",
				Effect: procedure.Forward,
				Then:   []string{"settle"},
			},
			{
				Answer:  polls.Dispute,
				Label:   "对计票有异议，异议期满后交街道决定",
				Said:    "对计票有异议",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"settle"},
			},
		},
	}
	Settle = procedure.Stage{
		Name:       polls.SettleStage,
		Title:      "处理异议",
		Next:       "公布最终结果",
		Segment:    "结果",
		Does:       "答复对初步结果的异议并确认结果",
		Shows:      []string{"question"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：自决定作出之日起 3 日内公布", Tag: rules.Default},
		Seat:       organiser,
		Within:     procedure.Days(ResultPublication),
		RemindDays: 1,
		EscalateTo: street,
		Options: []procedure.Option{
			{
				Answer:   procedure.Submit,
				Label:    "无异议或已答复，公布最终结果",
				Requires: voting.OnObjections,
				Effect:   procedure.Forward,
			},
			{
				Answer:   Refer,
				Label:    "异议成立，报街道决定结果是否有效",
				Said:     "报街道决定",
				Requires: polls.OnUpheldObjection,
				Effect:   procedure.Forward,
				Then:     []string{polls.RulingStage},
				Gained:   true,
			},
		},
	}
)

// SealedCount changes the texts of the stage Count for the time in which paper ballots can still be entered. Answering
// the stage then ends the entry of ballots, and reveals the totals.
func SealedCount(s procedure.Stage) procedure.Stage {
	s.Does = "录入截止前收到的全部表决票后开票计票"
	s.Options = slices.Clone(s.Options)
	s.Options[0].Label = "录入完毕，开票并送监票"
	return s
}

// WithNothingToDecide takes the deadline off the stage Count or Settle, in a vote that has no paper ballot or no
// objection. The task stays, because one may not have been typed in yet, but it earns no card.
func WithNothingToDecide(s procedure.Stage) procedure.Stage {
	s.Within, s.RemindDays = nil, 0
	s.Undated = "没有需要处理的纸质票或异议，不设期限"
	s.Basis = procedure.Basis{Text: "系统默认：" + s.Undated, Tag: rules.Default}
	return s
}
