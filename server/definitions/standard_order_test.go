package definitions

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// definitionStore is Definitions under a name that none of its methods has.
type definitionStore = Definitions

// oneOrder stores one order.
type oneOrder struct {
	definitionStore
	order record.Migration
}

func (o *oneOrder) Migration(context.Context, procedure.Kind) (record.Migration, error) {
	order := o.order
	order.Cases = slices.Clone(order.Cases)
	return order, nil
}

func (o *oneOrder) SaveMigration(_ context.Context, order record.Migration, _ record.AuditEntry) error {
	o.order = order
	return nil
}

// badCases can read no command, and of the cases only "good".
type badCases struct{ cases.Reader }

func (*badCases) Case(_ context.Context, _ record.Scope, number string) (record.Case, error) {
	if number != "good" {
		return record.Case{}, errors.New("unreadable")
	}
	return record.Case{Seq: 9}, nil
}

func (*badCases) Command(context.Context, string) (record.Command, error) {
	return record.Command{}, errors.New("unreadable")
}

func newOrderService(list []record.MigrationCase) (*Service, *oneOrder) {
	orders := &oneOrder{order: record.Migration{State: record.MigrationRunning, Cases: list}}
	return New(Deps{
		Cases:       &cases.Service{Reader: &badCases{}},
		Definitions: orders,
		Clock:       clock.Clock{Engine: time.Now, Mapping: procedure.RealClock},
	}), orders
}

func TestAnUnreadableDeferredCaseHoldsUpNoOther(t *testing.T) {
	t.Parallel()
	service, orders := newOrderService([]record.MigrationCase{
		{Case: "bad", Refusal: "正在更正", TriedAt: 3},
		{Case: "good", Refusal: "正在更正", TriedAt: 3},
	})

	err := service.resumeDeferredCases(t.Context(), orders.order)

	require.EqualError(t, err, "办件 bad：unreadable")
	require.True(t, orders.order.Cases[1].Pending())
}

func TestAFullBatchOfFailingCasesDoesNotKeepTheNextFromBeingTried(t *testing.T) {
	t.Parallel()
	var list []record.MigrationCase
	for i := range casesPerRequest + 1 {
		list = append(list, record.MigrationCase{Case: fmt.Sprint("XW-", i)})
	}
	service, _ := newOrderService(list)

	err := service.moveReadyCases(t.Context(), "")

	require.ErrorContains(t, err, fmt.Sprint("办件 XW-", casesPerRequest))
}
