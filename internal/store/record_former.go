package store

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// The first releases recorded notices and waits without a type. This file infers the type of those old records, from a
// notice's title or from the party that was waited for. No other code infers it.

// CompleteLegacyNotices fills in the type, minimum display period and legal basis of notices that were
// recorded without them.
func (r *Reader) CompleteLegacyNotices(ctx context.Context, notices []*record.Notice) error {
	former := func(n *record.Notice) bool { return n.What == "" && n.Until != "" && n.Case != "" }
	var numbers []string
	for _, n := range notices {
		if former(n) && !slices.Contains(numbers, n.Case) {
			numbers = append(numbers, n.Case)
		}
	}

	if len(numbers) == 0 {
		return nil
	}
	var rows []eventRow
	err := r.db.Read(ctx).Select("case_number, data").Where("case_number IN ? AND seq = 1", numbers).Find(&rows).Error
	if err != nil {
		return fmt.Errorf("read how the cases began: %w", err)
	}

	for _, row := range rows {
		began, err := db.Decode[procedure.Started](row.Data)
		if err != nil { // its notices stay without a type
			damage.Note(ctx, damage.Of(row.CaseNumber, err))
			continue
		}

		readFormer := r.intakes[began.Filing.Kind].ReadFormerNotice
		if readFormer == nil {
			continue
		}

		for _, n := range notices {
			if n.Case != row.CaseNumber || !former(n) {
				continue
			}
			as, err := readFormer(began.Filing, procedure.Posted{Title: n.Title, Until: n.Until})
			if err != nil {
				return fmt.Errorf("notices of %s: %w", n.Case, err)
			}
			n.What = as.What
			n.Least = as.Least
			n.Basis = as.Basis
		}
	}

	return nil
}
