package catalog

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

// stageFaults returns the declarations from which package awaited would derive no owner, a wrong superior or a wrong
// day. What a stage leaves out gets a default there. Waits are checked on the recorded stories: see awaitedFaults in
// package workflows.
func stageFaults(p procedure.Procedure) (faults []string) {
	for _, s := range p.Stages {
		if s.Seat.Role == "" || s.Seat.Where == "" {
			faults = append(faults, s.Name+" has no owner")
		}
		if s.EscalateTo.Role != "" && !slices.Contains(procedure.Roles(), s.EscalateTo.Role) {
			faults = append(faults, s.Name+" is reported to an unknown post")
		}
		if _, known := p.Stage(s.NoLaterThan); !known && s.NoLaterThan != "" {
			faults = append(faults, s.Name+" takes its day from an unknown stage")
		}
	}
	return faults
}

func TestConformance_StagesDeclareAValidOwnerSuperiorAndDay(t *testing.T) {
	t.Parallel()
	all := All()
	for _, name := range library.Templates() {
		published, err := flow.Publish(library.Template(name).Text(), "XW", procedure.Kind(name), 1)
		require.NoError(t, err)
		all = append(all, published.Procedure)
	}
	for _, p := range all {
		assert.Empty(t, stageFaults(p), p.Kind)
	}
}

func TestConformance_NoticesAFaultyStage(t *testing.T) {
	t.Parallel()
	seat := procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
	faulty := procedure.Procedure{
		Stages: []procedure.Stage{
			{Name: "a"},
			{Name: "b", Seat: seat, EscalateTo: procedure.Seat{Role: "mayor"}},
			{Name: "c", Seat: seat, NoLaterThan: "d"},
		},
	}
	require.Equal(t, []string{
		"a has no owner",
		"b is reported to an unknown post",
		"c takes its day from an unknown stage",
	}, stageFaults(faulty))
}

func TestConformance_EveryProcedureNamesItsMatter(t *testing.T) {
	t.Parallel()
	for kind, intake := range Intakes(nil) {
		assert.NotNil(t, intake.Matter, kind)
	}
}
