package sim

import (
	"context"
	"strings"

	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/config"
)

// verifyResults runs the check of `gongzhi verify all` on the cases of a seed. What it names is a wrong result,
// or a false alarm.
func (w *World) verifyResults(ctx context.Context) {
	var named strings.Builder
	if err := app.VerifyResults(ctx, &named, w.Program.Store, config.Config{BallotKey: BallotKey}); err != nil {
		w.Failf("verify.results", "", "%v\n%s", err, named.String())
	}
}
