package workflowtest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// checkAmendments tests the amendments of each procedure, which are the stages that change a decision in a running
// case. Each must be made in some script and be followed by further events there. The stages and waits during which it
// is allowed (its window) must exist.
func (f *Family) checkAmendments(t *testing.T, scripts []Script) {
	records := map[procedure.Kind][][]procedure.Event{}
	for _, s := range scripts {
		records[s.Filing.Kind] = append(records[s.Filing.Kind], f.PerformOnce(t, s).Events)
	}
	for kind, b := range f.Procedures {
		if isChosen(kind) {
			require.Empty(t, f.AmendmentFaults(b.Declare(), records[kind]), kind)
		}
	}
}

// AmendmentFaults returns the failures of those checks for p, given the event logs of its scripts.
func (f *Family) AmendmentFaults(p procedure.Procedure, records [][]procedure.Event) (faults []string) {
	related := []procedure.Procedure{p}
	for _, b := range f.Procedures {
		related = append(related, b.Declare())
	}

	waits := append([]string{procedure.WaitChild}, f.Procedures[p.Kind].SharedWaits...)
	followed := map[string]bool{}
	for _, events := range records {
		for i, e := range events {
			switch e.Type {
			case procedure.WaitOpened:
				waits = append(waits, Payload[procedure.Waiting](e).What)
			case procedure.StageLeft:
				left := Payload[procedure.Left](e)
				stage, _ := p.Stage(left.Stage)
				o, _ := stage.Option(left.Answer)
				if o.Effect == procedure.Forward && i+1 < len(events) && events[i+1].At.Equal(e.At) {
					followed[left.Stage] = true
				}
			}
		}
	}

	for _, s := range p.Amendments() {
		if !followed[s.Name] && !slices.Contains(f.ServerAmendments, s.Name) {
			faults = append(faults, fmt.Sprintf("in no story does anything follow from the amendment %s", s.Name))
		}
		for _, name := range s.Amends.During { // procedures that share an amendment share its window
			has := func(of procedure.Procedure) bool { _, known := of.Stage(name); return known }
			if !slices.ContainsFunc(related, has) && !slices.Contains(waits, name) {
				faults = append(faults,
					fmt.Sprintf("the window of %s names %s, which is no stage and no wait of any story", s.Name, name))
			}
		}
	}

	return faults
}
