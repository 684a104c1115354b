package activities

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Connections reads the systems that a district has registered.
type Connections interface {
	Connections(ctx context.Context, district string) ([]record.Connection, error)
}

// addServiceAccount puts the service account of the connection r.System first in p.Holders, unless either is missing or disabled.
func (a *Activities) addServiceAccount(ctx context.Context, r PlanRequest, p *Plan) error {
	all, err := a.Connections.Connections(ctx, r.District)
	if err != nil {
		return err
	}
	c, _ := record.FindConnection(all, r.System)
	if c.Disabled || c.Account == "" {
		return nil
	}
	day := calendar.DateOf(r.Now).String()
	accounts, err := a.Directory.Holders(ctx, record.HolderQuery{District: r.District, Seat: procedure.ServiceSeat(c.Account), Day: day})
	if err != nil || len(accounts) == 0 {
		return err
	}
	if enabled, err := a.Directory.Manned(ctx, accounts[0], day); err != nil {
		return fmt.Errorf("service account %s: %w", c.Account, err)
	} else if !enabled {
		return nil
	}
	p.Holders = slices.Insert(p.Holders, 0, accounts[0])
	for i := range p.Unmanned {
		p.Unmanned[i]++
	}
	return nil
}
