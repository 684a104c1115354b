package app

import (
	"slices"
	"time"

	sdkworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/catalog"
	"gongzhi/store/stores"
	"gongzhi/workflows"
)

// Procedure is a procedure added to the catalogue, with its workflow and its intake.
type Procedure struct {
	procedure.Procedure
	Carry  workflows.Func
	Intake procedure.Intake
}

// kinds are the procedures of a program: those of the catalogue, its own, and once its store is open those that districts have published.
type kinds struct {
	own   []Procedure
	store *stores.Reader
}

// all are the procedures of the program, those of the catalogue first.
func (k kinds) all() []procedure.Procedure {
	if k.store != nil {
		return k.store.Catalog()
	}
	list := catalog.All()
	for _, own := range k.own {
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
func (k kinds) intakes(r catalog.Reads) map[procedure.Kind]procedure.Intake {
	judges := catalog.Intakes(r)
	for _, own := range k.own {
		judges[own.Kind] = own.Intake
	}
	return judges
}

// workflow returns the workflow that runs a filing, or nil.
func (k kinds) workflow(f procedure.Filing) workflows.Func {
	if f.Carrier() == procedure.Interpreter {
		return workflows.Flow
	}
	for _, own := range k.own {
		if own.Kind == f.Kind {
			return own.Carry
		}
	}
	return workflows.Catalog()[f.Kind]
}

// carry lets a worker of the cases run the program's own procedures, and recovered cases of all.
func (k kinds) carry(w sdkworker.Worker) {
	w.RegisterWorkflowWithOptions(workflows.Recovered(k.workflow), workflow.RegisterOptions{Name: record.RecoveredWorkflow})
	for _, own := range k.own {
		w.RegisterWorkflowWithOptions(workflows.Journalled(own.Carry), workflow.RegisterOptions{Name: string(own.Kind)})
	}
}

// publishedEvery is how long it takes at most until a program knows what another one has published.
const publishedEvery = 2 * time.Second
