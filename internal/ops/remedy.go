package ops

import (
	"encoding/json"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/slicex"
)

// Remedy is a repair, which is an operator's action to unblock stuck work (处置). It is unrelated to the remedies in
// procurement, which are a supplier's challenges and complaints.
type Remedy string

// The repairs. Those up to Republish are actions on cases, checked and recorded like any other; the rest are technical.
const (
	Urge      Remedy = "urge"
	Reassign  Remedy = "reassign"
	Escalate  Remedy = "escalate"
	Extend    Remedy = "extend"
	SendBack  Remedy = "send_back"
	Resume    Remedy = "resume" // an outside body has answered
	Copy      Remedy = "copy"   // send a copy to a post that can coordinate
	Terminate Remedy = "terminate"
	Suspend   Remedy = "suspend"
	Continue  Remedy = "continue"
	Republish Remedy = "republish"
	Retry     Remedy = "retry"
	Hold      Remedy = "hold"
	Rewind    Remedy = "rewind"
	Reconcile Remedy = "reconcile"
	Abandon   Remedy = "abandon" // end a case that its workflow cannot end
	Redeliver Remedy = "redeliver"
)

// Values lists the values of the type, for the API.
func (Remedy) Values() []Remedy { return Remedies() }

// Remedies lists all repairs.
func Remedies() []Remedy {
	return []Remedy{
		Urge, Reassign, Escalate, Extend, SendBack, Resume, Copy, Terminate, Suspend, Continue, Republish, Retry, Hold,
		Rewind, Reconcile, Abandon, Redeliver,
	}
}

type repairSpec struct {
	label, next   string
	action        procedure.Action // the case action; empty for a technical repair
	needsApproval bool             // what cannot be undone needs a second person
	followUp      string           // what must still happen before the cause disappears; empty if nothing
}

var repairSpecs = map[Remedy]repairSpec{
	Urge: {
		label:         "催办",
		next:          "提醒办理人，记入办理记录。",
		action:        procedure.ActUrge,
		needsApproval: false,
		followUp:      "催办仅起提醒作用，待办完成后卡点方可消除。",
	},
	Reassign: {
		label:         wording.Reassign,
		next:          "转由选定的岗位或人员负责办理。",
		action:        procedure.ActTransfer,
		needsApproval: false,
		followUp:      "",
	},
	Escalate: {
		label:         "上报上级",
		next:          "上级将收到报告，并可查看办件。",
		action:        procedure.ActEscalate,
		needsApproval: false,
		followUp:      "上报仅用于告知上级，待办完成后卡点方可消除。",
	},
	Extend: {
		label:         "延期",
		next:          "按延长后的期限重新提醒。",
		action:        procedure.ActExtend,
		needsApproval: false,
		followUp:      "",
	},
	SendBack: {
		label:         "退回到环节",
		next:          "从选定的环节重新办理。",
		action:        procedure.ActSendBack,
		needsApproval: true,
		followUp:      "",
	},
	Resume: {
		label:         "登记回复，恢复计时",
		next:          "自今日起继续计时。",
		action:        procedure.ActResume,
		needsApproval: false,
		followUp:      "",
	},
	Copy: {
		label:         "召集协调",
		next:          "选定的岗位将收到抄送和说明。",
		action:        procedure.ActCopy,
		needsApproval: false,
		followUp:      "抄送仅用于提请协调，协调完成后卡点方可消除。",
	},
	Terminate: {
		label:         "终止办件",
		next:          "办件立即结束，无法恢复。",
		action:        procedure.ActTerminate,
		needsApproval: true,
		followUp:      "",
	},
	Suspend: {
		label:         "挂起",
		next:          "解除前任何人均无法办理，也不再提醒；系统默认的期限在解除后顺延，法定期限和紧急事项补办时限照常计算。",
		action:        procedure.ActSuspend,
		needsApproval: false,
		followUp:      "挂起不会消除卡点，请在查明原因后解除挂起。",
	},
	Continue: {
		label:         "解除挂起",
		next:          "办件可继续办理；" + procedure.AfterSuspension,
		action:        procedure.ActContinue,
		needsApproval: false,
		followUp:      "解除挂起后仍须继续办理，卡点方可消除。",
	},
	Republish: {
		label:         "补公示",
		next:          "公告自今日起重新公示，公示当日不计。",
		action:        procedure.ActRepublish,
		needsApproval: false,
		followUp:      "",
	},
	Retry: {
		label:         "立即重试",
		next:          "立即重新执行失败的操作，也适用于数据更正后的重试。",
		action:        "",
		needsApproval: false,
		followUp:      "重试需要一定时间，请查看下一次检测结果（每分钟一次）。",
	},
	Hold: {
		label:         "暂停重试",
		next:          "失败的操作不再自动重试，直至执行「立即重试」。",
		action:        "",
		needsApproval: false,
		followUp:      "已停止自动重试；更正后请执行「立即重试」。",
	},
	Rewind: {
		label:         "修复后重试",
		next:          "使用当前程序重新执行出错的步骤，此前的记录不变。",
		action:        "",
		needsApproval: true,
		followUp:      "重试需要一定时间，请查看下一次检测结果（每分钟一次）。",
	},
	Reconcile: {
		label:         "校正",
		next:          "根据办理记录重新生成页面数据，并重建流程引擎中数据丢失、滞后、无法读取或执行历史过长的办件，待办和期限不变。此操作不会结束办件。",
		action:        "",
		needsApproval: false,
		followUp:      "",
	},
	Abandon: {
		label:         "放弃并终止",
		next:          "适用于无法校正的办件：办件立即结束且无法恢复，进行中的表决作废。如需继续办理，须重新发起。",
		action:        "",
		needsApproval: true,
		followUp:      "",
	},
	Redeliver: {
		label:         "重新发送",
		next:          "重新发送未送达的通知；请先更正地址或渠道。",
		action:        "",
		needsApproval: false,
		followUp:      "重新发送约需十余秒，请查看下一次检测结果（每分钟一次）。",
	},
}

