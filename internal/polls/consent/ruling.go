package consent

import (
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/rules"
)

// If an objection to a vote's result is upheld, the street (the subdistrict office) decides what follows. This file
// declares that ruling. A counted ballot is never changed, because two results that differ by one home would reveal
// its owner's choice. So the result either stands as it was counted, or the whole vote is void.

// The answers that lead to the ruling, and that void a vote. The answer procedure.Keep lets the result stand.
const (
	Refer procedure.Answer = "refer" // 异议成立，报街道决定
	Annul procedure.Answer = "annul" // 表决无效
)

// VoidState is the state in which a case ends whose vote the street has declared void.
const VoidState = procedure.Revoked

// Ruling is the stage in which the street decides on an upheld objection. The filer and all staff of the organising
// community are recused from it, and so is anybody else who has answered one of the organiser's tasks.
var Ruling = procedure.Stage{
	Name:    polls.RulingStage,
	Title:   "认定表决效力",
	Segment: "结果",
	Does:    "认定表决结果是否有效",
	Shows:   []string{"question"},
	Binding: true,
	Basis: procedure.Basis{
		Text: "系统默认：对结果的异议成立的，由街道决定结果是否有效，组织者不得自行决定",
		Tag:  rules.Default,
	},
	Seat:       street,
	EscalateTo: procedure.Seat{Role: procedure.StreetHead, Where: procedure.AtStreets},
	Undated:    "无统一期限；作出决定前不公布最终结果，项目不得启动",
	Reviews:    []string{},
	RecusalRule: procedure.RecusalRule{
		Confirms: []string{Roll.Name, RollObjections.Name, Scheme.Name, Count.Name, Certify.Name, Settle.Name},
		Approves: true,
	},
	Options: []procedure.Option{
		{
			Answer:   procedure.Keep,
			Label:    "结果有效，公布理由和最终结果",
			Said:     "结果有效",
			Requires: polls.OnUpheldObjection,
			Effect:   procedure.Forward,
			Opinion:  true,
		},
		{
			Answer:  Annul,
			Label:   "表决无效，公布理由",
			Said:    "表决无效",
			Effect:  procedure.Stop,
			Opinion: true,
			Danger:  true,
		},
	},
}

// DisputedCount is the sentence, without a full stop, that the provisional result gains if the witness disagrees. Her
// reason is not published, because it may name a voter.
const DisputedCount = "监票人对计票有异议，结果是否有效由街道决定"

// RulingNotice returns the notice of the answer to Ruling, without its ground: writeRulingGround adds that.
func (f Facts) RulingNotice(answer procedure.Answer, signed, until string) procedure.Posted {
	decision := "表决结果有效，按原计票结果公布。"
	if answer == Annul {
		decision = "本次表决无效，初步统计结果作废，项目不得据此启动。同一方案可以重新表决。"
	}

	// Nobody has examined a witness's objection before the street does, so the notice does not call it justified.
	cause := "本次表决的初步统计结果存在异议。"
	if f.Has(polls.WitnessSendsCountBack) {
		cause = "对本次表决初步统计结果的异议成立。"
	}
	return procedure.Posted{
		What:   polls.RulingNotice,
		Title:  f.NoticeTitle(polls.RulingNotice),
		Signed: signed,
		Until:  until,
		Text:   cause + "经" + signed + "审查，决定：" + decision,
	}
}

// writeRulingGround returns the reason that the street gave with its ruling, for the notice of that ruling. It is
// always published, and the notice encloses it so that the public page follows a correction.
func writeRulingGround(notice procedure.Posted, before []procedure.Event) (procedure.Content, error) {
	var past procedure.History
	if err := past.Fold(before, nil); err != nil {
		return procedure.Content{}, err
	}
	ground := "理由：" + procedure.FullStop(past.LastOpinion(Ruling))
	return procedure.Content{Body: blocks.Text(ground), Facts: polls.Enclosed{Text: notice.Text + ground}}, nil
}
