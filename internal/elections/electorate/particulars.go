package electorate

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"gongzhi/internal/elections"
	"gongzhi/internal/spreadsheet"
)

// Particulars are what a roll keeps only so that nobody types it again for a candidate. They are stored encrypted, are
// shown on no page of the roll, and are not part of its Fingerprint. Each is empty if the table does not tell it.
type Particulars struct {
	Born      string `json:"born,omitempty" hidden:"true"`      // 1978-05
	Education string `json:"education,omitempty" hidden:"true"` // as the table writes it: 初中
	// Affiliation is the 政治面貌 as the table writes it: 群众.
	Affiliation string `json:"affiliation,omitempty" hidden:"true"`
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
func (v Elector) Line() elections.RollLine {
	return elections.RollLine{
		No:          v.No,
		Name:        v.Name,
		Group:       v.Group,
		Home:        v.Home,
		Party:       v.Party,
		Hukou:       v.hukou(),
		Sex:         v.Sex,
		ID:          v.ID,
		Born:        v.Born,
		Education:   v.Education,
		Affiliation: elections.Affiliation{Word: v.Affiliation, IsMember: v.Party == member},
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

// readWord returns the short text of a cell that papers print as it is. It returns "" for a placeholder, for a mere yes
// or no, and for a text that is too long for a paper's cell.
func readWord(row *spreadsheet.Row, column int) string {
	const longest = 20
	text := strings.Join(strings.Fields(norm.NFKC.String(row.Cell(column).Text)), "")
	if spreadsheet.IsPlaceholder(text) || yesOrNo.Meaning(text) != "" || utf8.RuneCountInString(text) > longest {
		return ""
	}
	return text
}

var yesOrNo = spreadsheet.YesNo(spreadsheet.Column{}, "", "")

// educationLevels maps the words that tables use to the two levels that statistics tell apart.
var educationLevels = spreadsheet.Synonyms(map[string]string{
	"school": "初中及以下 初中以下 初中 小学 文盲 未上学 " +
		"高中或中专 高中 中专 普通高中 职高 职业高中 技校 中技 中职 中师 高中/中专",
	"college": "大专 专科 大学专科 高职 本科 大学 大学本科 大本 研究生 硕士 博士 硕士研究生 博士研究生 在职研究生",
})

// IsCollege reports whether an education is 大专 or higher, and whether its word tells that.
func IsCollege(education string) (is, isKnown bool) {
	level := educationLevels(strings.TrimSuffix(education, "学历"))
	return level == "college", level != ""
}
