package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhoMayStartAProcedure(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) string {
		return codeOrNone(MayStartKind(s.Who, s.Proc, s.Proc.CanBeOpenedFor))
	}, asFiler)
	child := func(s *sample) { s.Proc.Child = true }
	rule.gives("", "the filing post")
	rule.gives("case.not_initiator", "another post", asHead)
	rule.gives("procedure.retired", "retired", func(s *sample) { s.Proc.Retired = true })
	rule.gives("case.child_only", "another post, of a child", child, asHead)
	rule.gives("", "the filing post, of a child", child)
	rule.gives("unit.disabled", "a disabled unit", func(s *sample) { s.Who.Disabled = true })
	rule.gives("case.no_district", "outside all districts", func(s *sample) { s.Who.District = "" })
	rule.gives("", "a system", asSystem(record.ScopeStart))
	rule.gives("service.kind", "a system of other procedures", asSystem(record.ScopeStart), func(s *sample) {
		s.Who.Service.Kinds = nil
	})
	rule.gives("service.kind", "a system, of a child", asSystem(record.ScopeStart), child)
}

func TestAtWhichLevelsAllStaffMayFile(t *testing.T) {
	t.Parallel()
	for level, isLocal := range map[procedure.Level]bool{
		procedure.Street:     true,
		procedure.Community:  true,
		procedure.Department: false,
	} {
		unit := record.Unit{Level: level}
		require.Equal(t, isLocal,
			isAmongStaff(procedure.Procedure{Requesters: []procedure.Role{procedure.Member}}, unit), level)
		require.Equal(t, level == procedure.Street,
			isAmongStaff(procedure.Procedure{Initiator: procedure.StreetStaff}, unit), level)
	}
}
