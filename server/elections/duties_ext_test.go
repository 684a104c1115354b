package elections_test

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/server/servertest"
)

func electWithOffices(
	t *testing.T, offices func(context.Context, string) ([]elections.Office, error),
) *servertest.World {
	t.Helper()
	w := electionstest.ElectingWithHooks(
		t,
		map[procedure.Kind]elections.Hooks{"election-programme": {Offices: offices}},
	)
	w.App.Cases.Intakes[elections.Complaint] = hook.Intake{}
	return w
}

func fileAbout(w *servertest.World, t *testing.T, kind procedure.Kind, community string) {
	t.Helper()
	form := map[string]any{"community": community}
	electionstest.Files(w, t, kind, "XJ", form, form)
}

func TestOfficesAreReadAgainOnlyAfterADisputeInTheirCommunity(t *testing.T) {
	t.Parallel()
	reads := 0
	w := electWithOffices(t, func(context.Context, string) ([]elections.Office, error) {
		reads++
		return nil, nil
	})
	w.DutiesOf("admin")
	fileAbout(w, t, elections.Complaint, "0102")
	w.DutiesOf("admin")
	require.Equal(t, 1, reads)
	fileAbout(w, t, elections.Complaint, "0101")
	w.DutiesOf("admin")
	require.Equal(t, 2, reads)
}

func TestAnUnreadableCommunityHoldsUpNoOther(t *testing.T) {
	t.Parallel()
	unreadable := errors.New("the log cannot be read")
	var asked []string
	w := electWithOffices(t, func(_ context.Context, community string) ([]elections.Office, error) {
		asked = append(asked, community)
		return nil, unreadable
	})
	fileAbout(w, t, election.Kind, "0102")
	for range 2 { // the second time, the failure is known
		_, err := w.App.Cases.Duties().All(t.Context())
		require.ErrorIs(t, err, unreadable)
	}
	require.Equal(t, []string{"0101", "0102"}, asked)
}
