// Package procedure defines procedures (事项) as data, and the commands, events, permission checks and display texts of a case (办件). It is pure:
// no Temporal, no database, no clock of its own.
package procedure

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
)

// Kind names a procedure in code, in the API and in workflow type names.
type Kind string

// Role is the kind of post (岗位) that may act, for example "admission.office".
type Role string

// Level is a level of the unit tree.
type Level string

// The levels of the unit tree, from top to bottom.
const (
	City       Level = "city"       // 市
	District   Level = "district"   // 区
	Department Level = "department" // 区级部门
	Street     Level = "street"     // 街道
	Community  Level = "community"  // 社区
)

var levelTitles = map[Level]string{City: "市", District: "区", Department: "区级部门", Street: "街道", Community: "社区"}

// Title returns the level's Chinese name.
func (l Level) Title() string { return levelTitles[l] }

// Basis is where a duty or a period comes from, with the confidence tag of the rule pack (T, X, M, P or D).
type Basis struct {
	Text string `json:"text"`
	Tag  string `json:"tag"`
	// Figure is the key of the figure or provision that the basis states, unless that is the period it is given for: see Under.
	Figure string `json:"-"`
}

// Procedure is one 事项: its stages, form and figures. The order of the stages is defined by the workflow of the same kind.
type Procedure struct {
	Kind      Kind     `json:"kind"`
	Version   int      `json:"version"`
	Name      string   `json:"name"`      // 社区工作准入
	Summary   string   `json:"summary"`   // one sentence for the catalogue
	Duration  string   `json:"duration"`  // how long by law, in words
	Prepare   []string `json:"prepare"`   // what to have at hand
	Prefix    string   `json:"prefix"`    // in case numbers: XW-ZR-2026-014
	Pack      string   `json:"pack"`      // rule pack whose figures are pinned at the start
	Initiator Role     `json:"initiator"` // the post that may start it
	// Also are further posts that may start it: a vote of owners is proposed by their committee or by the community.
	Also []Role `json:"also,omitempty"`
	// Within are further posts in whose name another case may open it: a street has the Party organisations of its communities elect.
	Within []Role `json:"-"`
	// Children are the procedures of the cases that it opens for each community. Its check of vacant posts includes theirs.
	Children []Kind `json:"-"`
	// ExOfficio are the posts that file it as a duty and apply for nothing: a street deploys an election. They recuse themselves from no stage.
	ExOfficio []Role `json:"-"`
	// Child: nobody starts it by hand, another case opens it.
	Child   bool     `json:"child,omitempty"`
	Decides []string `json:"decides"` // who will decide, in order, in words
	// Voters decide the matter together; empty: posts do.
	Voters string `json:"voters,omitempty"`
	// AtOnce: it takes effect when it is filed. Nobody decides; its stages say who has taken note.
	AtOnce bool `json:"at_once,omitempty"`
	// Refuses: a community uses it to refuse work that is on no list.
	Refuses bool `json:"refuses,omitempty"`
	// Start is the button that leads to its form: 拒绝一项工作; empty: 填写申请.
	Start string `json:"start,omitempty"`
	// Sealed names the stage after whose answer, or noted silence, the case can no longer be withdrawn; empty: it can until the end.
	Sealed string `json:"sealed,omitempty"`
	// SealedToo names a later stage that does the same, for cases that skip Sealed.
	SealedToo string `json:"-"`
	// SealedExecuting: a case that is being executed cannot be withdrawn, whichever stages it has passed.
	SealedExecuting bool `json:"-"`
	// Bound: it cannot be withdrawn once filed, because somebody else has asked for it.
	Bound bool `json:"bound,omitempty"`
	// SealedWhy is the message for whoever tries to withdraw it then.
	SealedWhy string `json:"sealed_why,omitempty"`
	// Ends overrides the labels of final states where the default ones say too little: 准入后撤销.
	Ends map[CaseState]string `json:"ends,omitempty"`
	// Pauses is the post that may pause the clocks of a case (中止计时); empty: none.
	Pauses Role `json:"pauses,omitempty"`
	// Bears is the answer with which a unit accepts the work. During execution that unit may report that more is demanded than was agreed
	// (反映加码).
	Bears *Bears `json:"bears,omitempty"`
	// Board is the additional page that each of its cases has, such as Polls; empty: none.
	Board string `json:"board,omitempty"`
	// Organisers are the posts that organise its votes: those of the unit that holds one, and a street for the communities below it.
	// Witnesses may also enter what came in on paper or at the door: each sheet needs two people.
	Organisers []Role `json:"organisers,omitempty"`
	Witnesses  []Role `json:"witnesses,omitempty"`
	// Fixed are form fields that no correction can change, because they have already taken effect.
	Fixed []string `json:"fixed,omitempty"`
	// AbortHint is shown to whoever is about to withdraw or terminate a case.
	AbortHint string `json:"-"`
	// Early are fields that a stage asks for and a filing may propose already.
	Early []string `json:"-"`
	// Computed are fields that nobody enters: the intake derives them (Check.Derived) and never empties one.
	Computed []string `json:"-"`
	// Tables keep the fields that are filled in for each unit or period.
	Tables   []Table  `json:"-"`
	Segments []string `json:"segments"` // the parts of the stage bar, in order
	// Displays are the notices without which the matter may not go on (公示).
	Displays []Display `json:"displays,omitempty"`
	// Elsewhere describes how other places do it. It is background only, binds nobody here and is printed on no form.
	Elsewhere []string `json:"elsewhere,omitempty"`
	Stages    []Stage  `json:"stages"`
	// Schema is the JSON Schema of the application form, UI its layout hints; both are embedded files of the kind.
	Schema json.RawMessage `json:"schema"`
	UI     json.RawMessage `json:"ui"`

	// For a procedure that a district has defined as data (package flow):
	District   string           `json:"-"` // whose it is
	Definition string           `json:"-"` // the digest of its text
	Figures    map[string]int64 `json:"-"` // in the place of a rule pack; Under sets those of a pack
	Public     bool             `json:"-"` // residents file it too

	// Investigations are the stages that reply to objections to its notices.
	Investigations []string `json:"-"`

	// Beginnings are the waits, by Waiting.What, that end when a day begins. Pages name that day, not the one before.
	Beginnings []string `json:"-"`
	// Awaits names the party that acts during a wait for time, by Waiting.What.
	Awaits map[string]AwaitedParty `json:"-"`

	Retired bool `json:"-"` // it takes no new cases
}

