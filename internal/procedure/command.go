package procedure

import (
	"cmp"
	"encoding/json"
	"strings"
	"time"
)

// Action is what a person does to a task or a case (操作). The comments below give each action's name on screen, and
// docs/glossary.md fixes the meanings.
type Action string

// Actions on a task.
const (
	ActAnswer       Action = "answer"        // 办理: give one of the stage's answers, or return the case
	ActTransfer     Action = "transfer"      // 转办: hand the task over for good
	ActDelegate     Action = "delegate"      // 委派: ask a helper for an opinion, and still decide
	ActAddBefore    Action = "add_before"    // 前加签: add a signer before the task's holder
	ActAddAfter     Action = "add_after"     // 后加签: add a signer after the task's holder
	ActRemoveSigner Action = "remove_signer" // 减签: remove a signer who has not signed yet
	ActTakeBack     Action = "take_back"     // 撤回: retract one's answer before anybody else has acted
	ActUrge         Action = "urge"          // 催办: remind the holder
	ActRead         Action = "read"          // 已阅: mark as read
	ActEscalate     Action = "escalate"      // 上报上级: notify the superior
	ActExtend       Action = "extend"        // 延期: extend the deadline
	ActSendBack     Action = "send_back"     // 退回到环节: an operator sends the case to an earlier stage
	ActReseat       Action = "reseat"        // 调整办理人: the server reassigns tasks after posts or parties change
)

// Actions on a case.
const (
	ActStart     Action = "start"     // 发起
	ActWithdraw  Action = "withdraw"  // 撤销: the applicant gives the case up
	ActTerminate Action = "terminate" // 终止: an operator ends the case
	ActCopy      Action = "copy"      // 抄送: send a copy for information
	ActPause     Action = "pause"     // 暂停计时: pause the deadlines
	ActResume    Action = "resume"    // 恢复计时: restart paused deadlines
	ActComplain  Action = "complain"  // 反映加码 (a community reports that more is demanded than was admitted)
	ActSuspend   Action = "suspend"   // 挂起: nobody may act and nobody is reminded
	ActContinue  Action = "continue"  // 解除挂起: lift the suspension
	ActRepublish Action = "republish" // 补公示: display a notice again
	ActRedate    Action = "redate"    // 重算期限: by the working calendar in force
	// ActPlace (登记发布情况) logs that a notice was placed in an outside medium. The feature that keeps such records
	// authorises and sends it.
	ActPlace Action = "place"

	ActAmend Action = "amend" // 提出变更: opens the task of a named amendment

	ActCorrect        Action = "correct"             // 更正: see Correction
	ActDropCorrection Action = "withdraw_correction" // 撤回更正, before it is confirmed

	ActCloseReview Action = "close_review" // 结束会审: see Procedure.ClosableReview

	ActSeparate Action = "separate" // 撤销并案: the server decides who may
	ActMigrate  Action = "migrate"  // 改按新版办理: see Migrating

	// ActSetAside (撤销拒绝) sets a community's refusal of work aside. The server puts the office that acts into Target,
	// and the posts that are told into AlsoTo.
	ActSetAside Action = "set_aside"
)

// ReturnMode says how a case proceeds after it was sent back.
type ReturnMode string

// The modes of a return to an earlier stage (退回).
const (
	Rerun    ReturnMode = "rerun"    // 重走: every stage again
	Straight ReturnMode = "straight" // 直达: straight back to the returner
)

