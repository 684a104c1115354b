package ruling

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Form holds what users enter for a complaint about an election's result, or for an annulment, which declares an
// election wholly or partly void.
type Form struct {
	Community string `json:"community"`
	Election  string `json:"election"`
	Points    string `json:"points"`

	// The fields of a complaint. By and Phone are private.
	Round         string             `json:"round,omitempty"`   // first, Appeal or Own
	Appeals       string             `json:"appeals,omitempty"` // number of the complaint whose decision is reviewed
	By            string             `json:"by,omitempty"`
	Phone         string             `json:"phone,omitempty"`
	Received      calendar.Date      `json:"received,omitzero"`
	Accused       []string           `json:"accused,omitempty"`
	AgainstStreet bool               `json:"against_street,omitempty"`
	Ballot        int                `json:"ballot,omitempty"` // that a recount reopens; 0: the last one at that time
	Reseated      []elections.Reseat `json:"reseated,omitempty"`
	Voters        int64              `json:"voters,omitempty"`  // the right size of the roll
	Erratum       string             `json:"erratum,omitempty"` // any other correction of the filed result, in words

	// The fields of an annulment. Winners and From are derived where the scope and the ground decide them.
	Scope   elections.Scope `json:"scope,omitempty"`
	Offices []rules.Office  `json:"offices,omitempty"`
	Winners []string        `json:"winners,omitempty"`
	Ground  string          `json:"ground,omitempty"`
	From    elections.Step  `json:"from,omitempty"`
	Reason  string          `json:"reason,omitempty"`

	Day calendar.Date `json:"day,omitzero"` // the day of the repeated election
}

// Appeal is the value of Form.Round for a request to review the decision on a complaint (复核).
const Appeal = "appeal"

// Own is the value of Form.Round when nobody has complained, and the subdistrict office or the district corrects an
// officially recorded result on its own initiative.
const Own = "own"

// Irreversible is the advice to the reviewer of a published annulment, which cannot be lifted.
const Irreversible = "已公布的无效认定，本平台无法撤销，也无法恢复原当选结果。复核认为认定不当的，请选择“反映的问题属实”，并在意见中写明；重新选举照常举行，原当选人可以再次参选。" +
	"上级机关决定恢复原结果的，请将决定附入本办件，并在平台以外公告"

// Parse decodes a form strictly.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }

// ground is a reason for which an election is void, with the first step that must be repeated for it. If that step is
// empty, the deciding official chooses it.
type ground struct {
	words string
	from  elections.Step
}

// grounds are those of Chongqing's (重庆) rules, art. 34.
var grounds = map[string]ground{
	"committee":  {"居民选举委员会未依法产生", elections.FromCommittee},
	"candidates": {"候选人未依法产生", elections.FromCandidates},
	"margin":     {"未实行差额选举", elections.FromCandidates},
	"turnout":    {"参加投票的人数未达到法定人数", elections.FromVote},
	"excess":     {"收回的选票多于发出的选票", elections.FromVote},
	"count":      {"未公开唱票、计票", elections.FromVote},
	"result":     {"未当场公布选举结果", elections.FromVote},
	"other":      {"有其他违反选举程序的情形", ""},
}

// restartStep returns the repeated election's first step: nomination if only winners are void, else the
// ground's step or f.From.
func (f Form) restartStep() elections.Step {
	if f.Scope == elections.Winners {
		return elections.FromCandidates
	}
	return cmp.Or(grounds[f.Ground].from, f.From)
}

// Facts holds what the workflow decides on. It names no person.
type Facts struct {
	Title     string `json:"title"`
	Community string `json:"community"`
	Election  string `json:"election"`
	Name      string `json:"name"` // the election's title
	Host      string `json:"host"` // who signs the notices
	District  bool   `json:"district,omitempty"`
	// Above is true if the district only records what the authority above it has decided.
	Above    bool          `json:"above,omitempty"`
	Appeal   bool          `json:"appeal,omitempty"`
	Received calendar.Date `json:"received,omitzero"`
	Own      bool          `json:"own,omitempty"`
	// SameWinners is true if the correction of the result does not change the winners. If Announced and Voters are set,
	// it changes the size of the roll from the first to the second.
	SameWinners bool  `json:"same_winners,omitempty"`
	Announced   int64 `json:"announced,omitempty"`
	Voters      int64 `json:"voters,omitempty"`
	// AfterAnnulment is true if the decision under review has published an annulment. A review cannot lift that.
	AfterAnnulment bool `json:"after_annulment,omitempty"`

	Scope   elections.Scope `json:"scope,omitempty"`
	Offices []rules.Office  `json:"offices,omitempty"`
	Ground  string          `json:"ground,omitempty"`
	Day     calendar.Date   `json:"day,omitzero"`

	// These values go into the filing of the repeated election.
	Partial bool             `json:"partial,omitempty"`
	Term    int64            `json:"term,omitempty"`
	Chooser election.Chooser `json:"chooser,omitempty"`
}

// Level returns the stages of the authority that decides.
func (f Facts) Level() Level {
	if f.District {
		return District
	}
	return Street
}

// WhollyVoid reports whether nothing of the election stands.
func (f Facts) WhollyVoid() bool { return f.Scope == elections.Whole }

// Finding returns a Chinese clause that says what was declared void. It is unrelated to procedure.Finding.
func (f Facts) Finding() string {
	switch f.Scope {
	case elections.Whole:
		return "整个选举无效"
	case elections.Offices:
		labels := slicex.Map(f.Offices, rules.Office.Label)
		return strings.Join(labels, "、") + "的选举无效"
	}
	return "部分人员当选无效"
}

