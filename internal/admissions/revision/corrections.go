package revision

import (
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// corrections returns the rules for correcting a mistyped value in a revision of the task list. The steps up to the
// publication form one section, which is a part of the workflow that can run again after a correction.
func corrections() procedure.CorrectionRules {
	return procedure.CorrectionRules{
		Sections: [][]string{{Hearing.Name, Decision.Name, Publication.Name}},
		Finals: []procedure.Final{{
			Trigger: procedure.Trigger{Fields: []string{"changes"}, Once: procedure.OncePassed(Publication.Name)},
			Why:     "新版清单已公布",
			Basis:   procedure.Basis{Text: "系统默认：已公布的清单仅可通过新版本更正", Tag: rules.Default},
			Instead: "请在「清单」页点击「修改清单」，更正后公布新版",
		}},
	}
}

// draftNotice returns the part of the new list's notice that quotes the facts: the title of the revision.
func (f Form) draftNotice(procedure.Posted) procedure.Posted { return procedure.Posted{Text: f.Title} }
