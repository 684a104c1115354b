package app

import (
	"context"
	"errors"
	"slices"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/internal/features/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/catalog"
	"gongzhi/rules"
	"gongzhi/store"
)

// applying reads for the judges of applications (procedure.Reads) what each kind asks for.
type applying struct {
	*store.Reader
	numbers map[string]string // of notices
	offers  *bidding.Safe     // nil: none are opened
}

// judging is what the judges of applications read. The setting was checked when the program started.
func judging(cfg Config, r *store.Reader) applying {
	numbers, _ := catalog.NoticeNumbers(cfg.NoticeNumbers)
	return applying{Reader: r, numbers: numbers}
}

// NoticeNumbers implements procedure.Numbers.
func (r applying) NoticeNumbers() map[string]string { return r.numbers }

// UnitsAt implements procedure.Units.
func (r applying) UnitsAt(ctx context.Context, district string, level procedure.Level) ([]string, error) {
	all, err := r.Units(ctx)
	return unitsAt(all, district, level), err
}

// unitsAt are the units that new applications may name.
func unitsAt(all []record.Unit, district string, level procedure.Level) []string {
	codes := []string{}
	for _, u := range all {
		if !u.Disabled && u.Level == level && u.District == district {
			codes = append(codes, u.Code)
		}
	}
	return codes
}

// CommunitiesOf implements procedure.Units.
func (r applying) CommunitiesOf(ctx context.Context, street string) (codes []string, err error) {
	all, err := r.Units(ctx)
	for _, u := range all {
		if !u.Disabled && u.Level == procedure.Community && u.Parent == street {
			codes = append(codes, u.Code)
		}
	}
	return codes, err
}

// UnitNames implements procedure.Units.
func (r applying) UnitNames(ctx context.Context, codes ...string) ([]string, error) {
	all, err := r.Units(ctx)
	names := slices.Clone(codes)
	for i, code := range codes {
		if n := slices.IndexFunc(all, func(u record.Unit) bool { return u.Code == code }); n >= 0 {
			names[i] = all[n].Name
		}
	}
	return names, err
}

// CurrentList implements procedure.Lists.
func (r applying) CurrentList(ctx context.Context, district string) (procedure.List, error) {
	v, err := r.List(ctx, district, "")
	if none(err) {
		err = nil
	}
	return procedure.List{Brought: v.Brought(), Items: v.Items}, err
}

// Filed implements procedure.Cases.
func (r applying) Filed(ctx context.Context, number string) (*procedure.Filed, error) {
	c, err := r.Case(ctx, record.Scope{{Everything: true}}, number)
	if none(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	f := &procedure.Filed{Number: c.Number, Kind: c.Kind, District: c.District, Unit: c.Unit, UnitName: c.UnitName, State: c.State}
	if f.Followers, err = r.Followers(ctx, number); err != nil {
		return nil, err
	}
	filing, err := r.CaseFiling(ctx, number)
	f.Form = filing.Form
	return f, err
}

// lookedBack is how many votes of a unit are looked at for one that failed lately.
const lookedBack = 200

// FailedVotes implements procedure.Votes.
func (r applying) FailedVotes(ctx context.Context, unit string) ([]procedure.FailedVote, error) {
	polls, err := r.PollsOf(ctx, unit, lookedBack)
	var failed []procedure.FailedVote
	for _, p := range polls {
		if p.State == ballot.Final && p.Result != nil && p.Result.Verdict.Outcome != rules.Passed {
			failed = append(failed, procedure.FailedVote{Number: p.Number, Title: p.Title, Ended: p.Finished()})
		}
	}
	return failed, err
}

// VotersOn implements procedure.Electorates.
func (r applying) VotersOn(ctx context.Context, number string) (int64, error) {
	roll, err := r.Electorate(ctx, number)
	return int64(roll.Voters), err
}

// ContractBook implements procedure.Books.
func (r applying) ContractBook(ctx context.Context, number string) (*procedure.ContractBook, error) {
	all, err := r.Contracts(ctx)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(c contracts.Summary) bool { return c.Of(number) })
	if i < 0 {
		return nil, nil
	}
	book, err := r.Contract(ctx, all[i].ID)
	if err != nil {
		return nil, err
	}
	return book.ForCase(), nil
}

// WithContracts implements procedure.Books.
func (r applying) WithContracts(ctx context.Context, unit string, cases []rules.Bought) ([]rules.Bought, error) {
	return contracts.Purchases(ctx, r, unit, "", cases)
}

// OpenedOffers implements procedure.Offers.
func (r applying) OpenedOffers(ctx context.Context, number string, t procedure.Tender) (list []procedure.OpenedOffer, err error) {
	last := t.Last()
	if r.offers == nil || last == nil || !last.Opened {
		return nil, nil
	}
	offers, err := r.offers.Open(ctx, bidding.Round{Case: number, No: len(t.Rounds), Until: last.Until})
	for _, o := range offers {
		list = append(list, procedure.OpenedOffer{Name: o.Supplier.Name, Code: o.Supplier.Code, Contact: o.Supplier.Contact, Fen: o.Price, Project: o.Project})
	}
	return list, err
}

// UnregisteredLetters implements procedure.Offers. A letter whose case is filed but has not started counts as unregistered.
func (r applying) UnregisteredLetters(ctx context.Context, number string) (list []procedure.Letter, err error) {
	letters, err := r.Letters(ctx, number)
	for _, l := range letters {
		filed, err := r.Command(ctx, l.Key())
		if err != nil && !none(err) {
			return nil, err
		}
		if filed.State != record.CommandDone {
			list = append(list, l.Content())
		}
	}
	return list, err
}

// none tells whether an error says that there is no such thing.
func none(err error) bool {
	var refusal *procedure.Error
	return errors.As(err, &refusal) && refusal.Kind == procedure.NotFound
}
