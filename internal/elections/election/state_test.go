package election

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// script builds the events of an election, a day apart.
type script struct {
	t      *testing.T
	form   Form
	events []procedure.Event
}

func (c *script) add(kind procedure.EventType, payload, fields any) {
	c.t.Helper()
	e := procedure.NewEvent(kind, day(c.t, "2026-11-01").AddDays(len(c.events)).Start(), procedure.SystemEngine,
		"", payload)
	if fields != nil {
		var err error
		e.Fields, err = json.Marshal(fields)
		require.NoError(c.t, err)
	}
	c.events = append(c.events, e)
}

// pass adds a round of a stage whose answer brings the script's form.
func (c *script) pass(stage procedure.Stage, answer procedure.Answer) {
	c.t.Helper()
	c.add(procedure.StageEntered, procedure.Entered{Stage: stage.Name}, nil)
	c.add(procedure.TaskAnswered, procedure.Answered{
		Stage:  stage.Name,
		Answer: answer,
		Amends: &procedure.Amends{},
	}, c.form)
	c.add(procedure.StageLeft, procedure.Left{Stage: stage.Name, Answer: answer}, nil)
}

func (c *script) count(ballot int, state rules.ElectionState, voided elections.VoidEffect) {
	c.t.Helper()
	c.add(procedure.BallotCounted, procedure.Counted{Ballot: ballot, State: state}, elections.Tally{Voided: voided})
}

func (c *script) fold() State {
	c.t.Helper()
	s, err := Fold(c.events)
	require.NoError(c.t, err)
	return s
}

// notice returns the text that the writer adds to a notice. It gets no StageEntered events.
func (c *script) notice(what string) string {
	c.t.Helper()
	raw, err := json.Marshal(c.form)
	require.NoError(c.t, err)
	before := slices.DeleteFunc(slices.Clone(c.events), func(e procedure.Event) bool {
		return e.Type == procedure.StageEntered
	})
	content, err := Intake(nil).WriteNotice(procedure.Posted{What: what}, raw, before)
	require.NoError(c.t, err)
	return content.Body.String()
}

func nominees(names ...string) (all []Person) {
	for _, name := range names {
		all = append(all, Person{Name: name, Office: rules.Member})
	}
	return all
}

// listedScript has four people vetted for one seat, and the final list of the first three published.
func listedScript(t *testing.T) *script {
	c := &script{t: t, form: Form{Members: 1, People: nominees("甲", "乙", "丙", "错")}.InTodaysSteps()}
	c.add(procedure.CaseStarted, procedure.Started{
		Filing: procedure.Filing{Figures: map[string]int64{"margin_members": 2}},
	}, nil)
	c.pass(Nomination, procedure.Submit)
	c.form.People = nominees("甲", "乙", "丙", "丁")
	c.pass(Nomination, procedure.Submit)
	c.pass(Vetting, procedure.Agree)
	c.pass(Nominees, procedure.Publish)
	c.form.People = nominees("甲", "乙", "丙")
	c.pass(Preselection, procedure.Submit)
	c.pass(Final, procedure.Submit)
	return c
}

func TestFoldFollowsTheNominees(t *testing.T) {
	t.Parallel()
	c := listedScript(t)
	s := c.fold()
	require.Equal(t, "甲、乙、丙、丁", joinNames(s.vetted))
	require.Equal(t, "甲、乙、丙", joinNames(s.standing))
	all := s.allNominated()
	require.Len(t, all, 4, "an entry that was corrected before the vetting is left out")
	require.Equal(t, []time.Time{c.events[2].At, c.events[5].At}, []time.Time{all[0].At, all[3].At},
		"each keeps the time of the first entry")
	pre := s.lastPreselection()
	require.True(t, pre.Held)
	require.EqualValues(t, 3, pre.Contests[0].Seats)
	require.Len(t, pre.Contests[0].Candidates, 4)
}

func TestFoldFollowsWhoLeavesBeforeThePoll(t *testing.T) {
	t.Parallel()
	c := listedScript(t)
	c.form.Withdrawn, c.form.Died = []string{"丙"}, []string{"丁"}
	c.pass(StandDown, procedure.Submit)
	require.Equal(t, "甲、乙", joinNames(c.fold().standing))
	require.Equal(t, []string{"丙", "丁"}, (&history{State: c.fold()}).leaverNames())
	require.Contains(t, c.notice(NoticeStoodDown), "退出：丙\n去世：丁\n")

	c.form.Withdrawn, c.form.Died = nil, nil
	c.pass(StandDown, procedure.Submit)
	require.Equal(t, "甲、乙、丙", joinNames(c.fold().standing))
	require.Empty(t, c.fold().withdrawn)
	require.Contains(t, c.notice(NoticeStoodDown), "此前登记退出或去世有误，现予撤销，仍是候选人：丙\n此前登记退出或去世有误，现予撤销：丁\n")
}

func TestFoldFollowsWhoLeavesAfterThePoll(t *testing.T) {
	t.Parallel()
	c := listedScript(t)
	c.count(1, rules.ElectionValid, "")
	c.form.Next = day(t, "2026-12-31")
	c.pass(Arrange, procedure.Submit)
	c.form.Withdrawn = []string{"甲"}
	c.pass(LateLeave, procedure.Submit)
	require.Equal(t, []string{"甲"}, c.fold().reinstatable)
	require.Contains(t, c.notice(NoticeRetired), "退出：甲\n原定")

	c.form.Withdrawn = []string{"乙"}
	c.pass(LateLeave, procedure.Submit)
	require.Equal(t, "退出：乙\n此前登记有误，现予撤销，其得票仍作为当选依据：甲", c.notice(NoticeRetired))

	c.add(procedure.StageEntered, procedure.Entered{Stage: Count.Name}, nil)
	require.Empty(t, c.fold().reinstatable, "the next ballot is opened without him")
}

func TestTheStreetIsToldThatAVoidStationChangesTheResult(t *testing.T) {
	t.Parallel()
	c := listedScript(t)
	c.count(1, rules.ElectionValid, elections.VoidChanges)
	s := c.fold()
	s.recorded.Stations = append(s.recorded.Stations, Station{Name: "东箱", Mobile: 3})

	require.Contains(t, s.describeDecisiveBoxes()[0], "结果不同")
}

func TestFoldLetsARecountReplaceItsBallot(t *testing.T) {
	t.Parallel()
	c := listedScript(t)
	c.count(1, rules.ElectionValid, elections.VoidMayChange)
	require.True(t, c.fold().decided)
	require.Len(t, c.fold().describeDecisiveBoxes(), 1)
	require.Empty(t, resultChanges(c.fold().State).String())

	c.pass(Review, Recount)
	c.count(1, rules.ElectionTooFew, elections.VoidHarmless)
	require.False(t, c.fold().decided)
	require.Empty(t, c.fold().describeDecisiveBoxes())
	require.Contains(t, resultChanges(c.fold().State).String(), "已重新清点")

	c.count(2, rules.ElectionValid, "")
	c.count(3, rules.ElectionTooFew, "")
	require.True(t, c.fold().decided, "a later ballot does not undo a valid one")
	require.Empty(t, resultChanges(c.fold().State).String())
}

func TestFoldRefusesAFormThatItCannotRead(t *testing.T) {
	t.Parallel()
	c := listedScript(t)
	c.events[2].Fields = json.RawMessage(`{"people":1}`)
	_, err := Fold(c.events)
	require.Error(t, err)
}
