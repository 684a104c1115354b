package rules

import (
	"fmt"
	"slices"
	"strings"
)

// A consent rule says when a vote on a renovation passes. It consists of tests such as "two thirds of all owners take
// part", each measured in people (heads) or in floor area. The roll is the list of who may vote, and an entry is one
// voter on it.

// Measure is what a test of a consent rule counts.
type Measure string

// The measures.
const (
	Heads Measure = "heads"
	Area  Measure = "area"
)

// In returns the heads or the area of w, whichever m names.
func (m Measure) In(w Weight) int64 {
	if m == Area {
		return w.Area
	}
	return w.Heads
}

// Group is a group of entries that a test compares.
type Group string

// The groups.
const (
	Everybody    Group = "all"          // the whole roll
	Participants Group = "participants" // who takes part: yes, no and abstaining
	Agreeing     Group = "yes"
)

// ConsentTest is one test of a consent rule: Part reaches Ratio of Whole in Measure.
type ConsentTest struct {
	Key      string  `json:"key" doc:"the key of the test within its rule, such as quorum.heads or consent.area"`
	Measure  Measure `json:"measure" doc:"the measure in which the groups are weighed: heads or area"`
	Part     Group   `json:"part" doc:"the group whose share is tested: participants or yes"`
	Whole    Group   `json:"whole" doc:"the group of which the share is taken: all (the whole roll) or participants (yes, no and abstaining)"`
	Ratio    Ratio   `json:"ratio" doc:"the share of whole that part must reach"`
	Optional bool    `json:"optional,omitempty" doc:"whether this is a quorum that those who call the vote may do without"`
}

// Quorum reports whether t tests participation rather than consent.
func (t ConsentTest) Quorum() bool { return t.Part == Participants }

// Title names the numerator and the denominator of t in Chinese: 同意的业主人数／参与表决的业主人数.
func (t ConsentTest) Title(c Counting) string {
	return t.groupName(t.Part, c) + "／" + t.groupName(t.Whole, c)
}

// describe states the test's requirement as a Chinese sentence, for the notice.
func (t ConsentTest) describe(c Counting) string {
	ratio := "不少于"
	if t.Ratio.Strict {
		ratio = "超过"
	}
	return fmt.Sprintf("%s须%s%s的%d/%d。",
		t.groupName(t.Part, c), ratio, t.groupName(t.Whole, c), t.Ratio.Num, t.Ratio.Den)
}

// groupName names a numerator or denominator of the test in Chinese: 参与表决的业主人数.
func (t ConsentTest) groupName(g Group, c Counting) string {
	who := map[Group]string{Everybody: "全体", Participants: "参与表决的", Agreeing: "同意的"}[g]
	if t.Measure == Area {
		return who + "专有部分面积"
	}
	return who + map[Counting]string{ByOwner: "业主人数", ByHousehold: "户数", ByResident: "居民人数"}[c]
}

// Silent selects how voters who cast no ballot are counted.
type Silent string

// The ways to count them.
const (
	// SilentAbsent counts a voter who returns no ballot as not taking part.
	SilentAbsent Silent = "none"
	// SilentAbstains counts a voter who signed for the paper ballot, or logged in during the vote, as taking part and
	// abstaining. Local rules say so in Sichuan and Dazhou (达州), and for electronic votes also in Qinhuangdao
	// (秦皇岛).
	SilentAbstains Silent = "abstainIfSigned"
	// SilentFollows: all who are silent join the majority, if the covenant says so
	// (业主大会和业主委员会指导规则 art. 26). Of doubtful validity for art. 278.
	SilentFollows Silent = "followMajority"
)

// Label describes in Chinese how silent entries count. It is empty for an unknown mode.
func (s Silent) Label() string {
	return map[Silent]string{
		SilentAbsent:   "未交表决票的，视为未参与表决",
		SilentAbstains: "已签收表决票或者已登录表决系统但未表决的，视为参与表决并弃权",
		SilentFollows:  "未表决的，按管理规约或者议事规则计入多数意见",
	}[s]
}

// Warning returns, in Chinese, the warning that SilentFollows is of doubtful validity. It is empty for the other modes.
func (s Silent) Warning() string {
	if s != SilentFollows {
		return ""
	}
	return "注意：将未表决的业主计入多数意见，能否用于《民法典》第二百七十八条规定的同意比例，效力存疑，须经法律人员确认。"
}

// ConsentRule is a named rule by which a vote on a renovation is judged. It is a value;
// WithSilent and WithoutQuorum return changed copies.
type ConsentRule struct {
	ID         string        `json:"id" doc:"the id of the rule: cc278.* follow art. 278 of the Civil Code, and lift.* are for adding a lift. seed75.of_all needs the consent of 75 % of the whole roll, and seed75.of_participating that of 75 % of the participants; both are policy advice, not law. local.of_all and local.of_participating count in the same ways with the share that the district has set, which tests states"`
	Title      string        `json:"title" doc:"the Chinese name of the rule"`
	Text       string        `json:"text" doc:"the explanation of the rule for the notice, in Chinese"`
	Sources    []Source      `json:"sources" doc:"the texts on which the rule rests"`
	Counting   []Counting    `json:"counting" doc:"the units of counting that the rule admits: owner, household or resident18"`
	Tests      []ConsentTest `json:"tests" doc:"the tests of quorum and consent, all of which must be met"`
	Conditions []string      `json:"conditions,omitempty" doc:"the conditions that must hold in addition to the count; people confirm them"`
	Silent     Silent        `json:"silent" doc:"the way voters without a ballot are counted: none (not taking part), abstainIfSigned (abstaining, if they signed for a ballot or logged in) or followMajority (joining the majority)"`
	Art278     bool          `json:"art278" doc:"whether the tests are those of art. 278 of the Civil Code"`
}

// Admits reports whether r allows the unit of counting c: by owner, by household or by resident.
func (r ConsentRule) Admits(c Counting) bool { return slices.Contains(r.Counting, c) }

// WithSilent returns a copy of r that counts voters without a ballot as s says. It refuses an unknown mode.
func (r ConsentRule) WithSilent(s Silent) (ConsentRule, error) {
	if s.Label() == "" {
		return r, newError(CodeConsentSilent, "未表决票的计算方式 %.60q 无效", s)
	}
	r.Silent = s
	return r, nil
}

// WithoutQuorum returns a copy of r without its optional quorum. It refuses a rule that has no optional quorum.
func (r ConsentRule) WithoutQuorum() (ConsentRule, error) {
	required := slices.DeleteFunc(slices.Clone(r.Tests), func(t ConsentTest) bool { return t.Optional })
	if len(required) == len(r.Tests) {
		return r, newError(CodeConsentQuorum, "规则“%s”未设置可取消的参与比例要求", r.Title)
	}
	r.Tests = required
	return r, nil
}

// Notice returns the text for a poll's notice: the rule, the unit of counting, every test and further condition, and
// how non-voters count. It refuses a unit c that r does not allow.
func (r ConsentRule) Notice(c Counting) (string, error) {
	if !r.Admits(c) {
		return "", newError(CodeConsentCounting, "规则“%s”不能按“%.60s”计票", r.Title, c)
	}
	var b strings.Builder
	b.WriteString(r.Text + "计票单位：" + c.Label() + "。")
	for _, t := range r.Tests {
		b.WriteString(t.describe(c))
	}
	for _, condition := range r.Conditions {
		b.WriteString("另须：" + condition + "。")
	}
	b.WriteString(r.Silent.Label() + "。" + r.Silent.Warning())
	return b.String(), nil
}
