package server

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// Faults injects faults into the demo, so that repairs can be tried. It is nil in production.
type Faults interface {
	// Faults returns the active faults.
	Faults() []Fault
	// SetFault injects or clears a fault. Clearing is idempotent.
	SetFault(ctx context.Context, f Fault, on bool) error
}

// Fault is an injected fault.
type Fault struct {
	Fault string `json:"fault"`
	Title string `json:"title"`
	Case  string `json:"case,omitempty"` // the number of the affected case; empty if the whole program is affected
}

// listFaults returns the simulated failures that are active in the demo. In production it returns not found.
func (s *Server) listFaults(context.Context, *rest.None) (*rest.Reply[[]Fault], error) {
	if s.DemoFaults == nil {
		return nil, procedure.ErrNotFound
	}
	return rest.Answer(append([]Fault{}, s.DemoFaults.Faults()...)), nil
}

// setFault injects or clears a simulated failure in the demo, and returns the active ones. In production it
// returns not found.
func (s *Server) setFault(ctx context.Context, in *faultInput) (*rest.Reply[[]Fault], error) {
	if s.DemoFaults == nil {
		return nil, procedure.ErrNotFound
	}
	if err := s.DemoFaults.SetFault(ctx, Fault{Fault: in.Fault, Case: in.Body.Case}, in.Body.On); err != nil {
		return nil, err
	}
	return s.listFaults(ctx, nil)
}

// FaultSwitch is a request to inject or clear a fault.
type FaultSwitch struct {
	On   bool   `json:"on"`
	Case string `json:"case,omitempty" maxLength:"40" doc:"the number of the case; empty for a fault of the whole program"`
}

type faultInput struct {
	Fault string `path:"fault" enum:"record,code,engine,notice,delivery,detector,workers"`
	Body  FaultSwitch
}
