package store_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testRejectedTitled: only rejected cases are found, the newest first, and a withdrawn follower is not counted.
func testRejectedTitled(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	require.NoError(t, b.SaveUnit(ctx, record.Unit{
		Code:  storetest.Initiator.Unit,
		Name:  "区财政局",
		Level: procedure.Department,
		Path:  "/x/",
	}))

	var numbers []string
	for i, state := range []procedure.CaseState{
		procedure.Rejected, procedure.Withdrawn, procedure.Rejected, procedure.Completed,
	} {
		in := storetest.Filing(fmt.Sprint("c", i))
		if i == 1 || i == 2 {
			in.Command.Filing.Follows, in.Command.Filing.Most = numbers[0], 1
		}
		c, _, err := b.StartCase(ctx, in)
		require.NoError(t, err)
		storetest.AppendAll(t, b, storetest.NewScript(c.Case).Ends(state))
		numbers = append(numbers, c.Case)
	}

	found := func(district string, matches bool) (numbers []string) {
		for f, err := range b.RejectedTitled(ctx, district, storetest.Kind, func(string) bool { return matches }) {
			require.NoError(t, err)
			numbers = append(numbers, f.Number)
		}
		return numbers
	}
	require.Equal(t, []string{numbers[2], numbers[0]}, found("XW", true))
	require.Empty(t, found("XW", false))
	require.Empty(t, found("other", true))
}
