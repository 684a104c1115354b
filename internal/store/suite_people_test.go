package store_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

func testHolders(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	storetest.SaveUsers(t, bundle, "li", "off", "past")
	ctx := t.Context()
	for _, p := range []record.Post{
		{ID: "1", User: "li", Unit: "XW-BG", Role: "admission.office", RoleName: "准入办经办"},
		{ID: "2", User: "off", Unit: "XW-01", Role: "street.office", RoleName: "街道经办"},
		{ID: "3", User: "past", Unit: "XW-02", Role: "street.office", RoleName: "街道经办", To: "2026-08-31"},
		{ID: "4", Unit: "XW-GV", Role: "street.office", RoleName: "街道经办"}, // vacant
		{ID: "5", User: "li", Unit: "LH-CZ", Role: "street.office", RoleName: "街道经办"},
	} {
		p.From = "2026-01-01"
		err := bundle.SavePost(ctx, p)
		require.NoError(t, err)
	}
	require.NoError(t, bundle.ChangeUser(ctx, "off", record.UserChange{Disabled: new(true)}))
	q := record.HolderQuery{District: "XW", InitiatorUnit: "XW-CZ", Target: "0201", Day: "2026-09-01"}
	units := func(where procedure.Where, communities ...string) []string {
		t.Helper()
		q.Seat = procedure.Seat{Role: "street.office", Where: where}
		q.Communities = communities
		holders, err := bundle.Holders(ctx, q)
		require.NoError(t, err)
		var list []string
		for _, h := range holders {
			require.Equal(t, "街道经办", h.RoleName)
			require.NotEmpty(t, h.UnitName)
			require.Equal(t, procedure.Role("street.office"), h.Role)
			list = append(list, h.Unit)
		}
		return list
	}
	require.Equal(t, []string{"XW-01", "XW-02", "XW-GV"}, units(procedure.AtDistrict),
		"manned or not, but not of another district")
	street, err := bundle.Unit(ctx, "XW-02")
	require.NoError(t, err)
	street.Name, street.Disabled = "改名街道", true
	require.NoError(t, bundle.SaveUnit(ctx, street))
	got, err := bundle.Unit(ctx, "XW-02")
	require.NoError(t, err)
	require.Equal(t, street, got)
	require.Equal(t, []string{"XW-01", "XW-GV"}, units(procedure.AtDistrict), "one out of use is asked nothing new")
	street.Disabled = false
	require.NoError(t, bundle.SaveUnit(ctx, street))
	require.Equal(t, []string{"XW-01", "XW-02"}, units(procedure.AtStreets, "0201", "0101", "0102"))
	require.Equal(t, []string{"XW-01"}, units(procedure.AtStreets, "0101", "0102"))
	require.Equal(t, []string{"0101"}, units(procedure.AtCommunities, "0101"))
	require.Equal(t, []string{"XW-CZ"}, units(procedure.AtInitiator))
	require.Equal(t, []string{"0201"}, units(procedure.AtTarget))
	require.Empty(t, holderUnits(t, bundle, "XW", procedure.StreetHead, procedure.AtDistrict),
		"no street has ever had the post")
	everyStreet := procedure.Seat{Role: procedure.StreetHead, Where: procedure.AtDistrict, EveryUnit: true}
	heads, err := bundle.Holders(ctx, record.HolderQuery{District: "XW", Seat: everyStreet, Day: q.Day})
	require.NoError(t, err)
	require.Len(t, heads, 2)
	q.Communities = []string{"9999"}
	q.Seat.Where = procedure.AtStreets
	_, err = bundle.Holders(ctx, q)
	storetest.Refused(t, err, store.CodeUnit)
	q.Seat.Where = "moon"
	_, err = bundle.Holders(ctx, q)
	storetest.Refused(t, err, store.CodeSeat)

	manned := func(want bool, h procedure.Holder, day string) {
		t.Helper()
		got, err := bundle.Manned(ctx, h, day)
		require.NoError(t, err)
		require.Equal(t, want, got)
		people, err := bundle.Incumbents(ctx, h, day)
		require.NoError(t, err)
		require.Equal(t, want, len(people) > 0)
	}
	people, err := bundle.Incumbents(ctx, storetest.Office, "2026-09-01")
	require.NoError(t, err)
	require.Equal(t, []procedure.Person{
		{User: "li", Name: "示例-li", Units: []string{"LH-CZ", "XW-BG"}, Since: "2026-01-01"},
	}, people)
	manned(true, storetest.Office, "2026-09-01")
	manned(false, storetest.Office, "2025-12-31")
	manned(false, storetest.StreetA, "2026-09-01") // the account is disabled
	manned(true, storetest.StreetB, "2026-08-31")
	manned(false, storetest.StreetB, "2026-09-01") // the term is over
	for h, want := range map[procedure.Holder]bool{storetest.StreetA: true, storetest.StreetB: false} {
		isInTerm, err := bundle.IsInTerm(ctx, h, "2026-09-01")
		require.NoError(t, err)
		require.Equal(t, want, isInTerm, h.Unit)
	}
	manned(false, procedure.Holder{Unit: "XW-GV", Role: "street.office"}, "2026-09-01")
	manned(true, procedure.Holder{Unit: "XW-BG", User: "li"}, "2026-09-01")
	manned(false, procedure.Holder{Unit: "XW-01", User: "off"}, "2026-09-01")
	manned(false, storetest.Helper, "2026-09-01")
	require.NoError(t, bundle.ChangeUser(ctx, "off", record.UserChange{Disabled: new(false)}))
	manned(true, storetest.StreetA, "2026-09-01")
	require.NoError(t, bundle.EndPost(ctx, "1", "2026-09-01"))
	manned(true, storetest.Office, "2026-09-01")
	manned(false, storetest.Office, "2026-09-02")

	posts, err := bundle.PostsOf(ctx, "li", "2026-09-02")
	require.NoError(t, err)
	require.Len(t, posts, 1)
	require.Equal(t, "另一区财政局", posts[0].UnitName)
	storetest.Refused(t, bundle.EndPost(ctx, "9", "2026-09-01"), store.CodePost)
	storetest.Refused(t, bundle.EndPost(ctx, "1", "2026-02-30"), store.CodeTerm)
	err = bundle.SavePost(ctx, record.Post{ID: "6", Unit: "XW", From: "2026-09-01", To: "2026-08-31"})
	storetest.Refused(t, err, store.CodeTerm)
	err = bundle.SavePost(ctx, record.Post{ID: "6", Unit: "none", From: "2026-09-01"})
	storetest.Refused(t, err, store.CodeUnit)
	err = bundle.SavePost(ctx, record.Post{ID: "6", Unit: "XW", User: "none", From: "2026-09-01"})
	storetest.Refused(t, err, store.CodeUser)
}

