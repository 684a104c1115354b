// Package refusal declares the procedure by which a community refuses work that was not admitted to the task list
// (社区拒绝). The department or street that has handed the work down is called the assigner (布置单位). The community
// gets a receipt at once. The right is law in Shanghai, Beijing and Chengdu, whose texts were read
// (上海市居民委员会工作条例 arts 27–28, 北京市街道办事处条例 art. 32, 成都市社区发展治理促进条例 art. 44). Elsewhere it
// is policy.
//
// A refusal is a case rather than a message, so it has a number and a record that can be verified. Nobody approves
// it. The assigner may object, and the refusal is valid until the admission office sets it aside.
package refusal

import (
	_ "embed"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind procedure.Kind = "refusal"

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var basis = procedure.Basis{
	Text: "城市居民委员会组织法第四十三条：部门交办的工作须符合法律法规，由该部门提供经费和条件",
	Tag:  rules.TextRead,
}

// The seats of those who are told of a refusal or of its review.
var (
	Office      = procedure.Seat{Role: procedure.AdmissionOffice, Where: procedure.AtDistrict}
	Supervisors = procedure.Seat{Role: procedure.Supervision, Where: procedure.AtDistrict}
	Director    = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtInitiator}
	Street      = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
)

var departmentClerk = procedure.Seat{Role: procedure.DepartmentClerk, Where: procedure.AtTarget, OrHead: true}

// shown are the fields that every task shows.
var shown = []string{"matter", "department", "demanded", "reason", "remark"}

const assignerTitle = "布置单位"

// assigning is the kind of party of everybody with a post in the assigner.
const assigning procedure.PartyKind = "assigning"

// The answers of the assigner, and those of the office.
const (
	Stop     procedure.Answer = "stop"
	Dispute  procedure.Answer = "dispute"
	Uphold   procedure.Answer = "uphold"
	SetAside procedure.Answer = "set_aside"
)

// ObjectionPeriod is the time in which the assigner can answer.
var ObjectionPeriod = *procedure.Workdays("refusal_objection")

// The stages: the assigner stops or objects, and the office rules on an objection.
var (
	Response = procedure.Stage{
		Name:           "response",
		Title:          "答复社区拒绝",
		Segment:        "送达",
		Does:           "停止布置，或提出异议",
		Shows:          shown,
		AbsentIn:       OnlyAcknowledged,
		Basis:          procedure.DefaultBasis(ObjectionPeriod.Figure, "异议期内未提出异议的，办件自动办结"),
		Undated:        "异议期届满前可以答复",
		OptionalDuring: "opinions",
		Binding:        true,
		NoEarlierDay:   true,
		Seat:           departmentClerk,
		Options: []procedure.Option{
			{Answer: Stop, Label: "停止布置", Effect: procedure.Forward, Last: true},
			{Answer: Dispute, Label: "提出异议", Effect: procedure.Forward, Opinion: true, Then: []string{"ruling"}},
		},
	}
	Ruling = procedure.Stage{
		Name:         "ruling",
		Title:        "处理异议",
		Segment:      "送达",
		Does:         "处理布置单位的异议，维持或撤销拒绝",
		Shows:        shown,
		AbsentIn:     OnlyAcknowledged,
		Basis:        procedure.DefaultBasis("refusal_ruling", "异议由准入办处理，处理期间拒绝仍然有效"),
		Within:       procedure.Workdays("refusal_ruling"),
		Binding:      true,
		NoEarlierDay: true,
		Seat:         Office,
		EscalateTo:   procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict},
		RecusalRule:  procedure.RecusalRule{Excludes: []procedure.PartyKind{assigning}},
		Options: []procedure.Option{
			{Answer: Uphold, Label: "维持拒绝", Effect: procedure.Forward, Last: true},
			{Answer: SetAside, Label: "撤销拒绝", Effect: procedure.Forward, Opinion: true, Danger: true, Last: true},
		},
	}
)

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declared }

var declared = procedure.Procedure{
	Kind:      Kind,
	Version:   1,
	Name:      "拒绝未准入的工作",
	Summary:   "未经准入的工作，社区可以一键拒绝：回执即时生效，抄送准入办和督查。",
	Duration:  "即时生效",
	Prepare:   []string{"布置单位和工作内容", "通知、截图等证据（如有）"},
	Decides:   []string{"社区自行决定，无需审批", "布置单位停止布置，或提出异议", "准入办可以撤销不当的拒绝"},
	Prefix:    "JJ",
	Pack:      "local.xw.admission",
	Initiator: procedure.CommunityDirector,
	Pauses:    procedure.AdmissionOffice,
	AtOnce:    true,
	Refuses:   true,
	Stages:    []procedure.Stage{OfficeKnows, SupervisionKnows, DepartmentKnows, Response, Ruling},
	Graph:     flowchart,
	Elsewhere: []string{
		"上海市居民委员会工作条例第二十七条、成都市社区发展治理促进条例第四十四条：清单以外的工作，社区可以拒绝",
	},
	Ends:         map[procedure.CaseState]string{procedure.Withdrawn: "已撤回"},
	ExportedEnds: map[procedure.CaseState]string{procedure.Withdrawn: procedure.Withdrawn.Ending()},
	Schema:       schema,
	UI:           ui,
}.WithVersions(versions, nil)

// Form is what a community files.
type Form struct {
	Version procedure.StepsVersion `json:"version,omitempty"`

	Matter     string `json:"matter"`     // 被要求做什么
	Department string `json:"department"` // unit code of the assigner
	Demanded   string `json:"demanded"`   // civil day
	Reason     Reason `json:"reason"`
	Remark     string `json:"remark,omitempty"`
}

// Reason is why the work is refused.
type Reason string

// The reasons, with their texts.
const (
	OffList  Reason = "off_list" // 不在清单
	Negative Reason = "negative" // 负面清单
	Unfunded Reason = "unfunded" // 费未随事转
	Ranking  Reason = "ranking"  // 指标、排名、重复报表
)

// Text returns the reason as the receipt states it.
func (r Reason) Text() string { return ReasonTexts()[string(r)] }

// ReasonTexts returns the text of every reason.
func ReasonTexts() map[string]string {
	return map[string]string{
		string(OffList):  "不在社区工作清单，也未经准入",
		string(Negative): "属于负面清单",
		string(Unfunded): "未随事转费",
		string(Ranking):  "属于下达指标、排名或重复报表",
	}
}

// Facts holds what the workflow decides on.
type Facts struct {
	Version procedure.StepsVersion `json:"version,omitempty"`

	Title      string `json:"title"`
	Community  string `json:"community"`
	Department string `json:"department"`
	Receipt    string `json:"receipt"` // the text of the 拒绝回执
	// IsByStreet is set if Department is the community's street.
	IsByStreet bool `json:"by_street,omitempty"`
}

// ForAssigner returns a stage of the assigner with the post that answers for it. In a street that is its office for
// communities.
func (f Facts) ForAssigner(s procedure.Stage) procedure.Stage {
	if f.IsByStreet {
		s.Seat.Role, s.Seat.Where = Street.Role, Street.Where
	}
	return s
}
