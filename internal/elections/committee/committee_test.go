package committee

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// past are cases with what was recorded of them.
type past struct {
	procedure.Cases
	filed  []procedure.Filed
	events map[string][]procedure.Event
}

func (p past) Mentioning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return p.filed, nil
}

func (p past) RulingsIn(_ context.Context, community string) (all elections.Rulings, _ error) {
	for _, f := range p.filed {
		if !slices.Contains(elections.RulingKinds(), f.Kind) {
			continue
		}
		ruling, err := elections.ReadRuling(f, p.events[f.Number])
		if err != nil {
			return nil, err
		}
		all = append(all, ruling)
	}
	return all.In(community), nil
}

func (p past) Events(_ context.Context, number string, _ int64, _ int) ([]procedure.Event, error) {
	return p.events[number], nil
}

// add adds a case with one event of a day.
func (p *past) add(
	t *testing.T,
	kind procedure.Kind,
	state procedure.CaseState,
	form string,
	day int,
	what procedure.EventType,
	payload, fields any,
) {
	t.Helper()
	number := string(kind) + time.Month(len(p.filed)+1).String()
	if !strings.Contains(form, "community") {
		form = strings.Replace(`{"community":"0201",`+form[1:], ",}", "}", 1)
	}
	p.filed = append(p.filed, procedure.Filed{Number: number, Kind: kind, State: state, Form: json.RawMessage(form)})
	e := procedure.NewEvent(what, time.Date(2027, 1, day, 20, 0, 0, 0, calendar.Zone), procedure.SystemEngine,
		"", payload)
	raw, err := json.Marshal(fields)
	require.NoError(t, err)
	e.Fields = raw
	p.events[number] = append(p.events[number], e)
}

// Who sits is what the last election, the recalls, departures and by-elections since have left, in the
// order of their days.
func TestOf(t *testing.T) {
	t.Parallel()
	p := past{events: map[string][]procedure.Event{}}
	of := func() Committee { c, err := Load(t.Context(), p, "0201"); require.NoError(t, err); return c }
	require.False(t, of().Known())

	seated := func(women []string, names ...string) elections.Tally {
		c := elections.Tally{Women: women, Result: rules.ElectionResult{State: rules.ElectionValid}}
		for i, name := range names {
			office := rules.Member
			if i == 0 {
				office = rules.Chair
			}
			c.Result.Seated = append(c.Result.Seated, rules.Seated{Name: name, Office: office})
		}
		return c
	}
	const seats = `{"mode":"all_voters","voters":2400,"chairs":1,"vices":0,"members":4,"term":7}`
	p.add(t, election.Kind, procedure.Completed, seats, 3, procedure.BallotCounted, procedure.Counted{},
		seated([]string{"乙"}, "甲", "乙", "丙", "丁", "戊"))
	p.add(t, election.Kind, procedure.Running, seats, 30, procedure.BallotCounted, procedure.Counted{},
		seated(nil, "别人"))
	require.Equal(t, "甲、乙、丙、丁、戊", of().Names(), "an election that goes on has changed nothing yet")
	require.EqualValues(t, 5, of().Size())
	require.Equal(t, []election.Member{
		{Name: "甲", Office: rules.Chair, Sex: "male"},
		{Name: "乙", Office: rules.Member, Sex: "female"},
	}, of().Members[:2])

	recalled := elections.Tally{
		Result: rules.ElectionResult{
			State:   rules.ElectionValid,
			Offices: []rules.OfficeResult{{Office: rules.Recalled, Elected: []string{"丙"}}},
		},
	}
	p.add(t, Recall, procedure.Running, `{}`, 10, procedure.BallotCounted, procedure.Counted{}, recalled)
	p.add(t, Departure, procedure.Running, `{"name":"甲"}`, 11, procedure.NoticePosted,
		procedure.Posted{What: NoticeChange}, nil)
	p.add(t, Departure, procedure.Rejected, `{"name":"乙"}`, 12, procedure.NoticePosted,
		procedure.Posted{What: "other"}, nil)
	p.add(t, Departure, procedure.Completed, `{"community":"0202","name":"丁","proof":"0201"}`, 13,
		procedure.NoticePosted, procedure.Posted{What: NoticeChange}, nil)
	require.Equal(t, "乙、丁、戊", of().Names())
	require.EqualValues(t, 1, of().Open(rules.Chair))
	require.EqualValues(t, 1, of().Open(rules.Member))

	p.add(t, ByElection, procedure.Completed, `{}`, 20, procedure.BallotCounted, procedure.Counted{},
		seated([]string{"乙"}, "己", "乙", "丁", "戊"))
	require.Equal(t, "己、乙、丁、戊", of().Names())
	require.EqualValues(t, 5, of().Size(), "the seats are those of the election")
}

