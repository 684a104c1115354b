// Package casestest has a small procedure for tests of the case service and of the API, and [Workplace], a district
// with one case in memory.
package casestest

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Procedure returns a procedure with the features that actions depend on.
func Procedure() procedure.Procedure {
	return procedure.Procedure{
		Kind:           "admission",
		Version:        1,
		Name:           "社区工作准入",
		Prefix:         "ZR",
		Initiator:      procedure.DepartmentClerk,
		Pauses:         procedure.AdmissionOffice,
		WorkAcceptance: &procedure.StageAnswer{Stage: "handover", Answer: procedure.Received},
		Schema:         []byte(`{}`),
		UI:             []byte(`{}`),
		Stages: []procedure.Stage{
			{
				Name:        "review",
				Title:       "会审",
				Does:        "填报会审意见",
				CanTakeBack: true,
				Seat:        procedure.Seat{Role: procedure.AdmissionMember, Where: procedure.AtDistrict},
				Within:      &procedure.Span{Figure: "review", Unit: calendar.Workday},
				Options:     Options(),
				EscalateTo:  procedure.Seat{Role: procedure.GovernmentOffice},
			},
			{
				Name:  "handover",
				Title: "接收任务",
				Does:  "接收任务",
				Seat:  procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtTarget},
			},
		},
	}
}

// Options returns the answers of the procedure's first stage.
func Options() []procedure.Option {
	return []procedure.Option{
		{Answer: procedure.Agree, Label: "同意", Effect: procedure.Forward},
		{Answer: procedure.Object, Label: "不同意", Effect: procedure.Stop, Opinion: true, Danger: true},
		{Answer: procedure.Paid, Label: "已拨付", Effect: procedure.Forward, Attachment: true},
		{Answer: procedure.Return, Label: "退回", Effect: procedure.Back, Opinion: true},
	}
}
