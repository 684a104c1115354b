package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

// Promise 11: an operator can end a case or send it back, unless he is a party to it.
func TestWhichOperatorsArePartiesToACase(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name    string
		change  func(*workplace)
		isParty bool
	}{
		{"an outsider may end it", func(*workplace) {}, false},
		{"its applicant may not", func(w *workplace) { w.kase.Initiator = "feng" }, true},
		{"somebody whom its form names may not", func(w *workplace) {
			w.nameParty(procedure.Party{User: "feng"})
		}, true},
		{"a colleague of the applicant may", func(w *workplace) {
			w.appoint("feng", "bureau", procedure.DepartmentClerk)
		}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.appoint("feng", "district", procedure.Operator)
			c.change(w)

			refusal, err := w.service.CheckImpartial(w.as(t, "feng"), grantNumber)
			require.NoError(t, err)
			parties, err := w.service.FindParties(t.Context(), grantNumber, "feng", "zhao")
			require.NoError(t, err)

			assert.Equal(t, c.isParty, refusal != nil, "he is refused")
			assert.Equal(t, c.isParty, len(parties) == 1, "he is not asked to approve")
		})
	}
}
