package servertest

import (
	"context"
	"slices"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/auth"
)

// This file has the "town": the sample units and user accounts that every test's World starts with.

// person is an account of the town with its one post.
type person struct {
	login, name, unit string
	role              procedure.Role
}

var people = []person{
	{"clerk", "示例-孙一", "XW-TJ", procedure.DepartmentClerk},
	{"office", "示例-钱二", "XW-SG", procedure.AdmissionOffice},
	{"member", "示例-李四", "XW-CZ", procedure.AdmissionMember},
	{"colleague", "示例-王五", "XW-CZ", procedure.AdmissionMember},
	{"street", "示例-周六", "XW-01", procedure.StreetOffice},
	{"street2", "示例-吴七", "XW-02", procedure.StreetOffice},
	{"director", "示例-郑八", "0101", procedure.CommunityDirector},
	{"operator", "示例-冯九", "XW", procedure.Operator},
	{"admin", "示例-陈十", "XW", procedure.Admin},
	{"auditor", "示例-褚一", "XW", procedure.Auditor},
	{"inspector", "示例-郭三", "XW", procedure.Supervision},
	{"committee", "示例-沈四", "0101", procedure.ElectionCommittee},
	{"witness", "示例-韩五", "0101", procedure.Witness},
	{"stranger", "示例-卫二", "HC", procedure.AdmissionOffice},
}

// Actor returns one of the sample users in the form in which events name them.
func Actor(login string) procedure.Actor {
	p := people[slices.IndexFunc(people, func(p person) bool { return p.login == login })]
	return procedure.Actor{User: p.login, Name: p.name, Unit: p.unit, Role: p.role}
}

// emptyDatabase has only the schema.
var emptyDatabase = storetest.Template{Fill: func(context.Context, *stores.Store) error { return nil }}

// town is a database with the units and people of the world. Every test has a copy.
var town = storetest.Template{
	Fill: func(ctx context.Context, store *stores.Store) error {
		for _, unit := range []record.Unit{
			{Code: "YT", Name: "云汀市", Level: procedure.City, Path: "/YT/"},
			{Code: "XW", Name: "星梧区", Level: procedure.District, Parent: "YT", Path: "/YT/XW/", District: "XW"},
			{
				Code:     "XW-TJ",
				Name:     "区统计局",
				Level:    procedure.Department,
				Parent:   "XW",
				Path:     "/YT/XW/XW-TJ/",
				District: "XW",
			},
			{
				Code:     "XW-CZ",
				Name:     "区财政局",
				Level:    procedure.Department,
				Parent:   "XW",
				Path:     "/YT/XW/XW-CZ/",
				District: "XW",
			},
			{
				Code:     "XW-SG",
				Name:     "区委社会工作部",
				Level:    procedure.Department,
				Parent:   "XW",
				Path:     "/YT/XW/XW-SG/",
				District: "XW",
			},
			{
				Code:     "XW-01",
				Name:     "梧桐里街道办事处",
				Level:    procedure.Street,
				Parent:   "XW",
				Path:     "/YT/XW/XW-01/",
				District: "XW",
			},
			{
				Code:     "XW-02",
				Name:     "望潮街道办事处",
				Level:    procedure.Street,
				Parent:   "XW",
				Path:     "/YT/XW/XW-02/",
				District: "XW",
			},
			{
				Code:     "0101",
				Name:     "槐荫社区",
				Level:    procedure.Community,
				Parent:   "XW-01",
				Path:     "/YT/XW/XW-01/0101/",
				District: "XW",
			},
			{Code: "HC", Name: "海潮区", Level: procedure.District, Parent: "YT", Path: "/YT/HC/", District: "HC"},
		} {
			if err := store.SaveUnit(ctx, unit); err != nil {
				return err
			}
		}

		hash, err := auth.HashPublished(Password)
		if err != nil {
			return err
		}

		for _, p := range people {
			err := store.CreateAccount(ctx, record.User{ID: p.login, Name: p.name}, hash, Post(p.login, p.unit, p.role))
			if err != nil {
				return err
			}
		}

		return nil
	},
}

// Post returns a post that a user has held since the start of the year.
func Post(login, unit string, role procedure.Role) record.Post {
	return record.Post{
		ID:       "p-" + login,
		User:     login,
		Unit:     unit,
		Role:     role,
		RoleName: role.Title(),
		From:     "2026-01-01",
	}
}

// Hires creates an account with a post and the shared Password.
func (w *World) Hires(login, name, unit string, role procedure.Role) {
	w.T.Helper()
	_, hash, err := w.UserByLogin(w.T.Context(), "clerk")
	require.NoError(w.T, err)
	require.NoError(w.T,
		w.CreateAccount(w.T.Context(), record.User{ID: login, Name: name}, hash, Post(login, unit, role)))
}

// Shuts disables an account.
func (w *World) Shuts(login string) {
	w.T.Helper()
	yes := true
	require.NoError(w.T, w.ChangeUser(w.T.Context(), login, record.UserChange{Disabled: &yes}))
}

// Leaves ends a user's post as of yesterday.
func (w *World) Leaves(login string) {
	w.T.Helper()
	require.NoError(w.T, w.EndPost(w.T.Context(), "p-"+login, "2026-09-20"))
}

// Delegates stores a delegation.
func (w *World) Delegates(d record.Delegation) {
	w.T.Helper()
	require.NoError(w.T, w.SaveDelegation(w.T.Context(), d))
}

// Uploaded stores an attachment, and links it to its case if it names one.
func (w *World) Uploaded(a record.Attachment) {
	w.T.Helper()
	if i := slices.IndexFunc(people, func(p person) bool { return p.login == a.By }); i >= 0 && a.Unit == "" {
		a.Unit = people[i].unit
	}
	require.NoError(w.T, w.SaveAttachment(w.T.Context(), a))
	if a.Case != "" {
		w.Exec("UPDATE attachments SET case_number = ? WHERE id = ?", a.Case, a.ID)
	}
}

// File returns a stored attachment.
func (w *World) File(id string) record.Attachment {
	w.T.Helper()
	a, err := w.Attachment(w.T.Context(), id)
	require.NoError(w.T, err)
	return a
}

// Exec runs an SQL statement, for changes that the store has no method for.
func (w *World) Exec(statement string, args ...any) {
	w.T.Helper()
	pools, err := w.Pools()
	require.NoError(w.T, err)
	_, err = pools["write"].ExecContext(w.T.Context(), statement, args...)
	require.NoError(w.T, err)
}

// Rows returns the number of rows in a table.
func (w *World) Rows(table string) int { return w.Number("SELECT count(*) FROM " + table) }

// Number returns the integer that an SQL query selects.
func (w *World) Number(query string) int { return Ask[int](w, query) }

// Ask reads one value from the database.
func Ask[T any](w *World, query string) T {
	w.T.Helper()
	pools, err := w.Pools()
	require.NoError(w.T, err)
	var v T
	require.NoError(w.T, pools["write"].QueryRowContext(w.T.Context(), query).Scan(&v))
	return v
}
