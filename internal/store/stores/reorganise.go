package stores

import (
	"context"
	"errors"

	"gorm.io/gorm"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/documentstore"
	"gongzhi/internal/store/liststore"
	"gongzhi/internal/store/opsstore"
	"gongzhi/internal/store/peoplestore"
	"gongzhi/internal/store/querystore"
	"gongzhi/internal/store/registerstore"
	"gongzhi/internal/store/systemstore"
)

// errPreview rolls back the transaction of a preview.
var errPreview = errors.New("preview")

// Reorganise moves or merges a unit with all that belongs to it, in one transaction. A preview does the same
// and rolls it back.
func (s *Store) Reorganise(ctx context.Context, r record.Reorganisation) (record.Reorganised, error) {
	var out record.Reorganised
	err := s.DB().Transaction(ctx, func(tx *gorm.DB) error {
		if err := peoplestore.LockAdmins(tx); err != nil { // the same order of locks as in ApplyStaffing
			return err
		}
		o, err := s.BeginReorganisation(tx, r)
		if err != nil {
			return err
		}
		for _, step := range s.reorganisationSteps(o) {
			if err := step(o); err != nil {
				return err
			}
		}
		out = o.Out
		if r.Preview {
			return errPreview
		}
		return nil
	})

	switch {
	case errors.Is(err, errPreview):
		return out, nil
	case err != nil:
		return record.Reorganised{}, err
	}

	return out, each.IgnoreBadItems(s.ReloadPublished(ctx))
}

// reorganisationSteps returns the functions that adapt the data to a move or merge, in the order in which their
// effects are shown.
func (s *Store) reorganisationSteps(o *store.Reorganiser) []func(*store.Reorganiser) error {
	steps := []func(*store.Reorganiser) error{
		store.DescribeUnits, store.DescribeCases, registerstore.MoveRegisters, opsstore.MoveProposalsAndBatches,
		peoplestore.MoveTrust,
	}
	switch {
	case o.Merge:
		steps = append(steps, store.DescribeOwnCases, peoplestore.MergePosts, systemstore.MergeServices)
	case o.Before[o.Unit].IsStandaloneStreet():
		steps = append(
			steps,
			store.DescribeDepartments,
			store.JoinDefinitions,
			s.WithdrawRules,
			store.JoinRules,
			liststore.JoinList,
			querystore.JoinIndicators,
			documentstore.JoinDocumentTemplates,
			peoplestore.JoinCustomPosts,
			peoplestore.JoinPosts,
		)
	case o.Before[o.Unit].District != o.After[o.Unit].District:
		steps = append(steps, store.DescribeNewDistrict)
	}
	return append(steps, store.AuditReorganisation)
}
