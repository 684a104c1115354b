package app

import (
	"time"

	sdkworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/stores"
	"gongzhi/workflows"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
)

// Procedure is a procedure added to the catalogue, with its workflow and its intake.
type Procedure struct {
	procedure.Procedure
	Carry  caserun.Func // the procedure's workflow
	Intake hook.Intake
}

// procedureSet holds a program's procedures: the catalogue, Parts.Procedures, and once the store is open,
// published definitions.
type procedureSet struct {
	own   []Procedure
	store *stores.Reader
}

// all returns the built-in procedures, those of Parts.Procedures and, once the store is open, the
// published definitions.
func (k procedureSet) all() []procedure.Procedure {
	if k.store != nil {
		return k.store.Catalog()
	}
	list := catalog.All()
	for _, own := range k.own {
		list = append(list, own.Procedure)
	}
	return list
}

func (k procedureSet) findStage(kind procedure.Kind, name string) (procedure.Stage, bool) {
	return k.find(kind).Stage(name)
}

// find returns the procedure of a kind, or the zero value if there is none.
func (k procedureSet) find(kind procedure.Kind) procedure.Procedure {
	return slicex.First(k.all(), func(p procedure.Procedure) bool { return p.Kind == kind })
}

// intakes returns the intake of each built-in and added procedure by kind. The built-in intakes read
// their data through r.
func (k procedureSet) intakes(r catalog.Reads) map[procedure.Kind]hook.Intake {
	judges := catalog.Intakes(r)
	for _, own := range k.own {
		judges[own.Kind] = own.Intake
	}
	return judges
}

// workflow returns the workflow that runs a filing, or nil.
func (k procedureSet) workflow(f procedure.Filing) caserun.Func {
	if f.WorkflowType() == procedure.Interpreter {
		return interpreter.Flow
	}
	for _, own := range k.own {
		if own.Kind == f.Kind {
			return own.Carry
		}
	}
	return workflows.Catalog()[f.Kind]
}

// registerWorkflows registers with w the workflows of Parts.Procedures, and the workflow that continues
// a recovered case.
func (k procedureSet) registerWorkflows(w sdkworker.Worker) {
	w.RegisterWorkflowWithOptions(caserun.Recovered(k.workflow), workflow.RegisterOptions{
		Name: record.RecoveredWorkflow,
	})
	for _, own := range k.own {
		w.RegisterWorkflowWithOptions(caserun.Journalled(own.Carry), workflow.RegisterOptions{Name: string(own.Kind)})
	}
}

const reloadDefinitionsEvery = 2 * time.Second