// Command is an official's action as it is sent to the workflow. What the person wrote (opinion, fields, files) stays
// in the database under the same id and is added to the event when that is recorded: it never passes through Temporal.
type Command struct {
	ID       string     `json:"id"` // the request's idempotency key, and the update id
	Case     string     `json:"case"`
	Action   Action     `json:"action"`
	Task     string     `json:"task,omitempty"`
	Stage    string     `json:"stage,omitempty"` // the amendment to open, with ActAmend
	Actor    Actor      `json:"actor"`
	Answer   Answer     `json:"answer,omitempty"`
	ReturnTo string     `json:"return_to,omitempty"` // stage name
	Mode     ReturnMode `json:"mode,omitempty"`
	// who receives the task, the request to help or sign, the copy, or the assigned case
	Target  *Holder `json:"target,omitempty"`
	Level   Level   `json:"level,omitempty"`   // the level of Target's unit, if an answer assigns the case to it
	Removed string  `json:"removed,omitempty"` // task id of the signer to remove
	Leaver  string  `json:"leaver,omitempty"`  // the departed user whose task an administrator transfers (交接)
	// ActExtend: the extension, in the clock's unit. ActRepublish: the days of display
	Days int `json:"days,omitempty"`
	// short code of the ground of a pause: review, inspection, hearing, mediation
	Ground  string    `json:"ground,omitempty"`
	Notice  *Posted   `json:"notice,omitempty"`  // the notice to publish again or object to; its text is public
	Amended *Amended  `json:"amended,omitempty"` // set if the answer corrects the application
	At      time.Time `json:"at"`                // case time at which the API accepted it
	// Head is the last event that was recorded when the API accepted the command. The reply need not repeat it.
	Head int64 `json:"head,omitempty"`
	// Seen is the last event that was on record when a list showed the case to the user, who answers it together with
	// others. The case refuses the answer if its form has changed since.
	Seen int64 `json:"seen,omitempty"`

	Objections []int `json:"objections,omitempty"` // the numbers of the objections that ActReply answers
	// Covers are the keys of a feature's records that the answer takes into the case. The answer's opinion only
	// describes them in words.
	Covers []string `json:"covers,omitempty"`
	// Public says that a notice encloses the answer: see Option.Publishes. Earlier releases let its author choose.
	Public bool `json:"public,omitempty"`
	// Minutes says that the files of an answer are the minutes of a meeting, which speak of other cases too.
	Minutes bool `json:"minutes,omitempty"`

	AlsoTo []Holder `json:"also_to,omitempty"` // further assignees beside Target, if an answer names several people
	Others []string `json:"others,omitempty"`  // further tasks whose holders ActUrge reminds
	Join   string   `json:"join,omitempty"`    // the number of the case to which an answer joins this one
	// with ActReseat: who can act on the task now, or the units that now have its missing post
	Seats []Assignment `json:"seats,omitempty"`

	Gone *Gone `json:"gone,omitempty"` // set with ActReseat, in place of a task

	Happened *Happened `json:"happened,omitempty"` // the day of an answer whose step was taken on an earlier day
	// HeldFacts accompany the confirmation of a backdated answer (see Happened). They replace the facts of the answer
	// that has waited for that confirmation.
	HeldFacts json.RawMessage `json:"held_facts,omitempty"`
	Confirmer *Confirmer      `json:"confirmer,omitempty"` // who must confirm that day before the answer takes effect
	// BackfillCopy tells the superior of a backfilled answer whose day he does not confirm. It has no id yet.
	BackfillCopy *Copied `json:"backfill_copy,omitempty"`

	Placed *Placed `json:"placed,omitempty"` // set with ActPlace, if the case's deadlines count from that notice

	Migrating  *Migrating  `json:"migrating,omitempty"`
	Correction *Correction `json:"correction,omitempty"` // set with ActCorrect, and with an answer that confirms it
}

// Amended is what the workflow needs of a supplemented application (补正). The form itself stays in the database, as
// the fields of the event that records the answer.
type Amended struct {
	Title string          `json:"title"`
	Facts json.RawMessage `json:"facts"` // see Filing.Facts
	// Base is the last event that was on record when the form was read. The case refuses a form that would undo a
	// change made since.
	Base int64 `json:"base,omitempty"`
	// Filled is set if the answer only filled in the fields that its stage asks for, which is not a correction.
	Filled bool `json:"filled,omitempty"`
	// Clerical is set if the answer changed no field that anybody reviews: see CorrectionRules.Clerical.
	Clerical bool `json:"clerical,omitempty"`
	// KeptFrom is the community that the revised application complains about: see Filing.KeptFrom.
	KeptFrom string  `json:"kept_from,omitempty"`
	Urgency  Urgency `json:"urgency,omitempty"` // the urgency of the revised application
	// Part is what an answer on a lane has changed. It is merged into the current form, so it outdates no other answer.
	Part *Part `json:"part,omitempty"`
}