func testAccounts(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "li", "sun")
	storetest.Refused(t, b.CreateUser(ctx, record.User{ID: "li", Name: "别人"}, "other hash"), store.CodeUserExists)
	err := b.SavePost(ctx, record.Post{User: "li", Unit: "XW-BG", Role: "admission.office", From: "2026-01-01"})
	require.NoError(t, err)

	u, hash, err := b.UserByLogin(ctx, "li")
	require.NoError(t, err)
	require.Equal(t, "hash of li", hash)
	require.Equal(t, "示例-li", u.Name)
	require.Len(t, u.Posts, 1)
	require.NotEmpty(t, u.Posts[0].ID)
	require.Equal(t, "示例区准入办", u.Posts[0].UnitName)
	require.NoError(t, b.SetPassword(ctx, "li", "new"))
	_, hash, err = b.UserByLogin(ctx, "li")
	require.NoError(t, err)
	require.Equal(t, "new", hash)

	_, _, err = b.UserByLogin(ctx, "LI' OR 1=1 --")
	storetest.Refused(t, err, store.CodeUser)
	storetest.Refused(t, b.SetPassword(ctx, "nobody", "x"), store.CodeUser)
	users, err := b.Users(ctx, record.UserFilter{})
	require.NoError(t, err)
	require.Len(t, users, 2)

	users, err = b.Users(ctx, record.UserFilter{Text: "SUN"})
	require.NoError(t, err)
	require.Len(t, users, 1)
	storetest.Refused(t, b.ChangeUser(ctx, "nobody", record.UserChange{Name: new("x")}), store.CodeUser)
	require.NoError(t, b.ChangeUser(ctx, "sun", record.UserChange{Name: new("改名"), Disabled: new(true)}))

	u, _, err = b.UserByLogin(ctx, "sun")
	require.NoError(t, err)
	require.True(t, u.Disabled)
	require.Equal(t, "改名", u.Name)
	require.NoError(t, b.ChangeUser(ctx, "sun", record.UserChange{Name: new("再改名")}),
		"by another administrator, who has not seen that it is shut")
	require.True(t, userOf(t, b, "sun").Disabled)
	require.NoError(t, b.ChangeUnit(ctx, "0101", record.UnitChange{Disabled: new(true)}))
	require.NoError(t, b.ChangeUnit(ctx, "0101", record.UnitChange{Name: new("新名社区")}))
	renamed, err := b.Unit(ctx, "0101")
	require.NoError(t, err)
	require.True(t, renamed.Disabled)
	require.Equal(t, "新名社区", renamed.Name)

	storetest.Refused(t, b.ChangeUnit(ctx, "9999", record.UnitChange{}), store.CodeUnit)
	unit, err := b.Unit(ctx, "0101")
	require.NoError(t, err)
	require.Equal(t, procedure.Community, unit.Level)
	_, err = b.Unit(ctx, "9999")
	storetest.Refused(t, err, store.CodeUnit)
	units, err := b.Units(ctx)
	require.NoError(t, err)
	require.Len(t, units, 14)
	require.Equal(t, "T", units[0].Code)
}