// Offered reports whether a district can file the procedure.
func (p Procedure) Offered(district string) bool {
	return !p.Retired && (p.District == "" || p.District == district)
}

// AwaitedParty is the party that acts during a wait, and what it does: 供应商 提交响应文件.
type AwaitedParty struct {
	Who  string `json:"who"`
	Does string `json:"does"`
}

// Bears identifies an answer to a stage: see Procedure.Bears.
type Bears struct {
	Stage  string `json:"stage"`
	Answer Answer `json:"answer"`
}

// Starts reports whether a post of the role may start the procedure.
func (p Procedure) Starts(r Role) bool {
	return !p.Child && (r == p.Initiator || slices.Contains(p.Also, r))
}

// Opens reports whether another case may open the procedure in the name of a post.
func (p Procedure) Opens(r Role) bool {
	return r == p.Initiator || slices.Contains(p.Also, r) || slices.Contains(p.Within, r)
}

// Stage finds a stage by its stable name.
func (p Procedure) Stage(name string) (Stage, bool) {
	i := slices.IndexFunc(p.Stages, func(s Stage) bool { return s.Name == name })
	if i < 0 {
		return Stage{}, false
	}
	return p.Stages[i], true
}

// Display is a notice that must have been published before the matter goes on. The notice itself has the display period.
type Display struct {
	What   string   `json:"what"`  // code of the notice
	Title  string   `json:"title"` // 清册公示
	Basis  Basis    `json:"basis"`
	Before []string `json:"before"` // stages and clocks of the case that may not begin earlier
}

