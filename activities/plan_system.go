package activities

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Connections reads the systems that a district has registered.
type Connections interface {
	Connections(ctx context.Context, district string) ([]record.Connection, error)
}

// addServiceAccount puts the service account of the connection req.System first in plan.Holders, unless either is
// missing or disabled.
func (a *Activities) addServiceAccount(ctx context.Context, req PlanRequest, plan *Plan) error {
	connections, err := a.Connections.Connections(ctx, req.District)
	if err != nil {
		return err
	}
	connection, _ := record.FindConnection(connections, req.System)
	if connection.Disabled || connection.Account == "" {
		return nil
	}

	day := calendar.DateOf(req.Now).String()
	query := record.HolderQuery{District: req.District, Seat: procedure.ServiceSeat(connection.Account), Day: day}
	accounts, err := a.Directory.Holders(ctx, query)
	if err != nil || len(accounts) == 0 {
		return err
	}
	enabled, err := a.Directory.Manned(ctx, accounts[0], day)
	if err != nil {
		return fmt.Errorf("service account %s: %w", connection.Account, err)
	}
	if !enabled {
		return nil
	}

	plan.Holders = slices.Insert(plan.Holders, 0, accounts[0])
	for i := range plan.Unmanned { // these are indexes into Holders
		plan.Unmanned[i]++
	}
	return nil
}
