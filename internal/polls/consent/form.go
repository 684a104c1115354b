package consent

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// The legal kinds of a vote: a joint decision of home owners under art. 278 of the Civil Code, a vote of residents or
// households, and a vote on adding a lift to a stairway. Different laws govern them, and they are never mixed.
const (
	Owners278 = "OWNER_278"     // 业主共同决定（民法典第二百七十八条）
	Resident  = "RESIDENT_POLL" // 居民（户）表决
	UnitLift  = "UNIT_LIFT"     // 单元加装电梯
)

// The ways to publish the floor area of the owners who made each choice.
const (
	AreasExact      = "exact"
	AreasThresholds = "thresholds" // only whether each threshold is met
)

// MaxExtension is the longest extension of the voting period that the notice can allow, in days. It is three months,
// as in the rules that Shenzhen (深圳) had.
const MaxExtension = 90

// The longest texts on what is done when the vote passes and on what it costs, in characters: they are
// printed on the notice.
const (
	MaxEffect = 500
	MaxCost   = 200
)

// Form holds what users enter to propose a vote. A setting that is on by default is encoded even if it is off, since a
// new application gets the default for an omitted one.
type Form struct {
	Version procedure.StepsVersion `json:"version,omitempty"` // see versions.go

	LegalKind      string         `json:"animal"`
	Estate         string         `json:"estate"`
	Title          string         `json:"title"`
	Question       string         `json:"question"`
	Effect         string         `json:"effect,omitempty"`
	Cost           string         `json:"cost,omitempty"`
	Rule           string         `json:"rule"`
	Counting       rules.Counting `json:"counting"`
	BuyerKey       rules.BuyerKey `json:"buyer_key,omitempty"`
	ExcludeParking bool           `json:"exclude_parking"`
	Silent         rules.Silent   `json:"silent,omitempty"`
	Revisable      bool           `json:"revisable"`
	// Hidden keeps the voters' choices secret from all users until the close. nil means true.
	Hidden    *bool  `json:"hidden,omitempty"`
	Proxy     bool   `json:"proxy"`
	Extension int    `json:"extension"`
	Platform  string `json:"platform,omitempty"`
	// Areas is how the area of each choice is published. In a stored form, empty means AreasExact.
	Areas string `json:"areas,omitempty"`
	// AffectsAll: the matter concerns all residents, so that after a poll of residents their meeting decides.
	AffectsAll bool   `json:"affects_all,omitempty"`
	Proposer   string `json:"proposer"`
	Proposal   string `json:"proposal,omitempty"`
	// Committee names the owners' committee (业委会) or property management committee (物管会) that proposes the
	// vote, in place of the name that committeeName derives.
	Committee string `json:"committee,omitempty"`
	// Host signs the notices and letters, in place of the name that HostName derives.
	Host string `json:"host,omitempty"`
	polls.Office
	// VoteOnly is true if the case ends with the result. Either nothing is built, or another case carries the
	// decision out.
	VoteOnly bool `json:"vote_only,omitempty"`
	// ResidentsVote is the case number of the residents' vote whose task offered this owners' vote.
	ResidentsVote string `json:"residents_vote,omitempty"`
	// These fields describe a petition of owners: how many have signed, and how many there are. The floor areas are
	// texts, as on the list of voters.
	PetitionHeads    int64  `json:"petition_heads,omitempty"`
	PetitionAllHeads int64  `json:"petition_all_heads,omitempty"`
	PetitionArea     string `json:"petition_area,omitempty"`
	PetitionAllArea  string `json:"petition_all_area,omitempty"`

	hasFormerSwitch bool // see storedForm
}

// Parse decodes a form strictly, and fills in the defaults of BuyerKey and Silent.
func Parse(raw []byte) (Form, error) {
	f, err := decodeStoredForm(raw)
	f.BuyerKey = cmp.Or(f.BuyerKey, rules.ExactSet)
	f.Silent = cmp.Or(f.Silent, rules.SilentAbsent)
	return f, err
}

// Scheme returns the name of what is voted on: "Estate：Title", or only Title if it already begins with
// the estate's name.
func (f Form) Scheme() string {
	if strings.HasPrefix(f.Title, f.Estate) {
		return f.Title
	}
	return f.Estate + "：" + f.Title
}

// ConsentRule returns the consent rule that the form selects, among the built-in ones and those that the district
// offers (local).
func (f Form) ConsentRule(local ...rules.ConsentRule) (rules.ConsentRule, error) {
	for _, r := range local {
		if r.ID == f.Rule {
			return r.WithSilent(f.Silent)
		}
	}

	r, err := rules.FindConsentRule(f.Rule)
	if err != nil {
		return r, err
	}
	return r.WithSilent(f.Silent)
}

