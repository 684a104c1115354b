package flowtest

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

// SampleDistrict answers the reads of an intake for a district with two communities and one row of a register.
type SampleDistrict struct{}

// Calendar returns the official calendar.
func (SampleDistrict) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

// UnitsAt returns the two communities.
func (SampleDistrict) UnitsAt(context.Context, string, procedure.Level) ([]string, error) {
	return []string{"0101", "0102"}, nil
}

// CommunitiesOf returns the communities of the only street.
func (SampleDistrict) CommunitiesOf(_ context.Context, street string) ([]string, error) {
	return map[string][]string{"XW-01": {"0101", "0102"}}[street], nil
}

// UnitNames names each unit by its code.
func (SampleDistrict) UnitNames(_ context.Context, codes ...string) (names []string, _ error) {
	for _, code := range codes {
		names = append(names, "社区"+code)
	}
	return names, nil
}

// Registered knows only the hall in the register of venues.
func (SampleDistrict) Registered(
	_ context.Context, _ string, _ procedure.Actor, register, name string,
) (*procedure.KnownRow, error) {
	if register != "场地" || name != "礼堂" {
		return nil, nil
	}
	return &procedure.KnownRow{
		Case:   "XW-CD-2026-001",
		Values: map[string]json.RawMessage{"电话": []byte(`"62345678"`), "预算": []byte(`"很多"`)},
	}, nil
}

// Friday is the time at which the tests file their forms.
var Friday = time.Date(2026, 11, 20, 19, 40, 0, 0, calendar.Zone)

// NoEarlierCases is a district in which nobody has applied before.
type NoEarlierCases struct{ SampleDistrict }

// CasesOfPerson returns no case.
func (NoEarlierCases) CasesOfPerson(context.Context, procedure.Kind, string) ([]claims.PersonCase, int64, error) {
	return nil, 0, nil
}

// ReadAt reads the part of a template's form that a test cares about.
func ReadAt(t *testing.T, template, stage, form string) *flow.FormReader {
	t.Helper()
	p, err := flow.Publish(library.Template(template).Text(), "XW", "xw-own", 1)
	require.NoError(t, err)
	r, err := flow.FormIntake{Reads: NoEarlierCases{}, Published: p}.ReadForm(t.Context(), []byte("{"+form+"}"),
		procedure.Filer{Stage: stage}, Friday)
	require.NoError(t, err)
	return r
}
