package store_test

import (
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/filetest"
)

func inSeptember(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: time.September, Day: day}
}

// dueCase writes the events of a case whose task and clock run from 1 September to 10 September.
type dueCase struct {
	*storetest.Script
	task string
}

func newDueCase(number string) dueCase { return beginDueCase(storetest.NewScript(number)) }

func beginDueCase(s *storetest.Script) dueCase {
	c := dueCase{Script: s.SetDay(time.September, 1, 12)}
	c.Add(procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{Stage: "pay", Round: 1})
	c.clock(procedure.ClockStarted, 1, 1, 10)
	c.task = s.Number + ".4"
	c.on(1, procedure.TaskOpened, procedure.Opened{
		Task:    c.task,
		Stage:   "pay",
		Round:   1,
		Holder:  storetest.StreetA,
		Clock:   "pay",
		Due:     new(inSeptember(10).End()),
		Options: []procedure.Option{{Answer: procedure.Paid, Effect: procedure.Forward}},
	})
	return c
}

func (c dueCase) on(day int, kind procedure.EventType, payload any) {
	c.SetDay(time.September, day, 12).Add(kind, procedure.SystemEngine, "", payload)
}

// clock records on a day that the clock runs from one day to another.
func (c dueCase) clock(kind procedure.EventType, day, from, to int) {
	c.on(day, kind, procedure.Clocked{
		Clock:    "pay",
		Deadline: calendar.Deadline{Anchor: inSeptember(from).Start(), Due: inSeptember(to).End()},
	})
}

func (c dueCase) answer(day int, late bool, happened *procedure.Happened) {
	c.on(day, procedure.TaskAnswered, procedure.Answered{
		Task:     c.task,
		Stage:    "pay",
		Round:    1,
		Late:     late,
		Answer:   procedure.Paid,
		Happened: happened,
	})
}

func (c dueCase) callOff(day int, cause procedure.DropCause) {
	c.on(day, procedure.TaskClosed, procedure.Dropped{Task: c.task, Why: "不再办理", Cause: cause})
	c.on(day, procedure.StageLeft, procedure.Left{Stage: "pay", Round: 1})
}

// submitFor stores the command from which the recorder completes the last event.
func (c dueCase) submitFor(t *testing.T, b storetest.Bundle) {
	command := newAnswer("of-"+c.Number, c.Number, storetest.Officer, "")
	command.Fields, command.Amended = []byte(`{"a":"b"}`), &procedure.Amended{Title: "标题"}
	storetest.Submit(t, b, command)
	c.Events[len(c.Events)-1].Command = command.ID
}

