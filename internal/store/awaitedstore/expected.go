package awaitedstore

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
)

// This file adds two derived facts to tasks when they are read: whether a task is optional, and the day by which a task
// without a deadline is expected to be answered.

// FillExpected sets Optional on the unfinished tasks, and Expected on those of them that are required, not paused and
// have no deadline.
func (r *Reader) FillExpected(ctx context.Context, tasks []record.Task) error {
	e := r.newExpectations()
	if err := e.readCasesOf(ctx, tasks); err != nil {
		return err
	}

	for i, t := range tasks {
		if !t.Unfinished() {
			continue
		}

		stage, err := e.stageOf(ctx, t)
		if err != nil {
			return err
		}
		tasks[i].Optional = e.open[t.Case].Optional(stage.owner, t)
		followsContract := stage.Lengthy && stage.CanPay() // an estimate would contradict the days of the contract
		if tasks[i].Optional || t.Due != nil || t.Paused || followsContract {
			continue
		}

		item, err := e.undatedItem(ctx, t, stage)
		if err != nil {
			return err
		}
		tasks[i].Expected = item.Day.String()
	}

	return nil
}

// ExcludeOptionalTasks recomputes the task summary of listed cases without their optional tasks. The projection counts
// those, because events do not say which tasks are optional.
func (r *Reader) ExcludeOptionalTasks(ctx context.Context, cases []record.Case) error {
	e := r.newExpectations()
	procedures := map[string]procedure.Procedure{}
	var numbers []string
	for _, c := range cases {
		if c.OpenTasks == 0 {
			continue
		}
		p, err := e.procedureOf(ctx, c.Kind, c.Version)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(p.Stages, procedure.Stage.MayBeOptional) {
			procedures[c.Number] = p
			numbers = append(numbers, c.Number)
		}
	}

	if err := e.readCases(ctx, numbers, nil); err != nil {
		return err
	}

	for i, c := range cases {
		open := e.open[c.Number]
		required := slices.DeleteFunc(slices.Clone(open.Tasks), func(t record.Task) bool {
			return open.Optional(procedures[c.Number], t)
		})
		if len(required) < len(open.Tasks) {
			projection.SummarizeTasks(&cases[i], required)
		}
	}

	return nil
}

// expectations lazily reads and caches what optional tasks and expected days depend on.
type expectations struct {
	reader    *Reader
	calendar  *calendar.Calendar
	open      map[string]awaited.Open    // by case number
	districts map[string]string          // by unit code
	planners  map[string]awaited.Planner // by district
	stages    map[declarationKey]*declaredStage
}

type declarationKey struct {
	kind    procedure.Kind
	version int
	name    string
}

// declaredStage is a stage with its procedure. Its tasks share it, because a declaration is large, and the sweep reads
// many tasks.
type declaredStage struct {
	procedure.Stage
	owner procedure.Procedure
}

// newExpectations returns an empty cache of the data that decides whether tasks are optional, and on which day
// they are expected.
func (r *Reader) newExpectations() *expectations {
	return &expectations{
		reader:    r,
		open:      map[string]awaited.Open{},
		districts: map[string]string{},
		planners:  map[string]awaited.Planner{},
		stages:    map[declarationKey]*declaredStage{},
	}
}

// stageOf returns the cached declaration of a task's stage. What is unknown has the zero value.
func (e *expectations) stageOf(ctx context.Context, t record.Task) (*declaredStage, error) {
	key := declarationKey{kind: t.Kind, version: t.Version, name: t.Stage}
	if known := e.stages[key]; known != nil {
		return known, nil
	}

	p, err := e.procedureOf(ctx, t.Kind, t.Version)
	if err != nil {
		return nil, err
	}
	stage, _ := p.Stage(t.Stage)
	e.stages[key] = &declaredStage{Stage: stage, owner: p}
	return e.stages[key], nil
}

// procedureOf returns a version of a procedure, or the zero value if it is unknown.
func (e *expectations) procedureOf(ctx context.Context, kind procedure.Kind, version int) (procedure.Procedure, error) {
	compiled := e.reader.core.BuiltInProcedures()
	for i := range compiled {
		if compiled[i].Kind == kind {
			return compiled[i], nil
		}
	}
	published, err := e.reader.core.Published(ctx, kind, max(version, 1))
	if published == nil {
		return procedure.Procedure{}, err
	}
	return published.Procedure, err
}

// plannerOf returns the cached awaited.Planner that computes expected days by the rules of a unit's district.
func (e *expectations) plannerOf(ctx context.Context, unit string) (awaited.Planner, error) {
	district, known := e.districts[unit]
	if !known {
		units, err := unittable.ByCode(e.reader.db.Read(ctx), []string{unit})
		if err != nil {
			return awaited.Planner{}, err
		}
		district = units[unit].District
		e.districts[unit] = district
	}

	return e.plannerOfDistrict(ctx, district)
}

