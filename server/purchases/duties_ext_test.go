package purchases_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/internal/slicex"
	"gongzhi/server/purchases"
	"gongzhi/server/servertest"
)

func listDutiesUnder(w *servertest.World, contract string) []awaited.Duty {
	w.T.Helper()
	duties, err := w.App.Cases.Duties().All(w.T.Context())
	require.NoError(w.T, err)
	return slicex.Filter(duties, func(d awaited.Duty) bool { return d.Contract == contract })
}

func TestTheDutyAsksForAContractsReview(t *testing.T) {
	t.Parallel()
	w, id := purchasestest.Registered(t)
	w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
	duties := listDutiesUnder(w, id)
	require.Len(t, duties, 1)
	messages := notify.DutyMessages(duties[0], calendar.Official(), w.Now)
	require.Len(t, messages, 1)
	require.Equal(t, notify.Funding, messages[0].Kind)
	require.Equal(t, procedure.StreetHead, messages[0].To.Role)
	require.Equal(t, "无关联办件的合同", messages[0].TaskTitle)
	require.NotEmpty(t, messages[0].From)
}

type countedBooks struct {
	contracts.Store
	reads int
}

func (c *countedBooks) Contract(ctx context.Context, id string) (*contracts.Book, error) {
	c.reads++
	return c.Store.Contract(ctx, id)
}

func TestDutiesReadABookAgainOnlyAfterAnEntry(t *testing.T) {
	t.Parallel()
	w, id := purchasestest.Registered(t)
	service := servertest.FeatureOf[*purchases.Service](w)
	books := &countedBooks{Store: service.Contracts}
	service.Contracts, service.Ledger.Contracts = books, books
	for range 2 {
		require.Len(t, listDutiesUnder(w, id), 1)
	}
	require.Equal(t, 1, books.reads)
	purchasestest.Confirm(w, id)
	require.Empty(t, listDutiesUnder(w, id))
}

// withAlteredContract lists the contract "altered", which cannot be read, before the others.
type withAlteredContract struct{ contracts.Store }

func (s withAlteredContract) UnfinishedContracts(ctx context.Context, number string) ([]contracts.Summary, error) {
	list, err := s.Store.UnfinishedContracts(ctx, number)
	return append([]contracts.Summary{{ID: "altered"}}, list...), err
}

func TestAnUnreadableContractIsNamedAndHidesNoOther(t *testing.T) {
	t.Parallel()
	w, id := purchasestest.Registered(t)
	service := servertest.FeatureOf[*purchases.Service](w)
	service.Contracts = withAlteredContract{service.Contracts}
	service.Ledger.Contracts = service.Contracts

	duties, err := w.App.Cases.Duties().All(t.Context())

	require.ErrorContains(t, err, "合同 altered")
	require.Len(t, slicex.Filter(duties, func(d awaited.Duty) bool { return d.Contract == id }), 1)
}
