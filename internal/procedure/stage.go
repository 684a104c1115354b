package procedure

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A stage is one step of a procedure in which people must act, such as a review. This file has the types that declare
// who gets its tasks (the holders), how their answers combine, and how long they have.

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

// The meanings of silence. It never approves a case automatically.
const (
	Duty  Silence = ""      // the task stays open and is shown as overdue
	Noted Silence = "noted" // the step ends; the silence itself is recorded (逾期未反馈), never as consent
)

// Where selects the units in which a seat's holders are looked up.
type Where string

// The places a seat may be in, relative to the case.
const (
	AtInitiator   Where = "initiator"   // the unit that filed the case; for a street's post, the street of that unit
	AtDistrict    Where = "district"    // every unit of the district that has such a post
	AtStreets     Where = "streets"     // the streets of the communities concerned
	AtCommunities Where = "communities" // the communities concerned
	AtTarget      Where = "target"      // the one unit the step was opened for
	AtNamed       Where = "named"       // the units that the seat names, or those into which they have been merged
	// the person who filed the case; if no member of staff did, the same as AtInitiator
	AtFiler Where = "case.filer"
)

// Seat is who must act: a kind of post and where to look for it.
type Seat struct {
	Role      Role     `json:"role" doc:"the post that is asked"`
	Where     Where    `json:"where" doc:"the units in which the post is looked up. initiator: the unit that filed, or its street for a street's post; district: every unit with such a post; streets or communities: those concerned; target: the unit for which the step was opened; named: those in units; case.filer: the person who filed"`
	Units     UnitList `json:"units,omitempty" doc:"the codes of the named units, separated by spaces"`
	User      string   `json:"user,omitempty" doc:"the user who is asked by name while holding the post in the named unit. Afterwards the post is asked"`
	Everyone  bool     `json:"everyone,omitempty" doc:"whether each person in the post has a task. Otherwise one of them answers for the unit"`
	EveryUnit bool     `json:"every_unit,omitempty" doc:"whether district in where means every unit of the role's level. One that has never had the post gets a vacant task"`
	Leader    Leader   `json:"leader,omitempty" enum:"office,superior" doc:"the filer's manager who is asked by name, if the filer has one. office: the head of the filer's office; superior: the superior whom the appointment names. Otherwise the post is asked"`
	// OrHead is derived (see Stage.FallsToHead); no definition can set it.
	OrHead bool `json:"or_head,omitempty" doc:"whether the unit's head is asked where the post is vacant"`
}

// Span is a period whose number is a figure of the pinned rule pack.
type Span struct {
	Figure string        `json:"figure" doc:"the key of the figure in the case's rule pack that gives the period's length"`
	Unit   calendar.Unit `json:"unit" doc:"the unit of that length: hour, day, workday, month or year"`
}

// Workdays returns the span of as many working days as a figure of the rule pack states.
func Workdays(figure string) *Span { return &Span{Figure: figure, Unit: calendar.Workday} }

