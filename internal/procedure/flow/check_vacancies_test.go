package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestOneVacancyIsOneProblem(t *testing.T) {
	t.Parallel()
	d := Template("simple")
	Insert(d, "done", Ask("first"))
	Insert(d, "done", Ask("second"))
	d.Starts = []procedure.Role{procedure.Hotline}
	flaws := CheckVacancies(d, func(r procedure.Role) bool { return r != procedure.Hotline })
	require.Equal(t, []string{"seat.vacant first"}, Codes(flaws))
	require.Contains(t, flaws[0].Message, "「first」、「second」：本区尚无人担任")

	d.Starts = []procedure.Role{procedure.GridWorker}
	require.Len(t, CheckVacancies(d, func(procedure.Role) bool { return false }), 3, "three posts are vacant")

	d.Stage("first").Who = d.Stage("review").Who
	warnings := Codes(Warnings(d, func(procedure.Seat) (all, vacant int) { return 3, 2 }))
	require.Contains(t, warnings, "seat.rare review")
	require.NotContains(t, warnings, "seat.rare first")
}

func TestNoHeadStandsInForADutyThatNoUnitOfTheDistrictHas(t *testing.T) {
	t.Parallel()
	d := Template("report")
	d.Stage("grid").Who = Who{Role: procedure.Auditor, At: string(procedure.AtDistrict)}

	flaws := CheckVacancies(d, func(r procedure.Role) bool { return r != procedure.Auditor })

	require.Equal(t, []string{"seat.vacant grid"}, Codes(flaws))
}
