package integrity

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/cases/resultcheck"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// WrongResults is the number of cases and contracts whose event log is intact but whose result breaks a rule.
type WrongResults int

func (n WrongResults) Error() string {
	return fmt.Sprintf("有 %d 件办件的结果不合规定，须人工复核", int(n))
}

// VerifyResults prints the cases and contracts whose recorded result breaks a rule, and returns WrongResults if there
// are any. It writes nothing to the store.
func VerifyResults(
	ctx context.Context, out io.Writer, s *stores.Store, keys keyring.Keys, reads purchases.Reads,
) error {
	numbers, err := s.RecordedCases(ctx)
	if err != nil {
		return err
	}

	reader := resultReader{
		store:      s,
		reads:      reads,
		purchases:  purchasestore.NewReader(s.Core.Reader()),
		procedures: map[procedure.Kind]procedure.Procedure{},
	}

	for _, p := range catalog.All() {
		reader.procedures[p.Kind] = p
	}
	if reader.unlocked, err = keyring.Unlock(ctx, s, keys); err != nil {
		return err
	}

	units, err := s.Units(ctx)
	if err != nil {
		return err
	}
	named := map[string]bool{}
	name := func(number string, f resultcheck.Finding) {
		named[number] = true
		fmt.Fprintf(out, "  %s 第 %d 条：%s（%s）\n", number, f.Seq, f.Text, f.Code)
	}
	var failed []error

	noteFailure := func(what string, err error) {
		if !reader.unlocked && errors.Is(err, store.ErrPrivateLocked) {
			reader.skipped = true
		} else if err != nil {
			failed = append(failed, fmt.Errorf("%s 的结果没有核对完：%w", what, err))
		}
	}

	for _, number := range numbers {
		found, err := reader.checkCase(ctx, number)
		noteFailure(number, err)
		for _, f := range found {
			name(number, f)
		}
	}

	for _, unit := range units {
		if unit.Level != procedure.Street { // only streets buy
			continue
		}
		found, err := reader.checkSplitPurchases(ctx, unit)
		noteFailure(unit.Name+"采购", err)
		for _, number := range slices.Sorted(maps.Keys(found)) {
			name(number, found[number])
		}
	}

	overpaid, err := reader.checkAdvances(ctx, out)
	noteFailure("合同", err)
	for _, contract := range slices.Sorted(maps.Keys(overpaid)) {
		for _, f := range overpaid[contract] {
			name(contract, f)
		}
	}

	if reader.skipped {
		fmt.Fprintln(out,
			"没有这个数据库的表决密钥（GONGZHI_BALLOT_KEY），没有核对网上递交的报价和质疑，也没有核对有保密栏目的办件的结果")
	}
	if len(failed) == 0 && len(named) > 0 {
		return WrongResults(len(named))
	}

	return errors.Join(failed...)
}

type resultReader struct {
	store      *stores.Store
	reads      purchases.Reads
	purchases  *purchasestore.Reader
	procedures map[procedure.Kind]procedure.Procedure
	unlocked   bool // offers and letters can be read
	skipped    bool // for lack of the ballot key, a case was checked in part or not at all
}

// checkCase returns the rules that a case's result breaks. Without the ballot key it leaves out a purchase's offers and
// challenges, and sets r.skipped.
func (r *resultReader) checkCase(ctx context.Context, number string) ([]resultcheck.Finding, error) {
	events, err := r.store.Events(ctx, number, 0, 0)
	if err != nil || len(events) == 0 {
		return nil, err
	}

	var started procedure.Started
	if err := json.Unmarshal(events[0].Data, &started); err != nil {
		return nil, err
	}

	p, builtIn := r.procedures[started.Filing.Kind]
	if !builtIn {
		published, err := r.store.Reader().Published(ctx, started.Filing.Kind,
			procedure.CaseVersion(started.Filing.Version, events...))
		if err != nil {
			return nil, err
		}
		if published != nil {
			p = published.Procedure
		}
	}

	kase := resultcheck.Case{
		Events:    events,
		Procedure: p,
		Judges:    func(name string) bool { return decidesApplication(p, name, events[0].Actor.Role) },
	}

	var unreadable error
	switch {
	case started.Filing.Kind != "purchase":
	case !r.unlocked:
		r.skipped = true
	default:
		if kase.Challenges, err = r.loadChallenges(ctx, number); err != nil {
			return nil, err
		}
		if len(kase.Challenges) > 0 {
			if kase.ChallengesEnd, err = catalog.ReadChallengesEnd(ctx, r.reads, number); err != nil {
				return nil, err
			}
		}
		kase.SealedPrices = func(round int) (prices map[string][]int64) {
			prices, unreadable = r.loadSealedPrices(ctx, bidding.Round{Case: number, No: round})
			return prices
		}
	}

	found, err := resultcheck.Check(kase)
	return found, errors.Join(err, unreadable)
}

// decidesApplication reports whether the stage name both judges (or can reject) an application and is barred to an
// applicant who filed in the role filedAs. An answer marked Danger counts as a rejection, because a definition's
// rejection may end the case as completed.
func decidesApplication(p procedure.Procedure, name string, filedAs procedure.Role) bool {
	stage, known := p.Stage(name)
	canRefuse := slices.ContainsFunc(stage.Options, func(o procedure.Option) bool {
		return o.Danger || o.Effect == procedure.Stop
	})
	return known && (canRefuse || stage.Judges) && p.ExcludesApplicant(stage, filedAs)
}

// loadChallenges returns the suppliers' challenges (质疑) to the outcome of a purchase, each with the case that
// registered it, if any.
func (r *resultReader) loadChallenges(ctx context.Context, number string) (all []resultcheck.Challenge, err error) {
	letters, err := r.purchases.Letters(ctx, number)
	for _, l := range letters {
		if l.About != purchases.AboutOutcome {
			continue
		}
		registration, err := r.store.Command(ctx, "letter."+l.ID)
		if err != nil && !procedure.IsNotFound(err) {
			return nil, err
		}
		all = append(all, resultcheck.Challenge{By: l.Supplier.Name, At: l.At, Case: registration.Case})
	}
	return all, err
}

// loadSealedPrices decrypts the offers of a round and returns their prices, keyed both by supplier name and
// by supplier code.
func (r *resultReader) loadSealedPrices(ctx context.Context, round bidding.Round) (map[string][]int64, error) {
	secret, err := r.store.CaseKey(ctx, round.Case, "")
	if err != nil {
		return nil, err
	}
	offers, err := bidding.NewKey(secret).OffersOf(round, func(name string) ([]bidding.Sealed, error) {
		return r.purchases.RoundOffers(ctx, name)
	})
	prices := map[string][]int64{}
	for _, o := range offers {
		for _, key := range []string{o.Supplier.Name, o.Supplier.Code} {
			prices[key] = append(prices[key], o.Price)
		}
	}
	return prices, err
}
