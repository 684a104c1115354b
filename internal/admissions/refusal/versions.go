package refusal

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// A case keeps the version of the steps under which it was filed. This file says how the earlier version of a refusal
// differs from the current one, and has the stages that only it asks.

// OnlyAcknowledged is how version 1 differs from today's steps: the office, the supervisors and the unit that handed
// the work down each confirm in a task that they have read the receipt, and nobody can object.
const OnlyAcknowledged procedure.Difference = "only acknowledged"

var versions = procedure.Versions{{OnlyAcknowledged}}

// Has reports whether the case's version of the steps has a difference.
func (f Facts) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

var known = []procedure.Option{{Answer: procedure.Known, Label: "已阅", Effect: procedure.Forward}}

const undated = "回执自发起时生效；「已阅」仅用于记录送达情况，不设期限"

// The stages that are asked only with OnlyAcknowledged.
var (
	OfficeKnows = procedure.Stage{
		Name:    "office-knows",
		Title:   "送达准入办",
		Segment: "送达",
		Does:    "查阅拒绝回执",
		Shows:   shown,
		Basis:   basis,
		Undated: undated,
		Seat:    Office,
		Options: known,
	}
	SupervisionKnows = procedure.Stage{
		Name:    "supervision-knows",
		Title:   "送达督查",
		Segment: "送达",
		Does:    "查阅拒绝回执",
		Shows:   shown,
		Basis:   basis,
		Undated: undated,
		Seat:    Supervisors,
		Options: known,
	}
	DepartmentKnows = procedure.Stage{
		Name:    "department-knows",
		Title:   "送达布置部门",
		Segment: "送达",
		Does:    "查阅拒绝回执，停止布置",
		Shows:   shown,
		Basis:   basis,
		Undated: undated,
		Seat:    departmentClerk,
		Options: []procedure.Option{{Answer: procedure.Known, Label: "已知悉，停止布置", Effect: procedure.Forward}},
	}
)

// acknowledgement returns the step of a stage that is asked only with OnlyAcknowledged.
func acknowledgement(s procedure.Stage) graph.Node {
	isAsked := graph.Facts(func(f Facts) bool { return f.Has(OnlyAcknowledged) })
	return graph.Step(s).When("按第 1 版步骤办理", isAsked)
}
