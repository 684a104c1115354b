package store

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"strings"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// What detectors ask for. Each question is one statement whose cost follows from what is open, never from what is closed.

var (
	_ ops.AwaitedItems  = (*Reader)(nil)
	_ ops.UnmannedTasks = (*Reader)(nil)
	_ ops.Circles       = (*Reader)(nil)
	_ ops.Displays      = (*Reader)(nil)
)

// gatherRows reads the rows of a statement one by one.
func gatherRows[V any](ctx context.Context, r *Reader, what string, scan func(*sql.Rows) (V, error), text string, args ...any) ([]V, error) {
	var list []V
	err := db.Each(r.db.Read(ctx), func(rows *sql.Rows) error {
		v, err := scan(rows)
		list = append(list, v)
		return err
	}, text, args)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", what, err)
	}
	return list, nil
}

func scanBody[V any](rows *sql.Rows) (v V, err error) {
	var body sql.RawBytes
	if err := rows.Scan(&body); err != nil {
		return v, err
	}
	return v, json.Unmarshal(body, &v)
}

// UnmannedTasks implements ops.UnmannedTasks.
func (r *Reader) UnmannedTasks(ctx context.Context, day string) ([]ops.UnmannedTask, error) {
	scan := func(rows *sql.Rows) (t ops.UnmannedTask, err error) {
		var body string
		if err := rows.Scan(&body, &t.Disabled, &t.District, &t.Path); err != nil {
			return t, err
		}
		t.Task, err = db.Decode[record.Task](body)
		return t, err
	}
	// Holders are few and tasks are many: whether a post is held is asked once for each holder.
	tasks, err := gatherRows(ctx, r, "unmanned tasks", scan, `WITH held AS (
			SELECT DISTINCT holder_unit AS u, holder_role AS r, holder_user AS p FROM tasks WHERE open = TRUE AND state = 'open'
		), valid AS (
			SELECT posts.unit, posts.role, posts.user_id, users.disabled FROM posts
			JOIN users ON users.id = posts.user_id WHERE posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)
			UNION ALL SELECT unit, 'service', 'service:' || code, FALSE FROM service_accounts WHERE NOT disabled AND scopes LIKE '%tasks:answer%'
		), vacant AS (
			SELECT u, r, p, coalesce((SELECT min(valid.user_id) FROM valid
				WHERE valid.unit = held.u AND valid.role = held.r AND valid.disabled), '') AS disabled
			FROM held WHERE p = '' AND NOT EXISTS (SELECT 1 FROM valid WHERE valid.unit = held.u AND valid.role = held.r AND NOT valid.disabled)
			UNION ALL SELECT u, r, p, coalesce((SELECT users.id FROM users WHERE users.id = held.p AND users.disabled), '')
			FROM held WHERE p <> '' AND NOT EXISTS (SELECT 1 FROM valid AS posts WHERE posts.user_id = held.p AND NOT posts.disabled
				AND (posts.role = 'service' OR `+confers("held.u", "held.r", "held.p")+`))
		)
		SELECT tasks.body, coalesce(vacant.disabled, ''), coalesce(units.district, ''), coalesce(units.path, '') FROM tasks
		LEFT JOIN units ON units.code = tasks.holder_unit
		LEFT JOIN vacant ON tasks.holder_unit = vacant.u AND tasks.holder_role = vacant.r AND tasks.holder_user = vacant.p
		WHERE tasks.open = TRUE AND tasks.state = 'open' AND (vacant.u IS NOT NULL OR tasks.body LIKE '%"all_recused":true%')
		ORDER BY tasks.case_number, tasks.id`, day, day)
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
	return tasks, nil
}

