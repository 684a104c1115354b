package registerstore

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
	"gongzhi/internal/store/visibility"
)

// This file reads registers (台账), the tables that cases fill. The database stores only entries, each of which is one
// write to a row. The rows are assembled from these entries when they are read.

var _ procedure.Registers = (*Reader)(nil)

// entryOrder is the order in which entries take effect. It is total, so that a rebuild does not change it.
const entryOrder = "at, case_number, seq"

// RegisterRowsBefore is the query for a register's rows as of a moment: row_id, unit, at (of the last entry) and state.
// units is a condition on «unit». Only the entries that the reader may read count.
func (r *Reader) RegisterRowsBefore(
	tx *gorm.DB, reader record.RegisterReader, district, register string, moment int64, units db.Condition,
) (db.Condition, error) {
	returned, err := r.returnedCasesBefore(tx, district, moment)
	if err != nil {
		return db.Condition{}, err
	}

	stated, chosen := readableEntries(reader, "s"), units.And(readableEntries(reader, "e"))
	return db.Where(`SELECT row_id, unit, max(at) AS at,
		CASE WHEN max(CASE WHEN e.case_number IN ? THEN 1 ELSE 0 END) = 1 THEN '`+returnedState+`'
		ELSE COALESCE((SELECT s.state FROM register_entries s
			WHERE s.row_id = e.row_id AND s.at < ? AND s.state <> '' AND `+stated.SQL()+`
			ORDER BY s.at DESC, s.case_number DESC, s.seq DESC LIMIT 1), '') END AS state
		FROM register_entries e WHERE district = ? AND register = ? AND at < ? AND `+chosen.SQL()+
		` GROUP BY row_id, unit`,
		slices.Concat(
			[]any{db.Padded(returned), moment}, stated.Args(), []any{district, register, moment}, chosen.Args(),
		)...), nil
}

// Registers returns the registers in which a district has entries that reader may read, oldest first, with columns,
// states and row count.
func (r *Reader) Registers(
	ctx context.Context, reader record.RegisterReader, district string,
) ([]record.Register, error) {
	var shapes []struct{ Register, Heads, State string }
	var counts []struct {
		Register string
		N        int
	}
	entries := func() *gorm.DB { return QueryReadableEntries(r.db.Read(ctx), reader).Where("district = ?", district) }

	err := entries().Select("register, heads, state").
		Group("register, heads, state").
		Order("min(at), register, heads, state").
		Scan(&shapes).Error
	if err != nil {
		return nil, fmt.Errorf("read the registers: %w", err)
	}

	err = entries().Select("register, count(DISTINCT row_id) AS n").Group("register").Scan(&counts).Error
	if err != nil {
		return nil, fmt.Errorf("read the registers: %w", err)
	}
	rows := map[string]int{}
	for _, c := range counts {
		rows[c.Register] = c.N
	}

	returned, err := r.returnedCasesBefore(r.db.Read(ctx), district, db.Never)
	if err != nil {
		return nil, err
	}
	var withReturns []string
	err = entries().Where("case_number IN ?", db.Padded(returned)).Distinct().Pluck("register", &withReturns).Error
	if err != nil {
		return nil, fmt.Errorf("read the registers: %w", err)
	}

	var list []record.Register
	for _, shape := range shapes {
		heads, err := db.Decode[[]record.RegisterColumn](shape.Heads)
		if err != nil {
			return nil, err
		}

		i := slices.IndexFunc(list, func(known record.Register) bool { return known.Title == shape.Register })
		if i < 0 {
			i = len(list)
			list = append(list, record.Register{
				Title:   shape.Register,
				Columns: []record.RegisterColumn{heads[0]},
				Rows:    rows[shape.Register],
			})
		}

		one := &list[i]
		for _, head := range heads[1:] { // the first names the row, whatever this procedure calls it
			if !slices.ContainsFunc(one.Columns, func(c record.RegisterColumn) bool { return c.Title == head.Title }) {
				one.Columns = append(one.Columns, head)
			}
		}

		if shape.State != "" && !slices.Contains(one.States, shape.State) {
			one.States = append(one.States, shape.State)
		}
	}

	for i, one := range list {
		if slices.Contains(withReturns, one.Title) {
			list[i].States = record.AppendOnce(one.States, returnedState)
		}
	}
	return list, nil
}

