package store

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/procedure"
	"gongzhi/store/db"
)

// latenessNotDerived is the condition of the index cases_without_lateness, word for word.
const latenessNotDerived = `body NOT LIKE '%"lateness_derived":true%'`

// DeriveLateness derives the missed deadlines of the cases that an earlier release has written, also while it ran beside this one.
// It is safe to repeat, to interrupt, and to run from several processes at once.
func (s *Store) DeriveLateness(ctx context.Context) error {
	var numbers []string
	err := s.db.Read(ctx).Raw("SELECT number FROM cases WHERE " + latenessNotDerived + " ORDER BY number").Scan(&numbers).Error
	if err != nil {
		return fmt.Errorf("look for cases of earlier releases: %w", err)
	}
	for part := range slices.Chunk(numbers, indexBatch) {
		if err := s.db.Script(ctx, func(c *db.Script) error { return s.rewriteLateness(c, part) }); err != nil {
			return err
		}
	}
	return nil
}

// rewriteLateness folds cases from scratch, and writes those of their rows that lateness can change.
func (s *Store) rewriteLateness(c *db.Script, numbers []string) error {
	if _, err := s.lockChains(c.TX, numbers); err != nil {
		return err
	}
	var w rowset
	for _, number := range numbers {
		f, err := foldFromScratch(c.TX, number)
		if procedure.AsError(err) != nil || err == nil && f.c.Number == "" { // a damaged record must not stop the start
			continue
		}
		if err != nil {
			return fmt.Errorf("fold %s: %w", number, err)
		}
		var all rowset
		if err := f.collectRows(&all); err != nil {
			return err
		}
		w.cases = append(w.cases, all.cases...)
		if !f.c.WasLate && len(all.alterations) == 0 {
			continue
		}
		if err := c.TX.Where("case_number = ?", number).Delete(&alterationRow{}).Error; err != nil {
			return fmt.Errorf("drop the alterations of %s: %w", number, err)
		}
		w.alterations = append(w.alterations, all.alterations...)
		w.tasks = append(w.tasks, all.tasks...)
		w.deadlines = append(w.deadlines, all.deadlines...)
		w.spells = append(w.spells, all.spells...)
	}
	if err := w.write(c); err != nil {
		return err
	}
	return c.Run()
}
