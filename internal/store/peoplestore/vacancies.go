package peoplestore

import (
	"context"

	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// This file finds the open tasks whose post has become vacant or has been filled again. A task's holder is the post or
// person to which it is assigned, and a task is "unmanned" while nobody can act for that holder.

// withVacancies returns a WITH clause that defines three tables. held has the distinct holders of the given tasks,
// valid has the posts held on a day (which is bound twice), and vacant has the holders for which nobody can act. There
// are far fewer holders than tasks, so each holder is checked only once.
func withVacancies(tasks string) string {
	return `WITH held AS (
			SELECT DISTINCT holder_unit AS u, holder_role AS r, holder_user AS p FROM ` + tasks + `
		), valid AS (
			SELECT posts.unit, posts.role, posts.office, posts.user_id, users.disabled FROM posts
			JOIN users ON users.id = posts.user_id WHERE posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)
			UNION ALL SELECT unit, 'service', '', 'service:' || code, FALSE FROM service_accounts WHERE NOT disabled AND scopes LIKE '%tasks:answer%'
		), vacant AS (
			SELECT u, r, p, coalesce((SELECT min(valid.user_id) FROM valid
				WHERE valid.unit = held.u AND valid.role = held.r AND valid.disabled), '') AS disabled
			FROM held WHERE p = '' AND NOT EXISTS (SELECT 1 FROM valid AS posts WHERE ` + Confers("held.u",
		"held.r", "''") +
		` AND NOT posts.disabled)
			UNION ALL SELECT u, r, p, coalesce((SELECT users.id FROM users WHERE users.id = held.p AND users.disabled), '')
			FROM held WHERE p <> '' AND NOT EXISTS (SELECT 1 FROM valid AS posts WHERE posts.user_id = held.p AND NOT posts.disabled
				AND (posts.role = 'service' OR ` + Confers("held.u", "held.r", "held.p") + `))
		)`
}

// ofHolder joins tasks to a row of held or vacant.
const ofHolder = " AND holder_unit = u AND holder_role = r AND holder_user = p"

// tasksBy returns the table of tasks. SQLite has no statistics, so it is told the index.
func (r *Reader) tasksBy(index string) string {
	if r.db.Postgres() {
		return "tasks"
	}
	return "tasks INDEXED BY " + index
}

func (r *Reader) openTasks() string {
	return r.tasksBy("tasks_holder") + ` WHERE open = TRUE AND state = 'open'`
}

func (r *Reader) unmannedTasks() string {
	return r.tasksBy("tasks_unmanned") + ` WHERE open = TRUE AND body LIKE ` + jsonlike.TaskUnmanned
}

// vacantTasks returns a table of the open tasks of vacant holders. OFFSET makes PostgreSQL look up each holder, and not
// read all open tasks.
func (r *Reader) vacantTasks() string {
	if r.db.Postgres() {
		return "vacant CROSS JOIN LATERAL (SELECT id, case_number, body FROM " + r.openTasks() + ofHolder +
			" OFFSET 0) AS waiting"
	}
	return "(SELECT id, case_number, body FROM vacant CROSS JOIN " + r.openTasks() + ofHolder + ") AS waiting"
}

// CasesOfFilledPosts lists up to limit cases above after with a task that is marked unmanned, although its post is held
// on day. The placeholder for a missing post names the district, and counts once any unit there has the post.
func (r *Reader) CasesOfFilledPosts(ctx context.Context, day, after string, limit int) ([]string, error) {
	return db.Gather(
		r.db.Read(ctx),
		"the cases of filled posts",
		db.ScanText,
		withVacancies(r.unmannedTasks())+`, filled AS (
			SELECT u, r, p FROM held EXCEPT SELECT u, r, p FROM vacant WHERE NOT EXISTS (
				SELECT 1 FROM valid JOIN units ON units.code = valid.unit WHERE units.district = u AND valid.role = r AND NOT valid.disabled)
		), found AS MATERIALIZED (
			SELECT case_number FROM filled CROSS JOIN `+r.unmannedTasks()+ofHolder+
			` AND body NOT LIKE `+jsonlike.TaskAllRecused+`
		) SELECT DISTINCT case_number FROM found WHERE case_number > ? ORDER BY case_number LIMIT ?`,
		day,
		day,
		after,
		limit,
	)
}

// CasesOfVacatedPosts lists up to limit cases above after with a task that is not marked unmanned, although its
// post is vacant on day.
func (r *Reader) CasesOfVacatedPosts(ctx context.Context, day, after string, limit int) ([]string, error) {
	return db.Gather(
		r.db.Read(ctx),
		"the cases of vacated posts",
		db.ScanText,
		withVacancies(r.openTasks())+`, found AS MATERIALIZED (
			SELECT case_number FROM `+r.vacantTasks()+` WHERE body NOT LIKE `+jsonlike.TaskUnmanned+`
		) SELECT DISTINCT case_number FROM found WHERE case_number > ? ORDER BY case_number LIMIT ?`,
		day,
		day,
		after,
		limit,
	)
}