// Sign says how several holders of one stage answer together.
type Sign string

// The ways of signing.
const (
	Single  Sign = ""        // one body decides
	All     Sign = "all"     // 会签: all must agree; one refusal ends the step
	Any     Sign = "any"     // 或签: the first answer decides
	InTurn  Sign = "in_turn" // 依次: B's task opens only after A agreed
	Collect Sign = "collect" // 征求意见: everyone is heard, nobody decides
	// ByQuorum is a 会签 that passes when so many agree as Stage.Quorum says, and fails when that can no longer happen.
	ByQuorum Sign = "quorum"
)

// Silence says what no answer means once the period is over.
type Silence string

// What silence means. An automatic approval does not exist.
const (
	Duty  Silence = ""      // the duty remains; the case waits, red
	Noted Silence = "noted" // the step ends; the silence itself is recorded (逾期未反馈), never as consent
)

// Where selects the units in which a seat's holders are looked up.
type Where string

// The places a seat may be in, relative to the case.
const (
	AtInitiator   Where = "initiator"   // the unit that filed the case
	AtDistrict    Where = "district"    // every unit of the district that has such a post
	AtStreets     Where = "streets"     // the streets of the communities concerned
	AtCommunities Where = "communities" // the communities concerned
	AtTarget      Where = "target"      // the one unit the step was opened for
	AtNamed       Where = "named"       // the units that the seat names, or those into which they have been merged
)

// Seat is who must act: a kind of post and where to look for it.
type Seat struct {
	Role  Role     `json:"role"`
	Where Where    `json:"where"`
	Units UnitList `json:"units,omitempty" doc:"the codes of the named units, separated by spaces"`
	// User is asked by name while he holds the post in the named unit. Afterwards the post is asked.
	User string `json:"user,omitempty"`
	// Everyone: each person in the post has a task. Otherwise one of them answers for the unit.
	Everyone bool `json:"everyone,omitempty"`
	// EveryUnit: AtDistrict means every unit of the role's level. One that has never had the post gets a vacant task.
	EveryUnit bool `json:"every_unit,omitempty"`
}

// Span is a period whose number is a figure of the pinned rule pack.
type Span struct {
	Figure string        `json:"figure"`
	Unit   calendar.Unit `json:"unit"`
}

// Period resolves the span with the figures pinned in the case.
func (s Span) Period(figures map[string]int64) (calendar.Period, error) {
	n, ok := figures[s.Figure]
	if !ok {
		return calendar.Period{}, fmt.Errorf("rule pack has no figure %q", s.Figure)
	}
	return calendar.Period{N: int(n), Unit: s.Unit}, nil
}