// AnnulmentNotice returns the notice of an annulment. Its reason and names are added when it is recorded.
func (f Facts) AnnulmentNotice() procedure.Posted {
	notice := procedure.Posted{
		What:   elections.NoticeAnnulled,
		Title:  f.Name + "：选举无效公告",
		Signed: f.Host,
		Text:   "经查，" + f.Name,
	}

	if f.Scope == elections.Winners {
		notice.Title = f.Name + "：当选无效公告"
		notice.Text += "中有人当选无效，缺额重新选举，其他人的当选有效。"
		return notice
	}

	notice.Text += "中，" + grounds[f.Ground].words + "，现认定" + f.Finding()
	if f.Scope != elections.Whole {
		notice.Text += "，其他职务的选举有效"
	}
	notice.Text += "。重新选举的日期另行公告。"
	return notice
}

// decided holds the facts of the notice of a decision: what the written answer repeats, and the inputs of its wording.
type decided struct {
	elections.ComplaintDecision
	Stage      string           `json:"stage"`
	Answer     procedure.Answer `json:"answer"`
	AppealDays int64            `json:"appeal_days"`
}

// complaintNotice returns the notice of the decision on a complaint. It says nothing about the complainant.
func (f Facts) complaintNotice(d decided) procedure.Posted {
	title, decision := "申诉复核结果公告", f.decisionSentence(f.Outcome(d.Stage, d.Answer))
	if !f.Appeal {
		title = "申诉处理结果公告"
		decision += fmt.Sprintf("\n申诉人对处理决定不服的，可以在 %d 日内向上一级机关书面申请复核。", d.AppealDays)
	}
	notice := procedure.Posted{
		What:   elections.NoticeDecided,
		Title:  f.Name + "：" + title,
		Signed: f.Host,
		Text:   f.receiptSentence() + decision,
	}
	d.Election, d.Decision = f.Name, decision
	return notice.WithFacts(d)
}

// decisionSentence says with which outcome the complaint or its review has ended.
func (f Facts) decisionSentence(outcome string) string {
	if f.Appeal {
		return "经复核，" + outcome + "。"
	}
	return "经调查，" + outcome + "。"
}

// receiptSentence says when the complaint or the request for its review was received.
func (f Facts) receiptSentence() string {
	if f.Appeal {
		return f.Received.Long() + "收到对" + f.Name + "申诉处理决定的复核申请。"
	}
	return f.Received.Long() + "收到对" + f.Name + "结果的书面申诉。"
}

// Outcome returns the Chinese clause for an answer that ends a complaint, or "" if the answer does not end it.
func (f Facts) Outcome(stage string, a procedure.Answer) string {
	switch l := f.Level(); {
	case stage == l.Decide.Name && a == procedure.Object && f.Appeal:
		return "复核申请不成立，维持原处理决定"
	case stage == l.Decide.Name && a == procedure.Object:
		return "申诉不成立，维持选举结果"
	case stage == l.Decide.Name && a == procedure.Keep && f.AfterAnnulment:
		return "复核申请反映的问题属实；已公布的无效认定不撤销，以重新选举的结果为准"
	case stage == l.Decide.Name && a == procedure.Keep:
		return "反映的问题属实，不影响选举结果"
	case stage == l.Recount.Name && a == procedure.Keep:
		return "选票已重新清点，以最后公布的选举结果为准"
	case stage == l.Reseat.Name && a == procedure.Submit && f.Own:
		return "选举结果已更正"
	case stage == l.Reseat.Name && a == procedure.Submit && f.SameWinners:
		return "申诉成立，选举结果已更正，当选人不变"
	case stage == l.Reseat.Name && a == procedure.Submit:
		return "申诉成立，当选人已按重新清点的结果更正"
	case stage == l.Annul.Name && a == procedure.Submit:
		return "申诉成立，" + f.Finding()
	}
	return ""
}

// Notices returns the notices that an answer publishes.
func (f Facts) Notices(stage string, a procedure.Answer, figures map[string]int64) (all []procedure.Posted) {
	if stage == f.Level().Annul.Name && a == procedure.Submit {
		all = append(all, f.AnnulmentNotice())
	}
	if stage == f.Level().Reseat.Name && a == procedure.Submit {
		all = append(all, f.reseatingNotice())
	}
	if f.Outcome(stage, a) != "" && !f.Received.IsZero() && !f.Own {
		all = append(all, f.complaintNotice(decided{Stage: stage, Answer: a, AppealDays: figures[AppealFigure]}))
	}
	return all
}

// announce returns the notices that an answer publishes: of an annulment, and of the decision on a complaint.
func (f Facts) announce(stage string, answer procedure.Answer, on hook.NoticeInputs) []procedure.Posted {
	return f.Notices(stage, answer, on.Figures)
}

// WriteNotice returns the reason and the unseated winners for the notice of an annulment, or the true
// winners after a recount.
func (intake) WriteNotice(notice procedure.Posted, raw []byte, _ []procedure.Event) (procedure.Content, error) {
	f, err := Parse(raw)
	if notice.What == elections.NoticeReseated {
		return procedure.Content{Body: f.reseatingRows()}, err
	}
	if err != nil || notice.What != elections.NoticeAnnulled {
		return procedure.Content{}, err
	}
	body := blocks.Join(blocks.Pair("理由", f.Reason), blocks.NamesRow("当选无效", f.Winners))
	return procedure.Content{Body: body}, nil
}

// Suppose tells a forecast which answers are unknown: what will be declared void, and the day of the new vote.
func (intake) Suppose(s schedule.Supposing) (schedule.Supposed, error) {
	unknown := []string{Street.Reseat.Name, District.Reseat.Name, Street.Annul.Name, District.Annul.Name, Repeat.Name}
	return schedule.Supposed{Unknown: slices.Contains(unknown, s.Stage)}, nil
}
