package store

import (
	"context"
	"database/sql"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// Incumbents implements procedure.Staffing. Each comes with all the units in which he holds a post that day.
func (r *Reader) Incumbents(ctx context.Context, h procedure.Holder, day string) ([]procedure.Person, error) {
	if _, system := procedure.ServiceCode(h.User); system {
		return r.serviceIncumbents(ctx, h.User)
	}
	type row struct{ user, name, unit, role, from string }
	scan := func(rows *sql.Rows) (v row, err error) {
		err = rows.Scan(&v.user, &v.name, &v.unit, &v.role, &v.from)
		return v, err
	}
	rows, err := gatherRows(ctx, r, "incumbents", scan, `SELECT users.id, users.name, posts.unit, posts.role, posts.from_day
		FROM users JOIN posts ON posts.user_id = users.id
		WHERE NOT users.disabled AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?) AND users.id IN (
			SELECT user_id FROM `+givenHolder+` JOIN posts ON `+confers("held.u", "held.r", "held.p")+`
			WHERE from_day <= ? AND (to_day = '' OR to_day >= ?))
		ORDER BY users.id, posts.unit`, day, day, h.Unit, string(h.Role), h.User, day, day)
	var people []procedure.Person
	for _, v := range rows {
		if len(people) == 0 || people[len(people)-1].User != v.user {
			people = append(people, procedure.Person{User: v.user, Name: v.name})
		}
		last := &people[len(people)-1]
		last.Units = append(last.Units, v.unit)
		if h.User == "" && v.unit == h.Unit && v.role == string(h.Role) && (last.Since == "" || v.from < last.Since) {
			last.Since = v.from
		}
	}
	return people, err
}

// OpenDesks returns the cases with open tasks, each with these tasks and with those for a post that no unit had.
func (r *Reader) OpenDesks(ctx context.Context) ([]record.Desk, error) {
	cases, err := gatherRows(ctx, r, "open cases", scanBody[record.Case], `SELECT body FROM cases WHERE open = TRUE ORDER BY number`)
	if err != nil {
		return nil, err
	}
	tasks, err := gatherRows(ctx, r, "open tasks", scanBody[record.Task], `SELECT tasks.body FROM cases JOIN tasks ON tasks.case_number = cases.number
		WHERE cases.open = TRUE AND (tasks.open = TRUE OR tasks.holder_unit = cases.district) ORDER BY tasks.opened_seq`)
	if err != nil {
		return nil, err
	}
	of := map[string][]record.Task{}
	for _, t := range tasks {
		of[t.Case] = append(of[t.Case], t)
	}
	var desks []record.Desk
	for _, c := range cases {
		if len(of[c.Number]) > 0 {
			desks = append(desks, record.Desk{Case: c, Tasks: of[c.Number]})
		}
	}
	return desks, nil
}

// Filers returns who filed each case, with unit and post.
func (r *Reader) Filers(ctx context.Context, numbers []string) (map[string]procedure.Actor, error) {
	filers := map[string]procedure.Actor{}
	if len(numbers) == 0 {
		return filers, nil
	}
	cases, err := gatherRows(ctx, r, "filers", scanBody[record.Case], `SELECT body FROM cases WHERE number IN ?`, db.Padded(numbers))
	for _, c := range cases {
		filers[c.Number] = c.Filer()
	}
	return filers, err
}
