package api_test

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/elections/electionstest"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
	"gongzhi/server/servertest"
)

func electWithOffices(
	t *testing.T, offices func(context.Context, string) ([]electing.Office, error),
) *servertest.World {
	t.Helper()
	w := electionstest.ElectingWithHooks(t, map[procedure.Kind]electing.Hooks{"election-programme": {Offices: offices}})
	w.App.Cases.Intakes[electing.Complaint] = procedure.Intake{}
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
	w := electWithOffices(t, func(context.Context, string) ([]electing.Office, error) {
		reads++
		return nil, nil
	})
	w.DutiesOf("admin")
	fileAbout(w, t, electing.Complaint, "0102")
	w.DutiesOf("admin")
	require.Equal(t, 1, reads)
	fileAbout(w, t, electing.Complaint, "0101")
	w.DutiesOf("admin")
	require.Equal(t, 2, reads)
}

func TestAnUnreadableCommunityHoldsUpNoOther(t *testing.T) {
	t.Parallel()
	unreadable := errors.New("the log cannot be read")
	var asked []string
	w := electWithOffices(t, func(_ context.Context, community string) ([]electing.Office, error) {
		asked = append(asked, community)
		return nil, unreadable
	})
	fileAbout(w, t, election.Kind, "0102")
	for range 2 { // the second time, the failure is known
		_, err := w.App.Cases.AllDuties(t.Context())
		require.ErrorIs(t, err, unreadable)
	}
	require.Equal(t, []string{"0101", "0102"}, asked)
}