// However many accounts there are, those of a unit are all found, and a list goes on where the page before ended.
func testManyAccounts(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	logins := make([]string, 260)
	for i := range logins {
		logins[i] = fmt.Sprintf("clerk%03d", i)
	}

	storetest.SaveUsers(t, b, logins...)
	last := logins[len(logins)-1]
	require.NoError(t, b.SavePost(ctx, record.Post{
		User: last,
		Unit: "XW-BG",
		Role: "admission.office",
		From: "2026-01-01",
	}))

	for _, f := range []record.UserFilter{{Unit: "XW-BG"}, {Text: "示例区准入办"}, {Text: last}} {
		users, err := b.Users(ctx, f)
		require.NoError(t, err)
		require.Len(t, users, 1, "%+v", f)
		require.Equal(t, last, users[0].ID)
	}

	var all []string
	for f := (record.UserFilter{Limit: 100}); ; {
		page, err := b.Users(ctx, f)
		require.NoError(t, err)
		for _, u := range page {
			all = append(all, u.ID)
		}
		if len(page) < f.Limit {
			break
		}
		f.After = all[len(all)-1]
	}

	require.Equal(t, logins, all)
	require.NoError(t, b.ChangeUser(ctx, last, record.UserChange{Disabled: new(true)}))
	users, err := b.Users(ctx, record.UserFilter{Unit: "XW-BG", InUse: true})
	require.NoError(t, err)
	require.Empty(t, users)
}

