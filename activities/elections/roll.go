package elections

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
)

// Rolls holds the Temporal activities for an election's roll, the list of who may vote. To settle a roll is to
// make it final. Recorded histories depend on the method names. Every activity is idempotent, and no voter's name is
// sent to Temporal.
type Rolls struct {
	Store electorate.Store
	// CountVoters returns how many people may vote in a case whose roll has so many.
	CountVoters func(ctx context.Context, number string, imported int64) (int64, error)
}

// ReadyElectorate returns why a case's roll cannot be made final yet, or the zero value if it can.
func (a *Rolls) ReadyElectorate(ctx context.Context, number string, p electorate.Place) (procedure.BlockReason, error) {
	return procedure.AsBlockReason(electorate.Ready(ctx, a.Store, number, p))
}

// SettleElectorate finalizes the newest version of a roll.
func (a *Rolls) SettleElectorate(ctx context.Context, number string) error {
	_, err := a.Store.SettleElectorate(ctx, number)
	return err
}

// ReopenElectorate reopens a settled roll for verification.
func (a *Rolls) ReopenElectorate(ctx context.Context, number string) error {
	return a.Store.ReopenElectorate(ctx, number)
}

// Changes compares a roll with the one that was published.
type Changes struct {
	Voters    int64 `json:"voters"` // 0: no roll was imported
	Corrected bool  `json:"corrected"`
}

// ElectorateChanges returns a roll's current number of voters, and whether it was corrected after its publication.
// published and voters are the time of that publication and the number of voters in it. Without a stored roll it
// returns the zero value.
func (a *Rolls) ElectorateChanges(
	ctx context.Context, number string, published time.Time, voters int64,
) (Changes, error) {
	versions, err := a.Store.ElectorateVersions(ctx, number)
	if err != nil || len(versions) == 0 {
		return Changes{}, err
	}
	newest := versions[0]
	now, err := a.CountVoters(ctx, number, int64(newest.Voters))
	return Changes{
		Voters:    now,
		Corrected: now != voters || (newest.Version > 1 && newest.At.After(published)),
	}, err
}

// IsElectorateUnchallenged reports whether a case has a stored roll that can be made final as it was published: nobody
// has objected to it since, it is not corrected, and nobody is on another roll. published and voters are as for
// ElectorateChanges.
func (a *Rolls) IsElectorateUnchallenged(
	ctx context.Context, number string, p electorate.Place, published time.Time, voters int64,
) (bool, error) {
	changes, err := a.ElectorateChanges(ctx, number, published, voters)
	if err != nil || changes.Voters == 0 || changes.Corrected {
		return false, err
	}
	objections, err := a.Store.RollObjections(ctx, number)
	if err != nil ||
		slices.ContainsFunc(objections, func(appeal electorate.Appeal) bool { return !appeal.At.Before(published) }) {
		return false, err
	}
	blocked, err := a.ReadyElectorate(ctx, number, p)
	return blocked.Why == "", err
}

// CopyElectorate copies the roll of a void election to the election that repeats it, and settles the copy. The voters
// keep their numbers. It does nothing if the void election has no stored roll.
func (a *Rolls) CopyElectorate(
	ctx context.Context,
	from, to string,
	p electorate.Place,
	by string,
	at time.Time,
) error {
	versions, err := a.Store.ElectorateVersions(ctx, to)
	if err != nil {
		return err
	}

	if len(versions) == 0 {
		voters, err := electorate.AllVoters(ctx, a.Store, from)
		if err != nil || len(voters) == 0 { // without voters, the roll is kept on paper
			return err
		}
		deferred, err := a.Store.DeferredVoters(ctx, from)
		if err != nil {
			return err
		}
		housemates, err := a.Store.Housemates(ctx, from)
		if err != nil {
			return err
		}

		_, err = a.Store.BringElectorate(ctx, to, p, voters, electorate.Edition{
			Deferred:   deferred,
			Housemates: housemates,
			Why:        "沿用 " + from + " 的选民名单",
			By:         by,
			At:         at,
		})
		if err != nil {
			return err
		}
	}

	return a.SettleElectorate(ctx, to)
}
