package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func testReseatingLists(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	storetest.SaveUsers(t, bundle, "li")
	ctx := t.Context()
	const day = "2026-09-01"
	const marked, unmarked, recused, missing, ofHead = "XW-ZR-2026-011", "XW-ZR-2026-012", "XW-ZR-2026-013",
		"XW-ZR-2026-014", "XW-ZR-2026-015"
	for number, holder := range map[string]procedure.Holder{
		marked:   storetest.Office,
		unmarked: storetest.Office,
		recused:  storetest.Office,
		missing:  procedure.NoPost("XW", procedure.AdmissionOffice),
		ofHead:   {Unit: "XW-BG", Role: procedure.DepartmentHead},
	} {
		s := storetest.NewScript(number)
		task := s.Task(holder, 5)
		if number != unmarked {
			s.Add(procedure.TaskUnmanned, procedure.SystemEngine, "", procedure.Tasked{
				Task:    task,
				Recused: number == recused,
			})
		}
		storetest.AppendAll(t, bundle, s)
	}
	list := func(numbers []string, err error) []string {
		require.NoError(t, err)
		return numbers
	}
	require.Empty(t, list(bundle.CasesOfFilledPosts(ctx, day, "", 9)))
	require.Equal(t, []string{unmarked}, list(bundle.CasesOfVacatedPosts(ctx, day, "", 9)))
	require.Empty(t, list(bundle.CasesOfVacatedPosts(ctx, day, unmarked, 9)))
	require.Equal(t, []string{recused, missing}, list(bundle.CasesWithStandIns(ctx, "", 9)))

	require.NoError(t, bundle.SavePost(ctx, record.Post{
		ID:   "1",
		User: "li",
		Unit: "XW-BG",
		Role: procedure.AdmissionOffice,
		From: day,
	}))
	require.Equal(t, []string{marked, missing}, list(bundle.CasesOfFilledPosts(ctx, day, "", 9)))
	require.Equal(t, []string{missing}, list(bundle.CasesOfFilledPosts(ctx, day, marked, 9)))
	require.Empty(t, list(bundle.CasesOfFilledPosts(ctx, "2026-08-31", "", 9)))
	require.Empty(t, list(bundle.CasesOfVacatedPosts(ctx, day, "", 9)))
	require.Equal(t, []string{missing}, list(bundle.CasesWithStandIns(ctx, recused, 9)))

	eve := time.Date(2026, 8, 31, 12, 0, 0, 0, time.UTC)
	require.Equal(t, []string{marked, unmarked, recused, ofHead},
		list(bundle.CasesOfChangedStaff(ctx, eve, day, "", 9)), "a term has begun")
	later := eve.AddDate(0, 0, 10)
	require.Empty(t, list(bundle.CasesOfChangedStaff(ctx, later, "2026-09-10", "", 9)))
	elsewhere := record.Post{ID: "2", User: "li", Unit: "XW", Role: procedure.DepartmentClerk, From: day}
	require.NoError(t, bundle.SavePost(storetest.Administers(t, later), elsewhere))
	require.Equal(t, []string{unmarked}, list(bundle.CasesOfChangedStaff(ctx, later, "2026-09-10", marked, 1)),
		"a second post may recuse him")
	require.Empty(t, list(bundle.CasesOfChangedStaff(ctx, later.Add(time.Second), "2026-09-10", "", 9)))

	page := []string{unmarked, recused}
	require.Equal(t, page, list(bundle.CasesWithOpenTasks(ctx, marked, 2)))
	require.Equal(t, page, list(bundle.OpenCasesOfKinds(ctx, []procedure.Kind{"admission"}, marked, 2)))
	require.Empty(t, list(bundle.OpenCasesOfKinds(ctx, []procedure.Kind{"election"}, "", 9)))
	require.Equal(t, page, list(bundle.CasesChangedSince(ctx, storetest.Now, marked, 2)))
	require.Empty(t, list(bundle.CasesChangedSince(ctx, storetest.Now.AddDate(0, 1, 0), "", 9)))
}