// Stage is one 环节: what one body, or several side by side, must do.
type Stage struct {
	Name    string   `json:"name"`           // stable: recorded in histories
	Title   string   `json:"title"`          // 形式审查
	Segment string   `json:"segment"`        // the part of the stage bar it belongs to
	Does    string   `json:"does"`           // 填报意见: completes the sentence «现在等 … »
	Next    string   `json:"next,omitempty"` // the same as a button that leads there: 冻结清册; empty: Does
	Basis   Basis    `json:"basis"`
	Seat    Seat     `json:"seat"`
	Sign    Sign     `json:"sign,omitempty"`
	Quorum  *Quorum  `json:"quorum,omitempty"`
	Options []Option `json:"options"`
	Within  *Span    `json:"within,omitempty"` // nil: the stage has no period of its own (see Clock)
	// Clock names a clock of the case that the stage runs on instead of one of its own: it keeps running over rounds.
	Clock      string  `json:"clock,omitempty"`
	RemindDays int     `json:"remind_days,omitempty"` // working days before the due day; 0 means no early reminder
	EscalateTo Seat    `json:"escalate_to"`
	Silence    Silence `json:"silence,omitempty"`
	// Undated explains why the stage has no period of its own: the case gives its date, or there is none.
	Undated string `json:"undated,omitempty"`
	// Lengthy: a task without a deadline takes months by nature, as building works do, and is expected later than others.
	Lengthy bool `json:"-"`
	// NoLaterThan names an earlier stage. A task without a deadline is expected on the due day of that stage at the latest.
	NoLaterThan string `json:"-"`
	// Optional: it is done only when something happens, and nobody waits for it.
	Optional bool `json:"optional,omitempty"`
	// Binding: the answer takes effect at once and cannot be taken back (撤回). The workflow asks such a stage outside of a Chain.
	Binding bool `json:"binding,omitempty"`
	// Recall: an answer can be taken back also when its round has ended, while nobody of the next step has acted. The workflow asks
	// such a stage as a step of its own in a Chain, and not as the last one.
	Recall bool `json:"recall,omitempty"`
	// Corrects: the applicant answers with the application itself, corrected (补正).
	Corrects bool `json:"corrects,omitempty"`
	// Irrevocable: no later answer can undo what its form has recorded, so nobody signs after its holder (后加签).
	Irrevocable bool `json:"-"`
	// Asks are fields of the application that are asked for here and not before: what the stage itself establishes. Such a stage Corrects.
	Asks []string `json:"asks,omitempty"`
	// Writes are the fields beside Asks that an answer may change. Every other field is read-only at this stage. See Application.
	Writes []string `json:"writes,omitempty"`
	// Anew: the fields in Asks start empty in each round, since another meeting has another result.
	Anew bool `json:"anew,omitempty"`
	Lane Lane `json:"-"`
	// FormOptional: an answer may come without the form although the stage Asks, as clients sent it before the stage had fields.
	FormOptional bool `json:"-"`
	// Decides: the stage judges the application. It may change the fields in Writes, but is not there to correct them.
	Decides bool `json:"-"`
	// Settled are the read-only fields of a stage that Corrects. Procedure.Described computes them.
	Settled []string `json:"settled,omitempty"`
	// Many: an answer that moves forward and needs no input may be given to several cases at once. It is set on stages that check or consult,
	// not on those that weigh a case.
	Many bool `json:"many,omitempty"`
	// Halts names a clock of the case that is paused while the stage is open.
	Halts string `json:"halts,omitempty"`
	// Amends makes the stage a named amendment: its holder opens it on demand, to change a fact that an earlier stage established.
	Amends *Amendment `json:"-"`
	// Excludes are the kinds of party, beside the applicant, who must recuse themselves from the stage (回避).
	Excludes []PartyKind `json:"-"`
	// Confirms names the stages whose work this one confirms. Whoever answered one of them last recuses himself.
	Confirms []string `json:"-"`
	// Approves: the stage approves what was requested in the stages of Confirms. Like joint signing, it is open to new accounts.
	Approves bool `json:"-"`
	// OptionalDuring names a wait (Waiting.What). While that lasts, the case waits for it and not for the stage.
	OptionalDuring string `json:"-"`
	// NoReminders: the due day only says until when the holder may act. It brings no reminder and no card.
	NoReminders bool `json:"-"`
	// Judges: the applicant recuses himself from the stage although it is held by the post that files the case.
	Judges bool `json:"-"`
	// System names the connection whose service account answers the stage. The seat is asked too, and may answer in its place.
	System string `json:"system,omitempty"`
	// Screens: the stage is a first check by one of the posts that file the case. An applicant who filed it in another post recuses himself.
	Screens bool `json:"-"`
	// Advises: the Party secretary records his organisation's advice on a matter that residents decide.
	Advises bool `json:"-"`
}

// MayBeOptional reports whether the stage is optional, always or during a wait.
func (s Stage) MayBeOptional() bool { return s.Optional || s.OptionalDuring != "" }