// Days returns the span of as many calendar days as a figure of the rule pack states.
func Days(figure string) *Span { return &Span{Figure: figure, Unit: calendar.Day} }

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
	// Name is recorded in histories.
	Name    string `json:"name" doc:"the stage's stable code, which tasks have as stage"`
	Title   string `json:"title" doc:"the stage's name in Chinese: 形式审查"`
	Segment string `json:"segment" doc:"the part of the stage bar to which the stage belongs"`
	Does    string `json:"does" doc:"the holder's duty, such as 填报意见, which completes the sentence «现在等 …». Advice to the holder may follow a ；"`
	Next    string `json:"next,omitempty" doc:"the label of a button that leads to the stage: 冻结清册; absent: the text of does"`
	Basis   Basis  `json:"basis" doc:"the legal basis of the stage's duty and period"`
	// Shows names the fields of the form that the stage's task shows to its holder. If no stage of a procedure names
	// any, as in a definition, each task shows the application and what was entered since its holder last answered.
	Shows []string `json:"-"`
	// AbsentIn is set on a stage that a later version of the steps has added. It names the difference of the versions
	// that lack the stage. In those, the workflow's Decide returns NoAnswer at once, and a chain, the flowchart, the
	// timetable and the Then of other stages pass over the stage, as if it had got its first answer.
	AbsentIn Difference `json:"-"`

	// Who answers, and how.

	Seat Seat `json:"seat" doc:"the post that is asked, and the units in which it is looked up"`
	// Fallback is the role that is asked in the seat's unit if nobody holds the seat when the stage opens. Both may
	// open an amendment.
	Fallback Role `json:"-"`
	// ForRequester gives the stage to the post that has filed the case, if that is one of Procedure.Requesters.
	ForRequester bool `json:"-"`
	// NotForPayer keeps a stage with ForRequester at its own seat if a finance post has filed the case, so that the
	// payer does not also accept the work.
	NotForPayer bool     `json:"-"`
	System      string   `json:"system,omitempty" doc:"the connection whose service account answers the stage. The seat is asked too, and may answer in its place"`
	Sign        Sign     `json:"sign,omitempty" doc:"the way in which several holders answer. all: all must agree; any: the first answer decides; in_turn: each is asked after the one before has agreed; collect: everyone is heard, and nobody decides; quorum: enough must agree; absent: one body decides"`
	Quorum      *Quorum  `json:"quorum,omitempty" doc:"the number or share of holders who must agree, if sign is quorum"`
	Lane        Lane     `json:"-"`
	Options     []Option `json:"options" doc:"the answers that the stage's holder can give"`
	// AllowsBatch is set on stages that check or consult, not on those that weigh a case.
	AllowsBatch bool `json:"many,omitempty" doc:"whether an answer that moves forward and needs no input can be given to several cases at once"`
	// The workflow asks a Binding stage outside of a Chain.
	Binding bool `json:"binding,omitempty" doc:"whether the answer takes effect at once, and cannot be taken back (撤回)"`
	// AgainstApplicant marks an inquiry into the applicant, who does not wait for it and is not told of its delay.
	AgainstApplicant bool `json:"-"`
	// The workflow runs a stage with CanTakeBack as a link of its own in a Chain, and never as the last link.
	CanTakeBack bool `json:"recall,omitempty" doc:"whether an answer can still be taken back after its round has ended, until somebody has acted in the next step"`
	// EndsWhenReady marks a stage whose answers decide nothing and only report that some work is done. The server
	// answers it in the system's name, with the first answer that is not blocked and needs no opinion. It does so even
	// if the work was done before the task opened.
	EndsWhenReady bool `json:"-"`
	// EndsOnlyIfPrompted limits EndsWhenReady to the requests in which a feature asks for it, and to answers without
	// the form. At other times the task stays open for its holder.
	EndsOnlyIfPrompted bool `json:"-"`

	// Whether the case waits for it.

	Optional bool `json:"optional,omitempty" doc:"whether the stage is answered only if the need arises, so that the case does not wait for it"`
	// OptionalDuring names a wait (Waiting.What). While that lasts, the case waits for it and not for the stage.
	OptionalDuring string `json:"-"`
	// Reviews are the fields that the stage approves, where the default of IsReviewOf is wrong. An
	// empty list means none.
	Reviews []string `json:"-"`
	// AwaitsCorrection means that the answer makes values final, so it cannot be given while a correction waits for its
	// confirmation.
	AwaitsCorrection bool `json:"-"`
	// BesideSection means that the stage runs in parallel to a repeatable section, which stays open when it is entered.
	BesideSection bool `json:"-"`
	// Interrupts means that the server opens the stage when the case's subject has gone (see Gone), and the other
	// stages wait for its answer.
	Interrupts bool `json:"-"`
	// Amends makes the stage a named amendment: its holder opens it on demand, to change a fact that an earlier
	// stage established.
	Amends *Amendment `json:"-"`

	// Its deadline.

	Within  *Span  `json:"within,omitempty" doc:"the stage's own period; absent if it has none, as when it runs on clock"`
	Clock   string `json:"clock,omitempty" doc:"the name of a clock of the case that the stage uses instead of its own. That clock keeps running across rounds"`
	Halts   string `json:"halts,omitempty" doc:"the name of a clock of the case that is paused while the stage is open"`
	Undated string `json:"undated,omitempty" doc:"the reason why the stage has no period of its own: the case gives its date, or there is none"`
	// DayTag is the Basis.Tag of the due day, if that day has another legal source than the stage itself. For example,
	// the law may demand a payment without setting a day for it.
	DayTag rules.Confidence `json:"-"`
	// Lengthy marks work that naturally takes months, such as building works. If its task has no deadline, it gets a
	// later expected day than other tasks.
	Lengthy bool `json:"-"`
	// PlannedIn names the form's fields that plan the day of the stage. A task without a deadline is not expected
	// before the latest of them.
	PlannedIn []string `json:"-"`
	// NoLaterThan names an earlier stage. A task without a deadline has time until the due day of that stage, and
	// is expected then.
	NoLaterThan string `json:"-"`
	RemindDays  int    `json:"remind_days,omitempty" doc:"the number of working days before the due day at which the holder is reminded; 0 or absent: no early reminder"`
	// NoEarlierDay forbids backdating the stage's answers where Procedure.AllowsEarlierDay would otherwise allow it. It
	// is for steps that are done on the platform, or that set a day on which others vote.
	NoEarlierDay bool `json:"-"`
	// A stage that has OptionalDuring but no EscalateTo sends no reminders (see HasReminders).
	EscalateTo Seat    `json:"escalate_to" doc:"the post that is told of a late task"`
	Silence    Silence `json:"silence,omitempty" doc:"the effect of no answer when the period is over. noted: the step ends, and the silence is recorded (逾期未反馈), never as consent; absent: the task stays open and is overdue"`
	// MustReach means that silence costs the holder's unit a right. A task that nobody can answer at its deadline then
	// stays open. In other stages it is closed, and does not count as the unit's silence.
	MustReach bool `json:"-"`

	// What it does with money. A stage that neither advises nor pays approves, by its consent, what it reviews.

	// Advises means that the stage's consent is an opinion for those who decide.
	Advises bool `json:"-"`
	// Pays says what its paying answers pay. It is nil in a definition before format 9, and in a procedure whose
	// payments are checked by a contract's ledger.
	Pays *Payout `json:"-"`

	Editing
	RecusalRule

	// FollowsUp marks a definition's stage that belongs to a change or a periodic check. If its answer ends the case,
	// the approvers are notified.
	FollowsUp bool `json:"-"`
}

