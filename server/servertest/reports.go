package servertest

import (
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/storetest"
)

// OfPartners is the query string that selects the sample register.
var OfPartners = "?register=" + url.QueryEscape(storetest.Partners)

// Pairs completes a community's case that writes a register row, filed the given minutes after storetest.Now. It
// returns the case number.
func (w *World) Pairs(minute int, state, form string) string {
	w.T.Helper()
	s := storetest.File(w.T, w.Store, "admission", "XW", "0101", storetest.Now.Add(time.Duration(minute)*time.Minute), form)
	_, err := w.Store.Append(w.T.Context(), s.Number, s.Enters(state).Ends(procedure.Completed).Events)
	require.NoError(w.T, err)
	return s.Number
}

// figures is what the fake answers to the pages of deadlines and figures, within the units that a scope oversees.
type figures struct {
	Cells  []record.DueCell
	Sums   []record.SpellSum
	Due    record.DueFilter     // last asked
	Spells []record.SpellFilter // last asked
}

func (f *Fake) oversees(scope record.Scope, unit string) bool {
	path := f.Path(unit)
	return slices.ContainsFunc(scope, func(g record.Grant) bool {
		return len(g.Kinds) == 0 && slices.ContainsFunc(g.Paths, func(p string) bool { return strings.HasPrefix(path, p) })
	})
}

func (f *Fake) DueBoard(_ context.Context, scope record.Scope, filter record.DueFilter) ([]record.DueCell, error) {
	defer f.Lock()()
	f.Figures.Due = filter
	return slices.DeleteFunc(slices.Clone(f.Figures.Cells), func(c record.DueCell) bool { return !f.oversees(scope, c.Unit) }), nil
}

func (f *Fake) DueTasks(_ context.Context, scope record.Scope, filter record.DueFilter) (record.Page[record.Task], error) {
	defer f.Lock()()
	f.Figures.Due = filter
	var p record.Page[record.Task]
	for _, t := range f.TaskRows {
		if t.State == record.TaskOpen && f.oversees(scope, t.Holder.Unit) {
			p.Items = append(p.Items, t)
		}
	}
	return p, nil
}

func (f *Fake) SpellSums(
	_ context.Context, scope record.Scope, _ *calendar.Calendar, filter record.SpellFilter,
) ([]record.SpellSum, error) {
	defer f.Lock()()
	f.Figures.Spells = append(f.Figures.Spells, filter)
	return slices.DeleteFunc(slices.Clone(f.Figures.Sums), func(s record.SpellSum) bool {
		return !f.oversees(scope, s.Unit) || filter.Kind != "" && filter.Kind != s.Kind
	}), nil
}

func (f *Fake) SpellCases(ctx context.Context, scope record.Scope, filter record.SpellFilter) (map[procedure.Kind]int, error) {
	sums, err := f.SpellSums(ctx, scope, nil, filter)
	cases := map[procedure.Kind]int{}
	for _, s := range sums {
		if s.What == record.SpellTask {
			cases[s.Kind]++
		}
	}
	return cases, err
}
