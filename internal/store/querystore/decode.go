package querystore

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
)

// decodeCases decodes cases for display: it fills in the names of procedures and units, and leaves optional tasks out
// of the summaries. A damaged case has only what its columns say.
func (r *Reader) decodeCases(ctx context.Context, rows []projection.CaseRow) ([]record.Case, error) {
	units := db.Map(rows, func(row projection.CaseRow) string { return row.Unit })
	names, err := unittable.ByCode(r.db.Read(ctx), units)
	if err != nil {
		return nil, err
	}

	list, err := db.Convert(rows, func(row projection.CaseRow) (record.Case, error) {
		c, err := r.core.DecodeCase(row.Number, row.Body, names[row.Unit])
		if !damage.Is(err) {
			return c, err
		}
		damage.Note(ctx, err)
		c = row.Remains()
		c.KindName, c.UnitName = r.core.KindName(c.Kind), names[row.Unit].Name
		return c, nil
	})
	if err != nil {
		return nil, err
	}
	if err := r.core.MarkSuspects(ctx, list); err != nil {
		return nil, err
	}
	if err := r.awaited.ExcludeOptionalTasks(ctx, list); err != nil {
		return nil, err
	}
	if err := r.placeOpenCases(ctx, list); err != nil {
		return nil, err
	}

	return list, r.renameNextHolders(ctx, list)
}

// decodeListedTasks decodes the tasks of a list. A damaged one has only what its columns say.
func (r *Reader) decodeListedTasks(ctx context.Context, rows []projection.TaskRow) []record.Task {
	list := make([]record.Task, 0, len(rows))
	for _, row := range rows {
		task, err := r.core.DecodeTaskRow(row)
		if err != nil {
			damage.Note(ctx, err)
			holder := procedure.Holder{Unit: row.HolderUnit, Role: procedure.Role(row.HolderRole), User: row.HolderUser}
			task = record.Task{
				ID:         row.ID,
				Case:       row.CaseNumber,
				CaseTitle:  row.CaseNumber,
				Title:      damage.Title,
				State:      record.TaskState(row.State),
				Holder:     holder,
				Day:        row.Day,
				OpenedAt:   db.Moment(row.OpenedAt),
				Unreadable: true,
			}
		}
		list = append(list, task)
	}
	return list
}

// fillGists sets Task.Gist.
func (r *Reader) fillGists(ctx context.Context, tasks []record.Task) error {
	kinds := slicex.Index(tasks, func(t record.Task) (string, procedure.Kind) { return t.Case, t.Kind })
	gists, err := r.core.ReadGists(r.db.Read(ctx), kinds)
	for i := range tasks {
		tasks[i].Gist = gists[tasks[i].Case]
	}
	return err
}

// showPresentHolderNames sets Holder.UnitName of the unfinished tasks to the unit's present name. It writes
// nothing to the database.
func (r *Reader) showPresentHolderNames(ctx context.Context, tasks []record.Task) error {
	open := map[string]*record.Task{}
	for i, t := range tasks {
		if t.Unfinished() {
			open[t.ID] = &tasks[i]
		}
	}

	if len(open) == 0 {
		return nil
	}
	var rows []struct{ ID, Name string }

	err := r.db.Read(ctx).Table(projection.TasksTable).
		Select("id, "+store.HolderName+" AS name").
		Where("id IN ?", slices.Collect(maps.Keys(open))).
		Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("read the names of the holders: %w", err)
	}

	for _, row := range rows {
		open[row.ID].Holder = store.WithUnitName(open[row.ID].Holder, row.Name)
	}
	return nil
}

// renameNextHolders updates each case's NextWho (who acts next) to the unit's present name. It writes
// nothing to the database.
func (r *Reader) renameNextHolders(ctx context.Context, cases []record.Case) error {
	var numbers []string
	waiting := map[string]*record.Case{}
	for i, c := range cases {
		if c.NextWho != "" {
			numbers = append(numbers, c.Number)
			waiting[c.Number] = &cases[i]
		}
	}

	if len(numbers) == 0 {
		return nil
	}

	var changed []string
	if err := r.db.Read(ctx).Model(&unittable.Row{}).
		Where("former <> ''").
		Pluck("code", &changed).Error; err != nil || len(changed) == 0 {
		return err
	}

	var rows []struct{ CaseNumber, Holder, Name string }
	err := r.db.Read(ctx).Table(projection.TasksTable).
		Select("case_number, ? AS holder, "+store.HolderName+" AS name", r.db.BodyMember("holder")).
		Where("case_number IN ? AND "+projection.StillOpen+" AND "+store.HolderName+" <> ''", numbers).
		Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("read the renamed holders: %w", err)
	}

	for _, row := range rows {
		if h, err := db.Decode[procedure.Holder](row.Holder); err == nil { // a damaged task has no holder
			store.RenameNextHolder(waiting[row.CaseNumber], h, row.Name)
		}
	}

	return nil
}

// CasesByNumber reads cases without checking a scope.
func (r *Reader) CasesByNumber(ctx context.Context, numbers []string) (map[string]record.Case, error) {
	if len(numbers) == 0 {
		return nil, nil
	}
	var rows []projection.CaseRow
	for part := range slices.Chunk(numbers, projection.NumbersPerQuery) {
		var found []projection.CaseRow
		if err := r.db.Read(ctx).Where("number IN ?", part).Find(&found).Error; err != nil {
			return nil, fmt.Errorf("read cases by number: %w", err)
		}
		rows = append(rows, found...)
	}

	list, err := r.decodeCases(ctx, rows)
	return slicex.Index(list, func(c record.Case) (string, record.Case) { return c.Number, c }), err
}