// Editing says what the answer to a stage does with the case's form. The zero value leaves the form as it is.
type Editing struct {
	EditsForm bool `json:"corrects,omitempty" doc:"whether the answer comes with the form, as a supplement (补正) or with the fields in asks and writes"`
	// A stage with Asks has EditsForm.
	Asks []string `json:"asks,omitempty" doc:"the fields of the application that are first filled in at this stage, because the stage itself establishes them"`
	// DayField is the field of Asks that holds the day of the stage's act, such as the date on a contract. The console
	// sends it as the earlier day of the answer (see Happened).
	DayField string `json:"-"`
	Anew     bool   `json:"anew,omitempty" doc:"whether the fields in asks start empty in each round, since another meeting has another result"`
	// Writes: see Application.
	Writes []string `json:"writes,omitempty" doc:"the fields beside asks that an answer may change. Every other field is read-only at this stage"`
	// Settled is computed by Procedure.ForClients.
	Settled []string `json:"settled,omitempty" doc:"the read-only fields of a stage whose answer comes with the form"`
	// Decides means that the stage judges the application. It may change the fields in Writes, but is not there to
	// correct them.
	Decides bool `json:"-"`
	// Recomputes means that the intake derives values anew with each answer, so the form counts even if nothing was
	// entered.
	Recomputes bool `json:"-"`
	// Adopts names, for some fields in Writes, the field whose value they take. Somebody else has reported that value,
	// and the stage's holder does not type it.
	Adopts map[string]string `json:"-"`
	// Irrevocable means that no later answer can undo what the stage's form has recorded, so no signer can be added
	// after its holder (后加签).
	Irrevocable bool `json:"-"`
}

// RecusalRule says who must not answer a stage (回避), beside what Procedure.ExcludesApplicant derives from its seat.
type RecusalRule struct {
	// Excludes are the kinds of party, beside the applicant, who must recuse themselves from the stage (回避).
	Excludes []PartyKind `json:"-"`
	// Confirms names the stages whose work this one confirms. The user who last answered one of them is recused.
	Confirms []string `json:"-"`
	// Approves means that the stage approves the money, or what was requested in the stages of Confirms. Like a
	// co-signed stage, it may be answered from a newly created account (see access.RefuseResets).
	Approves bool `json:"-"`
	// Judges recuses the applicant from the stage although it is held by the post that files the case.
	Judges bool `json:"-"`
	// Screens marks a first check by one of the posts that file the case. An applicant who filed in
	// another post is recused.
	Screens bool `json:"-"`
	// OtherLeader keeps a request by a unit's leader within that unit. The unit's other leader is the first substitute
	// for the recused one.
	OtherLeader bool `json:"-"`
}

// MayBeOptional reports whether the stage is optional, always or during a wait.
func (s Stage) MayBeOptional() bool { return s.Optional || s.OptionalDuring != "" }

