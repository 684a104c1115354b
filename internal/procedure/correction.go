package procedure

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A correction (更正) replaces values that were entered by mistake ("slips") when a case was filed or a task answered.
// The server works out the consequences, and sends this assessment with the command. The workflow asks those who must
// confirm, records the correction, and repeats earlier steps if the right values lead along another path.

// Correction is the server's assessment of a correction. It comes with ActCorrect, and again with each answer that
// confirms it. If the command can make it take effect, Command.Amended has the new title and facts.
type Correction struct {
	CorrectedFields
	// Base is the last event that the assessment has seen. The case refuses it if it has moved on since.
	Base int64 `json:"base"`
	// FactsBefore are the facts of the uncorrected form. The workflow takes only what differs from them.
	FactsBefore json.RawMessage `json:"facts_before,omitempty"`
	Confirmers  []Confirmer     `json:"confirmers,omitempty"` // none: it takes effect at once
	Rework      *Rework         `json:"rework,omitempty"`     // the steps to repeat; nil if the path is unchanged
	// Notices are the correction notices to publish. The recorder adds their texts from the stored command.
	Notices []Posted       `json:"notices,omitempty"`
	Entries []Registered   `json:"entries,omitempty"` // the register entries to write again
	Letters []IssuedLetter `json:"letters,omitempty"` // the letters to issue again
	Copies  []Copied       `json:"copies,omitempty"`  // the copies (抄送) to send again, without their ids
	Receipt *Issued        `json:"receipt,omitempty"` // replaces the receipt that the case has issued
	// Lanes are the corrected values that parallel branches have entered, and Units the units whose entries were wrong.
	Lanes []LaneFacts `json:"lanes,omitempty"`
	Units []string    `json:"units,omitempty"`
	// AffectsResult marks the correction of a closed case that might have ended otherwise. Its result stands.
	AffectsResult bool `json:"affects_result,omitempty"`
	// ByEffects is set by the releases that choose the confirmers by what the correction does.
	ByEffects bool `json:"by_effects,omitempty"`
	// AtOnce means that only those confirm who have something to decide. Only corrections that an earlier release has
	// stored lack it.
	AtOnce bool `json:"at_once,omitempty"`
	// ConfirmWithin is the number of working days that a confirmer of a running case has, unless what waits for him
	// has a day of its own. It is 0 in the commands of earlier releases.
	ConfirmWithin int `json:"confirm_within,omitempty"`
	// Erratum gives, in Chinese, the right values of those that the result of a closed case quotes.
	Erratum string `json:"erratum,omitempty"`
}

// EmitPapers calls emit for each event that follows CaseCorrected: opinions, notices, the receipt, register entries,
// letters and copies. nextSeq returns the position of the next event in the case with that number.
func (c Correction) EmitPapers(
	number string, now time.Time, nextSeq func() int64, emit func(kind EventType, payload any),
) {
	for _, opinion := range c.Opinions {
		emit(OpinionCorrected, opinion)
	}
	for _, notice := range c.Notices {
		notice.Notice, notice.From = NoticeID(number, nextSeq()), now
		emit(NoticePosted, notice)
	}

	if c.Receipt != nil {
		emit(ReceiptIssued, *c.Receipt)
	}
	for _, row := range c.Entries {
		emit(RegisterEntered, row)
	}

	for _, letter := range c.Letters {
		emit(LetterIssued, letter)
	}
	for _, sent := range c.Copies {
		sent.Copy = CopyID(number, nextSeq())
		emit(CaseCopied, sent)
	}
}