// Context is what a form is validated against.
type Context struct {
	Today  calendar.Date
	Failed []Earlier
	Either bool // a joint proposal needs only its share of owners or of area, not both (PetitionEither)
	// Local are the rules with the district's own share, if it offers one.
	Local []rules.ConsentRule
}

// Check validates the form of a vote.
func Check(form Form, context Context) []procedure.Finding {
	var out procedure.Findings
	text := func(field, value, name string, most int) {
		if n := utf8.RuneCountInString(value); strings.TrimSpace(value) == "" || n > most {
			out.Block("form.required", field, "请填写%s，最多 %d 字。", name, most)
		}
	}

	text("estate", form.Estate, "小区、楼栋或单元", 60)
	text("title", form.Title, "事项名称", 60)
	text("question", form.Question, "表决问题", 300)
	if utf8.RuneCountInString(form.Effect) > MaxEffect {
		out.Block("consent.effect", "effect", "通过后的实施内容最多 %d 字。", MaxEffect)
	}
	if utf8.RuneCountInString(form.Cost) > MaxCost {
		out.Block("consent.cost", "cost", "费用及资金来源最多 %d 字。", MaxCost)
	}
	if strings.TrimSpace(form.Effect+form.Cost) == "" {
		out.Warn("consent.effect", "effect", "未填写实施内容、费用及资金来源，公告中将仅注明「见张贴的方案」。")
	}
	if form.Extension < 0 || form.Extension > MaxExtension {
		out.Block("consent.extension", "extension", "延长天数须为 0 至 %d 日。", MaxExtension)
	}

	if form.AffectsAll && form.LegalKind != Resident {
		out.Block("consent.affects_all", "affects_all", "仅居民（户）表决的事项须由居民会议或居民代表会议决定。")
	}

	switch {
	case form.Areas != "" && form.Areas != AreasExact && form.Areas != AreasThresholds:
		out.Block("consent.areas", "areas", "请选择各选项面积的公布方式。")
	case form.Areas == AreasThresholds && form.Counting == rules.ByOwner && form.Platform != "":
		out.Warn("consent.areas", "areas", "在官方平台表决的，按该平台认证的结果公布，各选项所得表决面积一并公布。")
	case form.Areas == AreasExact && form.Counting == rules.ByOwner:
		out.Warn("consent.areas", "areas",
			"各户面积不完全相同时，他人可能依据面积合计推算出各户的表决意见；公告和表决票将载明该风险。")
	}

	if form.Counting == rules.ByOwner && !form.Proxy && form.Platform == "" {
		out.Warn("consent.proxy", "proxy", "业主可以委托代理人参加业主大会会议（物业管理条例第十二条），建议允许书面委托他人表决。")
	}
	if form.Hidden != nil && !*form.Hidden && form.Platform == "" {
		out.Warn("consent.late_entry", "hidden",
			"如截止前可查看票数，截止后录入纸质票的人员将知悉票数差距。建议截止前不公开票数；本提示也将向监票人显示。")
	}

	out = append(out, form.refuseFormerSwitch()...)
	out = append(out, form.checkProposer(context.Either)...)
	rule, err := form.ConsentRule(context.Local...)
	switch usual := usualCounts[form.LegalKind]; {
	case usual.prefix == "":
		out.Block("consent.animal", "animal", "请选择表决类型。")
	case strings.HasPrefix(form.Rule, localRulePrefix) && len(context.Local) == 0:
		out.Block("consent.rule", "rule", "本区未另定居民表决的同意比例，请选择%s。", usual.choices)
	case err != nil:
		out.Block("consent.rule", "rule", "请选择适用规则和未交表决票的处理方式。")
	case !form.hasFittingRule():
		out.Block("consent.rule", "rule", "所选规则不适用于该表决类型，请选择%s；也可改选表决类型（animal）。", usual.choices)
	case !rule.Admits(form.Counting):
		admitted := slicex.Map(rule.Counting, func(c rules.Counting) string {
			return c.Label() + "（" + string(c) + "）"
		})
		out.Block("consent.counting", "counting", "规则「%s」不支持按%s计票，请选择%s。",
			rule.Title, form.Counting.Label(), strings.Join(admitted, "或"))
	default:
		if notice, err := rule.Notice(form.Counting); err == nil {
			out.Fine("consent.notice", "rule", "公告将写明：%s", notice)
		}
	}

	if w := form.Silent.Warning(); w != "" {
		out.Warn("consent.silent", "silent", "%s", w)
	}
	return append(out, form.warnOfRejection(context.Today, context.Failed)...)
}