// repairsByKind lists the repairs for each kind of incident, the preferred one first.
var repairsByKind = map[Kind][]Remedy{
	Overdue:  {Urge, Reassign, Escalate, Extend, SendBack, Continue},
	Unmanned: {Reassign, Escalate, SendBack},
	Silent:   {Resume, Urge, Reassign, Escalate, Continue},
	Clock:    {Republish, Copy, Terminate},
	Lost:     {Copy, Terminate},
	Circling: {Copy, Reassign, Escalate, Suspend, Continue},
	Code:     {Rewind},
	Retrying: {Retry, Hold},
	Disagree: {Reconcile, Abandon},

	ChildFailed: {Urge, Reassign, Escalate},
	Undelivered: {Redeliver},
	Unreadable:  {Reconcile, Abandon},
	Oversized:   {Reconcile, Abandon},
	Unlisted:    {Terminate, Copy},
	Lapsing:     {Extend, Copy, Continue},
}

// Remedies returns the repairs for a kind of incident, the preferred one first. With none, only the responsible
// person can resolve it.
func (k Kind) Remedies() []Remedy { return repairsByKind[k] }

// Label returns the text of the repair's button.
func (c Remedy) Label() string { return repairSpecs[c].label }

// Next returns the Chinese sentence that tells the operator what will happen if he applies the remedy.
func (c Remedy) Next() string { return repairSpecs[c].next }

// Action returns the case action that the repair performs. ok is false for a technical repair.
func (c Remedy) Action() (a procedure.Action, ok bool) {
	return repairSpecs[c].action, repairSpecs[c].action != ""
}

// RemedyOf returns the repair that performs a case action, and false if there is none.
func RemedyOf(a procedure.Action) (Remedy, bool) {
	return slicex.Find(Remedies(), func(c Remedy) bool { return a != "" && repairSpecs[c].action == a })
}

// ActsOnWholeCase reports whether the repair acts on the case, and not on one of its tasks.
func (c Remedy) ActsOnWholeCase() bool {
	return slices.Contains([]Remedy{Resume, Copy, Terminate, Suspend, Continue, Republish}, c) ||
		repairSpecs[c].action == ""
}

// NeedsApproval reports whether the repair is irreversible and so needs a second person's approval.
func (c Remedy) NeedsApproval() bool { return repairSpecs[c].needsApproval }

// ProposalState is the state of a proposal.
type ProposalState string

// The states of a proposal.
const (
	Pending   ProposalState = "pending"
	Confirmed ProposalState = "confirmed"
	Declined  ProposalState = "declined"
)

// Values lists the values of the type, for the API.
func (ProposalState) Values() []ProposalState { return []ProposalState{Pending, Confirmed, Declined} }

// Proposal is a request that awaits a second person's approval (复核): a repair, or a change to a separated role
// (record.Watched).
type Proposal struct {
	ID       string `json:"id"`
	Incident string `json:"incident" doc:"the id of the incident; empty if the proposal was made on a case's page or, without a remedy, is about one of the three officers (三员)"`
	Area     string `json:"-"` // if there is no incident: the path of the area whose officers see the proposal
	Remedy   Remedy `json:"remedy"`
	Label    string `json:"label"`
	Details  string `json:"details,omitempty"` // what exactly: to which stage, to whom, how long
	// the incident's sentence at the time of the proposal, or the proposed change
	Sentence string          `json:"sentence"`
	Cases    []Affected      `json:"cases"`
	Reason   string          `json:"reason"`
	Order    json.RawMessage `json:"-"` // the request, to be carried out once it is confirmed
	By       string          `json:"by"`
	ByName   string          `json:"by_name"`
	Post     string          `json:"-"` // in which post it was proposed
	Recused  []string        `json:"-"` // the officers who were parties to its cases then, and are not asked
	At       time.Time       `json:"at"`
	State    ProposalState   `json:"state"`
	Second   string          `json:"second,omitempty"`
	Named    string          `json:"second_name,omitempty"`
	Opinion  string          `json:"opinion,omitempty" doc:"the second person's reason"`
	Decided  *time.Time      `json:"decided,omitempty"`
}

// IsRepair reports whether p proposes a repair, for an incident or for one case.
func (p Proposal) IsRepair() bool { return p.Incident != "" || p.Remedy != "" }
