// Package faults injects failures into a demonstration (演示故障), so that operators can see and repair every kind of
// incident. It is installed only in a demonstration, and writes neither to an event log nor to a workflow history.
package faults

import (
	"context"
	"slices"
	"strings"
	"sync"

	"gongzhi/internal/procedure"
	"gongzhi/server"
)

// The faults. All but Workers and Detector affect one case.
const (
	Record   = "record"   // the case's activities fail, so its workflow cannot record events
	Code     = "code"     // its workflow panics when the clock jumps
	Engine   = "engine"   // its workflow is terminated directly in the engine; this cannot be undone
	Notice   = "notice"   // the notices that it has published look too short
	Delivery = "delivery" // text messages about it are refused
	Detector = "detector" // the detector of 反复退回 fails
	Workers  = "workers"  // the workers are stopped
)

var titles = []struct{ name, title string }{
	{Record, "记录写入失败"},
	{Code, "程序出错"},
	{Engine, "办件被引擎终止"},
	{Notice, "公示天数不足"},
	{Delivery, "短信被拒收"},
	{Detector, "检测失败"},
	{Workers, "流程处理服务停止"},
}

// appliesToOneCase reports whether the named fault affects a single case, and so needs a case number.
func appliesToOneCase(name string) bool { return name != Detector && name != Workers }

// Plant controls the engine and the workers of a demonstration.
type Plant interface {
	// End terminates the workflow of a case.
	End(ctx context.Context, number string) error
	// Start starts the workers, Stop stops them. Both may be repeated.
	Start() error
	Stop()
}

// Faults holds the injected faults of a demonstration. They are in memory, so a restart clears them.
type Faults struct {
	plant Plant

	mu    sync.Mutex
	on    []server.Fault
	short map[string]bool // the notices that look too short, see Displays
	seen  map[string]bool // the cases whose notices are known
}

// New returns Faults with none injected.
func New(p Plant) *Faults {
	return &Faults{plant: p, short: map[string]bool{}, seen: map[string]bool{}}
}

// Faults returns the faults that are injected now.
func (f *Faults) Faults() []server.Fault {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.on)
}

// SetFault injects a fault, or clears it if on is false. The fault Engine terminates a workflow and cannot be
// cleared; the fault Workers stops or restarts the workers. It refuses an unknown fault, and a case number that is
// missing or superfluous.
func (f *Faults) SetFault(ctx context.Context, x server.Fault, on bool) error {
	i := slices.IndexFunc(titles, func(t struct{ name, title string }) bool { return t.name == x.Fault })
	if i < 0 {
		return procedure.Errorf(procedure.NotFound, "fault.unknown", "故障类型「%.20s」不存在", x.Fault)
	}

	x.Title = titles[i].title
	switch {
	case appliesToOneCase(x.Fault) && x.Case == "":
		return procedure.Errorf(procedure.Invalid, "fault.case", "「%s」须指定办件", x.Title)
	case !appliesToOneCase(x.Fault) && x.Case != "":
		return procedure.Errorf(procedure.Invalid, "fault.case", "「%s」无需指定办件", x.Title)
	case x.Fault == Engine && !on:
		return procedure.Errorf(procedure.Conflict, "fault.final", "办件已被流程引擎终止，请在运行监控中校正")
	case x.Fault == Engine:
		return f.plant.End(ctx, x.Case)
	}

	f.set(x, on)
	if x.Fault != Workers {
		return nil
	}
	if on {
		f.plant.Stop()
		return nil
	}

	return f.plant.Start()
}

// set adds x to the injected faults if on is true, and otherwise removes it. Removing a Notice fault also clears
// f.seen for its case.
func (f *Faults) set(x server.Fault, on bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.on = slices.DeleteFunc(f.on, func(o server.Fault) bool { return o.Fault == x.Fault && o.Case == x.Case })
	if on {
		f.on = append(f.on, x)
	} else if x.Fault == Notice {
		delete(f.seen, x.Case)
	}
}

// isInjected reports whether a fault is injected for the case with that number; "" stands for a fault that
// belongs to no case.
func (f *Faults) isInjected(fault, number string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.ContainsFunc(f.on, func(o server.Fault) bool { return o.Fault == fault && o.Case == number })
}

// caseOf returns the case number in a workflow id, or "" for a workflow that is not a case.
func caseOf(workflow string) string {
	number, ok := strings.CutPrefix(workflow, "case:")
	if !ok {
		return ""
	}
	return number
}
