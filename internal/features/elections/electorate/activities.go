package electorate

import (
	"context"
	"time"

	"gongzhi/procedure"
)

// Activities does what the workflow of an election asks for about its roll: its methods are the activities, under the names that histories
// know. Everything it does can be repeated, and no name passes through it.
type Activities struct{ Store Store }

// ReadyElectorate says why a roll cannot be settled yet.
func (c *Activities) ReadyElectorate(ctx context.Context, number string, p Place) (procedure.BlockReason, error) {
	return procedure.Mendable(Ready(ctx, c.Store, number, p))
}

// SettleElectorate makes the newest version of a roll the one that counts.
func (c *Activities) SettleElectorate(ctx context.Context, number string) error {
	_, err := c.Store.SettleElectorate(ctx, number)
	return err
}

// ReopenElectorate lets a roll be verified anew.
func (c *Activities) ReopenElectorate(ctx context.Context, number string) error {
	return c.Store.ReopenElectorate(ctx, number)
}

// Changes is how a roll stands against the one that was published.
type Changes struct {
	Voters    int64 `json:"voters"` // 0: no roll was brought
	Corrected bool  `json:"corrected"`
}

// ElectorateChanges tells whether a roll was corrected after it was published with some number of voters.
func (c *Activities) ElectorateChanges(ctx context.Context, number string, published time.Time, voters int64) (Changes, error) {
	versions, err := c.Store.ElectorateVersions(ctx, number)
	if err != nil || len(versions) == 0 {
		return Changes{}, err
	}
	newest := versions[0]
	return Changes{Voters: int64(newest.Voters), Corrected: int64(newest.Voters) != voters || newest.Version > 1 && newest.At.After(published)}, nil
}