// filterRegisterRows returns the query for the rows that match a filter, with the columns of RegisterRowsBefore.
func (r *Reader) filterRegisterRows(tx *gorm.DB, f record.RegisterFilter) (*gorm.DB, error) {
	chosen := unittable.InSubtree("unit", f.Unit)
	if f.ID != "" {
		chosen = chosen.And(db.Where("row_id = ?", f.ID))
	}
	rows, err := r.RegisterRowsBefore(tx, f.Reader, f.District, f.Register, db.Never, chosen)
	if err != nil {
		return nil, err
	}

	q := db.FromSubquery(tx, rows)
	if f.State != "" {
		q = q.Where("state = ?", f.State)
	}
	if text := record.NormalizeName(f.Text); text != "" {
		having := QueryReadableEntries(tx, f.Reader).Select("row_id").
			Where("district = ? AND register = ?", f.District, f.Register)
		q = q.Where("row_id IN (?)", db.Containing(having, "search", text))
	}
	return q, db.CheckText(f.Register, f.Unit, f.State, f.Text, f.ID)
}

// WholeRegister returns all rows that match a filter, in the order of RegisterRows, without case titles. It selects the
// row ids in one query, because paging would miss rows written meanwhile.
func (r *Reader) WholeRegister(ctx context.Context, f record.RegisterFilter) ([]record.RegisterRow, error) {
	tx := r.db.Read(ctx)
	q, err := r.filterRegisterRows(tx, f)
	if err != nil {
		return nil, err
	}

	var ids []string
	if err := q.Order("at DESC, row_id DESC").Pluck("row_id", &ids).Error; err != nil {
		return nil, fmt.Errorf("read the register: %w", err)
	}

	var all []record.RegisterRow
	for piece := range db.Pieces(ids) {
		rows, err := AssembleRegisterRows(QueryReadableEntries(tx, f.Reader), piece)
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}

	return all, markUnpaidRows(r.db.Read(ctx), all)
}

// RegisterRows lists rows, the last written first, a page at a time. The filter's reader limits the rows; the scope
// decides which cases are shown with their title.
func (r *Reader) RegisterRows(
	ctx context.Context, s record.Scope, f record.RegisterFilter,
) (record.Page[record.RegisterRow], error) {
	var page record.Page[record.RegisterRow]
	tx := r.db.Read(ctx)
	q, err := r.filterRegisterRows(tx, f)
	if err != nil {
		return page, err
	}

	order := db.Descending("register", "at", "row_id")
	q, limit, err := order.Page(q, f.After, f.Limit)
	if err != nil {
		return page, err
	}

	var found []projection.RegisterEntryRow
	if err := q.Select("row_id, at").Scan(&found).Error; err != nil {
		return page, fmt.Errorf("read the register: %w", err)
	}
	found, page.Next = db.Cut(
		order,
		found,
		limit,
		func(e projection.RegisterEntryRow) (int64, string) { return e.At, e.RowID },
	)
	ids := db.Map(found, func(e projection.RegisterEntryRow) string { return e.RowID })
	if page.Items, err = AssembleRegisterRows(QueryReadableEntries(tx, f.Reader), ids); err != nil {
		return page, err
	}

	if err := markUnpaidRows(r.db.Read(ctx), page.Items); err != nil {
		return page, err
	}
	return page, fillCaseTitles(tx, s, ids, page.Items)
}