// CorrectedFields says which fields a correction changes, and since when. It has no values, which may be private.
type CorrectedFields struct {
	Fields []string `json:"fields"` // the corrected fields, and those that are derived from them
	Titles []string `json:"titles"` // the titles of the fields that the user has corrected
	// Since is the event that entered the first wrong value. The forms from that event on are restated: see Restate.
	Since int64 `json:"since"`
	// Ballot is the number of the ballot whose count sheets are entered again. Such a correction changes no field.
	Ballot   int                `json:"ballot,omitempty"`
	Opinions []CorrectedOpinion `json:"opinions,omitempty"`
	// Monetary is set if the correction changes one of the procedure's Amounts or Payees.
	Monetary bool `json:"monetary,omitempty"`
	// Transfer is set if it records a return or a repeated payment. Such a correction changes no field.
	Transfer *Transfer `json:"transfer,omitempty"`
}

// CorrectedOpinion names an answer whose opinion, files or earlier day are corrected. It is the payload of
// OpinionCorrected, whose Note is the right text.
type CorrectedOpinion struct {
	Task   string `json:"task"`
	Stage  string `json:"stage"`
	Title  string `json:"title"`  // the title of the task
	Answer int64  `json:"answer"` // the TaskAnswered event
	// WrongFiles are the answer's attachments that were uploaded by mistake. The right ones are
	// attached to the correction.
	WrongFiles []string      `json:"wrong_files,omitempty"`
	Day        *CorrectedDay `json:"day,omitempty"` // nil: the day stands
}

// AsCorrectedOpinion returns the payload of an OpinionCorrected event, and whether e is one.
func (e Event) AsCorrectedOpinion() (opinion CorrectedOpinion, is bool) {
	// the store refuses an unreadable payload
	is = e.Type == OpinionCorrected && json.Unmarshal(e.Data, &opinion) == nil
	return opinion, is
}

// Confirmer is a post that must confirm a correction.
type Confirmer struct {
	Holder Holder `json:"holder"`
	Why    string `json:"why"` // Chinese: 审核过这些内容（联审）
	// Review is the stage at which the post has reviewed the wrong value, if the case can go back to it.
	Review string `json:"review,omitempty"`
	// People is set only in a preview, so that no name reaches a workflow.
	People []string `json:"people,omitempty" doc:"the names of those in the post who can confirm"`
}

// Rework says what is done again when a case goes back. All other answers and notices stand, if the new
// path still has them.
type Rework struct {
	Stages  []string `json:"stages,omitempty"`  // are asked again
	Notices []string `json:"notices,omitempty"` // the notices that are published and displayed again, by Posted.What
	Lines   []string `json:"lines,omitempty"`   // a definition's lines that are evaluated and carried out again
	Loops   []string `json:"loops,omitempty"`   // a definition's lines whose jump to an earlier line is undone first
}

// Proposal is the payload of CorrectionProposed. The event's Fields are the form as the proposer wants it.
type Proposal struct {
	CorrectedFields
	Holds bool `json:"holds,omitempty"` // the case will go back, so its other tasks wait
	// Task and Happened are set if a backdated answer to that task awaits confirmation, and not a correction. The event
	// then carries the answer's input.
	Task     string    `json:"task,omitempty"`
	Happened *Happened `json:"happened,omitempty"`
	Minutes  bool      `json:"minutes,omitempty"` // see Command.Minutes
}

// PendingCorrection is a correction that waits for its confirmation. A case has at most one.
type PendingCorrection struct {
	Seq    int64    `json:"seq" doc:"the event that proposed it"`
	By     Actor    `json:"by" doc:"the person who has proposed the correction"`
	Titles []string `json:"titles" doc:"the titles of the corrected fields"`
	Holds  bool     `json:"holds,omitempty" doc:"the other tasks of the case cannot be answered meanwhile"`
	// Monetary: see CorrectedFields.
	Monetary bool `json:"monetary,omitempty" doc:"whether the correction changes an amount or a payee, so that a payment waits"`
	// Task and HappenedOn: see Proposal.
	Task       string        `json:"task,omitempty" doc:"the task whose answer waits for the confirmation of its earlier day"`
	HappenedOn calendar.Date `json:"happened_on,omitzero" doc:"the earlier day that the answer to task names, and that has to be confirmed"`
}

