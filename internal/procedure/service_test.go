package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheUnitOfASystemWithdrawsItsCase(t *testing.T) {
	t.Parallel()
	system := Actor{User: ServiceUser("hotline"), Unit: "XW-TJ", Role: Service}
	d := Snapshot{Initiator: system, State: Running, Procedure: Procedure{Initiator: DepartmentClerk}}
	for by, may := range map[Actor]bool{
		system: true,
		{User: "clerk", Unit: "XW-TJ", Role: DepartmentClerk}:     true,
		{User: "other", Unit: "XW-CZ", Role: DepartmentClerk}:     false,
		{User: ServiceUser("city"), Unit: "XW-TJ", Role: Service}: false,
	} {
		require.Equal(t, may, d.checkWithdraw(by) == nil, by.User)
	}
}
