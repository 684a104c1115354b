package store_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/clock"
	"gongzhi/internal/notify"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

// directoryOf returns a directory whose day is that of storetest.Now.
func directoryOf(b storetest.Bundle) *access.Directory {
	now := clock.Clock{Engine: func() time.Time { return storetest.Now }, Mapping: procedure.RealClock}
	return &access.Directory{Reader: b.Reader(), Clock: now}
}

func scopeOf(t *testing.T, b storetest.Bundle, user string) record.Scope {
	t.Helper()
	who, err := directoryOf(b).Principal(t.Context(), user, access.AnyPost)
	require.NoError(t, err)
	return who.Scope
}

// appoint gives a user a post whose id is «user/unit».
func appoint(t *testing.T, b storetest.Bundle, user, unit string, role procedure.Role) {
	t.Helper()
	require.NoError(t, b.SavePost(t.Context(), record.Post{
		ID:   user + "/" + unit,
		User: user,
		Unit: unit,
		Role: role,
		From: "2026-01-01",
	}))
}

// fileComplaint records a complaint about a community, with a task of the street.
func fileComplaint(t *testing.T, b storetest.Bundle, by procedure.Actor, community string) *storetest.Script {
	t.Helper()
	filing := procedure.Filing{
		Case:      storetest.CaseOwn,
		Kind:      storetest.Kind,
		Version:   1,
		District:  "XW",
		Initiator: by,
		KeptFrom:  community,
	}

	s := (&storetest.Script{
		Number: storetest.CaseOwn,
		Next:   storetest.Now,
	}).Add(procedure.CaseStarted, by, "", procedure.Started{Filing: filing})
	s.Task(storetest.StreetA, 2)
	storetest.AppendAll(t, b, s)
	return s
}

// seesCase reports whether a user sees the case CaseOwn, in the list and by its number.
func seesCase(t *testing.T, b storetest.Bundle, user string) bool {
	t.Helper()
	scope := scopeOf(t, b, user)
	page, err := b.Cases(t.Context(), scope, record.CaseFilter{})
	require.NoError(t, err)
	_, err = b.Case(t.Context(), scope, storetest.CaseOwn)
	require.Equal(t, err == nil, len(page.Items) == 1, user)
	return err == nil
}

// usersTold sends a message about CaseOwn, and returns who gets it.
func usersTold(t *testing.T, b storetest.Bundle, m notify.Message) (users []string) {
	t.Helper()
	m.Case, m.At = storetest.CaseOwn, storetest.Now
	require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{m}))
	_, err := b.FanOut(t.Context(), notify.Tick{Engine: storetest.Now, Case: storetest.Now})
	require.NoError(t, err)
	page, err := b.CaseDeliveries(t.Context(), m.Case, "", 200)
	require.NoError(t, err)
	for _, d := range page.Items {
		if d.Message.Source == m.Source && !slices.Contains(users, d.Person.User) {
			users = append(users, d.Person.User)
		}
	}
	return users
}

func testExclusionsLast(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	excluded, others := []string{"stays", "leaves"}, []string{"left.before", "clerk"}
	for _, user := range slices.Concat(excluded, others) {
		storetest.SaveUsers(t, b, user)
		appoint(t, b, user, "XW-01", procedure.StreetOffice)
		if user != "clerk" {
			appoint(t, b, user, "0101", procedure.GridWorker)
		}
	}

	require.NoError(t, b.EndPost(ctx, "left.before/0101", "2026-08-30"))
	fileComplaint(t, b, storetest.Initiator, "0101")
	check := func(after string) {
		for _, user := range slices.Concat(excluded, others) {
			sees := slices.Contains(others, user)
			require.Equal(t, sees, seesCase(t, b, user), "%s after the %s", user, after)
			counts, err := b.Counts(ctx, scopeOf(t, b, user), "2026-09-01")
			require.NoError(t, err)
			require.Equal(t, sees, counts.Todo == 1, "%s after the %s", user, after)
		}
		require.ElementsMatch(t, others, usersTold(t, b, notify.Message{
			Source: after,
			Kind:   notify.Copied,
			To:     storetest.StreetA,
		}), after)
	}

	check("filing")
	require.NoError(t, b.EndPost(ctx, "leaves/0101", "2026-08-31")) // as a dismissal on the day of the filing
	check("dismissal")
	_, err := b.Reorganise(ctx, record.Reorganisation{Unit: "0101", To: "0102", Merge: true})
	require.NoError(t, err)
	check("merge")
}