// IsHolding reports whether the tasks of a stage must wait for the correction. They must if it will send the case back,
// or if their answer would make final what it changes. p may be nil.
func (p *PendingCorrection) IsHolding(s Stage) bool {
	return p != nil && s.Name != ConfirmationStage && (p.Holds || s.AwaitsCorrection || (p.Monetary && s.CanPay()))
}

// HasAnswerTo reports whether p is a backdated answer to the given task that awaits confirmation. p may be nil.
func (p *PendingCorrection) HasAnswerTo(task string) bool {
	return p != nil && p.Task != "" && p.Task == task
}

// Corrected is the payload of CaseCorrected. The event's Fields are the corrected form, which is the current
// one from then on.
type Corrected struct {
	CorrectedFields
	Amends        Amends `json:"amends"`
	Proposal      int64  `json:"proposal,omitempty"` // the event that proposed it; 0: nobody had to confirm
	GoesBack      bool   `json:"goes_back,omitempty"`
	AffectsResult bool   `json:"affects_result,omitempty"`
	Erratum       string `json:"erratum,omitempty"`
}

// AsCorrected returns the payload of a CaseCorrected event, and whether e is one.
func (e Event) AsCorrected() (made Corrected, is bool) {
	is = e.Type == CaseCorrected && json.Unmarshal(e.Data, &made) == nil // the store refuses an unreadable payload
	return made, is
}

// Abandoned is the payload of CorrectionDropped.
type Abandoned struct {
	Proposal int64 `json:"proposal"`
	Refused  bool  `json:"refused,omitempty"` // a confirmer has refused it
	// CaseEnded is set if the case has ended early. If no flag is set, the proposer has withdrawn the correction.
	CaseEnded bool `json:"case_ended,omitempty"`
	// Task is as in Proposal. Outdated is set if the case has changed meanwhile, so that the answer is no longer valid.
	Task     string `json:"task,omitempty"`
	Outdated bool   `json:"outdated,omitempty"`
}

// ConfirmationStage is the name of the stage in which a correction is confirmed, and NoticeOfCorrection the code of a
// correction notice. No name in a procedure has a capital letter.
const (
	ConfirmationStage  = "Correction"
	NoticeOfCorrection = "Correction"
)

// RoundNote returns what follows the title of a stage from its second round on. The rounds of ConfirmationStage repeat
// nothing: each asks another post, or about another correction.
func RoundNote(stage string, round int) string {
	if round < 2 || stage == ConfirmationStage {
		return ""
	}
	return fmt.Sprintf("（第 %d 轮）", round)
}

// Reconsider is the answer of a reviewer who accepts a correction, and wants to decide again in the light of it.
const Reconsider Answer = "reconsider"

// confirmation returns the stage in which a correction is confirmed. Every procedure has it without declaring it.
// Whoever is recused from any stage as a party is recused from this one.
func (p Procedure) confirmation() Stage {
	stage := Stage{
		Name:       ConfirmationStage,
		Title:      "确认更正",
		Does:       "核对并确认更正",
		Binding:    true,
		Undated:    "法律未规定期限，请尽快办理",
		Basis:      Basis{Text: "系统默认：他人已使用或已公开的内容，更正须经另一人确认", Tag: rules.Default},
		Seat:       Seat{Where: AtTarget},
		EscalateTo: Seat{Role: GovernmentOffice, Where: AtDistrict},
		Editing:    Editing{Irrevocable: true},
		Options: []Option{
			{
				Answer: Agree,
				Label:  "同意更正",
				Said:   "同意更正",
				Effect: Forward,
				After:  "各确认人均同意后，更正生效",
			},
			{
				Answer: Reconsider,
				Label:  "同意更正，重新决定",
				Said:   "同意更正，重新决定",
				Effect: Forward,
				After:  "更正生效后，办件返回审核过相关内容的环节",
			},
			{
				Answer:  Object,
				Label:   "不予更正",
				Said:    "不予更正",
				Effect:  Stop,
				Opinion: true,
				After:   "内容不变，办件按原内容办理",
			},
		},
	}

	stage.Excludes = slicex.FlatMap(p.Stages, func(s Stage) []PartyKind { return s.Excludes })
	slices.Sort(stage.Excludes)
	stage.Excludes = slices.Compact(stage.Excludes)
	return stage
}

