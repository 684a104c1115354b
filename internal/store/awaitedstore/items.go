package awaitedstore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// This file lists what open cases are still waiting for, such as an unanswered task or a reply from an outside party. A
// task without a legal deadline has an "expected day" instead. Every query reads only open cases, so its cost does not
// grow with the number of closed ones. Damaged rows are left out, and named in an error beside the other items.

// AwaitedBy returns the items that open cases wait for and that are due or expected on or before day, the earliest
// first. A task can appear twice: once because it has repeatedly ended unanswered, and once for its deadline. A receipt
// (a task that only acknowledges a case, and so holds nothing up) appears only on its day.
func (r *Reader) AwaitedBy(ctx context.Context, day calendar.Date) ([]awaited.Item, error) {
	items, unread := r.listPastExpected(ctx, day.End())
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}
	items = slices.DeleteFunc(items, func(i awaited.Item) bool { return i.Receipt && i.Day != day })
	due, err := r.OverdueAt(ctx, day.End())
	return sortItemsByDue(append(items, due...)), errors.Join(unread, err)
}

// OverdueAt returns an item for each required open task whose deadline has passed at the moment by. The query lists all
// values of the column card (the warning level: none, yellow or red), so that it can scan one range of the index of
// open tasks for each. It implements ops.AwaitedItems.
func (r *Reader) OverdueAt(ctx context.Context, by time.Time) ([]awaited.Item, error) {
	tasks, unread := db.Gather(r.db.Read(ctx), "due tasks", scanTaskWithFilingUnit, selectFiledTasks+`
		WHERE open = TRUE AND card IN ('', 'yellow', 'red') AND due <= ? AND state = 'open'`, db.Micros(by))
	if len(tasks) == 0 {
		return nil, unread
	}

	list, err := r.newItemList(ctx, by)
	if err != nil {
		return nil, err
	}
	if err := list.addDeadlines(ctx, tasks); err != nil {
		return nil, err
	}

	items, err := list.finish(ctx)
	return items, errors.Join(unread, err)
}

// PastExpectedAt returns the items whose expected day has passed at by: tasks without a deadline or after lapsed
// rounds, waits, paused clocks and suspended cases. Receipts are left out. It implements ops.AwaitedItems.
func (r *Reader) PastExpectedAt(ctx context.Context, by time.Time) ([]awaited.Item, error) {
	items, err := r.listPastExpected(ctx, by)
	return slices.DeleteFunc(items, func(i awaited.Item) bool { return i.Receipt }), err
}

// listPastExpected is PastExpectedAt with the receipts.
func (r *Reader) listPastExpected(ctx context.Context, by time.Time) ([]awaited.Item, error) {
	list, err := r.newItemList(ctx, by)
	if err != nil {
		return nil, err
	}
	late, err := list.mayBeLate(ctx, by)
	if err != nil {
		return nil, err
	}

	// Task.Lapsed has no column. It is left out of the body when it is zero, so LIKE finds the tasks that follow a
	// lapsed round. The number is db.Never, written out as in the index.
	tasks, unread := db.Gather(
		r.db.Read(ctx),
		"tasks without a deadline",
		scanTaskWithFilingUnit,
		selectFiledTasks+r.db.IndexedBy("tasks_undated")+`
		WHERE open = TRUE AND state = 'open' AND NOT paused AND opened_at <= ?
		AND (due = 9223372036854775807 OR body LIKE `+jsonlike.TaskLapsed+
			`) AND (due <> 9223372036854775807 OR `+late.SQL()+`)`,
		append([]any{db.Micros(by)}, late.Args()...)...,
	)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	unread = errors.Join(unread, list.addExpectedTasks(ctx, tasks), list.addWaits(ctx), list.addPauses(ctx),
		list.addSuspensions(ctx))
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	items, err := list.finish(ctx)
	return items, errors.Join(unread, err)
}

// filedTask is a task with the unit that filed its case.
type filedTask struct {
	record.Task
	filer string
}

