package workflowtest

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// This file helps tests to define tiny procedures of their own, with which they exercise package caserun.

var (
	OfficeSeat   = procedure.Seat{Role: procedure.AdmissionOffice, Where: procedure.AtDistrict}
	SuperiorSeat = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
	StageA       = TrialStage("a", OfficeSeat, procedure.Single)
)

var FiveDays = &procedure.Span{Figure: "hearing", Unit: calendar.Workday}

// TrialStage is a stage of five working days with an early reminder and a superior.
func TrialStage(name string, seat procedure.Seat, sign procedure.Sign) procedure.Stage {
	return procedure.Stage{
		Name:        name,
		Title:       name,
		Seat:        seat,
		Sign:        sign,
		CanTakeBack: true,
		Within:      FiveDays,
		RemindDays:  2,
		EscalateTo:  SuperiorSeat,
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "同意", Effect: procedure.Forward},
			{Answer: procedure.AgreeIf, Label: "附条件同意", Effect: procedure.Forward, Opinion: true},
			{Answer: procedure.Object, Label: "不同意", Effect: procedure.Stop, Opinion: true},
			{Answer: procedure.Return, Label: "退回", Effect: procedure.Back, Opinion: true},
		},
	}
}

// Deciding is the procedure of one stage; its outcome says what was answered.
func Deciding(stage procedure.Stage) func(caserun.Case) (procedure.Outcome, error) {
	return func(c caserun.Case) (procedure.Outcome, error) {
		return c.Close(procedure.Completed, string(c.Decide(stage)))
	}
}

// Trial plays a procedure written in a test.
func (c *Harness) Trial(body func(caserun.Case) (procedure.Outcome, error)) procedure.Outcome {
	c.T.Helper()
	f := SampleFiling()
	f.Kind = "trial"
	return c.TrialOf(f, body)
}

func (c *Harness) TrialOf(f procedure.Filing, body func(caserun.Case) (procedure.Outcome, error)) procedure.Outcome {
	c.T.Helper()
	return c.Play(func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		return body(caserun.NewCase(ctx, procedure.Procedure{
			Kind:   "trial",
			Pauses: procedure.AdmissionOffice,
		}, f, caserun.Facts{Title: "试办", Communities: Communities}))
	}, f)
}
