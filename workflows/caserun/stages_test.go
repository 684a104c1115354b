package caserun_test

import (
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

var (
	streetSeat      = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
	memberSeat      = procedure.Seat{Role: procedure.AdmissionMember, Where: procedure.AtDistrict}
	meetingSeat     = procedure.Seat{Role: procedure.JointMeeting, Where: procedure.AtDistrict}
	clerkSeat       = procedure.Seat{Role: procedure.DepartmentClerk, Where: procedure.AtInitiator}
	supervisionSeat = procedure.Seat{Role: procedure.Supervision, Where: procedure.AtDistrict}
)

// chaining is the procedure of several stages, one after the other.
func chaining(stages ...procedure.Stage) func(caserun.Case) (procedure.Outcome, error) {
	return func(c caserun.Case) (procedure.Outcome, error) {
		steps := make([]caserun.ChainLink, len(stages))
		for i, s := range stages {
			steps[i] = caserun.One(s)
		}
		return c.Close(procedure.Completed, string(c.Chain(steps...)))
	}
}

// rungs says which alarms rang for the tasks of a stage, and when.
func rungs(c *wt.Harness, stage string) []string {
	mine := map[string]bool{}
	for _, o := range c.OpenedAt(stage, "") {
		mine[o.Task] = true
	}
	var out []string
	for _, e := range c.Of(procedure.TaskReminded) {
		if p := wt.Payload[procedure.Reminded](e); mine[p.Task] {
			out = append(out, wt.When(e)+" "+string(p.Rung))
		}
	}
	return out
}