// CanConsent reports whether one of the stage's answers is a consent.
func (s Stage) CanConsent() bool { return slices.ContainsFunc(s.Options, Option.IsConsent) }

// CanReject reports whether one of the stage's answers turns the application down, and does not only return it.
func (s Stage) CanReject() bool {
	return slices.ContainsFunc(s.Options, func(o Option) bool {
		return o.IsRefusal() && (o.Effect == Stop || o.Answer == Object)
	})
}

// CanPay reports whether one of the stage's answers is a payment.
func (s Stage) CanPay() bool { return slices.ContainsFunc(s.Options, Option.IsPayment) }

// HasReminders reports whether the stage's due day brings reminders and cards. It does not if the stage is optional
// during a wait and no superior follows it up: that day only says until when the holder may act.
func (s Stage) HasReminders() bool { return s.OptionalDuring == "" || s.EscalateTo.Role != "" }

// Option is one answer open to the holder of a task.
type Option struct {
	Answer     Answer       `json:"answer" doc:"the code to send as answer in an action on the task, such as agree"`
	Label      string       `json:"label" doc:"the text of the button: 同意并转入会审"`
	Said       string       `json:"said,omitempty" doc:"the answer as the record sums it up: 已提交; absent: the common word"`
	Effect     Effect       `json:"effect" doc:"the answer's effect on the order of steps. forward: on to the next step; stop: the chain of steps ends; back: the case returns to a chosen earlier stage (退回)"`
	Opinion    bool         `json:"opinion" doc:"whether the answer needs a written opinion"`
	Attachment bool         `json:"attachment,omitempty" doc:"whether the answer needs at least one file, such as a payment voucher (拨付凭证)"`
	Danger     bool         `json:"danger,omitempty" doc:"whether the button is shown in red, as for a refusal"`
	To         *Addressee   `json:"to,omitempty" doc:"the possible assignees, if the answer names one (派单). The label leaves the name open: 受理，派给…"`
	Requires   Precondition `json:"stands,omitempty" doc:"the code of a precondition that must be met before the answer can be given, such as roll: the list of voters exists"`
	// The workflow defines the order, but other code decides by Then: who is told, who would have to recuse themselves,
	// and whether the case has gone back. A test compares it with the graph.
	Then  []string `json:"then,omitempty" doc:"the names of the stages that follow the answer"`
	Last  bool     `json:"last,omitempty" doc:"whether the answer completes the case"`
	After string   `json:"after,omitempty" doc:"the step that follows, in words, if that is not a stage: 公示 15 日"`
	Told  bool     `json:"told,omitempty" doc:"whether the opinion is shown to the resident who filed the case"`
	// OpinionTitle names the opinion where it is something else, such as 审计结果. Read it from the declared stage.
	OpinionTitle string `json:"-"`
	// AttachmentTitle names the paper that the answer needs, such as 协商记录. Read it from the declared stage.
	AttachmentTitle string `json:"-"`
	// Publishes says what a notice encloses of the answer. Like Consents, it is not stored with a task.
	Publishes Enclosed `json:"-"`
	Resident  string   `json:"resident,omitempty" doc:"the label with which the resident who filed the case may give the answer in place of the holder (回访); absent: they may not"`
	// Applicant counts only together with Resident: see IsCallBack.
	Applicant bool `json:"applicant,omitempty" doc:"whether the resident gives the answer as the applicant's own supplement (补正), and not as a rating in a follow-up call"`
	SkipsForm bool `json:"skips_form,omitempty" doc:"whether the answer is given without the fields of its stage, and leaves the form as it is"`
	Revises   bool `json:"revises,omitempty" doc:"whether this answer, and no other of its stage, comes with the form (更正)"`
	Joins     bool `json:"joins,omitempty" doc:"whether the answer names an earlier case about the same thing (并案)"`
	Pays      bool `json:"pays,omitempty" doc:"whether the answer means that money has been paid. The case can then no longer be withdrawn, and counts as one of the person's cases however it ends"`
	// Consents marks an answer of a definition as a consent, whatever its code. Like OffPlatform and Replaced, it is
	// not stored with a task, so read it from the declared stage.
	Consents bool `json:"-"`
	// Returns means that the answer sends the case back to be corrected, so the task that it leads to starts from what
	// was entered, even in a stage that is Anew. An answer with the effect Back need not say so. Read it from the
	// declared stage.
	Returns bool `json:"-"`
	// NeedsChange means that the answer tells of a change, and so is refused with an unchanged form. Read it from the
	// declared stage.
	NeedsChange bool `json:"-"`
	// ShowsConsent tells clients that the answer means consent. Only Procedure.ForClients sets it, so it is in
	// no task or event.
	ShowsConsent bool `json:"consents,omitempty" doc:"whether the answer means consent, whatever its label; sent with a procedure's stages, not with a task"`
	// OffPlatform means that the answer records a meeting's decision or work that was done, and so may be backdated.
	OffPlatform bool     `json:"-"`
	Opens       *Prefill `json:"opens,omitempty" doc:"the prefilled part of a linked case's form, if the answer comes with that form. The case is filed in the answering user's name"`
	// Gained marks an answer that a later release has added to the stage. A task that was opened before that release
	// offers it too.
	Gained bool `json:"-"`
	// Replaced marks an answer that only stored cases have given, since a correction (更正) or another answer serves its
	// purpose. The workflow replays it, and the server neither offers nor accepts it.
	Replaced bool `json:"-"`
}

