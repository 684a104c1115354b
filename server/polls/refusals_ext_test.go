package polls_test

import (
	"net/http"
	"testing"

	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/servertest"
)

func TestNothingToJumpTo(t *testing.T) {
	t.Parallel()
	servertest.RefusedWith(t, pollstest.NewVoting(t).As("clerk").Do(http.MethodPost, "/clock/jump", `{"to":"next"}`),
		409, "clock.nothing")
}
