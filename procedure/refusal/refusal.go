// Package refusal declares the procedure by which a community refuses work that a department demands without having
// had it admitted to the task list (社区拒绝). The community gets a receipt at once. The right is law in Shanghai,
// Beijing and Chengdu, whose texts were read (上海市居民委员会工作条例 arts 27–28, 北京市街道办事处条例 art. 32,
// 成都市社区发展治理促进条例 art. 44). Elsewhere it is policy.
//
// A refusal is a case rather than a message, so it has a number, a record that can be verified, and proof of who has
// read it. Nobody approves it. A refusal that nobody reads stays visibly open, and is still valid.
package refusal

import (
	_ "embed"

	"gongzhi/procedure"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind procedure.Kind = "refusal"

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var known = []procedure.Option{{Answer: procedure.Known, Label: "已阅", Effect: procedure.Forward}}

const undated = "回执自发起时生效；「已阅」仅用于记录送达情况，不设期限"

var basis = procedure.Basis{
	Text: "城市居民委员会组织法第四十三条：部门交办的工作须符合法律法规，由该部门提供经费和条件",
	Tag:  rules.TextRead,
}

// The stages: those to whom the refusal is copied confirm that they have read it.
var (
	OfficeKnows = procedure.Stage{
		Name:    "office-knows",
		Title:   "送达准入办",
		Segment: "送达",
		Does:    "查阅拒绝回执",
		Basis:   basis,
		Undated: undated,
		Seat:    procedure.Seat{Role: procedure.AdmissionOffice, Where: procedure.AtDistrict},
		Options: known,
	}
	SupervisionKnows = procedure.Stage{
		Name:    "supervision-knows",
		Title:   "送达督查",
		Segment: "送达",
		Does:    "查阅拒绝回执",
		Basis:   basis,
		Undated: undated,
		Seat:    procedure.Seat{Role: procedure.Supervision, Where: procedure.AtDistrict},
		Options: known,
	}
	DepartmentKnows = procedure.Stage{
		Name:    "department-knows",
		Title:   "送达布置部门",
		Segment: "送达",
		Does:    "查阅拒绝回执，停止布置",
		Basis:   basis,
		Undated: undated,
		Seat:    procedure.Seat{Role: procedure.DepartmentClerk, Where: procedure.AtTarget},
		Options: []procedure.Option{{Answer: procedure.Known, Label: "已知悉，停止布置", Effect: procedure.Forward}},
	}
)

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure {
	return procedure.Procedure{
		Kind:      Kind,
		Version:   1,
		Name:      "拒绝未准入的工作",
		Summary:   "未经准入的工作，社区可以一键拒绝：回执即时生效，抄送准入办和督查。",
		Duration:  "即时生效",
		Prepare:   []string{"布置部门和工作内容", "通知、截图等证据（如有）"},
		Decides:   []string{"社区自行决定，无需审批", "准入办、督查、布置部门收到回执"},
		Prefix:    "JJ",
		Pack:      "local.xw.admission",
		Initiator: procedure.CommunityDirector,
		Pauses:    procedure.AdmissionOffice,
		AtOnce:    true,
		Refuses:   true,
		Start:     "拒绝一项工作",
		Stages:    []procedure.Stage{OfficeKnows, SupervisionKnows, DepartmentKnows},
		Graph:     flowchart,
		Elsewhere: []string{
			"上海市居民委员会工作条例第二十七条、成都市社区发展治理促进条例第四十四条：清单以外的工作，社区可以拒绝",
		},
		Schema: schema,
		UI:     ui,
	}
}

// Form is what a community files.
type Form struct {
	Matter     string `json:"matter"`     // 被要求做什么
	Department string `json:"department"` // unit code of who demanded it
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
func (r Reason) Text() string {
	return map[Reason]string{
		OffList:  "不在社区工作清单，也未经准入",
		Negative: "属于负面清单",
		Unfunded: "未随事转费",
		Ranking:  "下达指标、排名或重复报表",
	}[r]
}

// Facts holds what the workflow decides on.
type Facts struct {
	Title      string `json:"title"`
	Community  string `json:"community"`
	Department string `json:"department"`
	Receipt    string `json:"receipt"` // the text of the 拒绝回执
}
