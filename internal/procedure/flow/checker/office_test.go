package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

const civilOffice procedure.Role = "office.street.民政科"

func TestAnOfficeIsAskedAsAWholeInAKnownUnit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		flaw string
		who  flow.Who
	}{
		{"seat.office", flow.Who{Role: civilOffice, At: "district"}},
		{"seat.office", flow.Who{Role: civilOffice, At: "streets", Everyone: true}},
		{"seat.office", flow.Who{Role: civilOffice, At: "streets", Leader: procedure.Superior}},
		{"seat.office", flow.Who{Role: "office.street.民政办公室", At: "streets"}},
		{"seat.nobody", flow.Who{Role: civilOffice, At: "communities"}},
		{"seat.role", flow.Who{Role: "office.street.", At: "streets"}},
	} {
		d := library.Template("simple")
		d.Stage("review").Who = c.who
		require.Contains(t, flowtest.Codes(Check(d).Flaws), c.flaw+" review", c.who)
	}

	d := library.Template("simple")
	d.Stage("review").Above = &flow.Who{Role: civilOffice, At: "streets"}
	require.Contains(t, flowtest.Codes(Check(d).Flaws), "seat.named review")
}

func TestABenefitGoesToAnOfficeWithOneWarning(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"allowance", "subsistence"} {
		d := library.Template(name)
		d.ReplacePost(procedure.StreetOffice, civilOffice)
		require.Empty(t, Check(d).Flaws)
		warnings := Warnings(d, func(procedure.Seat) (all, vacant int) { return 3, 1 })
		warnings = slicex.Filter(warnings, func(f flow.Flaw) bool { return f.Code == "seat.office" })
		require.Len(t, warnings, 1)
		require.Contains(t, warnings[0].Message, "3 个街道中有 1 个无民政科人员，其办件由街道负责人办理")
	}
}