// plannerOfDistrict returns the cached awaited.Planner of a district.
func (e *expectations) plannerOfDistrict(ctx context.Context, district string) (awaited.Planner, error) {
	if planner, known := e.planners[district]; known {
		return planner, nil
	}
	own, err := e.reader.core.DistrictRules(ctx, district)
	if err != nil {
		return awaited.Planner{}, err
	}

	if e.calendar == nil {
		if e.calendar, err = e.reader.core.Calendar(ctx, ""); err != nil {
			return awaited.Planner{}, err
		}
	}

	planner, err := awaited.NewPlanner(e.calendar, own)
	if err != nil {
		return awaited.Planner{}, err
	}
	e.planners[district] = planner
	return planner, nil
}

// mayBeLate matches at least the tasks without a deadline whose expected day has passed at by: those that are older
// than the shortest default period of any district, and those whose day depends on another stage.
func (e *expectations) mayBeLate(ctx context.Context, by time.Time) (db.Condition, error) {
	districts, err := db.Gather(e.reader.db.Read(ctx), "the districts with rules of their own", db.ScanText,
		`SELECT DISTINCT district FROM rule_versions`)
	if err != nil {
		return db.Condition{}, err
	}

	var inTimeSince []time.Time
	for _, district := range append(districts, "") { // the last stands for all other districts
		planner, err := e.plannerOfDistrict(ctx, district)
		if err != nil {
			// Rules that cannot be read give no bound. They fail the list only if one of its items needs them.
			return db.Where("TRUE"), nil //nolint:nilerr // see above
		}
		inTimeSince = append(inTimeSince, planner.InTimeSince(by))
	}

	either := []db.Condition{db.Where("opened_at < ?", db.Micros(slices.MaxFunc(inTimeSince, time.Time.Compare)))}
	for _, p := range e.reader.core.BuiltInProcedures() { // a definition cannot declare NoLaterThan
		for _, stage := range p.Stages {
			if stage.NoLaterThan != "" {
				either = append(either, projection.MentionsStage(stage.Name))
			}
		}
	}

	return db.Either(either), nil
}

// undatedItem returns the item of a task without a deadline. readCasesOf must have been called with the task.
func (e *expectations) undatedItem(ctx context.Context, t record.Task, stage *declaredStage) (awaited.Item, error) {
	planner, err := e.plannerOf(ctx, t.Holder.Unit)
	if err != nil {
		return awaited.Item{}, err
	}

	item := planner.TaskItem(t, stage.Stage, e.open[t.Case].Tasks)
	if len(stage.PlannedIn) == 0 {
		return item, nil
	}

	raw, err := e.reader.core.CaseForm(ctx, t.Case)
	if err != nil {
		return item, err
	}
	day, err := awaited.ReadPlannedDay(raw, stage.PlannedIn)
	return item.NotBefore(day, stage.Stage), err
}

// readCasesOf caches in e.open the cases of the unfinished tasks that may be optional, or whose expected day
// depends on another stage.
func (e *expectations) readCasesOf(ctx context.Context, tasks []record.Task) error {
	var numbers, stages []string
	for _, t := range tasks {
		if !t.Unfinished() {
			continue
		}
		stage, err := e.stageOf(ctx, t)
		if err != nil {
			return err
		}
		if stage.MayBeOptional() || stage.NoLaterThan != "" || t.Unmanned {
			numbers = append(numbers, t.Case)
		}
		if stage.NoLaterThan != "" && !slices.Contains(stages, stage.NoLaterThan) {
			stages = append(stages, stage.NoLaterThan)
		}
	}
	return e.readCases(ctx, numbers, stages)
}

// casesPerQuery bounds the parameters of one statement.
const casesPerQuery = 500

// readCases caches in e.open the open tasks and waits of the cases, and their ended tasks of stages. It skips
// cases already cached, and damaged tasks, which the sweep reports.
func (e *expectations) readCases(ctx context.Context, numbers, stages []string) error {
	wanted := db.Where(projection.StillOpen)
	if len(stages) > 0 {
		wanted = db.Either(append(db.Map(stages, projection.MentionsStage), wanted))
	}
	numbers = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(numbers))), func(number string) bool {
		_, read := e.open[number]
		return read
	})

	for some := range slices.Chunk(numbers, casesPerQuery) {
		q := e.reader.db.Read(ctx).Model(&projection.TaskRow{}).
			Select("case_number, body").
			Where("case_number IN ?", some).
			Where(wanted.SQL(), wanted.Args()...)
		tasks, err := projection.ListOfCases[record.Task](q.Order("case_number, opened_seq"), "the tasks of the cases")
		if err := each.IgnoreBadItems(err); err != nil {
			return err
		}

		for _, t := range tasks {
			open := e.open[t.Case]
			open.Tasks = append(open.Tasks, t)
			e.open[t.Case] = open
		}

		waits, err := e.reader.core.OpenWaits(ctx, some)
		if err != nil {
			return err
		}
		for _, w := range waits {
			open := e.open[w.Case]
			open.Waits = append(open.Waits, w)
			e.open[w.Case] = open
		}
	}

	return nil
}