// Circles implements ops.Circles.
func (r *Reader) Circles(ctx context.Context, least int) ([]ops.Circle, error) {
	scan := func(rows *sql.Rows) ([]ops.Circle, error) {
		var body, unit, unitName string
		if err := rows.Scan(&body, &unit, &unitName); err != nil {
			return nil, err
		}
		c, err := db.Decode[caseDoc](body)
		if err != nil {
			return nil, err
		}
		var list []ops.Circle
		for _, back := range c.Returns {
			if back.N >= least {
				list = append(list, ops.Circle{
					Case: c.Number, Title: c.Title, Kind: c.Kind, Unit: unit, UnitName: unitName, Who: c.NextWho, From: back.From, To: back.To,
					Times: back.N, Since: back.Since,
				})
			}
		}
		return list, nil
	}
	// The index holds open cases from three times on: whoever asks for fewer would miss some.
	if least < returnsIndexed {
		return nil, fmt.Errorf("circles are indexed from %d on, not from %d", returnsIndexed, least)
	}
	lists, err := gatherRows(ctx, r, "cases that go in circles", scan, `SELECT cases.body, cases.unit, coalesce(units.name, cases.unit)
		FROM cases LEFT JOIN units ON units.code = cases.unit WHERE cases.open AND cases.returned >= 3 AND cases.returned >= ?
		ORDER BY cases.number`, least)
	var all []ops.Circle
	for _, list := range lists {
		all = append(all, list...)
	}
	return all, err
}

// returnsIndexed is from how many returns on the index of cases that go in circles holds a case.
const returnsIndexed = 3

// OpenDisplays implements ops.Displays.
func (r *Reader) OpenDisplays(ctx context.Context) ([]ops.Shown, error) {
	scan := func(rows *sql.Rows) (s ops.Shown, err error) {
		var body, kase string
		if err := rows.Scan(&body, &kase, &s.Unit, &s.UnitName); err != nil {
			return s, err
		}
		c, err := db.Decode[record.Case](kase)
		if err != nil {
			return s, err
		}
		s.CaseTitle = c.Title
		s.Notice, err = db.Decode[record.Notice](body)
		return s, err
	}
	list, err := gatherRows(ctx, r, "displays", scan, `SELECT notices.body, cases.body, cases.unit, coalesce(units.name, cases.unit) FROM notices
		JOIN cases ON cases.number = notices.case_number LEFT JOIN units ON units.code = cases.unit
		WHERE cases.open = TRUE AND notices.until_day <> '' ORDER BY notices.published, notices.seq`)
	if err != nil {
		return nil, err
	}
	notices := make([]*record.Notice, len(list))
	for i := range list {
		notices[i] = &list[i].Notice
	}
	return list, r.code(ctx, notices)
}

// Begun implements ops.Displays.
func (r *Reader) Begun(ctx context.Context, kind procedure.Kind, names []string) ([]ops.Begun, error) {
	scan := func(rows *sql.Rows) (b ops.Begun, err error) {
		var body, kase string
		if err := rows.Scan(&b.Name, &body, &kase, &b.Unit, &b.UnitName); err != nil {
			return b, err
		}
		c, err := db.Decode[record.Case](kase)
		if err != nil {
			return b, err
		}
		b.Case, b.CaseTitle = c.Number, c.Title
		if stage, found := strings.CutSuffix(b.Name, "/1"); found {
			s, err := db.Decode[record.Stage](body)
			b.Name, b.Title, b.Since = stage, s.Title, s.Entered
			return b, err
		}
		d, err := db.Decode[record.Deadline](body)
		b.Title, b.Since = d.Title, d.Deadline.Anchor
		return b, err
	}
	first := make([]string, len(names))
	for i, name := range names {
		first[i] = stageKey(name, 1)
	}
	const of = ` AS begun JOIN cases ON cases.number = begun.case_number LEFT JOIN units ON units.code = cases.unit
		WHERE cases.open = TRUE AND cases.kind = ? AND begun.id IN ?`
	const columns = `SELECT begun.id, begun.body, cases.body, cases.unit, coalesce(units.name, cases.unit) FROM `
	return gatherRows(ctx, r, "what has begun", scan, columns+`stages`+of+` UNION ALL `+columns+`deadlines`+of,
		string(kind), first, string(kind), names)
}
