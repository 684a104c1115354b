// Package revision declares the yearly revision of the district's list of community tasks (年度清单调整). The
// admission office collects the changes, the streets (subdistrict offices) are consulted, a joint meeting decides,
// and the next version of the list is published. 北京市街道办事处条例 art. 32, whose text was read, asks for a
// regular revision. The steps are a product default.
package revision

import (
	_ "embed"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind procedure.Kind = "revision"

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var office = procedure.Seat{Role: procedure.AdmissionOffice, Where: procedure.AtDistrict}
var government = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}

// The stages.
var (
	Hearing = procedure.Stage{
		Name:        "hearing",
		Title:       "听取街道意见",
		Segment:     "征集",
		Does:        "填报对清单调整的意见",
		Shows:       []string{"why"},
		CanTakeBack: true,
		Basis:       procedure.Basis{Text: "系统默认：5 个工作日内填报意见", Tag: rules.Default},
		Sign:        procedure.Collect,
		Silence:     procedure.Noted,
		Seat:        procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtDistrict, EveryUnit: true},
		Within:      procedure.Workdays("hearing"),
		RemindDays:  2,
		EscalateTo:  government,
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "同意", Effect: procedure.Forward, Then: []string{"decision"}},
			{
				Answer:  procedure.AgreeIf,
				Label:   "附条件同意",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"decision"},
			},
			{
				Answer:  procedure.Object,
				Label:   "不同意",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"decision"},
			},
		},
	}
	Decision = procedure.Stage{
		Name:       "decision",
		Title:      "联席会议审定",
		Segment:    "审定",
		Does:       "审定清单调整",
		Shows:      []string{"why"},
		Basis:      procedure.Basis{Text: "系统默认：清单每年调整，自征求意见结束起 15 个工作日内审定", Tag: rules.Default},
		EscalateTo: government,
		RemindDays: 3,
		Seat:       procedure.Seat{Role: procedure.JointMeeting, Where: procedure.AtDistrict},
		Within:     procedure.Workdays("decision"),
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "同意调整并转入公布",
				Effect: procedure.Forward,
				Then:   []string{"publication"},
			},
			{
				Answer:  procedure.Object,
				Label:   "不同意调整",
				After:   "办件结束，清单不变",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
			{Answer: procedure.Return, Label: "退回前面的环节", Effect: procedure.Back, Opinion: true},
		}...),
	}
	Publication = procedure.Stage{
		Name:             "publication",
		Title:            "公布新版清单",
		Segment:          "公布",
		Does:             "公布新版清单",
		Shows:            []string{"why"},
		AwaitsCorrection: true,
		Basis:            procedure.Basis{Text: "系统默认：审定后 5 个工作日内公布", Tag: rules.Default},
		Seat:             office,
		EscalateTo:       government,
		Within:           procedure.Workdays("publication"),
		RemindDays:       2,
		Options: []procedure.Option{
			{Answer: procedure.Publish, Label: "公布新版清单", Effect: procedure.Forward},
		},
	}
)

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure {
	return procedure.Procedure{
		Kind:      Kind,
		Version:   1,
		Name:      "年度清单调整",
		Summary:   "汇总一年来的变化，听取街道意见，经联席会议审定后公布新版清单。",
		Duration:  "每年一次；15 个工作日内审定",
		Prepare:   []string{"拟增加、修改、删除的事项", "各事项的依据和牵头部门"},
		Decides:   []string{"街道填报意见", "准入联席会议审定", "准入办公布"},
		Prefix:    "QD",
		Pack:      "local.xw.admission",
		Initiator: procedure.AdmissionOffice,
		Pauses:    procedure.AdmissionOffice,
		Stages:    []procedure.Stage{Hearing, Decision, Publication},
		Graph:     flowchart,
		Elsewhere: []string{"北京市街道办事处条例第三十二条：清单定期调整并公布"},
		Schema:    schema,
		UI:        ui,
	}
}

// Form is what the office files, and the facts the workflow decides on.
type Form struct {
	Title   string                 `json:"title"`
	Why     string                 `json:"why"`
	Changes []procedure.ListChange `json:"changes"`
}
