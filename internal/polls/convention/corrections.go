package convention

import (
	"slices"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
)

// corrections returns the rules for correcting a mistyped value in the revision of a residents' convention. The whole
// revision is one section, which is a part of the workflow that can run again after a correction.
func corrections() procedure.CorrectionRules {
	return procedure.CorrectionRules{
		Clerical:    polls.OfficeFields(),
		Informative: polls.OfficeFields(),
		Sections:    [][]string{procedure.StageNames(declareToday().Stages)},
		Consequences: []procedure.Consequence{
			{ // other people are invited, and get the full period of notice
				Trigger: procedure.Trigger{Fields: []string{"body"}, Once: needsNewNotice},
				Rework:  &procedure.Rework{Notices: []string{NoticeMeeting}},
			},
			{
				Trigger: procedure.Trigger{
					Facts: []string{"quorate", "carried"},
					Once:  procedure.OncePassed(Assembly.Name),
				},
				Rework: &procedure.Rework{},
				Steps:  "按更正后的人数，重新认定会议是否有效、公约是否通过",
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"carried"}, Once: procedure.OnceClosed},
				Warning: "人数更正后会议结论发生变化，但办件已结束，不再重新办理。公约实际已通过的，请持会议记录和本次更正记录直接报街道备案，再自行张贴；" +
					"实际未通过的，请报告街道，重新发起修订。",
			},
			{
				Trigger:   procedure.Trigger{Fields: []string{"text"}, Once: procedure.OncePassed(Assembly.Name)},
				Confirmer: street,
				Why:       "公约已经会议表决，须核实更正后的文本与表决文本一致",
			},
		},
	}
}

// needsNewNotice reports whether a meeting has been announced and its result has not been entered yet. It is false if
// the correction gives an earlier meeting on the same draft its quorum, because the announced one is then
// unnecessary.
func needsNewNotice(p procedure.Progress) bool {
	was, _ := Parse(p.Form) // both have been checked
	is, _ := Parse(p.Corrected)
	held, _ := p.LastAnswer(Assembly.Name)
	drafted, _ := p.LastAnswer(Draft.Name)
	if held.Seq > drafted.Seq && is.Valid() && !was.Valid() {
		return false
	}
	return slices.ContainsFunc(p.Notices, func(n procedure.PostedNotice) bool {
		return n.What == NoticeMeeting && !isOnPaper(n.Posted) && n.Seq > held.Seq
	})
}

// draftNotice returns the published notice as it would read with these facts.
func (f Facts) draftNotice(notice procedure.Posted) procedure.Posted {
	if isOnPaper(notice) {
		return f.PaperNotice(notice.What)
	}
	_, drafted := f.DisplayNotice(notice.What)
	return drafted
}