const selectFiledTasks = `SELECT case_number, body, ` + store.HolderName +
	`, (SELECT unit FROM cases WHERE number = tasks.case_number) FROM tasks`

func scanTaskWithFilingUnit(rows *sql.Rows) (t *filedTask, err error) {
	t = new(filedTask)
	var number, body, name string
	if err := rows.Scan(&number, &body, &name, &t.filer); err != nil {
		return t, err
	}
	t.Task, err = projection.DecodeOfCase[record.Task](number, body)
	t.Holder = store.WithUnitName(t.Holder, name)
	return t, err
}

// withCase is a wait, a clock or a task with its case.
type withCase[V any] struct {
	value V
	kase  record.Case
}

func scanWithCase[V any](rows *sql.Rows) (v withCase[V], err error) {
	var number, body, kase string
	if err := rows.Scan(&number, &body, &kase); err != nil {
		return v, err
	}
	if v.kase, err = projection.DecodeOfCase[record.Case](number, kase); err != nil {
		return v, err
	}
	v.value, err = projection.DecodeOfCase[V](number, body)
	return v, err
}

// itemList collects the items that are late at a moment.
type itemList struct {
	*expectations
	by    time.Time
	posts awaited.Posts
	items []awaited.Item
}

// newItemList returns an empty list for the items that are late at the moment by, and loads the posts
// that are held then.
func (r *Reader) newItemList(ctx context.Context, by time.Time) (*itemList, error) {
	posts, err := r.readHeldPosts(ctx, calendar.DateOf(by.Add(-time.Nanosecond)).String())
	return &itemList{expectations: r.newExpectations(), by: by, posts: posts}, err
}

// addIfLate appends item if it is late at l.by, and sets its Superior. The superior follows from post, which is
// responsible for the item, from escalateTo, the seat that the stage escalates to, and from filer, the unit
// that filed the case.
func (l *itemList) addIfLate(item awaited.Item, post procedure.Holder, escalateTo procedure.Seat, filer string) {
	if item.Late(l.by) {
		item.Superior = l.posts.Superior(post, escalateTo, filer)
		l.items = append(l.items, item)
	}
}

// addWithFollower appends a late item that has no task. Its holder becomes the post that follows c up: see
// awaited.Posts.Follower.
func (l *itemList) addWithFollower(item awaited.Item, c record.Case, duty procedure.Role) {
	item.Holder = l.posts.Follower(c, duty)
	l.addIfLate(item, item.Holder, procedure.Seat{}, c.Unit)
}

// stagedTask is a task with the declaration of its stage.
type stagedTask struct {
	*filedTask
	stage *declaredStage
}

// requiredTasks returns the tasks that block their cases, with their stages. It leaves out optional ones and those of
// service accounts.
func (l *itemList) requiredTasks(ctx context.Context, filed []*filedTask) ([]stagedTask, error) {
	tasks := db.Map(filed, func(t *filedTask) record.Task { return t.Task })
	if err := l.readCasesOf(ctx, tasks); err != nil {
		return nil, err
	}

	var required []stagedTask
	for _, t := range filed {
		stage, err := l.stageOf(ctx, t.Task)
		if err != nil {
			return nil, err
		}
		if t.IsSpare(l.open[t.Case].Tasks) {
			continue
		}
		// The post that follows a service account up has a task of its own.
		if t.Holder.Role != procedure.Service && !l.open[t.Case].Optional(stage.owner, t.Task) {
			required = append(required, stagedTask{filedTask: t, stage: stage})
		}
	}

	return required, nil
}

// addTask appends item, which stands for the task t, if it is late, and sets what follows from t's stage.
func (l *itemList) addTask(item awaited.Item, t stagedTask) {
	item.EndsBySilence = t.stage.Silence == procedure.Noted
	item.Pressing = item.IsPressingIn(t.stage.Stage)
	item.Receipt = t.stage.owner.AtOnce
	item.AgainstApplicant = t.stage.AgainstApplicant
	l.addIfLate(item, t.Post(), t.stage.EscalateTo, t.filer)
}

