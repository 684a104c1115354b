package api_test

import (
	"context"
	"errors"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	pollapi "gongzhi/features/polls/api"
	"gongzhi/features/polls/pollstest"
)

var errLetters = errors.New("the letters cannot be read")

type storeWithoutLetters struct{ pollapi.Store }

func (storeWithoutLetters) CountUnprinted(context.Context, string) (int64, error) {
	return 0, errLetters
}

func TestAnUnreadableDutyHidesNoOther(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	enterPaper(w, "director", "0001")
	w.API.Store = storeWithoutLetters{w.API.Store}
	require.Len(t, w.DutiesOf("witness"), 1)
	_, err := w.App.Cases.AllDuties(t.Context())
	require.ErrorIs(t, err, errLetters)
}

func TestTheStreetPrintsTheLettersIfTheOrganiserHasLeft(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	require.Empty(t, w.DutiesOf("street"))
	w.Leaves("director")
	require.Len(t, w.DutiesOf("street"), 1)
	require.Equal(t, 200, w.As("street").Do(http.MethodPost, pollPath+"/letters", `{}`).Code)
	require.Empty(t, w.DutiesOf("street"))
}