func testWhoEnteredAComplaint(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "entered", "colleague")
	appoint(t, b, "entered", "0101", procedure.GridWorker)
	appoint(t, b, "colleague", "0101", procedure.GridWorker)
	fileComplaint(t, b, procedure.Actor{User: "entered", Unit: "0101", Role: procedure.GridWorker}, "0101")
	require.True(t, seesCase(t, b, "entered"))
	require.False(t, seesCase(t, b, "colleague"))

	require.NoError(t, b.EndPost(t.Context(), "entered/0101", "2026-08-31"))
	appoint(t, b, "entered", "0201", procedure.GridWorker)
	require.False(t, seesCase(t, b, "entered"))
	closed := notify.Message{
		Source:  "end",
		Kind:    notify.Closed,
		To:      procedure.Holder{Unit: "0101", User: "entered"},
		FiledAs: procedure.GridWorker,
	}
	require.Empty(t, usersTold(t, b, closed))
}

func testMessagesFollowThePost(t *testing.T, b storetest.Bundle) {
	storetest.SaveCases(t, b)
	storetest.SaveUsers(t, b, "sun", "successor")
	appoint(t, b, "sun", "XW-CZ", procedure.DepartmentClerk)
	appoint(t, b, "successor", "XW-CZ", procedure.DepartmentClerk)
	sun := procedure.Holder{Unit: "XW-CZ", User: "sun"}

	told := func(when string) [][]string {
		return [][]string{
			usersTold(t, b, notify.Message{
				Source:  "end " + when,
				Kind:    notify.Closed,
				To:      sun,
				FiledAs: procedure.DepartmentClerk,
			}),
			usersTold(t, b, notify.Message{Source: "copy " + when, Kind: notify.Copied, To: sun}),
		}
	}
	require.Equal(t, [][]string{{"sun"}, {"sun"}}, told("before"))
	require.NoError(t, b.EndPost(t.Context(), "sun/XW-CZ", "2026-08-31"))

	appoint(t, b, "sun", "XW-GV", procedure.DepartmentClerk)
	require.Equal(t, [][]string{{"successor"}, nil}, told("after"))
}

// The arguments of the desk's queries grow linearly with the posts of one person.
func testManyPosts(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "many")
	appoint(t, b, "many", "XW-01", procedure.StreetOffice)
	complaint := fileComplaint(t, b, storetest.Initiator, "C0")
	arguments := store.CountArguments(ctx, b.Core)
	posts := 0
	argumentsWith := func(n int) int64 {
		for ; posts < n; posts++ {
			code := fmt.Sprint("C", posts)
			unit := record.Unit{
				Code:     code,
				Name:     code,
				Level:    procedure.Community,
				Parent:   "XW-02",
				Path:     "/T/XW/XW-02/" + code + "/",
				District: "XW",
			}
			require.NoError(t, b.SaveUnit(ctx, unit))
			appoint(t, b, "many", code, procedure.CommunityDirector)
		}

		dir := directoryOf(b)
		who, err := dir.Principal(ctx, "many", access.AnyPost)
		require.NoError(t, err)
		arguments.Store(0)
		_, err = b.Counts(ctx, who.Scope, "2026-09-01")
		require.NoError(t, err)
		_, err = b.Tasks(ctx, who.Scope, record.TaskFilter{Box: record.BoxTodo})
		require.NoError(t, err)
		_, err = b.Copies(ctx, who.Scope, false, "", 0)
		require.NoError(t, err)

		_, err = dir.ForCase(ctx, who, storetest.CaseOwn)
		require.NoError(t, err)
		return arguments.Load()
	}
	few := argumentsWith(13)
	require.Positive(t, few)
	require.Less(t, argumentsWith(131), 11*few)

	for _, step := range []struct {
		community string
		sees      bool
	}{{"C1", false}, {"C0", true}} { // only when it is assigned to the community that it is about
		complaint.Task(procedure.Holder{Unit: step.community, Role: procedure.CommunityDirector}, 2)
		storetest.AppendAll(t, b, complaint)
		require.Equal(t, step.sees, seesCase(t, b, "many"), step.community)
	}
}

