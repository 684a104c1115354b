package ruling

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// records are the cases of community 0101 in street 01.
type records struct {
	elections.Reads
	t      *testing.T
	today  calendar.Date
	filed  []procedure.Filed
	events map[string][]procedure.Event
	poll   elections.StationPoll
}

// electionDay is 22 November 2026. The term of the sitting committee ends eight days later.
var electionDay = calendar.Date{Year: 2026, Month: 11, Day: 22}

// newRecords returns records with the running election XJ-1, on its day. It has no result yet.
func newRecords(t *testing.T) *records {
	r := &records{t: t, today: electionDay, events: map[string][]procedure.Event{}}
	form := election.Form{
		Version:   election.Procedure().Versions().Latest(),
		Community: "0101",
		Term:      7,
		Day:       electionDay,
		Mode:      rules.AllVoters,
		Voters:    1000,
		Chairs:    1,
		Members:   2,
	}

	form.People = []election.Person{
		{Name: "主甲", Office: rules.Chair},
		{Name: "主乙", Office: rules.Chair, Relative: "委甲"},
		{Name: "委甲", Office: rules.Member},
		{Name: "委乙", Office: rules.Member, Sex: "female"},
		{Name: "委丙", Office: rules.Member},
	}

	r.file("XJ-1", election.Kind, form)
	r.add("XJ-1", procedure.CaseStarted, procedure.Started{Title: "换届选举"}, form)
	return r
}

// count announces the result of a ballot of 850 voters. It elects 主甲, 委甲 and, unless she has too few votes, 委乙.
func (r *records) count(votesOfWoman int64) *records {
	e, _, err := election.Hooks(r).Elect(r.filed[0].Form, r.figures())
	require.NoError(r.t, err)
	sheet := rules.CountSheet{
		Issued:   850,
		Returned: 850,
		Offices: []rules.OfficeCount{
			{Office: rules.Chair, Votes: []rules.Votes{{Name: "主甲", For: 600}, {Name: "主乙"}}},
			{
				Office: rules.Member,
				Votes:  []rules.Votes{{Name: "委甲", For: 700}, {Name: "委乙", For: votesOfWoman}, {Name: "委丙"}},
			},
		},
	}

	result, err := e.Count(sheet)
	require.NoError(r.t, err)
	counted := procedure.Counted{Ballot: 1, State: result.State, Voters: 1000, Issued: 850, Returned: 850}
	r.add("XJ-1", procedure.BallotCounted, counted, elections.Tally{Sheet: sheet, Result: result, Women: e.Women})
	return r
}

func (r *records) putOnFile() *records {
	r.add("XJ-1", procedure.StageLeft, procedure.Left{Stage: election.Review.Name, Answer: procedure.Agree}, nil)
	return r
}

// rule adds a ruling on the election. It has published the notice what today, unless that is empty.
func (r *records) rule(number string, kind procedure.Kind, f Form, what string) *records {
	f.Community, f.Election = "0101", "XJ-1"
	r.file(number, kind, f)
	if what != "" {
		r.add(number, procedure.NoticePosted, procedure.Posted{What: what}, nil)
	}
	return r
}

func (r *records) figures() map[string]int64 {
	pack, err := rules.Load(election.PackID)
	require.NoError(r.t, err)
	return pack.Values()
}

func (r *records) marshal(v any) json.RawMessage {
	raw, err := json.Marshal(v)
	require.NoError(r.t, err)
	return raw
}

func (r *records) file(number string, kind procedure.Kind, form any) {
	r.filed = append(r.filed, procedure.Filed{
		Number: number,
		Kind:   kind,
		State:  procedure.Running,
		Form:   r.marshal(form),
	})
}

func (r *records) add(number string, kind procedure.EventType, payload, fields any) {
	e := procedure.NewEvent(kind, r.today.Start(), procedure.SystemEngine, "", payload)
	if fields != nil {
		e.Fields = r.marshal(fields)
	}
	r.events[number] = append(r.events[number], e)
}