// Option is one answer open to the holder of a task.
type Option struct {
	Answer  Answer `json:"answer"`
	Label   string `json:"label"`          // the button: 「同意并转入会审」
	Said    string `json:"said,omitempty"` // the answer as the record sums it up: 「已提交」; empty: the common word
	Effect  Effect `json:"effect"`         // what it does to the control flow
	Opinion bool   `json:"opinion"`        // an opinion is compulsory
	// Attachment: at least one file is compulsory (拨付凭证).
	Attachment bool `json:"attachment,omitempty"`
	Danger     bool `json:"danger,omitempty"`
	// To: whoever answers names to whom the matter goes (派单). The label leaves the name open: 「受理，派给…」.
	To *Addressee `json:"to,omitempty"`
	// Requires is the precondition that must be met before the answer can be given.
	Requires Precondition `json:"stands,omitempty"`
	// Then names the stages that follow, so that a person sees who comes next before he answers. The order itself is the workflow's.
	Then []string `json:"then,omitempty"`
	// Last: nobody follows, the case is done.
	Last bool `json:"last,omitempty"`
	// After says what follows where that is no stage: 公示 15 日.
	After string `json:"after,omitempty"`
	// Told: the opinion is shown to the resident who filed the case.
	Told bool `json:"told,omitempty"`
	// Resident is the label with which that resident may give the answer in place of the holder (回访); empty: they may not.
	Resident string `json:"resident,omitempty"`
	// Applicant: with Resident, the answer belongs to the applicant's own correction (补正) and is no call back.
	Applicant bool `json:"applicant,omitempty"`
	// SkipsForm: the answer is given without the fields of its stage, and leaves the form as it is.
	SkipsForm bool `json:"skips_form,omitempty"`
	// Revises: this answer, and no other of its stage, comes with the form (更正).
	Revises bool `json:"revises,omitempty"`
	// Joins: whoever answers names an earlier case about the same thing (并案).
	Joins bool `json:"joins,omitempty"`
	// Pays: money has been paid. The case can no longer be withdrawn, and counts as one of the person's however it ends.
	Pays bool `json:"pays,omitempty"`
	// Opens: the answer comes with the form of a child case, which is filed in the name of whoever answers.
	Opens *Prefill `json:"opens,omitempty"`
}

// CallsBack reports whether the answer says what the resident thinks of the result (回访).
func (o Option) CallsBack() bool { return o.Resident != "" && !o.Applicant }

// TakesForm reports whether the answer comes with the form, at a stage that writes it.
func (o Option) TakesForm() bool { return o.Effect == Forward && !o.SkipsForm }

// Leads reports whether the answer moves the case forward and needs no further input.
func (o Option) Leads() bool {
	return o.Effect == Forward && !o.Danger && !o.Opinion && !o.Attachment && o.To == nil && o.Requires == "" && o.Opens == nil
}

// UnitUntil returns the unit in which a task's deadline counts: hours if it ends within a day, whatever the stage's other tasks use.
func (s Stage) UnitUntil(due *time.Time) calendar.Unit {
	if due != nil && !due.Equal(calendar.DateOf(*due).Start()) {
		return calendar.Hour
	}
	return s.Unit()
}

// Unit returns the unit in which the stage's deadline counts: working days if it has no period of its own.
func (s Stage) Unit() calendar.Unit {
	if s.Within == nil {
		return calendar.Workday
	}
	return s.Within.Unit
}

// AsksOpinion is what an extra signer and a helper are asked for, whatever their stage decides.
const AsksOpinion = "提出意见"

// HelperOptions returns the answers of somebody to whom a task was delegated (委派): the helper advises, the owner decides.
func HelperOptions() []Option {
	return []Option{{Answer: Known, Label: "回复意见，交回决定", Effect: Forward, Opinion: true}}
}

// SignerOptions returns the answers of an extra signer (加签).
func SignerOptions() []Option {
	return []Option{
		{Answer: Agree, Label: "同意", Effect: Forward},
		{Answer: Object, Label: "不同意", Effect: Forward, Opinion: true},
	}
}

// Option finds an answer among those open to the stage.
func (s Stage) Option(a Answer) (Option, bool) {
	i := slices.IndexFunc(s.Options, func(o Option) bool { return o.Answer == a })
	if i < 0 {
		return Option{}, false
	}
	return s.Options[i], true
}
