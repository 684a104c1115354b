package store

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// Rebuild recomputes all projections and search indexes from the events in one transaction. It blocks all appends
// meanwhile; readers see the old rows until the new ones are complete. The rows come out the same unless a
// projection was wrong. If the events of some cases cannot be read, it rebuilds the others one by one, and names them.
func (s *Store) Rebuild(ctx context.Context) (record.Rebuilt, error) {
	began := s.now()
	var report record.Rebuilt
	err := s.db.Script(ctx, func(script *db.Script) error {
		tx := script.TX
		if err := s.stopAppends(tx); err != nil {
			return err
		}
		if err := s.dropProjections(tx); err != nil {
			return err
		}

		var chains []chainRow
		if err := tx.Where("head > 0").Order("case_number").Find(&chains).Error; err != nil {
			return fmt.Errorf("read the cases: %w", err)
		}

		var w projection.Rows
		for i, chain := range chains {
			n, err := refold(tx, chain.CaseNumber, &w)
			if err != nil {
				return fmt.Errorf("fold %s: %w", chain.CaseNumber, err)
			}
			report.Cases++
			report.Events += n
			if i%100 == 99 || i == len(chains)-1 {
				if err := w.Write(script); err != nil {
					return err
				}
			}
		}

		if err := script.Run(); err != nil {
			return err
		}
		if err := applyLaterReads(tx, db.Where("TRUE")); err != nil {
			return err
		}
		if err := addClerksAsHolders(tx, db.Where("TRUE")); err != nil {
			return err
		}
		if err := projection.RecomputeDeskCounts(tx); err != nil {
			return err
		}

		return s.indexMissing(tx, func(numbers []string, index func(*gorm.DB, []string) error) error {
			return index(tx, numbers)
		})
	})

	if damage.Is(err) {
		report, err = record.Rebuilt{}, s.refoldEach(ctx)
	}

	report.Took = s.now().Sub(began)
	return report, err
}

// refoldEach recomputes the projections of each case in a transaction of its own.
func (s *Store) refoldEach(ctx context.Context) error {
	numbers, err := s.RecordedCases(ctx)
	if err != nil {
		return err
	}
	err = each.Do(ctx, numbers, each.Named("办件"), func(number string) error { return s.Refold(ctx, number) })
	return db.Wrap(err, "其余办件已重建，以下办件未作改动")
}

// Refold recomputes the projections of one case, and refuses with CodeCase if it has no events. It does not change
// desk_counts, which is counted from the events and not from the damaged rows.
func (s *Store) Refold(ctx context.Context, number string) error {
	return s.db.Script(ctx, func(script *db.Script) error {
		_, err := db.One[chainRow](script.TX.Where("case_number = ? AND head > 0", number), "the record",
			errNoCase(number))
		if err != nil {
			return err
		}
		if _, err := s.lockChains(script.TX, []string{number}); err != nil {
			return err
		}

		for _, row := range []any{
			&projection.HolderRow{},
			&projection.TaskRow{},
			&projection.CopyRow{},
			&projection.WaitRow{},
			&projection.NoticeRow{},
			&projection.ListRow{},
			&projection.RegisterEntryRow{},
			&formUnitRow{},
		} {
			if err := script.TX.Where("case_number = ?", number).Delete(row).Error; err != nil {
				return fmt.Errorf("drop what the case shows: %w", err)
			}
		}

		for _, text := range []string{
			"DELETE FROM case_areas WHERE case_number = ?", "DELETE FROM stages WHERE case_number = ?",
			"DELETE FROM deadlines WHERE case_number = ?", "DELETE FROM spells WHERE case_number = ?",
			"DELETE FROM case_words WHERE case_number = ?", "DELETE FROM alterations WHERE case_number = ?",
			"DELETE FROM cases WHERE number = ?",
		} {
			if err := script.TX.Exec(text, number).Error; err != nil {
				return fmt.Errorf("drop what the case shows: %w", err)
			}
		}

		var w projection.Rows
		if _, err := refold(script.TX, number, &w); err != nil {
			return fmt.Errorf("fold %s: %w", number, err)
		}
		if err := w.Write(script); err != nil {
			return err
		}
		if err := script.Run(); err != nil {
			return err
		}
		if err := applyLaterReads(script.TX, db.Where("case_number = ?", number)); err != nil {
			return err
		}
		if err := addClerksAsHolders(script.TX, db.Where("case_number = ?", number)); err != nil {
			return err
		}

		return s.indexStored(script.TX, []string{number})
	})
}

// stopAppends makes other transactions wait to append events until tx ends. It does nothing on SQLite,
// which has one writer.
func (s *Store) stopAppends(tx *gorm.DB) error {
	if !s.db.Postgres() {
		return nil
	}
	return db.ErrorOf(tx.Exec("LOCK TABLE chains IN EXCLUSIVE MODE"), "stop appends")
}

// dropProjections deletes the rows of all projections, except imported register entries, lists and notices.
func (s *Store) dropProjections(tx *gorm.DB) error {
	for _, table := range []string{
		projection.CasesTable, projection.HoldersTable, projection.AreasTable, projection.TasksTable,
		projection.CopiesTable, projection.StagesTable, projection.DeadlinesTable, projection.WaitsTable,
		projection.SpellsTable, projection.WordsTable, projection.FormUnitsTable, projection.CountsTable,
		projection.AlterationsTable,
	} {
		if err := tx.Exec("DELETE FROM " + table).Error; err != nil {
			return fmt.Errorf("drop %s: %w", table, err)
		}
	}

	if err := tx.Where("imported_by = ''").Delete(&projection.RegisterEntryRow{}).Error; err != nil {
		return fmt.Errorf("drop %s: %w", projection.EntriesTable, err)
	}

	// Imported lists and their notices come from no event and stay.
	for _, row := range []any{&projection.ListRow{}, &projection.NoticeRow{}} {
		if err := tx.Where("case_number <> ?", "").Delete(row).Error; err != nil {
			return fmt.Errorf("drop what was published: %w", err)
		}
	}

	return s.clearFullTextIndex(tx)
}

// refold folds all events of a case from scratch, adds the resulting rows to w, and returns how many events it folded.
func refold(tx *gorm.DB, number string, w *projection.Rows) (int64, error) {
	f, err := foldFromScratch(tx, number)
	if err != nil {
		return 0, err
	}
	if err := noteStoredIrregular(tx, f); err != nil {
		return 0, err
	}
	return f.Doc.Seq, f.CollectRows(w)
}

// foldFromScratch returns the fold of all events of a case.
func foldFromScratch(tx *gorm.DB, number string) (*projection.Fold, error) {
	list, err := db.List(tx.Where("case_number = ?", number).Order("seq"), "events", eventRow.event)
	if err != nil {
		return nil, err
	}
	f, err := projection.NewFold(projection.Stored{}, number)
	if err != nil {
		return nil, err
	}
	return f, damage.Of(number, f.Apply(list, nil))
}

// refoldInBatches folds cases from scratch, and passes the rows of each batch to save, in one transaction for each.
func (s *Store) refoldInBatches(
	ctx context.Context,
	numbers []string,
	save func(*gorm.DB, projection.Rows) error,
) error {
	for part := range slices.Chunk(numbers, indexBatch) {
		err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
			var w projection.Rows
			for _, number := range part {
				if _, err := refold(tx, number, &w); err != nil {
					return fmt.Errorf("fold %s: %w", number, err)
				}
			}
			return save(tx, w)
		})
		if err != nil {
			return err
		}
	}
	return nil
}
