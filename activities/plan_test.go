package activities

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestAFixedDayRecordsHowItsCalendarTreatsFestivals(t *testing.T) {
	t.Parallel()
	withoutTables, err := calendar.New()
	require.NoError(t, err)
	midAutumn := calendar.Date{Year: 2027, Month: time.September, Day: 15}
	input := DeadlineInput{On: midAutumn, OnWorkday: true}

	for festivals, day := range map[bool]calendar.Date{false: midAutumn, true: midAutumn.AddDays(1)} {
		deadline := input.onFixedDay(withoutTables.WithFestivals(festivals))
		require.Equal(t, day, deadline.Day)
		require.Equal(t, festivals, deadline.Festivals)
	}
}

// bureaus is a district in which every unit has a head. Only "held" has a clerk, and the post of "former" has ended.
type bureaus struct{ Directory }

func (bureaus) Manned(_ context.Context, h procedure.Holder, _ string) (bool, error) {
	return h.Unit == "held" || h.Role != procedure.DepartmentClerk, nil
}

func (bureaus) IsInTerm(_ context.Context, h procedure.Holder, _ string) (bool, error) {
	return h.Unit != "former", nil
}

func TestTheHeadOfAUnitThatHasLostADutyGetsNoTask(t *testing.T) {
	t.Parallel()
	const clerk = procedure.DepartmentClerk
	head := procedure.HeadAt(procedure.Department)
	for name, test := range map[string]struct {
		sign        procedure.Sign
		unit, other string
		want        procedure.Role
	}{
		"the duty has moved":       {procedure.Any, "former", "held", clerk},
		"no unit has anybody":      {procedure.Any, "vacant", "former", head},
		"no unit has the duty":     {procedure.Any, "former", "former", clerk},
		"a former member":          {procedure.All, "former", "held", clerk},
		"a member without a clerk": {procedure.All, "vacant", "held", head},
	} {
		req := PlanRequest{
			Seat:    procedure.Seat{Role: clerk, Where: procedure.AtDistrict, OrHead: true},
			Opening: &Opening{Sign: test.sign},
		}
		posts := []procedure.Holder{{Unit: test.unit, Role: clerk}, {Unit: test.other, Role: clerk}}

		reached, err := (&Activities{Directory: bureaus{}}).replaceVacant(t.Context(), req, posts)
		require.NoError(t, err)
		require.Equal(t, test.want, reached[0].Role, name)
	}
}
