package notify

import (
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Kind is what a message is about. Each kind has a template.
type Kind string

// The kinds of messages.
const (
	Opened    Kind = "opened"    // a task was opened
	Moved     Kind = "moved"     // a task was transferred, given to a helper, or handed back
	Reopened  Kind = "reopened"  // a task is open again because its answer was taken back
	Early     Kind = "early"     // an early reminder of a deadline
	Yellow    Kind = "yellow"    // the warning shortly before a deadline (黄牌, "yellow card")
	Due       Kind = "due"       // a deadline is reached
	Red       Kind = "red"       // a deadline has passed (红牌, "red card")
	Escalated Kind = "escalated" // a delay is reported to a superior
	Urged     Kind = "urged"     // somebody urges the holder of a task to act
	Copied    Kind = "copied"    // a copy of a case, for information
	Order     Kind = "order"     // an urgent instruction, which has no task but must be followed at once
	Closed    Kind = "closed"    // a case has ended
	Vote      Kind = "vote"      // a reminder for the organiser of a vote
	TermEnds  Kind = "term_ends" // terms of office are ending, so some of a street's communities need elections
	Owing     Kind = "owing"     // a contract is due for a payment, the return of a deposit, or acceptance
	Funding   Kind = "funding"   // a contract without a case, or an added annual budget, awaits a second person
	Payment   Kind = "payment"   // tells the approvers or a superior that a payment is doubtful
	Irregular Kind = "irregular" // tells a unit's head that something which broke a rule has been recorded
	Written   Kind = "written"   // a supplier's inquiry or challenge waits for the street to register it
	Mandate   Kind = "mandate"   // a supplier's power of attorney or request for a new password awaits verification
	Prepared  Kind = "prepared"  // an assistant's draft waits to be signed
	Returned  Kind = "returned"  // an assistant's draft was sent back
	Review    Kind = "review"    // a change to the rules, or to an administrator, operator or auditor, awaits review
	Verify    Kind = "verify"    // a two-person step is blocked until the identity of an account's holder is verified
	Reset     Kind = "reset"     // somebody else has reset the recipient's password or second factor
	System    Kind = "system"    // a service account's token or webhook needs its responsible person's attention
	Digest    Kind = "digest"    // never sent, as Daily lists the early reminders; its template stays editable by name
	Trial     Kind = "trial"     // a user's test of their own chat robot; it has no template and no delivery record

	Feedback       Kind = "feedback"        // a complaint or suggestion awaits an answer
	FeedbackAnswer Kind = "feedback_answer" // a complaint or suggestion was answered

	Lapsed   Kind = "lapsed"    // a task has ended at its deadline, and is recorded as unanswered
	Update   Kind = "update"    // tells the applicant that the case is accepted, or that somebody did not answer
	Delayed  Kind = "delayed"   // tells the applicant that the case is overdue, extended or paused
	Decided  Kind = "decided"   // tells the applicant and those who disagreed that there is a result
	Ended    Kind = "ended"     // tells those who were notified of, approved or handled a case that it has ended
	Daily    Kind = "daily"     // the daily digest of the recipient's own due and overdue work
	Weekly   Kind = "weekly"    // the weekly digest that tells a superior of overdue work
	Incident Kind = "incident"  // tells operators and administrators of a vacant post or a failing case
	VoteNews Kind = "vote_news" // tells a vote's organisers and door-to-door visitors the turnout and what to do

	Corrected Kind = "corrected" // tells the proposer, the applicant and current handlers how a correction ended
)

// Values lists the values of the type, for the API.
func (Kind) Values() []Kind { return append(Kinds(), Digest, Received, Progress, RemindVoter) }

// Kinds lists the kinds that are sent to staff, in the order of the page of templates.
func Kinds() []Kind {
	return []Kind{
		Opened, Moved, Reopened, Early, Yellow, Due, Red, Lapsed, Escalated, Urged, Order, Copied, Update, Delayed,
		Decided, Closed, Ended, Corrected, Vote, VoteNews, TermEnds, Owing, Funding, Payment, Irregular, Written,
		Mandate, Prepared, Returned, Review, Verify, Reset, System, Feedback, FeedbackAnswer, Incident, Daily, Weekly,
	}
}

var titles = map[Kind]string{
	Opened:         "新待办",
	Moved:          "待办转来",
	Reopened:       "待办重新开启",
	Early:          "提前提醒",
	Yellow:         "黄牌提醒",
	Due:            "到期提醒",
	Red:            "红牌提醒",
	Escalated:      "上报上级",
	Urged:          "催办",
	Copied:         "抄送",
	Closed:         "办件结束",
	Vote:           "表决提醒",
	TermEnds:       "届满提醒",
	Owing:          "合同到期",
	Written:        "供应商来函",
	Mandate:        "供应商核实",
	Digest:         "提前提醒汇总",
	Funding:        "合同待复核",
	Payment:        "付款有疑点",
	Irregular:      "不合规情形",
	Prepared:       "代拟稿待签发",
	Returned:       "代拟稿退回",
	Review:         "待复核",
	Verify:         "待核实本人",
	Reset:          "账号被重置",
	Feedback:       "投诉建议",
	FeedbackAnswer: "投诉建议的答复",
	System:         "对接系统",
	Received:       "告知编号",
	Progress:       "告知结果",
	RemindVoter:    "提醒住户表决",
	Lapsed:         "逾期未反馈",
	Update:         "办件进展",
	Delayed:        "办件延误",
	Decided:        "已有结果",
	VoteNews:       "表决进展",
	Ended:          "经办的事结束",
	Daily:          "每日汇总",
	Weekly:         "每周汇总",
	Incident:       "运行监控",
	Corrected:      "更正",
	Order:          "紧急通知",
}

// Title returns the display name of the kind.
func (k Kind) Title() string { return titles[k] }

// Known reports whether k is a kind with an editable template. It is false for Trial, ToExternal and the
// kinds for residents.
func (k Kind) Known() bool { return titles[k] != "" && !k.ForResident() }

// Urgent reports whether a kind ignores quiet hours, because a deadline has passed or an account may be in other hands.
func (k Kind) Urgent() bool { return k == Red || k == Escalated || k == Reset }

// Periodic reports whether the kind is the daily or the weekly digest. A newer digest replaces the last.
func (k Kind) Periodic() bool { return k == Daily || k == Weekly }

// Personal reports whether messages of the kind are made for each person separately, and so are not
// passed on to deputies.
func (k Kind) Personal() bool { return k.Periodic() || k == Incident }

// IsNews reports whether messages of the kind only tell about a case and ask for no work. They are not passed on to
// deputies, who do not see such a case.
func (k Kind) IsNews() bool { return k == Copied || k == Closed || k == Update || k == Delayed }

// Channel is a way to reach a person.
type Channel string

// The channels.
const (
	InApp   Channel = "inapp"   // 站内
	Mail    Channel = "mail"    // 邮件
	Webhook Channel = "webhook" // 机器人
	SMS     Channel = "sms"     // 短信
	// Workplace is the installation's app in 企业微信 or 钉钉.
	Workplace Channel = "workplace"
)

// ExternalChannels returns the external channels, in display order, with SMS last because it is the fallback.
// In-app is always on.
func ExternalChannels() []Channel { return []Channel{Workplace, Mail, Webhook, SMS} }

var channelTitles = map[Channel]string{
	InApp:     "站内",
	Mail:      "邮件",
	Webhook:   "机器人",
	SMS:       "短信",
	Workplace: "企业微信或钉钉",
}

// Title returns the display name of the channel.
func (c Channel) Title() string { return channelTitles[c] }

// Titles returns the display names of the channels, joined with 、.
func Titles(channels []Channel) string {
	return strings.Join(slicex.Map(channels, Channel.Title), "、")
}

// AddressTitle returns the display name of a person's address on the channel.
func (c Channel) AddressTitle() string {
	return map[Channel]string{Workplace: "企业微信或钉钉账号", Mail: "邮箱", Webhook: "机器人地址", SMS: "手机号"}[c]
}

// State is the state of a delivery.
type State string

// The states of a delivery.
const (
	Queued  State = "queued"
	Sending State = "sending" // one sender has it
	Sent    State = "sent"    // the receiving server has accepted it; in-app: it can be read
	Failed  State = "failed"  // given up
	Read    State = "read"
	Dropped State = "dropped" // its task had ended before it was sent
)

// Message is one row of the outbox: an event to notify a holder of. It contains no opinion other than Refusal.
type Message struct {
	// the event, «XW-ZR-2026-014.7», or what else caused it: each recipient is notified of it once
	Source    string           `json:"source"`
	To        procedure.Holder `json:"to"`
	Kind      Kind             `json:"kind"`
	At        time.Time        `json:"at"` // case time
	Case      string           `json:"case"`
	Title     string           `json:"title"` // the case's title
	Procedure procedure.Kind   `json:"procedure"`
	// it is an Order, or about a failure that degrades health, or about a task in a resident's urgent report
	Emergency bool   `json:"emergency,omitempty"`
	LegalDay  bool   `json:"legal_day,omitempty"` // it hands somebody a task with a legal deadline
	Seq       int64  `json:"seq,omitempty"`
	Task      string `json:"task,omitempty"` // id
	TaskTitle string `json:"task_title,omitempty"`
	Subject   string `json:"subject,omitempty"` // the subject of the task: 2026年10月
	// the civil day of the deadline; with its time, 2026-09-28 12:00, where the period ends within the day
	Day       string              `json:"day,omitempty"`
	Who       string              `json:"who,omitempty"`        // the holder of the task, when somebody else is told
	From      string              `json:"from,omitempty"`       // who urged, moved or copied
	Remark    string              `json:"remark,omitempty"`     // why a copy is sent, or what has happened
	State     procedure.CaseState `json:"state,omitempty"`      // the state of a case that has ended
	StateName string              `json:"state_name,omitempty"` // in the words of its procedure
	Silent    int64               `json:"silent,omitempty"`     // voters without a ballot
	Building  string              `json:"building,omitempty"`
	Ending    []Ending            `json:"ending,omitempty"`   // the ending terms, in a reminder before they end
	Contract  string              `json:"contract,omitempty"` // id of the contract on services that it is about
	// path in the console to which it leads instead of the case
	Page string `json:"page,omitempty"`
	// users who are not told, because it reports their own act
	Except []string `json:"except,omitempty"`
	// To is the applicant, in this post: if the applicant has left it, its holders are notified
	FiledAs  procedure.Role  `json:"filed_as,omitempty"`
	Lines    []Line          `json:"lines,omitempty"`
	Late     []LineHolder    `json:"late,omitempty"` // all holders of an escalation that reports several
	External *External       `json:"external,omitempty"`
	Rest     map[Urgency]int `json:"rest,omitempty"` // how many lines are not listed

	// Provisional says that Day may move when its year's holidays are loaded: see WithProvisional.
	Provisional bool `json:"provisional,omitempty"`
	// Gist says who asks, when and for how much: see ShowsGist.
	Gist string `json:"gist,omitempty"`
	// Refusal is the sentence on why the case was turned down: see Delivery.withRefusal.
	Refusal string `json:"refusal,omitempty"`
	// Shares is a source that the message has in common with others on the same matter. A person gets only
	// the first of them.
	Shares string `json:"shares,omitempty"`

	// Delays has a key for each delay that a weekly digest or the escalation of a duty reports, so that the next
	// digests can tell what is new.
	Delays []string `json:"delays,omitempty"`

	// Reminder is set in a message of the kind RemindVoter.
	Reminder *VoterReminder `json:"reminder,omitempty"`
}

// Ending is a community whose committee's term ends.
type Ending struct {
	Community string `json:"community"` // unit code
	Name      string `json:"name"`
	Day       string `json:"day"`
}

// Person is a recipient. For names the user whom the recipient represents (代理).
type Person struct {
	User string `json:"user"`
	Name string `json:"name"`
	For  string `json:"for,omitempty"`
}

// Letter is a message rendered for one recipient.
type Letter struct {
	Subject string `json:"subject"`
	Text    string `json:"text"`
	// SMSText replaces Text in an SMS. It is empty where they are the same.
	SMSText string `json:"sms_text,omitempty"`
}

// Delivery is one message to one person over one channel.
type Delivery struct {
	ID      string    `json:"id"` // also its Message-ID and its idempotency key
	Channel Channel   `json:"channel"`
	Person  Person    `json:"person"`
	Kind    Kind      `json:"kind"`
	Case    string    `json:"case"`
	Task    string    `json:"task,omitempty"`
	State   State     `json:"state"`
	At      time.Time `json:"at"`   // case time of the message
	Held    time.Time `json:"held"` // case time before which it is not sent
	// of an in-app delivery: a daily digest has yet to take it to the other channels
	Digest   bool       `json:"digest,omitempty"`
	Attempts int        `json:"attempts"`
	Began    *time.Time `json:"began,omitempty"` // engine time of the first attempt
	Next     *time.Time `json:"next,omitempty"`  // engine time of the next attempt, after one that failed
	Reason   string     `json:"reason,omitempty"`
	SentAt   *time.Time `json:"sent_at,omitempty"` // case time
	ReadAt   *time.Time `json:"read_at,omitempty"` // case time
	Letter
	Message Message `json:"-"`
	// Choice is the recipient's preferences at the time of sending. Claim identifies the sender that holds the
	// delivery.
	Choice Choice `json:"-"`
	Claim  string `json:"-"`
	// Unreadable says which part of the delivery the store cannot read. Its attempt fails with this reason.
	Unreadable string `json:"-"`
}