// AssembleRegisterRows builds the rows with some ids, in that order, from the entries of a query. A row
// without entries is zero.
func AssembleRegisterRows(q *gorm.DB, ids []string) ([]record.RegisterRow, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	var entries []projection.RegisterEntryRow
	if err := q.Where("row_id IN ?", db.Padded(ids)).Order(entryOrder).Find(&entries).Error; err != nil {
		return nil, fmt.Errorf("read the entries of a register: %w", err)
	}
	rows := make([]record.RegisterRow, len(ids))
	for _, e := range entries {
		err := e.ApplyTo(&rows[slices.Index(ids, e.RowID)])
		if err := damage.Skip(q.Statement.Context, err); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// fillCaseTitles sets the case's title on those entries of some rows whose case the scope sees.
func fillCaseTitles(tx *gorm.DB, s record.Scope, ids []string, rows []record.RegisterRow) error {
	if len(ids) == 0 {
		return nil
	}

	q := db.Fresh(tx).Table(projection.CasesTable).
		Where("number IN (SELECT case_number FROM register_entries WHERE row_id IN ?)", db.Padded(ids))
	cases, err := projection.ReadCaseMap(visibility.LimitToScope(q, s, projection.CasesTable, "number"))
	if err != nil {
		return err
	}

	for _, row := range rows {
		for i := range row.Entries {
			e := &row.Entries[i]
			c, seen := cases[e.Case]
			e.CaseTitle, e.Visible = c.Title, seen
		}
	}

	return nil
}

const maxSuggestedNames = 10

// RegisterNames suggests up to maxSuggestedNames names that contain text, from rows grouped by name: those of unit
// first, then the newest.
func (r *Reader) RegisterNames(
	ctx context.Context, reader record.RegisterReader, district, unit, register, text string,
) ([]string, error) {
	if err := db.CheckText(register, text); err != nil {
		return nil, err
	}

	tx := r.db.Read(ctx)
	var found []projection.RegisterEntryRow
	q := namedEntries(tx, reader).Select("name_id, max(CASE WHEN unit = ? THEN 1 ELSE 0 END) AS own", unit).
		Where("district = ? AND register = ?", district, register)

	err := db.Containing(q, "name", record.NormalizeName(text)).
		Group("name_id").
		Order("own DESC, max(at) DESC, name_id").
		Limit(maxSuggestedNames).
		Scan(&found).Error
	if err != nil {
		return nil, fmt.Errorf("read the names of a register: %w", err)
	}

	var names []string
	for _, one := range found {
		e, err := newestEntry(tx, reader, district, unit, one.NameID)
		if err != nil {
			return nil, err
		}
		var row record.RegisterRow
		var name string
		// numeric names are not suggested
		if e.RowID != "" && e.ApplyTo(&row) == nil && json.Unmarshal(row.Name.Value, &name) == nil {
			names = append(names, name)
		}
	}

	return names, nil
}

// namedEntries starts a query of the readable entries that are grouped into rows by their name, and not by a
// key (see RowKey).
func namedEntries(tx *gorm.DB, reader record.RegisterReader) *gorm.DB {
	return QueryReadableEntries(tx, reader).Where("row_key = ''")
}

// newestEntry returns unit's newest readable entry with nameID, or else the district's newest, or else the zero value.
func newestEntry(
	tx *gorm.DB,
	reader record.RegisterReader,
	district, unit, nameID string,
) (projection.RegisterEntryRow, error) {
	var e projection.RegisterEntryRow
	result := namedEntries(tx, reader).
		Select("*, CASE WHEN unit = ? THEN 1 ELSE 0 END AS own", unit).
		Where("name_id = ? AND district = ?", nameID, district).
		Order("own DESC, at DESC, case_number DESC, seq DESC").
		Limit(1).
		Scan(&e)
	return e, db.ErrorOf(result, "look for a name in a register")
}

// Registered returns the values of the row with a name in a register, as far as the actor may read it, or nil. A row of
// the actor's own unit is preferred. The values are as the forms had them, also those of other procedures. It
// implements procedure.Registers.
func (r *Reader) Registered(
	ctx context.Context, district string, by procedure.Actor, register, name string,
) (*procedure.KnownRow, error) {
	reader := record.RegisterReader{
		Scope: record.Scope{{Holders: []procedure.Holder{{Unit: by.Unit, Role: by.Role, User: by.User}}}},
	}
	tx := r.db.Read(ctx)
	e, err := newestEntry(tx, reader, district, by.Unit, db.KeyOf(register, record.NormalizeName(name)))
	if err != nil || e.RowID == "" {
		return nil, err
	}

	rows, err := AssembleRegisterRows(QueryReadableEntries(tx, reader), []string{e.RowID})
	if err != nil {
		return nil, err
	}
	known := &procedure.KnownRow{Values: map[string]json.RawMessage{}, Case: e.Source()}
	for _, cell := range append(rows[0].Cells, rows[0].Name) {
		known.Values[cell.Title] = cell.Value
	}

	return known, nil
}

// MoveRegisters saves the moved units' register entries again, so that each is filed under its unit's present
// district and successor.
func MoveRegisters(o *store.Reorganiser) error {
	var entries []projection.RegisterEntryRow
	if err := o.TX.Where("unit IN ?", o.Moved).Find(&entries).Error; err != nil {
		return fmt.Errorf("read the registers: %w", err)
	}
	rows := slicex.Index(entries, func(e projection.RegisterEntryRow) (string, bool) { return e.RowID, true })
	if len(rows) > 0 {
		o.AddEffect("台账里的 %d 条记录一并转到「%s」。", len(rows), o.After[o.To].Name)
	}
	return projection.SaveEntries(o.TX, entries)
}
