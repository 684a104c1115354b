package store_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
)

// testIrregularEntries: an irregular filing, answer or correction is listed and reported once, when it takes effect.
// A rebuild lists the same cases.
func testIrregularEntries(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	var found procedure.Findings
	found.Irregular("begun", "from", "服务先于合同签订开始")
	head := &procedure.Holder{Unit: "XW-01", Role: procedure.StreetHead}

	start := storetest.Filing("filing")
	onPaper := slices.Clone(found)
	onPaper.Doubt(procedure.CodeHeldOnPaper, "consulted_from", "需求已在系统外征求意见")
	start.Command.Warnings, start.Command.ToldOfIrregular = onPaper, head
	filed, _, err := b.StartCase(ctx, start)
	require.NoError(t, err)
	filing := &storetest.Script{Number: filed.Case, Next: storetest.Now}
	filing.Add(procedure.CaseStarted, filed.Actor, filed.ID, procedure.Started{Filing: *filed.Filing})
	storetest.AppendAll(t, b, filing)

	enter := func(number string, isCorrection, isApplied bool) {
		s := storetest.NewScript(number)
		command := newAnswer("of-"+number, number, storetest.Officer, "")
		command.Task, command.Warnings = s.Task(storetest.StreetA, 3), found
		command.ToldOfIrregular = head
		if isCorrection {
			command.Correction = &procedure.Correction{}
			command.Fields, command.Amended = []byte(`{"a":"b"}`), &procedure.Amended{Title: "标题"}
		}
		storetest.Submit(t, b, command)

		s.Add(procedure.TaskAnswered, storetest.Officer, command.ID, storetest.Answered(command.Task))
		if isApplied {
			corrected := procedure.Corrected{Amends: procedure.Amends{Version: 2}}
			s.Add(procedure.CaseCorrected, procedure.SystemEngine, command.ID, corrected)
		}
		for range 2 {
			_, err := b.Append(ctx, number, s.Events)
			require.NoError(t, err)
		}
	}
	const answered, corrected, unconfirmed = "ZR-2026-000001", "ZR-2026-000002", "ZR-2026-000003"
	enter(answered, false, false)
	enter(corrected, true, true)
	enter(unconfirmed, true, false) // the first of two confirmers has agreed

	requireListed := func() {
		filter := record.CaseFilter{Limit: 10, Altered: record.AlterationFilter{How: record.AlteredIrregular}}
		page, err := b.Reader().Cases(ctx, storetest.Everything, filter)
		require.NoError(t, err)
		require.ElementsMatch(t, []string{filed.Case, answered, corrected},
			slicex.Map(page.Items, func(c record.Case) string { return c.Number }))

		filter.Altered.How = record.AlteredByEarlierDay
		page, err = b.Reader().Cases(ctx, storetest.Everything, filter)
		require.NoError(t, err)
		require.Len(t, page.Items, 1, "only the filing has a period that was held on paper")

		told := slicex.Filter(storetest.OutboxOf(t, b), func(line string) bool {
			return strings.HasPrefix(line, "irregular XW-01 "+string(procedure.StreetHead))
		})
		require.Len(t, told, 3)
	}
	requireListed()
	_, err = b.Rebuild(ctx)
	require.NoError(t, err)
	requireListed()
}

// testPostponingPlacement: the later day of a notice is listed if it postpones a task that is already open.
func testPostponingPlacement(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	place := func(number string, hasTask, postpones bool) {
		s := storetest.NewScript(number)
		if hasTask {
			s.Task(storetest.StreetA, 3)
		}
		placed := procedure.Placed{Later: calendar.DateOf(storetest.Now), Postpones: postpones}
		s.Add(procedure.NoticePlaced, storetest.Officer, "", placed)
		storetest.AppendAll(t, b, s)
	}
	place("ZR-2026-000001", true, true)
	place("ZR-2026-000002", false, true)
	place("ZR-2026-000003", true, false)

	filter := record.CaseFilter{Limit: 10, Altered: record.AlterationFilter{How: record.AlteredOwnDeadline}}
	page, err := b.Reader().Cases(t.Context(), storetest.Everything, filter)
	require.NoError(t, err)
	require.Equal(t, []string{"ZR-2026-000001"}, slicex.Map(page.Items, func(c record.Case) string { return c.Number }))
}
