package app

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

func TestAJumpReachesTheCasesAlthoughItsCallerHasLeft(t *testing.T) {
	t.Parallel()
	ctx, leave := context.WithCancel(t.Context())
	defer leave()

	var told procedure.Clock
	signal := func(ctx context.Context, _ []string, _ string, payload any) error {
		leave()
		if ctx.Err() == nil {
			told = payload.(procedure.Clock)
		}
		return ctx.Err()
	}
	k := &clock{mapping: procedure.RealClock(), store: storetest.Open(t), signal: signal}

	_, err := k.Jump(ctx, time.Now().AddDate(0, 0, 1))
	require.NoError(t, err)
	require.Equal(t, k.Mapping(), told)
}