// testAlterations: each route leaves the case in the right lists, also after a rebuild and if an earlier
// release has recorded it.
func testAlterations(t *testing.T, bundle storetest.Bundle) {
	const corrected, earlier, moved = record.AlteredByCorrection, record.AlteredByEarlierDay, record.AlteredDeadline
	storetest.SaveTree(t, bundle)
	earlierDay := func(typed, happened int) func(dueCase) {
		return func(c dueCase) {
			c.answer(typed, happened > 10, &procedure.Happened{Day: inSeptember(happened)})
			c.submitFor(t, bundle)
		}
	}
	correctDay := func(to int) func(dueCase) {
		return func(c dueCase) {
			earlierDay(14, 12)(c)
			day := procedure.CorrectedDay{
				Was:        inSeptember(12),
				Is:         inSeptember(to),
				Late:       to > 10,
				Backfilled: to <= 10,
			}
			c.on(15, procedure.OpinionCorrected, procedure.CorrectedOpinion{Task: c.task, Day: &day})
			c.Events[len(c.Events)-1].Command = "of-" + c.Number
		}
	}
	restart := func(from int) func(dueCase) {
		return func(c dueCase) {
			c.on(14, procedure.CaseMigrated, procedure.Migrated{From: 1, To: 1})
			c.clock(procedure.ClockStopped, 14, 1, 10)
			c.clock(procedure.ClockStarted, 15, from, 25)
		}
	}
	pause := func(day int) func(dueCase) {
		return func(c dueCase) {
			c.clock(procedure.ClockPaused, day, 1, 10)
			c.clock(procedure.ClockResumed, 15, 1, 20)
		}
	}
	holder := procedure.Actor{User: "holder", Unit: storetest.StreetA.Unit, Role: storetest.StreetA.Role}
	askAgain := func(c dueCase, day, due int) {
		c.on(day, procedure.TaskOpened, procedure.Opened{
			Task:   c.Number + ".again",
			Stage:  "pay",
			Round:  2,
			Holder: storetest.StreetA,
			Due:    new(inSeptember(due).End()),
		})
	}
	// detour has the holder send the case on, and people answer further steps, until his stage is asked again.
	detour := func(due int, people ...string) func(dueCase) {
		return func(c dueCase) {
			c.answer(9, false, nil)
			c.Events[len(c.Events)-1].Actor = holder
			for _, user := range people {
				task, post := c.Number+"."+user, procedure.Holder{Unit: "XW-02", Role: procedure.StreetOffice}
				c.on(9, procedure.TaskOpened, procedure.Opened{Task: task, Stage: user, Round: 1, Holder: post})
				c.on(9, procedure.TaskAnswered, procedure.Answered{
					Task:   task,
					Stage:  user,
					Round:  1,
					Answer: procedure.Submit,
				})
				c.Events[len(c.Events)-1].Actor = procedure.Actor{User: user, Unit: post.Unit, Role: post.Role}
			}
			askAgain(c, 9, due)
		}
	}
	ownPause := func(due int) func(dueCase) {
		return func(c dueCase) {
			c.pause(5)
			c.Events[len(c.Events)-2].Actor = holder
			storetest.AppendAll(t, bundle, c.Script)
			c.clock(procedure.ClockResumed, 6, 1, due)
			c.on(6, procedure.TaskRedated, procedure.Redated{Task: c.task, Due: new(inSeptember(due).End())})
		}
	}
	// join has the holder join the case to another one, from which it comes back by the act of somebody.
	join := func(undoneBy procedure.Actor, due int) func(dueCase) {
		return func(c dueCase) {
			const lead = "XW-ZR-2026-001"
			c.answer(5, false, nil)
			c.Events[len(c.Events)-1].Actor = holder
			c.on(5, procedure.CaseJoined, procedure.Joined{Into: lead})
			storetest.AppendAll(t, bundle, c.Script)
			c.on(6, procedure.CaseJoined, procedure.Joined{Into: lead, Undone: true})
			c.Events[len(c.Events)-1].Actor = undoneBy
			askAgain(c, 6, due)
		}
	}
	reconsider := func(c dueCase) {
		c.answer(5, false, nil)
		c.on(6, procedure.CorrectionProposed, procedure.Proposal{})
		proposal := c.Events[len(c.Events)-1].Seq
		task, stage := c.Number+".confirm", procedure.ConfirmationStage
		c.on(6, procedure.TaskOpened, procedure.Opened{Task: task, Stage: stage, Round: 1, Holder: storetest.StreetA})
		c.on(6, procedure.TaskAnswered, procedure.Answered{
			Task:   task,
			Stage:  stage,
			Round:  1,
			Answer: procedure.Reconsider,
		})
		c.Events[len(c.Events)-1].Actor = holder
		c.on(6, procedure.CaseCorrected, procedure.Corrected{Amends: procedure.Amends{Version: 2}, Proposal: proposal})
		c.submitFor(t, bundle)
		askAgain(c, 6, 15)
	}
	extendVoting := func(by procedure.Actor) func(dueCase) {
		return func(c dueCase) {
			period := procedure.Clocked{
				Clock:    voting.VotingClock,
				Deadline: calendar.Deadline{Anchor: inSeptember(1).Start(), Due: inSeptember(7).End()},
			}
			c.on(1, procedure.ClockStarted, period)
			period.Deadline.Due = inSeptember(14).End()
			c.on(8, procedure.ClockRedated, period)
			c.Events[len(c.Events)-1].Actor = by
		}
	}
	routes := []struct {
		name   string
		script func(dueCase)
		want   []record.Alteration
	}{
		{name: "a late answer", script: func(c dueCase) { c.answer(14, true, nil) }, want: nil},
		{
			name:   "an answer that has waited for the engine",
			script: func(c dueCase) { c.answer(14, false, nil) },
			want:   nil,
		},
		{
			name: "a correction after the end",
			script: func(c dueCase) {
				c.Ends(procedure.Completed)
				c.on(14, procedure.CaseCorrected, procedure.Corrected{Amends: procedure.Amends{Version: 2}})
				c.submitFor(t, bundle)
			},
			want: []record.Alteration{corrected},
		},
		{
			name:   "a proposal",
			script: func(c dueCase) { c.on(14, procedure.CorrectionProposed, procedure.Proposal{}) },
			want:   nil,
		},
		{name: "an earlier day typed in time", script: earlierDay(9, 8), want: []record.Alteration{earlier}},
		{name: "an earlier day that is late too", script: earlierDay(14, 12), want: []record.Alteration{earlier}},
		{
			name:   "an earlier day that makes it timely",
			script: earlierDay(14, 9),
			want:   []record.Alteration{earlier, moved},
		},
		{
			name: "a backfilled answer",
			script: func(c dueCase) {
				c.answer(14, false, &procedure.Happened{Day: inSeptember(9), Backfilled: true})
				c.submitFor(t, bundle)
			},
			want: []record.Alteration{earlier, moved, record.AlteredByBackfill},
		},
		{name: "a corrected day that stays late", script: correctDay(11), want: []record.Alteration{earlier}},
		{
			name:   "a corrected day that makes it timely",
			script: correctDay(9),
			want:   []record.Alteration{earlier, moved, record.AlteredByBackfill},
		},
		{
			name:   "an extension in time",
			script: func(c dueCase) { c.clock(procedure.ClockRedated, 10, 1, 20) },
			want:   nil,
		},
		{
			name: "an extension by an operator who holds the task",
			script: func(c dueCase) {
				c.on(2, procedure.TaskMoved, procedure.Moved{
					Task:   c.task,
					How:    procedure.ActTransfer,
					Holder: procedure.Holder{Unit: "XW-01", User: "ops"},
				})
				c.extend(procedure.Actor{User: "ops", Unit: "XW-GV", Role: procedure.Operator}, 9, 20)
			},
			want: []record.Alteration{record.AlteredOwnDeadline},
		},
		{
			name:   "a supplement that the holder supplies himself",
			script: detour(12, holder.User),
			want:   []record.Alteration{record.AlteredOwnDeadline},
		},
		{name: "the same without a later day", script: detour(10, holder.User), want: nil},
		{name: "a supplement by another", script: detour(12, "applicant"), want: nil},
		{name: "a repetition after another's work", script: detour(12, "applicant", holder.User), want: nil},
		{
			name:   "a join that the other case undoes",
			script: join(procedure.SystemEngine, 15),
			want:   []record.Alteration{record.AlteredOwnDeadline},
		},
		{name: "an undone join that leaves the day", script: join(procedure.SystemEngine, 10), want: nil},
		{
			name:   "a join that an operator undoes",
			script: join(procedure.Actor{User: "ops", Unit: "XW-GV", Role: procedure.Operator}, 15),
			want:   nil,
		},
		{name: "a new decision on another's correction", script: reconsider, want: []record.Alteration{corrected}},
		{
			name:   "an own pause that moves the day",
			script: ownPause(11),
			want:   []record.Alteration{record.AlteredOwnDeadline},
		},
		{name: "an own pause that leaves the day", script: ownPause(10), want: nil},
		{
			name:   "an extension afterwards",
			script: func(c dueCase) { c.clock(procedure.ClockRedated, 11, 1, 20) },
			want:   []record.Alteration{moved},
		},
		{
			name:   "a shorter period afterwards",
			script: func(c dueCase) { c.clock(procedure.ClockRedated, 14, 1, 8) },
			want:   nil,
		},
		{name: "the announced extension of a vote", script: extendVoting(procedure.SystemEngine), want: nil},
		{
			name:   "a person's extension of a vote that has ended",
			script: extendVoting(procedure.Actor{User: "ops", Unit: "XW-GV", Role: procedure.Operator}),
			want:   []record.Alteration{moved},
		},
		{name: "a pause in time", script: pause(9), want: nil},
		{name: "a pause afterwards", script: pause(12), want: []record.Alteration{moved}},
		{
			name: "an answer in a pause after the red card",
			script: func(c dueCase) {
				c.on(11, procedure.TaskReminded, procedure.Reminded{Task: c.task, Rung: procedure.RungRed})
				c.clock(procedure.ClockPaused, 12, 1, 10)
				c.on(12, procedure.TaskRedated, procedure.Redated{Task: c.task})
				c.answer(14, false, nil)
			},
			want: []record.Alteration{moved},
		},
		{name: "the next period", script: restart(15), want: nil},
		{name: "the same period from another day", script: restart(12), want: []record.Alteration{moved}},
		{
			name:   "a round called off in time",
			script: func(c dueCase) { c.callOff(9, procedure.DropUnneeded) },
			want:   nil,
		},
		{
			name:   "a round called off afterwards",
			script: func(c dueCase) { c.callOff(14, procedure.DropUnneeded) },
			want:   nil,
		},
		{
			name:   "a case that ends afterwards",
			script: func(c dueCase) { c.callOff(14, procedure.DropCaseEnded) },
			want:   nil,
		},
		{
			name: "a round called off afterwards and asked again with more time",
			script: func(c dueCase) {
				c.callOff(14, procedure.DropUnneeded)
				askAgain(c, 14, 20)
			},
			want: []record.Alteration{moved},
		},
		{
			name: "a confirmed correction that removes the delay with its task",
			script: func(c dueCase) {
				confirmed := procedure.Corrected{Amends: procedure.Amends{Version: 2}, Proposal: 1}
				c.on(14, procedure.CaseCorrected, confirmed)
				c.submitFor(t, bundle)
				c.callOff(14, procedure.DropUnneeded)
			},
			want: []record.Alteration{corrected, moved},
		},
		{
			name:   "an offer that has become moot",
			script: func(c dueCase) { c.callOff(14, procedure.DropMoot) },
			want:   nil,
		},
	}
	names, want := map[string]string{}, map[record.Alteration][]string{}
	for i, route := range routes {
		c := newDueCase(fmt.Sprintf("XW-ZR-2026-%03d", i+1))
		storetest.AppendAll(t, bundle, c.Script)
		route.script(c)
		storetest.AppendAll(t, bundle, c.Script)
		names[c.Number] = route.name
		for _, how := range route.want {
			want[how] = append(want[how], route.name)
		}
	}
	list := func(s record.Scope, f record.CaseFilter) []string {
		found := storetest.AllPages(t, func(after string) (record.Page[record.Case], error) {
			f.After, f.Limit = after, 1
			return bundle.Reader().Cases(t.Context(), s, f)
		})
		counts, err := bundle.Reader().CountAlteredCases(t.Context(), s, f, f.Altered.How)
		require.NoError(t, err)
		n := counts[f.Altered.How]
		require.Len(t, found, n)
		return slicex.Map(found, func(c record.Case) string { return names[c.Number] })
	}
	for how, routes := range want {
		require.ElementsMatch(t, routes, list(storetest.Everything, record.CaseFilter{
			Altered: record.AlterationFilter{How: how},
		}), how)
	}

	onThe11th := record.AlterationFilter{How: moved, From: inSeptember(11), To: inSeptember(11)}
	require.Equal(t, []string{"an extension afterwards"},
		list(storetest.Everything, record.CaseFilter{Altered: onThe11th, Area: "XW-01"}))
	require.Empty(t, list(storetest.Everything, record.CaseFilter{
		Altered: record.AlterationFilter{How: moved, From: inSeptember(16)},
	}))
	require.Empty(t, list(storetest.Everything, record.CaseFilter{Altered: onThe11th, Area: "XW-02"}))
	require.Empty(t, list(storetest.Everything, record.CaseFilter{Altered: onThe11th, Kind: "consent"}))
	require.Empty(t, list(storetest.Scopes()["other street"].Scope, record.CaseFilter{Altered: onThe11th}))

	requireRebuildKeeps(t, bundle, "alterations")
	recorded := storetest.Dump(t, bundle, "alterations")
	storetest.Exec(t, bundle, "DELETE FROM alterations")
	// as release 5 marks an examined event
	storetest.Exec(t, bundle, "INSERT INTO alterations VALUES ('XW-ZR-2026-001', 2, '', 0)")
	storetest.Exec(t, bundle, `UPDATE cases SET body = replace(body, '"lateness_derived"', '"a"')`)
	log := slog.New(slog.DiscardHandler)
	require.NoError(t, bundle.DeriveOpenLateness(t.Context(), log))
	require.Len(t, storetest.Dump(t, bundle, "alterations"), len(recorded)-1, "the closed case waits")
	require.NoError(t, bundle.DeriveLateness(t.Context(), log))
	storetest.SameDump(t, recorded, storetest.Dump(t, bundle, "alterations"))

	// Release 6 also listed the end of an overdue task as a moved deadline.
	derived := storetest.Dump(t, bundle, "cases", "alterations")
	storetest.Exec(t, bundle, `INSERT INTO alterations SELECT case_number, seq, 'deadline_moved', 20710 FROM events
		WHERE type = 'task.closed' AND case_number NOT IN (SELECT case_number FROM alterations)`)
	require.Greater(t, len(storetest.Dump(t, bundle, "alterations")), len(recorded))
	storetest.Exec(t, bundle, string(filetest.Read(t, "migrations/0096_unanswered_tasks.sql")))
	require.NoError(t, bundle.DeriveLateness(t.Context(), log))
	storetest.SameDump(t, derived, storetest.Dump(t, bundle, "cases", "alterations"))
}

