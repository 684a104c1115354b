package admission

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

func TestTheAppliedScopeFollowsTheApplicantAndNotTheMeeting(t *testing.T) {
	t.Parallel()
	carrying := func(e procedure.Event, seq, personDays int64) procedure.Event {
		e.Seq, e.Fields = seq, encode(Facts{PersonDays: personDays})
		return e
	}
	answer := func(stage procedure.Stage, amends *procedure.Amends) procedure.Event {
		return event(procedure.TaskAnswered, procedure.Answered{Stage: stage.Name, Amends: amends})
	}
	correction := func(since int64) procedure.Event {
		made := procedure.CorrectedFields{Fields: []string{"person_days"}, Since: since}
		return carrying(event(procedure.CaseCorrected, procedure.Corrected{CorrectedFields: made}), 9, 9)
	}
	started := event(procedure.CaseStarted, procedure.Started{
		Filing: procedure.Filing{Facts: encode(Facts{PersonDays: 5})},
	})

	started.Seq = 1
	supplemented := carrying(answer(Supplement, &procedure.Amends{}), 4, 7)
	decided := carrying(answer(Decision, &procedure.Amends{}), 6, 2)
	for name, c := range map[string]struct {
		events []procedure.Event
		want   int64
	}{
		"the facts of the filing":     {[]procedure.Event{started}, 5},
		"the form of the filing":      {[]procedure.Event{carrying(started, 1, 6)}, 6},
		"a supplement":                {[]procedure.Event{started, supplemented}, 7},
		"a supplement without a form": {[]procedure.Event{started, answer(Supplement, nil)}, 5},
		"a decision":                  {[]procedure.Event{started, decided}, 5},
		"a corrected filing":          {[]procedure.Event{started, correction(1)}, 9},
		"a corrected supplement":      {[]procedure.Event{started, supplemented, correction(4)}, 9},
		"a corrected decision":        {[]procedure.Event{started, decided, correction(6)}, 5},
	} {
		s, err := Fold(c.events)
		require.NoError(t, err, name)
		var applied Facts
		require.NoError(t, json.Unmarshal(s.applied, &applied), name)
		require.Equal(t, c.want, applied.PersonDays, name)
	}
}

func TestEachAnswerOfTheLastMeetingAddsItsCondition(t *testing.T) {
	t.Parallel()
	review := event(procedure.TaskAnswered, procedure.Answered{
		Task:   "r",
		Stage:  JointReview.Name,
		Round:  1,
		Answer: procedure.AgreeIf,
	})

	review.Note = "会审的建议"
	s, err := Fold([]procedure.Event{
		review,
		answered("a", 1, procedure.AgreeIf, "只在工作日"),
		answered("b", 1, procedure.AgreeIf, ""),
		answered("c", 1, procedure.AgreeIf, "不建台账"),
	})
	require.NoError(t, err)
	require.Equal(t, "只在工作日\n不建台账", s.Conditions())
}

func TestLaterTasksShowTheConditionOfAFinishedDecision(t *testing.T) {
	t.Parallel()
	entered := event(procedure.StageEntered, procedure.Entered{Stage: Decision.Name})
	decided := func(answer procedure.Answer) []procedure.Event {
		return []procedure.Event{
			entered,
			answered("a", 1, answer, "只在工作日"),
			event(procedure.StageLeft, procedure.Left{Stage: Decision.Name, Answer: answer}),
			event(procedure.StageLeft, procedure.Left{Stage: Publication.Name, Answer: procedure.Publish}),
		}
	}

	for name, c := range map[string]struct {
		events []procedure.Event
		want   hook.Brief
	}{
		"with a condition": {decided(procedure.AgreeIf), hook.Brief{Headline: "联席会议议定的准入条件", Note: "只在工作日"}},
		"without one":      {decided(procedure.Agree), hook.Brief{}},
		"deciding again":   {slices.Concat(decided(procedure.AgreeIf), []procedure.Event{entered}), hook.Brief{}},
	} {
		got, err := brief(t.Context(), hook.Briefing{Events: c.events})
		require.NoError(t, err, name)
		require.Equal(t, c.want, got, name)
	}
}

func TestACorrectionMayNotBurdenACommunityThatHasAcceptedTheWork(t *testing.T) {
	t.Parallel()
	after := func(stage procedure.Stage, answer procedure.Answer, was, is Form) procedure.Progress {
		answers := []procedure.TaskAnswer{{Answered: procedure.Answered{Stage: stage.Name, Answer: answer}}}
		return procedure.Progress{
			History:   procedure.History{Answers: answers},
			Form:      encode(was),
			Corrected: encode(is),
		}
	}
	for name, change := range map[string]func(*Form){
		"more work":    func(f *Form) { f.PersonDays++ },
		"less money":   func(f *Form) { f.Fen-- },
		"no end":       func(f *Form) { f.Term, f.End = LongTerm, calendar.Date{} },
		"a plaque":     func(f *Form) { f.Demands.Plaque = true },
		"a body":       func(f *Form) { f.Demands.Body = true },
		"a ledger":     func(f *Form) { f.Demands.Ledger = true },
		"an appraisal": func(f *Form) { f.Demands.Appraisal = true },
		"a system":     func(f *Form) { f.Demands.System = true },
	} {
		light, heavy := application(), changed(change)
		accepted := after(Handover, procedure.Received, light, heavy)
		require.True(t, burdensBearers(accepted), name)
		require.False(t, burdensBearers(after(Handover, procedure.Received, heavy, light)), name)
		require.False(t, burdensBearers(after(Handover, procedure.Received, heavy, heavy)), name)
		require.False(t, burdensBearers(after(Handover, procedure.Missing, light, heavy)), name)
		require.False(t, burdensBearers(after(Funding, procedure.Received, light, heavy)), name)
		accepted.Closing = &procedure.Closing{}
		require.False(t, burdensBearers(accepted), name)
	}
}