// Facts holds what the workflow decides on.
type Facts struct {
	Version procedure.StepsVersion `json:"version,omitempty"` // see versions.go

	Title     string            `json:"title"`
	Estate    string            `json:"estate"`
	Question  string            `json:"question"`
	Effect    string            `json:"effect,omitempty"`
	Cost      string            `json:"cost,omitempty"`
	LegalKind string            `json:"animal"`
	Rule      rules.ConsentRule `json:"rule"` // pinned: a change of law never changes a running vote
	Options   rules.RollOptions `json:"options"`
	Revisable bool              `json:"revisable"`
	Hidden    bool              `json:"hidden"`
	// WithholdAreas is true if the floor area behind each choice stays unpublished, and the public learns
	// only whether the thresholds are met. The organiser can also switch this on later, so the current
	// setting is the one in the poll.
	WithholdAreas bool `json:"withhold_areas,omitempty"`
	// Sealed is true if the ballots are published as commitments that reveal no single choice. It is false for votes
	// filed by earlier releases, whose notices do not say who reads the ballots.
	Sealed    bool            `json:"sealed,omitempty"`
	Proxies   int64           `json:"proxies"`
	Extension int             `json:"extension"`
	Platform  string          `json:"platform,omitempty"`
	Community string          `json:"community"` // unit that organises
	Organiser procedure.Role  `json:"organiser"`
	Host      string          `json:"host,omitempty"` // the organiser as its notices are signed
	Proposer  string          `json:"proposer"`
	Petition  *rules.Petition `json:"petition,omitempty"`    // the owners and area behind a joint proposal
	Meeting   bool            `json:"affects_all,omitempty"` // the meeting of residents decides after the poll
	VoteOnly  bool            `json:"vote_only,omitempty"`
	// ProposerName is the name of the body that proposes, if it is known. A vote of an earlier release has none.
	ProposerName string `json:"proposer_name,omitempty"`
	// EntryDays is for how many days after the close the notice lets paper ballots be entered. It is 0 on an
	// official platform, and in a vote that an earlier release has filed without such days.
	EntryDays int `json:"entry_days,omitempty"`
	// CountsReceivedPaper is true if ballots that have come in time, and are not counted yet, count towards the
	// decision on an extension. It is false for votes filed by earlier releases, whose notices do not say so.
	CountsReceivedPaper bool `json:"counts_received_paper,omitempty"`
	// FilerIsSecretary is true if the filer was the Party secretary, so that her filing is the Party's advice.
	FilerIsSecretary bool `json:"filer_is_secretary,omitempty"`
}

// Facts returns the workflow's facts, with the chosen rule pinned. by is the organiser, and proxies the most ballots
// that one agent may cast if the form allows proxies. local are the rules that the district offers.
func (f Form) Facts(by procedure.Actor, proxies int64, local ...rules.ConsentRule) (Facts, error) {
	rule, err := f.ConsentRule(local...)
	if err != nil {
		return Facts{}, err
	}

	facts := Facts{
		Version:   f.Version,
		Title:     f.Scheme(),
		Estate:    f.Estate,
		Question:  f.Question,
		Effect:    f.Effect,
		Cost:      f.Cost,
		LegalKind: f.LegalKind,
		Rule:      rule,
		Options:   rules.RollOptions{Counting: f.Counting, BuyerKey: f.BuyerKey, ExcludeParking: f.ExcludeParking},
		Revisable: f.Revisable,
		Hidden:    f.Hidden == nil || *f.Hidden,
		Sealed:    true,
		Extension: f.Extension,
		Platform:  f.Platform,
		Community: by.Unit,
		Organiser: by.Role,
		Proposer:  f.Proposer,
		Meeting:   f.AffectsAll,
		VoteOnly:  f.VoteOnly,
	}

	facts.WithholdAreas = f.Areas == AreasThresholds && f.Counting == rules.ByOwner && f.Platform == ""
	if f.Proxy {
		facts.Proxies = proxies
	}

	if f.Proposer == ByPetition {
		p, faults := f.parsePetition()
		if len(faults) > 0 {
			return Facts{}, procedure.Errorf(procedure.Invalid, faults[0].Code, "%s", faults[0].Message)
		}
		facts.Petition = &p
	}

	return facts, nil
}
