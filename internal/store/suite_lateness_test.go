package store_test

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

func (c dueCase) pause(day int) {
	c.clock(procedure.ClockPaused, day, 1, 10)
	c.on(day, procedure.TaskRedated, procedure.Redated{Task: c.task})
}

// extend records on a day that somebody moves the deadline to another.
func (c dueCase) extend(by procedure.Actor, day, to int) {
	c.clock(procedure.ClockRedated, day, 1, to)
	c.Events[len(c.Events)-1].Actor = by
	c.on(day, procedure.TaskRedated, procedure.Redated{Task: c.task, Due: new(inSeptember(to).End())})
}

// latenessRoute is what happens to a task that is due on 10 September.
type latenessRoute struct {
	name       string
	wasLate    bool
	counted    int // late tasks in the report
	backfilled int // backfilled tasks in the report
	script     func(dueCase)
}

func listLatenessRoutes(t *testing.T, bundle storetest.Bundle) []latenessRoute {
	engine, operator := procedure.SystemEngine, procedure.Actor{User: "ops", Role: procedure.Operator}
	other := procedure.Holder{Unit: "XW-02", Role: procedure.StreetOffice}
	pauses := func(day int) func(dueCase) {
		return func(c dueCase) {
			c.pause(day)
			c.answer(14, false, nil)
		}
	}

	extends := func(by procedure.Actor, day int) func(dueCase) {
		return func(c dueCase) {
			c.extend(by, day, 20)
			c.answer(14, false, nil)
		}
	}

	takesBack := func(answered int) func(dueCase) {
		return func(c dueCase) {
			c.answer(answered, answered > 10, nil)
			c.on(14, procedure.TaskReopened, procedure.Tasked{Task: c.task})
			c.callOff(14, procedure.DropTakenBack)
		}
	}

	corrects := func(proposal int64, moved int) func(dueCase) {
		return func(c dueCase) {
			c.on(12, procedure.CaseCorrected, procedure.Corrected{
				Amends:   procedure.Amends{Version: 2},
				Proposal: proposal,
			})
			c.submitFor(t, bundle)
			extends(engine, moved)(c)
		}
	}

	datesBack := func(isConfirmed bool) func(dueCase) {
		return func(c dueCase) {
			c.pause(12)
			if isConfirmed {
				c.on(14, procedure.CorrectionProposed, procedure.Proposal{Task: c.task})
			}
			c.answer(14, false, &procedure.Happened{Day: inSeptember(9)})
			c.submitFor(t, bundle)
		}
	}

	// The task has reached the other post on its last day, and is answered on the next.
	afterLastDay := func(o procedure.Overdue, happened *procedure.Happened) func(dueCase) {
		return func(c dueCase) {
			o.Due, o.OnLastDay = inSeptember(10).End(), true
			c.on(10, procedure.TaskMoved, procedure.Moved{Task: c.task, How: procedure.ActTransfer, Holder: other})
			c.on(
				11,
				procedure.TaskRedated,
				procedure.Redated{Task: c.task, Due: new(inSeptember(11).End()), Overdue: &o},
			)
			c.Events[len(c.Events)-1].Actor = procedure.SystemClock
			c.answer(11, false, happened)
			if happened != nil {
				c.submitFor(t, bundle)
			}
		}
	}
	onLastDay := &procedure.Happened{Day: inSeptember(10), Backfilled: true}

	backfills := func(c dueCase) {
		c.answer(14, false, &procedure.Happened{Day: inSeptember(9), Backfilled: true})
		c.submitFor(t, bundle)
	}

	return []latenessRoute{
		{name: "a backfilled answer", backfilled: 1, script: backfills},
		{
			name:       "a backfilled answer in a pause",
			backfilled: 1,
			script: func(c dueCase) {
				c.pause(12)
				backfills(c)
			},
		},
		{
			name:    "a backfilled answer that is taken back and given late",
			wasLate: true,
			counted: 1,
			script: func(c dueCase) {
				backfills(c)
				c.on(14, procedure.TaskReopened, procedure.Tasked{Task: c.task})
				c.answer(14, true, nil)
			},
		},
		{
			name:    "arrived on the last day",
			wasLate: true,
			counted: 0,
			script:  afterLastDay(procedure.Overdue{Counts: true}, nil),
		},
		{
			name:    "handed on on the last day",
			wasLate: true,
			counted: 1,
			script:  afterLastDay(procedure.Overdue{HandedOnBy: new(storetest.StreetA)}, nil),
		},
		{
			name:       "arrived and done on the last day, and entered on the next",
			backfilled: 1,
			script:     afterLastDay(procedure.Overdue{Counts: true}, onLastDay),
		},
		{
			name:       "handed on and done on the last day, and entered on the next",
			backfilled: 1,
			script:     afterLastDay(procedure.Overdue{HandedOnBy: new(storetest.StreetA)}, onLastDay),
		},
		{name: "a late answer", wasLate: true, counted: 1, script: func(c dueCase) { c.answer(14, true, nil) }},
		{
			name:    "an answer that has waited for the engine",
			wasLate: false,
			counted: 0,
			script:  func(c dueCase) { c.answer(14, false, nil) },
		},
		{name: "a pause in time", wasLate: false, counted: 0, script: pauses(9)},
		{name: "a pause afterwards", wasLate: true, counted: 1, script: pauses(12)},
		{name: "a new period in time", wasLate: false, counted: 0, script: extends(engine, 9)},
		{name: "a new period afterwards", wasLate: true, counted: 1, script: extends(engine, 12)},
		{name: "an operator's extension", wasLate: false, counted: 0, script: extends(operator, 12)},
		{name: "a new calendar", wasLate: false, counted: 0, script: extends(procedure.SystemSchedule, 12)},
		{
			name:    "a new plan without a new election day",
			wasLate: true,
			counted: 0,
			script: func(c dueCase) {
				planned := calendar.Deadline{
					Anchor: inSeptember(12).Start().Add(12 * time.Hour),
					Due:    inSeptember(20).End(),
				}
				c.on(12, procedure.ClockRedated, procedure.Clocked{Clock: "pay", Deadline: planned})
				c.on(12, procedure.TaskRedated, procedure.Redated{Task: c.task, Due: &planned.Due})
			},
		},
		{name: "a confirmed correction", wasLate: false, counted: 0, script: corrects(1, 12)},
		{
			name:    "a correction whose confirmer decides again",
			wasLate: true,
			counted: 1,
			script: func(c dueCase) {
				c.on(12, procedure.CorrectionProposed, procedure.Proposal{})
				c.submitFor(t, bundle)
				proposal := int64(len(c.Events))
				task := c.Number + ".90"
				stage := procedure.ConfirmationStage
				c.on(12, procedure.TaskOpened, procedure.Opened{
					Task:   task,
					Stage:  stage,
					Round:  1,
					Holder: storetest.StreetA,
				})
				c.on(12, procedure.TaskAnswered, procedure.Answered{
					Task:   task,
					Stage:  stage,
					Round:  1,
					Answer: procedure.Reconsider,
				})
				corrects(proposal, 12)(c)
			},
		},
		{name: "a correction alone", wasLate: true, counted: 1, script: corrects(0, 12)},
		{name: "a new period a day after a correction", wasLate: true, counted: 1, script: corrects(1, 13)},
		{
			name:    "a correction of the new period",
			wasLate: true,
			counted: 1,
			script: func(c dueCase) {
				c.extend(engine, 11, 15)
				corrects(1, 12)(c)
			},
		},
		{name: "a confirmed earlier day in a pause", wasLate: false, counted: 0, script: datesBack(true)},
		{name: "an earlier day alone in a pause", wasLate: true, counted: 1, script: datesBack(false)},
		{name: "a timely answer taken back", wasLate: false, counted: 0, script: takesBack(9)},
		{name: "a late answer taken back", wasLate: true, counted: 1, script: takesBack(12)},
		{
			name:    "called off in time",
			wasLate: false,
			counted: 0,
			script:  func(c dueCase) { c.callOff(9, procedure.DropUnneeded) },
		},
		{
			name:    "called off afterwards",
			wasLate: true,
			counted: 1,
			script:  func(c dueCase) { c.callOff(12, procedure.DropUnneeded) },
		},
		{
			name:    "a withdrawal after too short an extension",
			wasLate: true,
			counted: 1,
			script: func(c dueCase) {
				c.extend(operator, 14, 12)
				c.callOff(14, procedure.DropCaseEnded)
			},
		},
		{
			name:    "a silence",
			wasLate: false,
			counted: 1,
			script:  func(c dueCase) { c.callOff(11, procedure.DropSilent) },
		},
		{
			name:    "an offer that ends",
			wasLate: false,
			counted: 0,
			script:  func(c dueCase) { c.callOff(12, procedure.DropMoot) },
		},
		{
			name:    "moot after a red card",
			wasLate: true,
			counted: 1,
			script: func(c dueCase) {
				c.on(11, procedure.TaskReminded, procedure.Reminded{Task: c.task, Rung: procedure.RungRed})
				c.callOff(12, procedure.DropMoot)
			},
		},
		{
			name:    "blocked in time",
			wasLate: false,
			counted: 0,
			script: func(c dueCase) {
				c.on(9, procedure.TaskBlocked, procedure.Tasked{Task: c.task})
				c.callOff(12, procedure.DropCaseEnded)
			},
		},
		{
			name:    "transferred in a pause",
			wasLate: true,
			counted: 1,
			script: func(c dueCase) {
				c.pause(12)
				c.on(12, procedure.TaskMoved, procedure.Moved{Task: c.task, How: procedure.ActTransfer, Holder: other})
				c.answer(14, false, nil)
			},
		},
		{
			name:    "delegated and withdrawn",
			wasLate: true,
			counted: 1,
			script: func(c dueCase) {
				own := &procedure.Redated{
					Due:     new(inSeptember(12).End()),
					Overdue: &procedure.Overdue{Due: inSeptember(10).End()},
				}
				c.on(12, procedure.TaskMoved, procedure.Moved{
					Task:     c.task,
					How:      procedure.ActDelegate,
					Holder:   other,
					Late:     true,
					Deadline: own,
				})
				c.callOff(12, procedure.DropCaseEnded)
			},
		},
		{
			name:    "only the total period ends late",
			wasLate: true,
			counted: 0,
			script: func(c dueCase) {
				c.answer(9, false, nil)
				c.clock(procedure.ClockStopped, 12, 1, 10)
			},
		},
		{
			name:    "a display that runs out",
			wasLate: false,
			counted: 0,
			script: func(c dueCase) {
				c.answer(9, false, nil)
				c.on(9, procedure.WaitOpened, procedure.Waiting{Wait: "1", What: "pay", AwaitedParty: procedure.Time})
				c.clock(procedure.ClockStopped, 11, 1, 10)
			},
		},
		{
			name:    "arrived overdue in a version that does not count it",
			wasLate: false,
			counted: 0,
			script: func(c dueCase) {
				c.answer(9, false, nil)
				c.clock(procedure.ClockStopped, 9, 1, 10)
				c.task = fmt.Sprintf("%s.%d", c.Number, len(c.Events)+1)
				c.on(12, procedure.TaskOpened, procedure.Opened{
					Task:    c.task,
					Stage:   "pay",
					Round:   2,
					Holder:  storetest.StreetA,
					Clock:   "pay#2",
					Due:     new(inSeptember(12).End()),
					Overdue: &procedure.Overdue{Due: inSeptember(10).End()},
					Options: []procedure.Option{{Answer: procedure.Paid, Effect: procedure.Forward}},
				})
				c.answer(12, false, nil)
			},
		},
		{name: "still paused", wasLate: true, counted: 0, script: func(c dueCase) { c.pause(12) }},
	}
}