// checkCorrect refuses a correction while another one waits for its confirmation, unless it takes effect at once and
// repeats nothing. a is nil before the assessment. While a backdated answer awaits confirmation, every correction is
// refused, because that answer carries the whole form and would undo it.
func (d Snapshot) checkCorrect(a *Correction) *Error {
	isImmediate := a == nil || (len(a.Confirmers) == 0 && a.Rework == nil)
	if p := d.Correction; p == nil || (isImmediate && p.Task == "") {
		return nil
	}
	return d.errCorrectionPending()
}

// errCorrectionPending returns the refusal of whatever needs a confirmation while a correction waits for one. It
// names who is awaited.
func (d Snapshot) errCorrectionPending() *Error {
	var awaited []string
	for _, t := range d.Tasks {
		if t.Live && t.Stage.Name == ConfirmationStage {
			awaited = append(awaited, t.Holder.Post())
		}
	}
	p := d.Correction
	return Conflictf("correction.pending",
		"%s提出的更正（%s）尚待%s确认。同一时间仅可有一项更正待确认，请等待确认结果或先行撤回。",
		p.By.Name, QuoteTitles(p.Titles), strings.Join(awaited, "、"))
}

// checkDropCorrection refuses to withdraw a correction unless one is pending, and by is its proposer or has the
// proposer's post. The server sends the command only in that post, but recorded histories also contain withdrawals by
// the proposer in another post.
func (d Snapshot) checkDropCorrection(by Actor) *Error {
	p := d.Correction
	switch {
	case p == nil:
		return Conflictf("correction.none", "暂无待确认的更正。")
	case by.User != p.By.User && (by.Unit != p.By.Unit || by.Role != p.By.Role):
		return p.ErrNotYours()
	}
	return nil
}

// ErrNotYours returns the refusal of a withdrawal by somebody who does not hold the proposer's post.
func (p *PendingCorrection) ErrNotYours() *Error {
	return Errorf(Forbidden, "correction.not_yours", "本次更正由%s提出，仅该岗位的现任人员可撤回。", p.By.Name)
}

// checkNotHeld refuses to answer t while a pending correction holds its stage (see IsHolding), or while a backdated
// answer to t awaits confirmation.
func (d Snapshot) checkNotHeld(t TaskSnapshot) *Error {
	if p := d.Correction; p.HasAnswerTo(t.Task) {
		return Conflictf("correction.holds", "%s已提交，待上级确认办理日期。如需修改，请先撤回。", p.By.Name)
	}
	if p := d.Correction; p.IsHolding(t.Stage) {
		return Conflictf("correction.holds", "%s正在更正%s，将影响本环节。请在更正处理完毕后办理。",
			p.By.Name, QuoteTitles(p.Titles))
	}
	return nil
}

// WhyNotConfirmed is the reason with which the open confirmations of a refused or withdrawn correction are closed.
const WhyNotConfirmed = "本次更正不再办理"

// AssessmentOutdated returns the refusal of a correction, or of its confirmation, if the case has moved on
// since it was assessed.
func AssessmentOutdated() *Error {
	return Conflictf("form.stale", "办件已发生变化，请核对后重新提交。")
}

// CannotGoBack returns the refusal of a correction that changes a part of the path which cannot be repeated. instead
// names the remedy.
func CannotGoBack(instead string) *Error {
	if instead == "" {
		instead = "请撤销本办件（无法撤销的，请联系运行监控人员终止），按正确的内容重新发起"
	}
	return Conflictf("correction.final", "本次更正将影响已办理且无法重办的环节。%s", FullStop(instead))
}

// QuoteTitles returns titles of fields, each in corner brackets.
func QuoteTitles(titles []string) string { return "「" + strings.Join(titles, "」「") + "」" }
