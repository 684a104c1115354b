package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow the section 回避 of docs/handbook/cases.md, and promise 19: no task is forgotten.

// reseat compares the tasks with the staff, and returns the assignments that the engine gets.
func (w *workplace) reseat(t *testing.T) (assignments []procedure.Assignment) {
	t.Helper()
	require.NoError(t, w.service.reseatCase(t.Context(), casestest.GrantNumber, w.service.People))
	for _, command := range w.Sent {
		assignments = append(assignments, command.Seats...)
	}
	return assignments
}

func TestWhereTheTaskOfARecusedHolderGoes(t *testing.T) {
	t.Parallel()
	government := procedure.Holder{Unit: "district", Role: procedure.GovernmentOffice}
	party := procedure.Holder{Unit: "street", Role: procedure.StreetParty}
	handedToLi := func(w *workplace) {
		w.Appoint("wang", party.Unit, party.Role)
		w.Review().Holder = procedure.Holder{Unit: "street", User: "li"}
	}

	for _, test := range []struct {
		name   string
		change func(*workplace)
		want   procedure.Holder
	}{
		{name: "it goes to the street's head", change: func(*workplace) {}, want: casestest.StreetHead()},
		{name: "it passes a vacant post", change: func(w *workplace) { w.Dismiss("zhao") }, want: government},
		{
			name:   "it passes a head who has another seat of the co-signing",
			change: func(w *workplace) { w.Cosign() },
			want:   government,
		},
		{
			name: "the stage's own superior comes first",
			change: func(w *workplace) {
				w.Stage("review").EscalateTo = procedure.Seat{Role: procedure.GovernmentOffice}
			},
			want: government,
		},
		{
			name: "a task that was transferred to him goes back",
			change: func(w *workplace) {
				handedToLi(w)
				w.Review().Seat = &party
			},
			want: party,
		},
		{
			name: "a task with which he helps goes back to its owner",
			change: func(w *workplace) {
				handedToLi(w)
				w.Review().Owner, w.Review().Seat = &party, new(casestest.StreetHead())
			},
			want: party,
		},
		{
			name: "it does not go back to a post that is vacant now",
			change: func(w *workplace) {
				handedToLi(w)
				w.Review().Seat = &party
				w.Dismiss("wang")
			},
			want: casestest.StreetHead(),
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			w.Appoint("feng", government.Unit, government.Role)
			w.NameParty(procedure.Party{User: "li"})
			test.change(w)

			assignments := w.reseat(t)

			require.Len(t, assignments, 1)
			require.NotNil(t, assignments[0].Recused)
			assert.Equal(t, &test.want, assignments[0].Recused.To)
		})
	}
}

func TestATaskFollowsTheStaffOfItsPost(t *testing.T) {
	t.Parallel()
	office := casestest.StreetOffice()
	liIsParty := func(w *workplace) { w.NameParty(procedure.Party{User: "li"}) }
	withHead := func(w *workplace) {
		liIsParty(w)
		w.Review().Holder, w.Review().Recused = casestest.StreetHead(), &procedure.Recused{From: office}
	}
	withHeadAndColleague := func(w *workplace) {
		withHead(w)
		w.Appoint("wang", office.Unit, office.Role)
	}

	appointedOn := func(day, lastDay string) func(*workplace) {
		return func(w *workplace) { w.Posts[1].From, w.Review().Day = day, lastDay }
	}
	for _, test := range []struct {
		name   string
		change func(*workplace)
		want   *procedure.Assignment
	}{
		{name: "nothing happens to a task with a holder", change: func(*workplace) {}, want: nil},
		{
			name: "a task whose holder has left is marked",
			change: func(w *workplace) {
				w.Dismiss("li")
			},
			want: &procedure.Assignment{Holder: office, Vacant: true},
		},
		{
			name: "it is marked only once",
			change: func(w *workplace) {
				w.Dismiss("li")
				w.Review().Unmanned = true
			},
			want: nil,
		},
		{
			name: "the mark goes when the post is filled",
			change: func(w *workplace) {
				w.Review().Unmanned = true
			},
			want: &procedure.Assignment{Holder: office},
		},
		{
			name: "an answered task is left alone",
			change: func(w *workplace) {
				w.Agreed(w.Review(), "li")
				w.Dismiss("li")
			},
			want: nil,
		},
		{
			name: "a party's colleague keeps the task",
			change: func(w *workplace) {
				liIsParty(w)
				w.Appoint("wang", office.Unit, office.Role)
			},
			want: nil,
		},
		{
			name: "a task that nobody above can take is reported only once",
			change: func(w *workplace) {
				liIsParty(w)
				w.Dismiss("zhao")
				w.Review().Unmanned, w.Review().AllRecused = true, true
			},
			want: nil,
		},
		{name: "the substitute keeps the task while only the party holds its post", change: withHead, want: nil},
		{
			name: "he keeps it while that post is vacant",
			change: func(w *workplace) {
				withHead(w)
				w.Dismiss("li")
			},
			want: nil,
		},
		{
			name:   "it returns once that post has somebody else",
			change: withHeadAndColleague,
			want:   &procedure.Assignment{Holder: casestest.StreetHead(), Restored: &office},
		},
		{
			name: "it does not return while he waits for an added signer",
			change: func(w *workplace) {
				withHeadAndColleague(w)
				w.Review().State = record.TaskBlocked
			},
			want: nil,
		},
		{
			name: "it does not return once he has transferred it",
			change: func(w *workplace) {
				withHeadAndColleague(w)
				w.Review().Seat = new(casestest.StreetHead())
				w.Review().Holder = procedure.Holder{Unit: "street", User: "wang"}
			},
			want: nil,
		},
		{
			name:   "a holder who came after the last day is a newcomer",
			change: appointedOn("2026-10-15", "2026-10-14"),
			want:   &procedure.Assignment{Holder: office, Newcomer: true},
		},
		{name: "one who came on the last day is not", change: appointedOn("2026-10-14", "2026-10-14"), want: nil},
		{name: "nobody is a newcomer to a task without a deadline", change: appointedOn("2026-10-15", ""), want: nil},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			test.change(w)

			assignments := w.reseat(t)

			if test.want == nil {
				assert.Empty(t, assignments)
			} else {
				assert.Equal(t, []procedure.Assignment{*test.want}, assignments)
			}
		})
	}
}

func TestAReassignmentThatTheCaseRefusesIsTriedOnceADay(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	w.Dismiss("li")
	w.EngineError = procedure.Conflictf("case.suspended", "办件已挂起。")

	w.reseat(t)
	w.reseat(t)
	assert.Len(t, w.Sent, 1)

	w.Now = w.Now.AddDate(0, 0, 1)
	w.reseat(t)
	assert.Len(t, w.Sent, 2)
}

func TestRecusedUsersGetNoReminder(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	w.Appoint("wang", "street", procedure.StreetOffice)
	w.NameParty(procedure.Party{User: "li"})
	answered := w.Open("decide", casestest.StreetHead())
	w.Agreed(answered, "zhao")

	recused, err := w.service.RecusedUsers(t.Context(), []string{casestest.GrantNumber})

	require.NoError(t, err)
	assert.ElementsMatch(t, []string{"li", "sun"}, recused[w.Review().ID], "the party and the applicant")
	assert.Empty(t, recused[answered.ID])
}