// testLateness: a passed deadline stays missed on every route, also after a rebuild and if an earlier release has
// written the rows.
func testLateness(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	ctx, counted := t.Context(), 0
	countedApart := 0
	for i, route := range listLatenessRoutes(t, b) {
		c := newDueCase(fmt.Sprintf("XW-ZR-2026-%03d", i+1))
		storetest.AppendAll(t, b, c.Script)
		route.script(c)
		storetest.AppendAll(t, b, c.Script)
		kase, err := b.Reader().Case(ctx, storetest.Everything, c.Number)
		require.NoError(t, err)
		assert.Equal(t, route.wasLate, kase.WasLate, route.name)

		sums, err := b.SpellSums(ctx, storetest.Everything, calendar.Official(), record.SpellFilter{
			From: inSeptember(1),
			To:   inSeptember(30),
		})
		require.NoError(t, err)

		late, backfilled := 0, 0
		for _, s := range sums {
			late += s.Late
			backfilled += s.Backfilled
			assert.True(t, s.Late == 0 || s.Unit == storetest.StreetA.Unit, route.name)
		}

		assert.Equal(t, route.counted, late-counted, route.name)
		assert.Equal(t, route.backfilled, backfilled-countedApart, route.name)
		counted, countedApart = late, backfilled
	}
	overdue, err := b.Reader().DueTasks(ctx, storetest.Everything, record.DueFilter{
		Column: record.DueOverdue,
		Now:    inSeptember(14).Start(),
		Limit:  9,
	})
	require.NoError(t, err)
	require.Len(t, overdue.Items, 1, "the task that is still paused")

	tables := []string{"cases", "tasks", "deadlines", "spells", "alterations"}
	requireRebuildKeeps(t, b, tables...)
	recorded := storetest.Dump(t, b, tables...)
	storetest.Exec(t, b,
		`DELETE FROM spells WHERE case_number IN (SELECT number FROM cases WHERE body LIKE '%"was_late"%')`)
	storetest.Exec(t, b, `DELETE FROM alterations WHERE how = 'deadline_moved'`)
	storetest.Exec(t, b,
		`UPDATE cases SET body = replace(replace(body, '"lateness_derived"', '"a"'), '"was_late"', '"b"')`)
	storetest.Exec(t, b, `UPDATE tasks SET body = replace(body, '"missed"', '"a"')`)
	storetest.Exec(t, b, `UPDATE deadlines SET body = replace(body, '"missed"', '"a"')`)
	var logged strings.Builder
	log := slog.New(slog.NewTextHandler(&logged, nil))
	require.NoError(t, b.DeriveLateness(ctx, log))
	storetest.SameDump(t, recorded, storetest.Dump(t, b, tables...))
	asked := store.CountStatements(ctx, b.Core)
	require.NoError(t, b.DeriveLateness(ctx, log))
	require.LessOrEqual(t, asked.Load(), int64(1), "no case is folded twice")
	require.Equal(t, 1, strings.Count(logged.String(), "lateness derived"))
}