func testOldDraftsAreErased(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "sun")

	for _, id := range []string{"listed", "in-form", "prepared", "shared", "other"} {
		require.NoError(t, b.SaveAttachment(ctx, record.Attachment{
			ID:     id,
			Name:   id,
			SHA256: id,
			By:     "sun",
			At:     storetest.Now,
		}))
	}

	for _, d := range []record.Draft{
		{
			ID:    "old",
			User:  "sun",
			Saved: storetest.Now,
			Files: []string{"listed", "shared"},
			Form:  json.RawMessage(`{"paper":["in-form"]}`),
		},
		{ID: "newer", User: "sun", Saved: storetest.Now.AddDate(0, 0, 1), Files: []string{"shared"}},
	} {
		_, err := b.SaveDraft(ctx, d)
		require.NoError(t, err)
	}

	_, err := b.SavePreparation(ctx, record.Preparation{
		ID:      "p",
		Unit:    "0101",
		Role:    procedure.CommunityDirector,
		By:      "sun",
		At:      storetest.Now,
		State:   record.PreparationWaiting,
		Content: record.PreparedContent{Papers: []string{"prepared"}},
	})
	require.NoError(t, err)

	leftAfter := func(period, days int) []int {
		require.NoError(t, b.EraseExpired(ctx, personal.Periods{Private: period}, storetest.Now.AddDate(0, 0, days)))
		drafts, err := b.Drafts(ctx, "sun")
		require.NoError(t, err)
		preparations, err := b.Preparations(ctx, []string{"0101"}, time.Time{})
		require.NoError(t, err)
		files, err := b.Attachments(ctx, []string{"listed", "in-form", "prepared", "shared", "other"})
		require.NoError(t, err)
		return []int{len(drafts), len(preparations), len(files)}
	}
	require.Equal(t, []int{2, 1, 5}, leftAfter(0, 5000))
	require.Equal(t, []int{2, 1, 5}, leftAfter(1095, 1095+personal.Grace))
	require.Equal(t, []int{1, 0, 2}, leftAfter(1095, 1095+personal.Grace+1))
}

func testFilingsFollowThePost(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "former", "successor")
	appoint(t, b, "former", "0101", procedure.CommunityDirector)
	fileComplaint(t, b, procedure.Actor{User: "former", Unit: "0101", Role: procedure.CommunityDirector}, "")
	lists := func(user string) bool {
		page, err := b.Cases(ctx, scopeOf(t, b, user), record.CaseFilter{Mine: true})
		require.NoError(t, err)
		counts, err := b.Counts(ctx, scopeOf(t, b, user), "2026-09-01")
		require.NoError(t, err)
		require.Len(t, page.Items, counts.Started, user)
		return counts.Started == 1
	}
	require.True(t, lists("former"))

	require.NoError(t, b.EndPost(ctx, "former/0101", "2026-08-31"))
	require.NoError(t, b.SavePost(ctx, record.Post{
		ID:   "next",
		User: "former",
		Unit: "0101",
		Role: procedure.GridWorker,
		From: "2026-01-01",
	}))
	appoint(t, b, "successor", "0101", procedure.CommunityDirector)
	require.True(t, seesCase(t, b, "former"))
	require.False(t, lists("former"))
	require.True(t, lists("successor"))
}