// then adds an event to the last case.
func (p *past) then(what procedure.EventType, payload any) {
	number := p.filed[len(p.filed)-1].Number
	p.events[number] = append(p.events[number],
		procedure.NewEvent(what, time.Time{}, procedure.SystemEngine, "", payload))
}

// A committee sits from the day its result is on file, and a by-election brings nobody back who has left while it ran.
func TestOfWhileCasesOverlap(t *testing.T) {
	t.Parallel()
	p := past{events: map[string][]procedure.Event{}}
	names := func() string { c, err := Load(t.Context(), p, "0201"); require.NoError(t, err); return c.Names() }
	result := func(seated ...rules.Seated) elections.Tally {
		return elections.Tally{Result: rules.ElectionResult{State: rules.ElectionValid, Seated: seated}}
	}
	p.add(t, election.Kind, procedure.Running, `{}`, 3, procedure.BallotCounted, procedure.Counted{},
		result(rules.Seated{Name: "甲"}, rules.Seated{Name: "乙"}))
	p.then(procedure.StageLeft, procedure.Left{Stage: election.Review.Name, Answer: procedure.Object})
	require.Empty(t, names())
	p.then(procedure.StageLeft, procedure.Left{Stage: election.Review.Name, Answer: procedure.Agree})
	require.Equal(t, "甲、乙", names())

	p.add(t, Departure, procedure.Completed, `{"name":"甲 "}`, 11, procedure.NoticePosted,
		procedure.Posted{What: NoticeChange}, nil)
	p.add(t, ByElection, procedure.Completed, `{}`, 20, procedure.BallotCounted, procedure.Counted{},
		result(rules.Seated{Name: "甲", Sitting: true}, rules.Seated{Name: "乙", Sitting: true}, rules.Seated{Name: "丙"}))
	require.Equal(t, "乙、丙", names())
}

// imported are the sizes of the rolls that were imported, by case.
type imported struct {
	elections.Electorates
	voters map[string]int64
}

func (i imported) VotersOn(_ context.Context, number string) (int64, error) {
	return i.voters[number], nil
}

func TestRollsOf(t *testing.T) {
	t.Parallel()
	p := past{events: map[string][]procedure.Event{}}
	published := procedure.Left{Stage: election.Roll.Name, Answer: procedure.Submit}
	p.add(t, election.Kind, procedure.Completed, `{"mode":"all_voters","voters":500}`, 1, procedure.StageLeft,
		published, nil)
	p.add(t, ByElection, procedure.Completed, `{"mode":"resident_reps","voters":80,"representatives":["甲","乙"]}`, 2,
		procedure.StageLeft, published, nil)
	p.add(t, election.Kind, procedure.Running, `{"mode":"all_voters","voters":601}`, 3, procedure.StageLeft,
		published, nil)
	p.add(t, ByElection, procedure.Running, `{"mode":"all_voters","voters":7}`, 4, procedure.StageLeft,
		procedure.Left{Stage: "scheme"}, nil)

	rolls, err := RollsOf(t.Context(), p, imported{
		voters: map[string]int64{p.filed[1].Number: 80, p.filed[2].Number: 602, p.filed[3].Number: 7},
	}, "0201")
	require.NoError(t, err)
	require.Equal(t, Rolls{
		rules.AllVoters:    {Case: p.filed[2].Number, Voters: 602},
		rules.ResidentReps: {Case: p.filed[1].Number, Voters: 80, Representatives: []string{"甲", "乙"}, Registered: 80},
	}, rolls, "with its correction, the published number beside a partial list, and no unpublished one")
}
