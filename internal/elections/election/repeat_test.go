package election

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/rules"
)

func TestRepeat_TakesOverOnlyThoseWhoCanStand(t *testing.T) {
	t.Parallel()
	void := Held{
		history: &history{State: State{withdrawn: []string{"退出"}}},
		Asked:   Form{Barred: []string{"无效"}, Selection: Selection{Retired: []string{"去世"}}},
	}
	people := []Person{{Name: "主任", Office: rules.Chair}}
	for _, name := range []string{"退出", "无效", "去世", "留任", "再选"} {
		people = append(people, Person{Name: name, Office: rules.Member})
	}
	f := Form{Members: 1, Sitting: []Member{{Name: "留任"}}}
	require.Equal(t, []Person{{Name: "再选", Office: rules.Member}}, f.eligiblePeople(void, people))
}

func TestARepeatKeepsTheRollOnlyIfItHasOneAndBeginsAfterIt(t *testing.T) {
	t.Parallel()
	void, err := FindHeld(t.Context(), newCase(t).listed().elect(nil), caseNumber)
	require.NoError(t, err)
	g := Repeating{elections.Ruling{Scope: elections.Whole, From: elections.FromVote}, void}
	assert.Equal(t, void.Asked.Day, g.newRepeat(Form{Partial: true, Enrolled: true}).RollFor)
	assert.Zero(t, g.newRepeat(Form{Partial: true}).RollFor)

	draft := &void.history.progress.draft
	draft.RollFor = calendar.Date{}
	assert.Equal(t, elections.FromVote, g.newRepeat(Form{Partial: true}).From, "it needs no roll")
	assert.Equal(t, elections.FromCommittee, g.newRepeat(Form{}).From, "it needs a roll, and none was published")
	draft.Chosen[timetable.RollAgain], g.From = void.Asked.Day, elections.FromCommittee
	assert.NotContains(t, g.newRepeat(Form{}).Taken, timetable.RollKey)
}

func TestAVoidByElectionIsRepeatedAsOne(t *testing.T) {
	t.Parallel()
	assert.True(t, Repeating{elections.Ruling{Scope: elections.Whole}, Held{Asked: Form{Partial: true}}}.Partial())
}

func TestRepeat_KeepsTheIdentityNumbersAndBirthsOfItsCandidates(t *testing.T) {
	t.Parallel()
	person := Person{Name: "再选", Office: rules.Member, Born: "1988-11"}
	typed := []Particulars{{Name: "再选", Card: "990101198811200020"}, {Name: "落选", Card: "990101196103020011"}}
	void := Held{Asked: Form{Version: versions.Latest(), People: []Person{person}, Particulars: typed}}
	void.history = &history{}
	repeat := Form{Members: 1}.InTodaysSteps()

	require.NoError(t, repeat.CopyFromVoidElection(t.Context(), &testCase{}, Repeating{Void: void}))

	require.Equal(t, typed[:1], repeat.Particulars)
	require.Equal(t, person.Born, repeat.People[0].Born)
}
