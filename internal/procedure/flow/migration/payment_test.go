package migration

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
)

func TestDeclaringAPaymentKeepsItsOpenTaskAndDeadline(t *testing.T) {
	t.Parallel()
	old := versioned(flowtest.NewPayment("pay"))
	next := changed(t, old, func(d *flow.Definition) { d.Stage("pay").Payment = &flow.Payment{Amount: "cost"} })
	at := standing(old, flow.Values{{Name: "cost", Is: "500"}})

	m := Migrate(old, next, at, flow.Refit{Facts: at.Facts})
	require.Empty(t, m.Refusal)
	require.False(t, m.Track.Again)
	require.Empty(t, m.Notes)
}