// A start must not read all cases.
func TestPlanOfLateness(t *testing.T) {
	t.Parallel()
	s := storetest.Open(t)
	log := slog.New(slog.DiscardHandler)
	steps := store.QueryPlans(t, s.Core, func() { require.NoError(t, s.DeriveOpenLateness(t.Context(), log)) })
	require.Regexp(t, `INDEX cases_without_lateness`, steps)
	steps = store.QueryPlans(t, s.Core, func() { require.NoError(t, s.DeriveLateness(t.Context(), log)) })
	require.Regexp(t, `INDEX cases_without_lateness`, steps)
}

// A district's definition may use the same names as a built-in procedure, and gains nothing by them.
func TestLateness_ExceptionsHoldForTheirProcedureOnly(t *testing.T) {
	t.Parallel()
	s := storetest.Open(t)
	movesDay := func(c dueCase) {
		move := c.Number + ".5"
		c.on(12, procedure.TaskOpened, procedure.Opened{
			Task:   move,
			Stage:  "move_day",
			Round:  1,
			Holder: storetest.StreetA,
		})
		c.on(12, procedure.TaskAnswered, procedure.Answered{
			Task:   move,
			Stage:  "move_day",
			Round:  1,
			Answer: procedure.Submit,
		})
		c.extend(procedure.SystemEngine, 12, 20)
	}

	suspends := func(c dueCase) {
		clock := procedure.Clocked{
			Clock:    "suspension",
			Deadline: calendar.Deadline{Anchor: inSeptember(1).Start(), Due: inSeptember(5).End()},
		}
		c.on(1, procedure.ClockStarted, clock)
		c.on(8, procedure.ClockStopped, clock)
	}
	for own, script := range map[procedure.Kind]func(dueCase){"election": movesDay, "purchase-complaint": suspends} {
		for _, kind := range []procedure.Kind{own, "xw-" + own} {
			filing := procedure.Filing{
				Case:      string(kind),
				Kind:      kind,
				Version:   1,
				District:  "XW",
				Initiator: storetest.Initiator,
			}
			c := beginDueCase(storetest.Begin(filing.Case, filing.Initiator, procedure.Started{Filing: filing}))
			script(c)
			_, err := s.Append(t.Context(), c.Number, c.Events)
			require.NoError(t, err)
			kase, err := s.Reader().Case(t.Context(), storetest.Everything, c.Number)
			require.NoError(t, err)
			assert.Equal(t, kind != own, kase.WasLate, kind)
		}
	}
}
