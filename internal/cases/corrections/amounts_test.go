package corrections

import (
	"context"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// fullStaff has one person in every post, and one unit at every level.
type fullStaff struct{ cases.People }

func postOf(role procedure.Role) procedure.Holder {
	if role == "" { // a seat that the case resolves, such as the filer's leader
		role = procedure.StreetHead
	}
	return procedure.Holder{Unit: string(role.Level()), Role: role}
}

func (fullStaff) Holders(_ context.Context, q procedure.HolderQuery) ([]procedure.Holder, error) {
	return []procedure.Holder{postOf(q.Seat.Role)}, nil
}

func (fullStaff) Incumbents(_ context.Context, h procedure.Holder, _ string) ([]procedure.Person, error) {
	return []procedure.Person{{User: string(h.Role)}}, nil
}

func (fullStaff) PostsOf(context.Context, string, string) ([]record.Post, error) { return nil, nil }

type withoutDeadlines struct{ cases.Reader }

func (withoutDeadlines) CaseDeadlines(context.Context, string) ([]record.Deadline, error) {
	return nil, nil
}

// newPassedCase returns a case of p in which every stage has consented, paid or gone on, and a slip for each field at
// each entry that can have entered it.
func newPassedCase(p procedure.Procedure, state procedure.CaseState) (a assessment, slips []slip) {
	w := newWorkplace()
	w.core.People = fullStaff{}
	a.Service = w.service
	a.people, a.reader = fullStaff{}, withoutDeadlines{}
	a.Proc = p
	a.Case = record.Case{Kind: p.Kind, State: state}
	actorIn := func(post procedure.Holder) procedure.Actor {
		return procedure.Actor{User: string(post.Role), Unit: post.Unit, Role: post.Role}
	}

	a.casePast.Entries = []cases.Entry{{Event: procedure.Event{Seq: 1, Actor: actorIn(postOf(p.Initiator))}}}
	for i, stage := range p.Stages {
		option, goesOn := slicex.Find(stage.Options, func(o procedure.Option) bool { return !o.IsRefusal() })
		if !goesOn || stage.Name == procedure.ConfirmationStage {
			continue
		}
		var answer procedure.TaskAnswer
		answer.Task, answer.Seq = stage.Name, int64(i+2)
		answer.Actor = actorIn(postOf(stage.Seat.Role))
		task := record.Task{
			ID:        stage.Name,
			Stage:     stage.Name,
			State:     record.TaskDone,
			Options:   stage.Options,
			Answer:    option.Answer,
			Holder:    postOf(stage.Seat.Role),
			ActorUser: answer.Actor.User,
		}
		a.Loaded.Tasks = append(a.Loaded.Tasks, task)
		a.Progress.Answers = append(a.Progress.Answers, answer)
		a.casePast.Entries = append(a.casePast.Entries, cases.Entry{Event: answer.Event, Task: task})
	}

	titles, _ := p.Fields()
	for _, field := range slices.Sorted(maps.Keys(titles)) {
		e, isTyped := slicex.Find(
			a.casePast.Entries,
			func(e cases.Entry) bool { return p.IsEnteredAt(e.Task.Stage, field) },
		)
		if isTyped {
			slips = append(slips, slip{field: field, entry: e})
		}
	}
	return a, slips
}

// rolesThatConfirm returns the roles that confirm when by corrects some slips, and an amount changes.
func rolesThatConfirm(t *testing.T, a assessment, by procedure.Actor, slips ...slip) []procedure.Role {
	t.Helper()
	a.by, a.slips = by, slips
	a.AtOnce, a.Monetary = true, true
	a.Fields = append(slicex.Map(slips, func(s slip) string { return s.field }), a.Proc.Amounts...)
	require.NoError(t, a.chooseConfirmers(t.Context(), nil))
	return slicex.Map(a.Confirmers, func(c procedure.Confirmer) procedure.Role { return c.Holder.Role })
}

func TestWhoConfirmsAnAmountDoesSoWhateverIsCorrectedWithIt(t *testing.T) {
	t.Parallel()
	all := catalog.All()
	for _, name := range library.Templates() {
		published, err := flow.Publish(library.Template(name).Text(), "district", procedure.Kind(name), 1)
		require.NoError(t, err)
		all = append(all, published.Procedure)
	}

	pairs := 0
	for _, p := range all {
		running, slips := newPassedCase(p, procedure.Running)
		closed, _ := newPassedCase(p, procedure.Completed)
		for _, money := range slicex.Filter(slips, func(s slip) bool { return running.isMoney(s.field) }) {
			by := money.entry.Actor
			ofRunning, ofClosed := rolesThatConfirm(t, running, by, money), rolesThatConfirm(t, closed, by, money)
			assert.Subset(t, ofClosed, ofRunning, "%s: %s after the end", p.Kind, money.field)

			for _, other := range slips {
				pairs++
				for _, pair := range [][]slip{{money, other}, {other, money}} {
					what := []any{"%s: %s with %s", p.Kind, pair[0].field, pair[1].field}
					assert.Subset(t, rolesThatConfirm(t, running, by, pair...), ofRunning, what...)
					assert.Subset(t, rolesThatConfirm(t, closed, by, pair...), ofClosed, what...)
				}
			}
		}
	}
	require.Greater(t, pairs, 100)
}