// Receipt acknowledges a command to its sender.
type Receipt struct {
	Command string    `json:"command" doc:"the id of the command that is acknowledged"`
	Case    string    `json:"case" doc:"the number of the case that has applied the command"`
	Seq     int64     `json:"seq" doc:"the sequence number of the case's last event when the workflow became idle again"`
	At      time.Time `json:"at" doc:"the time at which the workflow accepted the command, on the case's clock; the zero time if a finished command is repeated"`
}

// Reply is the result of a command's update: the receipt, and the events that the sender must record before it shows
// the receipt to anybody. It may begin with events of other commands that are not yet known to be recorded.
type Reply struct {
	Receipt Receipt `json:"receipt"`
	Events  []Event `json:"events,omitempty"`
}

// Names of the messages a running case accepts.
const (
	ActUpdate   = "act"   // an Update carrying a Command
	ClockSignal = "clock" // a Signal carrying a Clock: the demo's time has jumped
	// CalendarSignal announces that a year's days off were loaded, so that provisional deadlines are recomputed. Its
	// payload is CalendarNews.
	CalendarSignal = "calendar"
	// RollSignal tells a vote that a new version of its roll was imported. If the roll is on display, the
	// display restarts.
	RollSignal = "roll"
	// SheetSignal tells a vote who is to make the second entry of its paper ballots. It carries a Holder, which is
	// zero if none waits.
	SheetSignal = "sheets"
)

// CalendarNews is the payload of CalendarSignal. Earlier releases sent only the year, as a number;
// Version is empty then.
type CalendarNews struct {
	Version string `json:"version"` // the version of the calendar in force
}

// UnmarshalJSON decodes the JSON object. For the bare year that earlier releases sent, it sets n to the zero value.
func (n *CalendarNews) UnmarshalJSON(raw []byte) error {
	var year int
	if json.Unmarshal(raw, &year) == nil {
		*n = CalendarNews{}
		return nil
	}
	type plain CalendarNews
	return json.Unmarshal(raw, (*plain)(n))
}

// IsAnnouncedClock reports whether clock is the name of a publicly announced period, such as a display (公示) or the
// window of a vote. Its last day is not recomputed for a new calendar, and users cannot pause or extend it. Only the
// workflow itself may extend it.
func IsAnnouncedClock(clock string) bool {
	return IsReservedClock(clock) || clock == "need" || clock == "single" || clock == "list" || clock == "candidates"
}

// IsReservedClock reports whether a clock's name is reserved for announced clocks, so that definitions may not use it.
// The set never grows: stored definitions must stay valid.
func IsReservedClock(clock string) bool {
	switch clock {
	case "display", "roll", "notice", "opinions", "voting":
		return true
	}
	return strings.HasPrefix(clock, "display:") // one of several
}

var actionTitles = map[Action]string{
	ActAnswer:         "办理",
	ActTransfer:       "转办",
	ActDelegate:       "委派",
	ActAddBefore:      "前加签",
	ActAddAfter:       "后加签",
	ActRemoveSigner:   "减签",
	ActTakeBack:       "撤回",
	ActUrge:           "催办",
	ActRead:           "已阅",
	ActEscalate:       "上报上级",
	ActExtend:         "延期",
	ActSendBack:       "退回到环节",
	ActStart:          "发起",
	ActWithdraw:       "撤销",
	ActTerminate:      "终止",
	ActCopy:           "抄送",
	ActPause:          "暂停计时",
	ActResume:         "恢复计时",
	ActComplain:       "反映加码",
	ActSuspend:        "挂起",
	ActContinue:       "解除挂起",
	ActRepublish:      "补公示",
	ActRedate:         "重算期限",
	ActAmend:          "提出变更",
	ActReseat:         "调整办理人",
	ActCorrect:        "更正",
	ActDropCorrection: "撤回更正",
	ActPlace:          "登记发布情况",
	ActCloseReview:    "结束会审",
	ActSeparate:       "撤销并案",
	ActSetAside:       "撤销拒绝",
	ActMigrate:        "改按新版办理",
	ActObject:         "提出异议",
	ActReply:          "答复异议",
}

// Title returns the action's Chinese label.
func (a Action) Title() string { return cmp.Or(actionTitles[a], string(a)) }
