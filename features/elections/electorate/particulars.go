package electorate

import (
	"regexp"
	"strings"

	"gongzhi/internal/domain/table"
	"gongzhi/procedure/election/electing"
)

// Particulars are what a roll keeps only so that nobody types it again for a candidate. They are stored encrypted, are
// shown on no page of the roll, and are not part of its Fingerprint. Each is empty if the table does not tell it.
type Particulars struct {
	Born      string `json:"born,omitempty" hidden:"true"`      // 1978-05
	Education string `json:"education,omitempty" hidden:"true"` // as a nomination writes it: 大专
	// IsKindStated is false if the import has assumed the voter's Kind.
	IsKindStated bool `json:"kind_stated,omitempty" hidden:"true"`
	// EligibleOn is the first election day on which a deferred person may vote: see Report.Deferred.
	EligibleOn string `json:"eligible_on,omitempty" hidden:"true"`
}

// ForDisplay returns the voter as the pages of a roll show one: without what serves matching, statistics or candidates.
func (v Elector) ForDisplay() Elector {
	v.Prints, v.Traits = Prints{}, Traits{}
	v.Particulars = Particulars{}
	return v
}

// Line returns all that the roll knows of the voter, for the procedures.
func (v Elector) Line() electing.RollLine {
	return electing.RollLine{
		No:        v.No,
		Name:      v.Name,
		Group:     v.Group,
		Home:      v.Home,
		Party:     v.Party,
		Hukou:     v.hukou(),
		Sex:       v.Sex,
		ID:        v.ID,
		Born:      v.Born,
		Education: v.Education,
	}
}

// hukou returns where the voter's household is registered, as a nomination writes it, or "" if the table does not say.
func (v Elector) hukou() string {
	switch {
	case v.Kind == Resident, v.Kind == Worker:
		return "elsewhere"
	case v.Kind == Local && v.IsKindStated:
		return "here"
	}
	return ""
}

// educationHeading matches the headings of a column with the voters' education.
var educationHeading = regexp.MustCompile(`^((最高)?学历|(文化|受?教育)程度)$`)

// educationWords maps the words that tables use to the levels of a nomination.
var educationWords = table.Synonyms(map[string]string{
	"初中及以下": "初中及以下 初中以下 初中 小学 文盲 未上学",
	"高中或中专": "高中或中专 高中 中专 普通高中 职高 职业高中 技校 中技 中职 中师 高中/中专",
	"大专":    "大专 专科 大学专科 高职",
	"本科":    "本科 大学 大学本科 大本",
	"研究生":   "研究生 硕士 博士 硕士研究生 博士研究生 在职研究生",
})

// readEducation sets the education of the drafts whose table has such a column. An unknown word leaves it empty. The
// column is not one of the Spec, so that a file gets the same questions with and without this reading.
func (r *reader) readEducation() {
	texts := r.TakeUnusedColumn(educationHeading)
	for _, d := range r.drafts {
		if text := texts[d.row]; text != "" {
			d.voter.Education = educationWords(strings.TrimSuffix(text, "学历"))
		}
	}
}