// testFoundPeople: people are found by name, unit or post, those who can take something on only, colleagues first; and
// it is said how many more there are.
func testFoundPeople(t *testing.T, bundle storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, bundle)
	storetest.SaveUsers(t, bundle, "li", "sun", "wang", "off", "past", "idle")

	for _, p := range []record.Post{
		{User: "li", Unit: "XW-BG", Role: "admission.office", RoleName: "准入办经办", From: "2026-01-01"},
		{User: "li", Unit: "XW-01", Role: "street.head", RoleName: "街道主要负责人", From: "2026-01-01"},
		{User: "sun", Unit: "XW-01", Role: "street.office", RoleName: "街道经办", From: "2026-01-01"},
		{User: "wang", Unit: "0101", Role: "community.director", RoleName: "社区主任", From: "2026-01-01"},
		{User: "off", Unit: "XW-01", Role: "street.office", RoleName: "街道经办", From: "2026-01-01"},
		{User: "past", Unit: "XW-01", Role: "street.office", RoleName: "街道经办", From: "2026-01-01", To: "2026-08-31"},
	} {
		require.NoError(t, bundle.SavePost(ctx, p))
	}

	require.NoError(t, bundle.ChangeUser(ctx, "off", record.UserChange{Disabled: new(true)}))
	find := func(f record.PeopleFilter) (logins []string, more int) {
		t.Helper()
		f.Day = "2026-09-21"
		if f.Limit == 0 {
			f.Limit = 20
		}
		found, more, err := bundle.FindPeople(ctx, f)
		require.NoError(t, err)
		for _, u := range found {
			require.Equal(t, "示例-"+u.ID, u.Name)
			require.NotEmpty(t, u.Posts)
			logins = append(logins, u.ID)
		}
		return logins, more
	}

	for _, c := range []struct {
		f    record.PeopleFilter
		want []string
	}{
		{record.PeopleFilter{}, []string{"li", "sun", "wang"}},
		{record.PeopleFilter{Near: "0101"}, []string{"wang", "li", "sun"}},
		{record.PeopleFilter{Text: "示例-SUN"}, []string{"sun"}},
		{record.PeopleFilter{Text: "梧桐里"}, []string{"li", "sun"}},
		{record.PeopleFilter{Text: "梧桐里　经办"}, []string{"sun"}},
		{record.PeopleFilter{Text: "主任 桂花"}, []string{"wang"}},
		{record.PeopleFilter{Text: "%"}, nil},
		{record.PeopleFilter{Role: "street.office"}, []string{"sun"}},
		{
			record.PeopleFilter{Levels: []procedure.Level{procedure.Community, procedure.Department}},
			[]string{"wang", "li"},
		},
	} {
		got, more := find(c.f)
		require.Equal(t, c.want, got, "%+v", c.f)
		require.Zero(t, more)
	}

	first, more := find(record.PeopleFilter{Limit: 2})
	require.Equal(t, []string{"li", "sun"}, first)
	require.Equal(t, 1, more)
	found, _, err := bundle.FindPeople(ctx, record.PeopleFilter{
		Text:   "li",
		Levels: []procedure.Level{procedure.Street},
		Day:    "2026-09-21",
		Limit:  1,
	})
	require.NoError(t, err)
	require.Len(t, found[0].Posts, 1, "only the posts that count")
	require.Equal(t, "梧桐里街道办事处", found[0].Posts[0].UnitName)

	users, err := bundle.Users(ctx, record.UserFilter{Text: "街道经办"})
	require.NoError(t, err)
	require.Len(t, users, 3, "an administrator also finds those who have gone")
}

func testDelegations(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveUsers(t, b, "li", "wang", "sun")
	d := record.Delegation{
		ID:    "d1",
		From:  "li",
		To:    "wang",
		Kinds: []procedure.Kind{storetest.Kind},
		Begin: "2026-09-01",
		End:   "2026-09-30",
	}
	require.NoError(t, b.SaveDelegation(ctx, d))

	d.FromName, d.ToName = "示例-li", "示例-wang"
	early, err := b.DelegationsOf(ctx, "wang")
	require.NoError(t, err)
	require.Equal(t, []record.Delegation{d}, early, "whatever the day")
	list, err := b.DelegationsOf(ctx, "sun")
	require.NoError(t, err)
	require.Empty(t, list)
	require.NoError(t, b.RevokeDelegation(ctx, "d1", storetest.Now))
	storetest.Refused(t, b.RevokeDelegation(ctx, "d1", storetest.Now), store.CodeDelegation)

	list, err = b.DelegationsFrom(ctx, "li")
	require.NoError(t, err)
	require.Len(t, list, 1)
	require.Equal(t, storetest.Now.UTC(), *list[0].Revoked)
	d.To = "li"
	err = b.SaveDelegation(ctx, d)
	storetest.Refused(t, err, store.CodeDelegation)
	d.To = "nobody"
	err = b.SaveDelegation(ctx, d)
	storetest.Refused(t, err, store.CodeUser)
	d.To, d.End = "wang", ""
	err = b.SaveDelegation(ctx, d)
	storetest.Refused(t, err, store.CodeTerm)
}

func userOf(t *testing.T, b storetest.Bundle, login string) record.User {
	t.Helper()
	u, _, err := b.UserByLogin(t.Context(), login)
	require.NoError(t, err)
	return u
}
