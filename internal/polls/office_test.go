package polls

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// offices has the earlier cases of a unit, and the office number of every account.
type offices struct {
	procedure.Reads
	earlier []procedure.Filed
	phone   string
}

func (o offices) Concerning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return o.earlier, nil
}

func (o offices) OfficePhone(context.Context, string) (string, error) { return o.phone, nil }

func TestAFilingIsOfferedTheOfficeThatIsKnown(t *testing.T) {
	t.Parallel()
	earlier := []procedure.Filed{
		{Unit: "0101", Form: []byte(`{"office_address":"旧址"}`)},
		{Unit: "0101", Form: []byte(`{"office_address":"服务站","office_phone":"5550100"}`)},
		{Unit: "0102", Form: []byte(`{"office_address":"其他社区"}`)},
		{Unit: "0101", Form: []byte(`{}`)},
	}
	check := func(r offices, typed Office) (c hook.Check) {
		who := procedure.Filer{Actor: procedure.Actor{Unit: "0101"}}
		require.NoError(t, CheckOffice(t.Context(), r, "consent", who, typed, &c))
		return c
	}

	first := check(offices{}, Office{OfficePhone: " "})
	require.Empty(t, first.Proposed)
	require.Len(t, first.Findings, 2)
	require.Equal(t, procedure.Warn, first.Findings[0].Level, "earlier clients send no office")

	later := check(offices{earlier: earlier}, Office{"服务站", "5550100"})
	require.Empty(t, later.Findings)
	require.Equal(t, map[string]any{"office_address": "服务站", "office_phone": "5550100"}, later.Proposed)
	require.Equal(t, "5550199", check(offices{earlier: earlier, phone: "5550199"}, Office{}).Proposed["office_phone"])
}