// addDeadlines adds the required tasks that are past their deadline.
func (l *itemList) addDeadlines(ctx context.Context, filed []*filedTask) error {
	tasks, err := l.requiredTasks(ctx, filed)
	for _, t := range tasks {
		l.addTask(awaited.DeadlineItem(t.Task), t)
	}
	return err
}

// addExpectedTasks adds the late required tasks that have no deadline, or that follow awaited.MinLapses or more
// unanswered rounds.
func (l *itemList) addExpectedTasks(ctx context.Context, filed []*filedTask) error {
	tasks, err := l.requiredTasks(ctx, filed)
	if err != nil {
		return err
	}

	for _, t := range tasks {
		switch {
		case t.Due == nil:
			item, err := l.undatedItem(ctx, t.Task, t.stage)
			if err != nil {
				return err
			}
			l.addTask(item, t)
		case t.Lapsed >= awaited.MinLapses:
			l.addTask(awaited.LapsesItem(t.Task), t)
		}
	}

	return nil
}

// addWaits adds the open waits that are past their expected day, except those marked Outside, such as waits
// for time to pass.
func (l *itemList) addWaits(ctx context.Context) error {
	// Most waits are for time itself: those that say so are left out before they are decoded.
	waits, unread := db.Gather(l.reader.db.Read(ctx), "waits", scanWithCase[record.Wait],
		`SELECT cases.number, waits.body, cases.body FROM waits
		JOIN cases ON cases.number = waits.case_number
		WHERE waits.open = TRUE AND cases.open = TRUE AND waits.body NOT LIKE `+jsonlike.WaitOutside)
	if err := each.IgnoreBadItems(unread); err != nil {
		return err
	}

	for _, w := range waits {
		if projection.CompleteLegacyWait(w.value).Outside {
			continue
		}
		planner, err := l.plannerOf(ctx, w.kase.Unit)
		if err != nil {
			return err
		}
		l.addWithFollower(planner.WaitItem(w.kase, w.value), w.kase, "")
	}

	return unread
}

// addPauses adds the clocks that have been paused longer than expected, unless an open task or wait explains the pause.
func (l *itemList) addPauses(ctx context.Context) error {
	clocks, unread := db.Gather(l.reader.db.Read(ctx), "paused clocks", scanWithCase[record.Deadline],
		`SELECT cases.number, deadlines.body, cases.body FROM deadlines
		JOIN cases ON cases.number = deadlines.case_number WHERE deadlines.paused AND cases.open = TRUE`)
	if err := each.IgnoreBadItems(unread); err != nil {
		return err
	}

	numbers := db.Map(clocks, func(k withCase[record.Deadline]) string { return k.kase.Number })
	if err := l.readCases(ctx, numbers, nil); err != nil {
		return err
	}

	for _, k := range clocks {
		if l.open[k.kase.Number].ExplainsPause(k.value) {
			continue
		}
		planner, err := l.plannerOf(ctx, k.kase.Unit)
		if err != nil {
			return err
		}
		p, err := l.procedureOf(ctx, k.kase.Kind, k.kase.Version)
		if err != nil {
			return err
		}
		var duty procedure.Role
		if awaited.PausedByHand(k.value) {
			duty = p.Pauses
		}
		l.addWithFollower(planner.PauseItem(k.kase, k.value), k.kase, duty)
	}

	return unread
}

// addSuspensions adds the cases that have been suspended longer than expected.
func (l *itemList) addSuspensions(ctx context.Context) error {
	cases, unread := db.Gather(l.reader.db.Read(ctx), "suspended cases", projection.ScanOfCase[record.Case],
		`SELECT number, body FROM cases`+l.reader.db.IndexedBy("cases_suspended")+
			` WHERE cases.open = TRUE AND `+projection.SuspendedCase)
	if err := each.IgnoreBadItems(unread); err != nil {
		return err
	}
	for _, c := range cases {
		planner, err := l.plannerOf(ctx, c.Unit)
		if err != nil {
			return err
		}
		l.addWithFollower(planner.SuspensionItem(c), c, procedure.Operator)
	}
	return unread
}

