// Package api holds the tests that span all modules: every route has a policy, a sample and a row in
// the table of access.
package api

import (
	"testing"

	"gongzhi/internal/admissions/admissionstest"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/server/servertest"
)

// newWorld is a world with every feature.
func newWorld(t *testing.T, change ...func(*servertest.Config)) *servertest.World {
	t.Helper()
	return servertest.New(t, append(change, servertest.WithWorkplace, servertest.WithSystems("in.example.cn"),
		admissionstest.With, pollstest.With, electionstest.With, purchasestest.With)...)
}