// A report must not read all cases.
func TestPlansOfAlterations(t *testing.T) {
	t.Parallel()
	s := storetest.Open(t)
	steps := store.QueryPlans(t, s.Core, func() {
		f := record.CaseFilter{Altered: record.AlterationFilter{From: inSeptember(1)}}
		_, err := s.Reader().CountAlteredCases(t.Context(), storetest.Everything, f,
			record.AlteredDeadline, record.AlteredPayment)
		require.NoError(t, err)
	})
	require.Regexp(t, `INDEX alterations_how \(how=\? AND day>\?\)`, steps)
	require.False(t, slices.Contains(steps, "SCAN cases"), steps)
}

// testCorrectedDay: the day that an answer had missed reaches the next step of each branch, also if that is asked
// again, and no step after it.
func testCorrectedDay(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	c := beginDueCase(storetest.NewScript("XW-ZR-2026-001"))
	open := func(day int, stage, lane string, round int) string {
		id := fmt.Sprint(c.Number, ".", stage, round)
		c.on(day, procedure.StageEntered, procedure.Entered{Stage: stage, Round: round})
		c.on(day, procedure.TaskOpened, procedure.Opened{
			Task:   id,
			Stage:  stage,
			Round:  round,
			Lane:   lane,
			Holder: storetest.StreetA,
		})
		return id
	}
	answer := func(day int, task string) {
		c.on(day, procedure.TaskAnswered, procedure.Answered{Task: task, Answer: procedure.Submit})
	}

	result := open(2, "result", "1", 1)
	answer(5, result)
	held := open(5, "sign", "1.1", 1)
	answer(5, open(5, "refund", "1.2", 1))
	afterRefund := open(5, "file", "1.2", 1)
	c.on(6, procedure.TaskClosed, procedure.Dropped{Task: held, Why: "暂停"})
	signing := open(9, "sign", "1.1", 2)
	storetest.AppendAll(t, bundle, c.Script)

	day := procedure.CorrectedDay{Is: inSeptember(3)}
	c.on(10, procedure.OpinionCorrected, procedure.CorrectedOpinion{Task: result, Day: &day})
	c.submitFor(t, bundle)
	storetest.AppendAll(t, bundle, c.Script)

	for id, want := range map[string]calendar.Date{signing: day.Is, afterRefund: {}} {
		task, err := bundle.Task(t.Context(), storetest.Everything, id)
		require.NoError(t, err)
		require.Equal(t, want, task.Reached, id)
	}
}