// FaultKinds returns the kinds of incident that report a technical fault of a case.
func FaultKinds() []ops.Kind { return []ops.Kind{ops.Code, ops.Retrying, ops.Disagree, ops.Unreadable} }

// finish returns the items sorted by due time. It sets their Obstacle if a live incident reports a technical fault or a
// vacant post, or if a pending correction holds their task.
func (l *itemList) finish(ctx context.Context) ([]awaited.Item, error) {
	if len(l.items) == 0 {
		return nil, nil
	}

	type held struct {
		kind         ops.Kind
		number, task string
	}
	scan := func(rows *sql.Rows) (h held, err error) {
		err = rows.Scan(&h.kind, &h.number, &h.task)
		return h, err
	}
	kinds := append([]ops.Kind{ops.Unmanned, ops.Overdue, ops.Silent}, FaultKinds()...)

	rows, err := db.Gather(l.reader.db.Read(ctx), "the cases of incidents", scan,
		`SELECT incidents.kind, held.case_number, held.task FROM incidents
		JOIN incident_cases AS held ON held.incident = incidents.id WHERE incidents.live AND incidents.kind IN ?`,
		kinds)
	if err != nil {
		return nil, err
	}

	correcting, err := db.Gather(l.reader.db.Read(ctx), "the cases that a correction holds", db.ScanText,
		`SELECT number FROM cases`+l.reader.db.IndexedBy("cases_held")+
			` WHERE open = TRUE AND body LIKE `+jsonlike.CaseHeld)
	if err != nil {
		return nil, err
	}

	failed := map[string]bool{}
	vacant := map[string]bool{}
	late := map[string]bool{}
	for _, h := range rows {
		switch h.kind {
		case ops.Unmanned:
			vacant[h.task] = true
		case ops.Overdue, ops.Silent:
			late[h.task] = true
		default:
			failed[h.number] = true
		}
	}

	for i, item := range l.items {
		switch {
		case failed[item.Case]:
			l.items[i].Obstacle = awaited.Failure
		case item.Task != "" && item.Stage != procedure.ConfirmationStage && slices.Contains(correcting, item.Case):
			l.items[i].Obstacle = awaited.Correction
		case item.Task != "" && vacant[item.Task] && !late[item.Task]:
			l.items[i].Obstacle = awaited.Vacancy
		}
	}

	return sortItemsByDue(l.items), nil
}

func sortItemsByDue(items []awaited.Item) []awaited.Item {
	slices.SortFunc(items, func(a, b awaited.Item) int {
		return cmp.Or(a.Due.Compare(b.Due), cmp.Compare(a.Cause, b.Cause))
	})
	return items
}

// readHeldPosts reads the units, and the posts that an enabled account holds on a civil day.
func (r *Reader) readHeldPosts(ctx context.Context, day string) (awaited.Posts, error) {
	units, err := r.core.Units(ctx)
	if err != nil {
		return awaited.Posts{}, err
	}
	scan := func(rows *sql.Rows) (h procedure.Holder, err error) {
		err = rows.Scan(&h.Unit, &h.Role)
		return h, err
	}
	held, err := db.Gather(r.db.Read(ctx), "held posts", scan, `SELECT DISTINCT posts.unit, posts.role FROM posts
		JOIN users ON users.id = posts.user_id
		WHERE NOT users.disabled AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)`, day, day)
	return awaited.NewPosts(units, held), err
}

// Superiors returns, by task id, the post to which each unfinished task is escalated, given the posts
// that are held on day.
func (r *Reader) Superiors(
	ctx context.Context, p procedure.Procedure, desk record.Desk, day string,
) (map[string]procedure.Holder, error) {
	posts, err := r.readHeldPosts(ctx, day)
	if err != nil {
		return nil, err
	}
	superiors := map[string]procedure.Holder{}
	for _, t := range desk.Tasks {
		stage, _ := p.Stage(t.Stage)
		if t.Unfinished() {
			superiors[t.ID] = posts.Superior(t.Post(), stage.EscalateTo, desk.Case.Unit)
		}
	}
	return superiors, nil
}
