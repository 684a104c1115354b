package app

import (
	"slices"
	"sync"

	sdkworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
	"gongzhi/procedure/catalog"
	"gongzhi/workflows"
)

// Procedure is one that a program has beside those of the catalogue, with its order and the judge of its applications.
type Procedure struct {
	procedure.Procedure
	Carry  workflows.Func
	Intake procedure.Intake
}

// kinds are the procedures that a program has of its own.
type kinds []Procedure

// catalogue is made once: every request asks for it, and nobody changes it.
var catalogue = sync.OnceValue(catalog.All)

// all are the procedures of the program, those of the catalogue first.
func (k kinds) all() []procedure.Procedure {
	list := slices.Clip(catalogue())
	for _, own := range k {
		list = append(list, own.Procedure)
	}
	return list
}

// stage finds a stage of any procedure.
func (k kinds) stage(kind procedure.Kind, name string) (procedure.Stage, bool) {
	return k.find(kind).Stage(name)
}

func (k kinds) find(kind procedure.Kind) procedure.Procedure {
	all := k.all()
	i := slices.IndexFunc(all, func(p procedure.Procedure) bool { return p.Kind == kind })
	if i < 0 {
		return procedure.Procedure{}
	}
	return all[i]
}

// intakes are the judges of applications.
func (k kinds) intakes(r procedure.Reads) map[procedure.Kind]procedure.Intake {
	judges := catalog.Intakes(r)
	for _, own := range k {
		judges[own.Kind] = own.Intake
	}
	return judges
}

// carry lets a worker of the cases carry them.
func (k kinds) carry(w sdkworker.Worker) {
	for _, own := range k {
		w.RegisterWorkflowWithOptions(own.Carry, workflow.RegisterOptions{Name: string(own.Kind)})
	}
}
