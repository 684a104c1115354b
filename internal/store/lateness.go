package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// This file backfills the data about missed deadlines ("lateness") for cases that an earlier release has written
// without it. It replays ("folds") the events of each such case.

// latenessNotDerived is the condition of the index cases_without_lateness, word for word.
const latenessNotDerived = `body NOT LIKE ` + jsonlike.CaseLatenessDerived

// latenessBatch is how many cases are folded in one transaction. On SQLite all other writes wait for it.
const latenessBatch = 32

// DeriveLateness derives the missed deadlines, alterations and correctors of the cases that an earlier release
// has written, also while it ran beside this one. It is safe to repeat, to interrupt, and to run from several
// processes at once. It only logs the cases whose records cannot be folded: no retry mends them, and
// "gongzhi verify" reports them.
func (s *Store) DeriveLateness(ctx context.Context, log *slog.Logger) error {
	return s.deriveLatenessWhere(ctx, log, latenessNotDerived)
}

// DeriveOpenLateness is DeriveLateness for the open cases only.
func (s *Store) DeriveOpenLateness(ctx context.Context, log *slog.Logger) error {
	return s.deriveLatenessWhere(ctx, log, latenessNotDerived+" AND open")
}

func (s *Store) deriveLatenessWhere(ctx context.Context, log *slog.Logger, selected string) error {
	const batchesPerLogLine = 100
	query := "SELECT number FROM cases WHERE " + selected + " AND number > ? ORDER BY number LIMIT ?"
	after, done := "", 0
	for batch := 0; ; batch++ {
		var numbers []string
		if err := s.db.Read(ctx).Raw(query, after, latenessBatch).Scan(&numbers).Error; err != nil {
			return fmt.Errorf("look for cases of earlier releases: %w", err)
		}
		if len(numbers) == 0 {
			break
		}
		if batch%batchesPerLogLine == 0 {
			log.InfoContext(ctx, "deriving lateness", "done", done)
		}

		var bad error
		err := s.db.Script(ctx, func(script *db.Script) error {
			bad = s.rewriteLateness(ctx, script, numbers)
			return each.IgnoreBadItems(bad)
		})
		if err != nil {
			return err
		}

		if bad != nil {
			log.WarnContext(ctx, "the lateness of some cases cannot be derived", "error", bad)
		}

		after = numbers[len(numbers)-1]
		done += len(numbers)
	}

	if done > 0 {
		log.InfoContext(ctx, "lateness derived", "done", done)
	}
	return nil
}

// rewriteLateness folds cases from scratch, and writes those of their rows that lateness can change.
func (s *Store) rewriteLateness(ctx context.Context, script *db.Script, numbers []string) error {
	if _, err := s.lockChains(script.TX, numbers); err != nil {
		return err
	}

	var left []string // another process may have been first
	err := script.TX.Raw("SELECT number FROM cases WHERE number IN ? AND "+latenessNotDerived, numbers).
		Scan(&left).Error
	if err != nil {
		return fmt.Errorf("look for cases of earlier releases: %w", err)
	}

	var w projection.Rows
	var folded []string
	unfolded := each.Do(ctx, left, each.Named("办件"), func(number string) error {
		f, err := foldFromScratch(script.TX, number)
		if err != nil {
			return err
		}
		if f.Doc.Number == "" {
			return errors.New("its record has no first event")
		}

		var all projection.Rows
		if err := f.CollectRows(&all); err != nil {
			return err
		}
		folded = append(folded, number)
		w.Cases = append(w.Cases, all.Cases...)
		if !f.Doc.WasLate && len(all.Alterations) == 0 {
			return nil
		}

		w.Alterations = append(w.Alterations, all.Alterations...)
		w.Tasks = append(w.Tasks, all.Tasks...)
		w.Deadlines = append(w.Deadlines, all.Deadlines...)
		w.Spells = append(w.Spells, all.Spells...)
		return nil
	})

	if len(folded) == 0 {
		return unfolded
	}
	if err := script.TX.Where("case_number IN ?", folded).Delete(&projection.AlterationRow{}).Error; err != nil {
		return fmt.Errorf("drop the alterations of earlier releases: %w", err)
	}
	if err := w.Write(script); err != nil {
		return err
	}

	return cmp.Or(script.Run(), unfolded)
}
