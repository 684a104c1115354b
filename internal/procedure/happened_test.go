package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestOnlyWhatIsDoneOutsideThePlatformHasAnEarlierDay(t *testing.T) {
	t.Parallel()
	election := Procedure{Voting: Voting{Board: Elections}}
	for name, c := range map[string]struct {
		of      Procedure
		stage   Stage
		answer  Answer
		allowed bool
	}{
		"work that is reported": {answer: Submit, allowed: true},
		"a payment":             {answer: Paid, allowed: true},
		"a notice on paper":     {of: election, answer: Publish, allowed: true},
		"a notice here":         {answer: Publish},
		"an approval":           {of: election, answer: Agree},
		"a meeting's decision": {
			stage:   Stage{Options: DoneElsewhere(Option{Answer: Agree})},
			answer:  Agree,
			allowed: true,
		},
		"an opinion": {stage: Stage{Sign: Collect}, answer: Submit},
		"a revised application": {
			stage:  Stage{Editing: Editing{Asks: []string{"body"}, Writes: []string{Application}}},
			answer: Submit,
		},
		"an amendment":           {of: election, stage: Stage{Amends: &Amendment{}}, answer: Submit},
		"the day of a next vote": {of: election, stage: Stage{NoEarlierDay: true}, answer: Submit},
	} {
		require.Equal(t, c.allowed, c.of.AllowsEarlierDay(c.stage, Option{Answer: c.answer, Effect: Forward}), name)
	}
}

func TestAPeriodInWhichOthersSpeakNeverStartsEarlier(t *testing.T) {
	t.Parallel()
	require.False(t, Stage{Sign: All}.HearsOthers())
	require.False(t, Stage{Silence: Noted, Options: []Option{{Told: true, OffPlatform: true}}}.HearsOthers(),
		"work for a resident")
	for _, s := range []Stage{
		{Silence: Noted},
		{Sign: Collect},
		{Sign: ByQuorum},
		{Options: []Option{{Resident: "满意"}}},
	} {
		require.True(t, s.HearsOthers(), "%+v", s)
	}
}

func TestACorrectedDayRestatesItsAnswerAndTheEndOfItsStage(t *testing.T) {
	t.Parallel()
	was, is := calendar.Date{Year: 2026, Month: 9, Day: 1}, calendar.Date{Year: 2026, Month: 9, Day: 3}
	corrected := CorrectedOpinion{Stage: "meeting", Answer: 5, Day: &CorrectedDay{Was: was, Is: is}}
	dayOf := func(seq int64, kind EventType, stage string) calendar.Date {
		e := NewEvent(kind, was.End(), SystemEngine, "", Left{Stage: stage, Happened: &Happened{Day: was}})
		e.Seq = seq
		events := []Event{e}
		corrected.Redate(events)
		payload, err := decodePayload(events[0])
		require.NoError(t, err)
		return happenedOf(payload).Day
	}
	require.Equal(t, is, dayOf(5, TaskAnswered, "meeting"))
	require.Equal(t, is, dayOf(6, StageLeft, "meeting"))
	require.Equal(t, was, dayOf(3, StageLeft, "meeting"), "an earlier round")
	require.Equal(t, was, dayOf(9, StageLeft, "signing"))
}

func TestACorrectedDayRestatesOneRoundThatHasNamedNone(t *testing.T) {
	t.Parallel()
	entered, is := calendar.Date{Year: 2026, Month: 9, Day: 6}, calendar.Date{Year: 2026, Month: 9, Day: 3}
	for name, was := range map[string]calendar.Date{"a payment": entered, "another answer": {}} {
		var events []Event
		for round := 1; round <= 2; round++ {
			events = append(events,
				NewEvent(TaskAnswered, entered.Start(), SystemEngine, "", Answered{Stage: "pay", Round: round}),
				NewEvent(StageLeft, entered.Start(), SystemEngine, "", Left{Stage: "pay", Round: round}))
		}
		for i := range events {
			events[i].Seq = int64(i + 1)
		}

		CorrectedOpinion{Stage: "pay", Answer: 1, Day: &CorrectedDay{Was: was, Is: is}}.Redate(events)

		for i, want := range []*Happened{{Day: is}, {Day: is}, nil, nil} {
			payload, err := decodePayload(events[i])
			require.NoError(t, err)
			require.Equal(t, want, happenedOf(payload), "%s, event %d", name, i+1)
		}
	}
}
