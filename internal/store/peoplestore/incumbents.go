package peoplestore

import (
	"context"
	"database/sql"

	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// Incumbents returns the enabled users who can act for a holder on a civil day, each with all the units in which they
// hold a post that day. It implements procedure.Staffing.
func (r *Reader) Incumbents(ctx context.Context, h procedure.Holder, day string) ([]procedure.Person, error) {
	if _, system := procedure.ServiceCode(h.User); system {
		return r.systems.ServiceIncumbents(ctx, h.User)
	}

	type row struct{ user, name, unit, role, from string }
	scan := func(rows *sql.Rows) (v row, err error) {
		err = rows.Scan(&v.user, &v.name, &v.unit, &v.role, &v.from)
		return v, err
	}
	holds := Confers("held.u", "held.r", "held.p")
	if h.Role == procedure.AnyOwnRole { // the prefix of every post that a district has defined
		holds = "posts.unit = held.u AND substr(posts.role, 1, length(held.r)) = held.r"
	}

	rows, err := db.Gather(r.db.Read(ctx), "incumbents", scan,
		`SELECT users.id, users.name, posts.unit, posts.role, posts.from_day
		FROM users JOIN posts ON posts.user_id = users.id
		WHERE NOT users.disabled AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?) AND users.id IN (
			SELECT user_id FROM `+givenHolder+` JOIN posts ON `+holds+`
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

// UnmannedTasks returns the open tasks on which no user can act on a civil day: the post is vacant, its holders are
// disabled, or all are recused. Damaged ones are named as bad items. It implements ops.UnmannedTasks.
func (r *Reader) UnmannedTasks(ctx context.Context, day string) ([]ops.UnmannedTask, error) {
	scan := func(rows *sql.Rows) (t ops.UnmannedTask, err error) {
		var number, body string
		if err := rows.Scan(&number, &body, &t.Disabled, &t.District, &t.Path); err != nil {
			return t, err
		}
		t.Task, err = projection.DecodeOfCase[record.Task](number, body)
		return t, err
	}

	tasks, unread := db.Gather(r.db.Read(ctx), "unmanned tasks", scan, withVacancies(r.openTasks())+`, found AS (
			SELECT id FROM `+r.vacantTasks()+`
			UNION SELECT id FROM `+r.unmannedTasks()+` AND state = 'open' AND body LIKE `+jsonlike.TaskAllRecused+`
		)
		SELECT tasks.case_number, tasks.body, coalesce(vacant.disabled, ''), coalesce(units.district, ''), coalesce(units.path, '') FROM found CROSS JOIN tasks
		LEFT JOIN units ON units.code = tasks.holder_unit
		LEFT JOIN vacant ON tasks.holder_unit = vacant.u AND tasks.holder_role = vacant.r AND tasks.holder_user = vacant.p
		WHERE tasks.id = found.id ORDER BY tasks.case_number, tasks.id`, day, day)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}
	tasks, err := r.omitSpareTasks(ctx, tasks)
	if err != nil {
		return nil, err
	}

	titles := map[string]string{"": ""} // by login, which the query has put into Disabled
	for i, t := range tasks {
		if _, known := titles[t.Disabled]; !known {
			u, _, err := r.UserByLogin(ctx, t.Disabled)
			if err != nil {
				return nil, err
			}
			titles[t.Disabled] = u.Title()
		}
		tasks[i].Disabled = titles[t.Disabled]
	}

	return tasks, unread
}

// omitSpareTasks removes the tasks of a vacant cashier's post if somebody else can make the payment instead.
func (r *Reader) omitSpareTasks(ctx context.Context, tasks []ops.UnmannedTask) (needed []ops.UnmannedTask, err error) {
	for _, t := range tasks {
		var open []record.Task
		if t.Holder.Role == procedure.StreetCashier {
			q := r.db.Read(ctx).Table("tasks").Where("case_number = ? AND open = TRUE", t.Case)
			if open, err = db.Bodies[record.Task](q, "the open tasks"); err != nil {
				return nil, err
			}
		}
		if !t.HasOtherPayer(open) {
			needed = append(needed, t)
		}
	}
	return needed, nil
}