// IsCallBack reports whether the answer is the resident's rating of the result in a follow-up call (回访).
func (o Option) IsCallBack() bool { return o.Resident != "" && !o.Applicant }

// IsConsent reports whether the answer agrees to what others have submitted.
func (o Option) IsConsent() bool {
	return (o.Consents || o.Answer == Agree || o.Answer == AgreeIf) && !o.IsRefusal()
}

// IsPayment reports whether the answer says that money has been paid, even if it does not seal the case as Pays does.
func (o Option) IsPayment() bool { return o.Pays || o.Answer == Paid }

// TakesForm reports whether the user sends the case's form with this answer, provided that the stage edits the form.
func (o Option) TakesForm() bool { return o.Effect == Forward && !o.SkipsForm }

// IsPlainForward reports whether the answer moves the case forward, is not marked Danger, and needs no input
// and no precondition.
func (o Option) IsPlainForward() bool {
	needsInput := o.Opinion || o.Attachment || o.To != nil || o.Opens != nil
	return o.Effect == Forward && !o.Danger && !needsInput && o.Requires == ""
}

// UnitUntil returns the unit in which to show the time until due: hours if due is not at midnight, and
// otherwise s.Unit().
func (s Stage) UnitUntil(due *time.Time) calendar.Unit {
	if due != nil && !due.Equal(calendar.DateOf(*due).Start()) {
		return calendar.Hour
	}
	return s.Unit()
}

// Unit returns the time unit in which the stage's deadline counts. It is working days if the stage has no
// period of its own.
func (s Stage) Unit() calendar.Unit {
	if s.Within == nil {
		return calendar.Workday
	}
	return s.Within.Unit
}

// AsksOpinion is the task text of an added signer or a helper, in every stage.
const AsksOpinion = "提出意见"

// HelperOptions returns the answers of somebody to whom a task was delegated (委派): the helper advises,
// the owner decides.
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

// WithReason returns a copy of the stage in which an answer has another label, and needs an opinion.
func (s Stage) WithReason(answer Answer, label string) Stage {
	s.Options = slices.Clone(s.Options)
	for i, o := range s.Options {
		if o.Answer == answer {
			s.Options[i].Label, s.Options[i].Opinion = label, true
		}
	}
	return s
}

// Showing returns a copy of the stage whose task shows other fields. It is for a stage that procedures share.
func (s Stage) Showing(fields ...string) Stage {
	s.Shows = fields
	return s
}

// AllShowing returns copies of stages whose tasks all show the same fields.
func AllShowing(fields []string, stages ...Stage) []Stage {
	return slicex.Map(stages, func(s Stage) Stage { return s.Showing(fields...) })
}

// StageNames returns the names of stages, in their order.
func StageNames(stages []Stage) []string {
	return slicex.Map(stages, func(s Stage) string { return s.Name })
}

// Option finds an answer among those open to the stage.
func (s Stage) Option(a Answer) (Option, bool) {
	return slicex.Find(s.Options, func(o Option) bool { return o.Answer == a })
}

// HasLegalDay reports whether the deadline of a task with this basis has another source than the
// platform's own default.
func (s Stage) HasLegalDay(task Basis) bool {
	return cmp.Or(s.DayTag, task.Tag, s.Basis.Tag) != rules.Default
}

// Precondition is something that must exist before an answer can be given. The feature that owns it checks it, as
// ballot.CheckPrecondition does.
type Precondition string
