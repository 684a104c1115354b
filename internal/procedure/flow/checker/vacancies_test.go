package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestOneVacancyIsOneProblem(t *testing.T) {
	t.Parallel()
	d := library.Template("simple")
	flowtest.Insert(d, "done", flowtest.Ask("first"))
	flowtest.Insert(d, "done", flowtest.Ask("second"))
	d.Starts = []procedure.Role{procedure.Hotline}
	flaws := CheckVacancies(d, func(r procedure.Role) bool { return r != procedure.Hotline })
	require.Equal(t, []string{"seat.vacant first"}, flowtest.Codes(flaws))
	require.Contains(t, flaws[0].Message, "「first」、「second」：本区尚无人担任")

	d.Starts = []procedure.Role{procedure.GridWorker}
	require.Len(t, CheckVacancies(d, func(procedure.Role) bool { return false }), 3, "three posts are vacant")

	d.Stage("first").Who = d.Stage("review").Who
	warnings := flowtest.Codes(Warnings(d, func(procedure.Seat) (all, vacant int) { return 3, 2 }))
	require.Contains(t, warnings, "seat.rare review")
	require.NotContains(t, warnings, "seat.rare first")
}

func TestNoHeadStandsInForADutyThatNoUnitOfTheDistrictHas(t *testing.T) {
	t.Parallel()
	d := library.Template("report")
	d.Stage("grid").Who = flow.Who{Role: procedure.Auditor, At: string(procedure.AtDistrict)}

	flaws := CheckVacancies(d, func(r procedure.Role) bool { return r != procedure.Auditor })

	require.Equal(t, []string{"seat.vacant grid"}, flowtest.Codes(flaws))
}
