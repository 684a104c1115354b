package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
)

// Promise 11: an operator can end a case or send it back, unless he is a party to it.
func TestWhichOperatorsArePartiesToACase(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name    string
		change  func(*workplace)
		isParty bool
	}{
		{name: "an outsider may end it", change: func(*workplace) {}, isParty: false},
		{name: "its applicant may not", change: func(w *workplace) { w.Case.Initiator = "feng" }, isParty: true},
		{
			name: "somebody whom its form names may not",
			change: func(w *workplace) {
				w.NameParty(procedure.Party{User: "feng"})
			},
			isParty: true,
		},
		{
			name: "a colleague of the applicant may",
			change: func(w *workplace) {
				w.Appoint("feng", "bureau", procedure.DepartmentClerk)
			},
			isParty: false,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.Appoint("feng", "district", procedure.Operator)
			c.change(w)

			refusal, err := w.service.CheckImpartial(w.As(t, "feng"), casestest.GrantNumber)
			require.NoError(t, err)
			parties, err := w.service.FindParties(t.Context(), casestest.GrantNumber, "feng", "zhao")
			require.NoError(t, err)

			assert.Equal(t, c.isParty, refusal != nil, "he is refused")
			assert.Equal(t, c.isParty, len(parties) == 1, "he is not asked to approve")
		})
	}
}