func (r *records) Events(_ context.Context, number string, _ int64, _ int) ([]procedure.Event, error) {
	return r.events[number], nil
}

func (r *records) Filed(_ context.Context, number string) (*procedure.Filed, error) {
	if i := slices.IndexFunc(r.filed, func(f procedure.Filed) bool { return f.Number == number }); i >= 0 {
		return &r.filed[i], nil
	}
	return nil, nil
}

func (r *records) Mentioning(_ context.Context, _ string, kinds ...procedure.Kind) ([]procedure.Filed, error) {
	return slices.DeleteFunc(slices.Clone(r.filed), func(f procedure.Filed) bool {
		return !slices.Contains(kinds, f.Kind)
	}), nil
}

func (r *records) RulingsIn(_ context.Context, community string) (all elections.Rulings, _ error) {
	for _, f := range r.filed {
		if !slices.Contains(elections.RulingKinds(), f.Kind) {
			continue
		}
		ruling, err := elections.ReadRuling(f, r.events[f.Number])
		if err != nil {
			return nil, err
		}
		all = append(all, ruling)
	}
	return all.In(community), nil
}

func (r *records) Concerning(ctx context.Context, unit string, kinds ...procedure.Kind) ([]procedure.Filed, error) {
	return r.Mentioning(ctx, unit, kinds...)
}

func (r *records) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (r *records) CommunitiesOf(_ context.Context, street string) ([]string, error) {
	return map[string][]string{"01": {"0101"}}[street], nil
}

func (r *records) UnitsAt(context.Context, string, procedure.Level) ([]string, error) {
	return []string{"0101"}, nil
}

func (r *records) UnitNames(_ context.Context, codes ...string) ([]string, error) {
	return slicex.Map(codes, func(code string) string {
		return map[string]string{"0101": "潮声社区", "XW": "临河区"}[code]
	}), nil
}

func (r *records) Holders(context.Context, procedure.HolderQuery) ([]procedure.Holder, error) {
	return []procedure.Holder{{Unit: "01", UnitName: "望潮街道"}}, nil
}

func (r *records) TermEnds(context.Context, string) (calendar.Date, error) {
	return electionDay.AddDays(8), nil
}

func (r *records) LastPoll(context.Context, string) (elections.StationPoll, error) {
	return r.poll, nil
}

// byStreet and byDistrict file a case.
var (
	byStreet   = procedure.Filer{District: "XW", Actor: procedure.Actor{Unit: "01", Role: procedure.StreetOffice}}
	byDistrict = procedure.Filer{
		District: "XW",
		Actor:    procedure.Actor{Unit: "XW-ZFB", Role: procedure.GovernmentOffice},
	}
)

// at returns the street as it answers a stage of the case SS-9.
func at(stage procedure.Stage) procedure.Filer {
	who := byStreet
	who.Case, who.Stage = "SS-9", stage.Name
	return who
}

// expect asserts the findings of a check. Each line of want is a level, a code and some words of the message.
func (r *records) expect(in hook.Intake, who procedure.Filer, form any, want ...string) hook.Check {
	r.t.Helper()
	check, err := in.Check(r.t.Context(), r.marshal(form), who, r.today.Start())
	require.NoError(r.t, err)
	var got []string
	for i, f := range check.Findings {
		head := string(f.Level) + " " + f.Code + " "
		got = append(got, head+f.Message)
		if i < len(want) && strings.HasPrefix(want[i], head) && strings.Contains(f.Message, want[i][len(head):]) {
			got[i] = want[i]
		}
	}
	assert.Equal(r.t, want, got)
	return check
}

// expectOf is expect for a complaint about the election. It fills in the community, the election and the points.
func (r *records) expectOf(who procedure.Filer, f Form, want ...string) hook.Check {
	r.t.Helper()
	f.Community = "0101"
	f.Election = "XJ-1"
	f.Points = "唱票没有公开"
	return r.expect(ComplaintIntake(r), who, f, want...)
}
