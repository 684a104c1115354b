package election

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file has the parts of an election's flowchart that only earlier versions of the steps have.

// IsFormerStep returns a test for the step of SharedSteps that p, a version of the election, lacks.
func IsFormerStep(p procedure.Procedure) func(procedure.GraphStep) bool {
	return func(s procedure.GraphStep) bool { return s.ID == Nominees.Name && !p.Differences.Has(NomineesByTask) }
}

// stepsWithLateHandover returns SharedSteps, followed by the work of the new committee.
func stepsWithLateHandover(p procedure.Procedure) graph.Node {
	handover := graph.Together(graph.Step(declaredIn(p, Handover)), graph.Step(Leaders))
	return graph.Sequence(SharedSteps(p, nil), handover)
}

func objectionsByTask() graph.Node { return graph.Step(Objections).Maybe() }

func arrangementsByTask() (place, proxies graph.Node) {
	return graph.Step(Place).Maybe(), graph.Step(Proxies).When("由居民代表选举的除外", withProxies)
}

// followedByAppointment adds the branch in which the work of the new committee waits for its chair's post.
func followedByAppointment(writeIns graph.Node) graph.Node {
	appointment := graph.Step(Appointment).Exception().Then(Handover.Name).Also("", Leaders.Name)
	return graph.Sequence(writeIns.Also("主任变更", Appointment.Name), appointment)
}
