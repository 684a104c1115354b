package flow

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDeclaringAPaymentKeepsItsOpenTaskAndDeadline(t *testing.T) {
	t.Parallel()
	old := versioned(NewPayment("pay"))
	next := changed(t, old, func(d *Definition) { d.Stage("pay").Payment = &Payment{Amount: "cost"} })
	at := standing(old, Values{{Name: "cost", Is: "500"}})

	m := Migrate(old, next, at, Refit{Facts: at.Facts})
	require.Empty(t, m.Refusal)
	require.False(t, m.Track.Again)
	require.Empty(t, m.Notes)
}
