package store_test

import (
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

// SQLite has no statistics here, so its plans do not depend on the number of rows. Those of pages that every open
// console reloads must not read what grows with the district or with the years.
func TestPlansOfTheDesk(t *testing.T) {
	t.Parallel()
	ctx, tables := t.Context(), storetest.Open(t)
	reader := tables.Reader()

	deputy := record.Scope{{
		Users: []string{"a", "b"},
		Paths: []string{"/YT/XW/"},
		Holders: []procedure.Holder{
			{Unit: "XW", Role: procedure.AdmissionOffice},
			{Unit: "XW", Role: procedure.Supervision},
			{Unit: "XW", Role: procedure.AdmissionOffice, User: "a"},
		},
	}}

	tasks := func(box record.TaskBox) func() error {
		return func() error { _, err := reader.Tasks(ctx, deputy, record.TaskFilter{Box: box}); return err }
	}

	const unbounded = `^SCAN (cases|tasks|copies|deliveries|waits)\b|\(open=\?\)`
	// The first index holds only the suspended cases, and the second finds their open tasks.
	suspensionSteps := []string{
		"SCAN cases USING INDEX cases_suspended", "SEARCH tasks USING INDEX tasks_open_case (case_number=?)",
	}
	const scansHistory = `^SCAN (cases|tasks|waits|case_areas|case_holders|filed|named|waiting)\b`
	for name, test := range map[string]struct {
		read            func() error
		want, forbidden string
	}{
		"counts": {
			read:      func() error { _, err := reader.Counts(ctx, deputy, "2026-09-21"); return err },
			want:      "COVERING INDEX tasks_post",
			forbidden: unbounded + "|USING INDEX tasks_",
		},
		"filed": {
			read:      func() error { _, err := reader.Counts(ctx, deputy, "2026-09-21"); return err },
			want:      `INDEX cases_filing_post \(initiator_role=\? AND unit=\? AND open=\?\)`,
			forbidden: unbounded,
		},
		"own cases": {
			read: func() error {
				_, err := reader.Counts(ctx, record.Scope{
					{Users: []string{"a"}, Holders: deputy[0].Holders},
				}, "2026-09-21")
				return err
			},
			want:      `INDEX tasks_case \(case_number=\?`,
			forbidden: unbounded,
		},
		// each holder's first rows, not all of them
		"todo": {read: tasks(record.BoxTodo), want: "^SCAN part$", forbidden: unbounded},
		"done": {read: tasks(record.BoxDone), want: "INDEX tasks_actor ", forbidden: unbounded},
		"copies": {
			read:      func() error { _, err := reader.Copies(ctx, deputy, false, "", 0); return err },
			want:      "INDEX copies_post",
			forbidden: unbounded,
		},
		"unread": {
			read:      func() error { _, err := reader.UnreadMessages(ctx, "a"); return err },
			want:      "INDEX deliveries_unread",
			forbidden: unbounded,
		},
		"waits": {
			read:      func() error { _, err := reader.OpenWaits(ctx, []string{"1", "2", "3"}); return err },
			want:      `\(case_number=\?`,
			forbidden: unbounded,
		},
		"open waits of a case": {
			read:      func() error { _, err := reader.OpenWaits(ctx, []string{"1"}); return err },
			want:      "INDEX waits_open",
			forbidden: unbounded,
		},
		"superseded": {
			read:      func() error { _, err := reader.HasSupersededTasks(ctx, "1", 100); return err },
			want:      `INDEX tasks_case \(case_number=\? AND superseded=\?\)`,
			forbidden: unbounded,
		},
		"rare events": {
			read:      func() error { _, err := reader.RareEvents(ctx, "1"); return err },
			want:      "INDEX events_rare",
			forbidden: unbounded,
		},
		"files": {
			read:      func() error { _, err := reader.EventsWithFiles(ctx, "1", []string{"a", "b"}); return err },
			want:      "INDEX events_with_files",
			forbidden: unbounded,
		},
		"additions": {
			read:      func() error { _, err := reader.ServiceCopies(ctx, "1"); return err },
			want:      "INDEX events_of_services",
			forbidden: unbounded,
		},
		"doubts": {
			read:      func() error { _, err := reader.DoubtedAnswers(ctx, "1"); return err },
			want:      "INDEX commands_doubted",
			forbidden: `^SCAN|events_1 \(case_number=\?\)`,
		},
		"cases of a kind": {
			read:      func() error { _, err := reader.Concerning(ctx, "XW-01", "party"); return err },
			want:      "INDEX cases_closed_kind|INDEX case_holders_unit",
			forbidden: unbounded,
		},
		"current clocks": {
			read: func() error {
				_, err := reader.CurrentDeadlines(ctx, "1", slices.Repeat([]string{"a"}, 500))
				return err
			},
			want:      "INDEX deadlines_unstopped",
			forbidden: `^SCAN deadlines|autoindex_deadlines_1 \(case_number=\?\)`,
		},
		"recent cases": {
			read: func() error {
				_, err := reader.RecentCases(ctx, []procedure.Kind{"purchase", "election"}, []string{"XW-01"},
					storetest.Now)
				return err
			},
			want:      `INDEX cases_closed_kind \(kind=\? AND changed_at>\?\)`,
			forbidden: `^SCAN cases\b|cases_unit`,
		},
		"heads of cases": {
			read:      func() error { _, err := reader.CaseHeads(ctx, deputy, "admission", storetest.Now); return err },
			want:      `INDEX cases_closed_kind \(kind=\? AND changed_at>\?\)`,
			forbidden: unbounded + `|^SCAN (chains|settlements|case_areas|case_holders)`,
		},
		"progress of cases": {
			read: func() error {
				_, err := reader.CaseProgress(ctx, []string{"1", "2"}, []string{"decision"})
				return err
			},
			want:      `INDEX tasks_case \(case_number=\?`,
			forbidden: `^SCAN`,
		},
		"unsettled cases": {
			read: func() error {
				_, err := reader.UnsettledCases(ctx, []procedure.Kind{"purchase", "admission"}, []string{"XW-01"})
				return err
			},
			want:      `INDEX cases_may_owe \(kind=\?\)`,
			forbidden: `^SCAN`,
		},
		"preparations": {
			read:      func() error { _, err := reader.WaitingPreparations(ctx, []string{"XW"}); return err },
			want:      "INDEX preparations_waiting",
			forbidden: unbounded,
		},
		"overview": {
			read: func() error {
				_, err := reader.Overview(ctx, deputy, record.OverviewFilter{
					Now:   storetest.Now,
					Lines: 3,
					Parts: []string{"XW-01"},
					Ended: []procedure.Kind{"consent"},
				})
				return err
			},
			want:      `INDEX cases_closed_kind \(kind=\? AND changed_at>\?\)`,
			forbidden: scansHistory,
		},
		"cases behind the overview": {
			read: func() error {
				for _, focus := range []record.Focus{record.FocusLate, record.FocusStuck, record.FocusSoon} {
					f := record.CaseFilter{Focus: focus, HeldBy: record.HeldByDepartments, Now: storetest.Now}
					if _, err := reader.Cases(ctx, deputy, f); err != nil {
						return err
					}
				}
				return nil
			},
			want:      `INDEX tasks_(board|open) `,
			forbidden: `^SCAN (tasks|waits|case_areas|case_holders|filed|named|waiting)\b`,
		},
		"cases that ended in a period": {
			read: func() error {
				days := record.Days{From: inSeptember(1), To: inSeptember(30)}
				f := record.CaseFilter{Closed: days, OnTime: new(false), HeldBy: record.HeldByOwn, Now: storetest.Now}
				_, err := reader.Tally(ctx, deputy, f, nil)
				return err
			},
			want:      `INDEX cases_changed `,
			forbidden: `cases_open_due|^SCAN (cases|ended|p)\b`,
		},
		"own shares": {
			read: func() error {
				_, err := reader.OwnShares(ctx, deputy, record.CaseFilter{}, []string{"1", "2"})
				return err
			},
			want:      `\(case_number=\?`,
			forbidden: unbounded,
		},
	} {
		steps := store.QueryPlans(t, tables.Core, func() { require.NoError(t, test.read(), name) })
		wanted := false
		for _, step := range steps {
			if !slices.Contains(suspensionSteps, step) {
				require.NotRegexp(t, test.forbidden, step, name)
			}
			wanted = wanted || regexp.MustCompile(test.want).MatchString(step)
		}
		require.True(t, wanted, "%s: no step matches %s in %q", name, test.want, steps)
	}
}
