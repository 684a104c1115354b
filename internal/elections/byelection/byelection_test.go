package byelection

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// vacant is a committee of five whose chair and one member have left: a woman and two men stay.
func vacant(t *testing.T) (Form, Context) {
	t.Helper()
	pack, err := rules.Load(election.PackID)
	require.NoError(t, err)

	stay := []election.Member{
		{Name: "甲", Office: rules.ViceChair, Sex: "male"},
		{Name: "乙", Office: rules.Member, Sex: "female"},
		{Name: "丙", Office: rules.Member, Sex: "male"},
	}

	f := Form{Since: calendar.Date{Year: 2027, Month: 3, Day: 1}, Size: 5, Stay: stay}
	f.Version = election.MidtermVersions.Latest()
	f.Community = "0201"
	f.Mode = rules.AllVoters
	f.Voters = 2400
	f.Chairs = 1
	f.Members = 1
	f.Day = calendar.Date{Year: 2027, Month: 5, Day: 30}
	f.Partial, f.Sitting = true, stay

	known := committee.Committee{
		Election: "XW-XJ-2026-001",
		Mode:     rules.AllVoters,
		Members:  stay,
		Seats:    map[rules.Office]int64{rules.Chair: 1, rules.ViceChair: 1, rules.Member: 3},
	}
	return f, Context{Today: calendar.Date{Year: 2027, Month: 4, Day: 12}, Figures: pack.Values(), Committee: known}
}

func TestExamine(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		stage  string
		change func(*Form, *Context)
		code   string // of the only thing that is wrong; empty: nothing is
	}{
		"two seats are open": {stage: "", change: func(*Form, *Context) {}, code: ""},
		"vacant from tomorrow": {
			stage:  "",
			change: func(f *Form, c *Context) { f.Since = c.Today.AddDays(1) },
			code:   "by_election.since",
		},
		"no seat is open": {
			stage:  "",
			change: func(_ *Form, c *Context) { c.Committee.Seats = map[rules.Office]int64{rules.Member: 3} },
			code:   "by_election.full",
		},
		"both are filled": {stage: "scheme", change: func(*Form, *Context) {}, code: ""},
		"more than are open": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Members = 2 },
			code:   "by_election.seats",
		},
		"more, and nobody knows who": {
			stage:  "scheme",
			change: func(f *Form, c *Context) { f.Members, c.Committee = 2, committee.Committee{} },
			code:   "by_election.seats",
		},
		"a seat that is taken": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Chairs, f.Vices = 0, 1 },
			code:   "by_election.seats",
		},
		"too few afterwards": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Members = 0 },
			code:   "by_election.seats",
		},
		"a member in another office": {
			stage: "scheme",
			change: func(f *Form, _ *Context) {
				f.Stay = append([]election.Member{{Name: "甲 ", Office: rules.Member, Sex: "male"}}, f.Stay[1:]...)
			},
			code: "committee.office",
		},
		"a vetted man as a woman": {
			stage: "scheme",
			change: func(f *Form, c *Context) {
				f.Stay = append([]election.Member{{Name: "甲", Office: rules.ViceChair, Sex: "female"}}, f.Stay[1:]...)
				c.Committee.Vetted = []string{"甲"}
			},
			code: "committee.sex",
		},
		"fewer than on the last roll": {
			stage:  "scheme",
			change: func(_ *Form, c *Context) { c.Rolls = committee.Rolls{rules.AllVoters: {Voters: 2401}} },
			code:   "election.voters",
		},
		"no representative is listed": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Mode = rules.ResidentReps },
			code:   "election.voters",
		},
		"another size": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Size = 7 },
			code:   "by_election.size",
		},
		"somebody is forgotten": {
			stage: "scheme",
			change: func(f *Form, _ *Context) {
				f.Stay = append([]election.Member{
					{Name: "乙", Office: rules.Member, Sex: "female"},
				}, f.Stay[2], f.Stay[2])
			},
			code: "",
		},
		"the last day of three months": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Day = calendar.Date{Year: 2027, Month: 6, Day: 1} },
			code:   "",
		},
		"a day later": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Day = calendar.Date{Year: 2027, Month: 6, Day: 2} },
			code:   "by_election.late",
		},
		"no day": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Day = calendar.Date{} },
			code:   "form.required",
		},
		"nobody is counted": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Voters = 0 },
			code:   "election.voters",
		},
		"the roll comes later": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Voters, f.Enrolled = 0, true },
			code:   "",
		},
		"nobody votes": {
			stage:  "scheme",
			change: func(f *Form, _ *Context) { f.Mode = "" },
			code:   "form.required",
		},
		"one candidate for one seat": {
			stage: "final",
			change: func(f *Form, _ *Context) {
				f.Chairs = 0
				f.People = []election.Person{{Name: "戊", Office: rules.Member}}
			},
			code: rules.CodeElection,
		},
		"two of them": {
			stage: "final",
			change: func(f *Form, _ *Context) {
				f.Chairs, f.Members = 0, 2
				f.People = []election.Person{
					{Name: "戊", Office: rules.Member},
					{Name: "己", Office: rules.Member},
					{Name: "庚", Office: rules.Member},
				}
			},
			code: "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			form, against := vacant(t)
			test.change(&form, &against)
			found := Examine(form, test.stage, against)
			if name == "somebody is forgotten" {
				require.Subset(t, codes(found), []string{"by_election.sitting", "election.name"})
				return
			}
			if test.code == "" {
				require.Empty(t, found)
				return
			}
			require.Contains(t, codes(found), test.code)
		})
	}
}

func codes(found []procedure.Finding) (all []string) {
	for _, f := range found {
		all = append(all, f.Code)
	}
	return all
}

// Those who stay keep their seats: a close relative of theirs gives way, and the woman among them is the one that
// the law asks for.
func TestElect(t *testing.T) {
	t.Parallel()
	form, against := vacant(t)
	form.People = []election.Person{
		{Name: "戊", Office: rules.Member, Sex: "male", Relative: "丙"},
		{Name: "己", Office: rules.Member, Sex: "male"},
		{Name: "庚", Office: rules.Chair, Sex: "male"},
		{Name: "辛", Office: rules.Chair, Sex: "male"},
	}

	raw, err := json.Marshal(form)
	require.NoError(t, err)
	e, _, err := Hooks(nil).Elect(raw, against.Figures)
	require.NoError(t, err)

	r, err := e.Count(rules.CountSheet{
		Issued:   1500,
		Returned: 1500,
		Offices: []rules.OfficeCount{
			{Office: rules.Chair, Votes: []rules.Votes{{Name: "庚", For: 800}, {Name: "辛", For: 600}}},
			{Office: rules.Member, Votes: []rules.Votes{{Name: "戊", For: 760}, {Name: "己", For: 700}}},
		},
	})
	require.NoError(t, err)
	require.Equal(t, []string{"戊"}, r.Offices[1].GaveWay)
	require.Equal(t, rules.NextSecond, r.Next)
	require.Zero(t, r.Offices[1].ForWomen)
	require.Len(t, r.Seated, 4)
}

// Every stage that publishes something has its text, and nothing in it is left open.
func TestNotices(t *testing.T) {
	t.Parallel()
	form, _ := vacant(t)
	facts, err := form.Facts(rules.District{}, calendar.Official(), "潮声社区", "望潮街道办事处")
	require.NoError(t, err)
	published := 0
	for _, s := range Procedure().Stages {
		for _, o := range s.Options {
			for _, n := range facts.NoticesAfter(s.Name, o.Answer) {
				p := facts.Notice(n.What)
				require.NotEmpty(t, p.Text, n.What)
				require.NotContains(t, p.Text, "{", n.What)
				published++
			}
		}
	}
	require.Equal(t, 22, published)

	// With a roll of its own, the registration is announced with the scheme.
	require.Len(t, facts.NoticesAfter(Scheme.Name, procedure.Submit), 1)
	form.Enrolled = true
	facts, err = form.Facts(rules.District{}, calendar.Official(), "潮声社区", "望潮街道办事处")
	require.NoError(t, err)
	require.Len(t, facts.NoticesAfter(Scheme.Name, procedure.Submit), 2)
	require.Contains(t, facts.Notice("registration").Text, "自2027年4月20日（周二）起，至2027年4月29日")
}

// A by-election is planned from the registration on, and has the roll published twenty days ahead. One that was filed
// before it had a roll of its own begins with the nominations, and has none.
func TestItsOwnRoll(t *testing.T) {
	t.Parallel()
	form, against := vacant(t)
	raw, err := json.Marshal(form)
	require.NoError(t, err)
	first := func() string {
		filed := procedure.NewEvent(procedure.CaseStarted, against.Today.Start(), procedure.SystemEngine, "",
			procedure.Started{Filing: procedure.Filing{Figures: against.Figures}})
		p, err := Intake(nil).PlanDays(schedule.Planning{
			Calendar: calendar.Official(),
			Form:     raw,
			Events:   []procedure.Event{filed},
			Today:    against.Today,
		})
		require.NoError(t, err)
		return p.Steps[0].Key
	}
	of, err := Hooks(nil).Franchise(raw, against.Figures)
	require.NoError(t, err)
	require.Equal(t, elections.Franchise{
		Community: "0201",
		Day:       form.Day,
		Mode:      rules.AllVoters,
		Months:    6,
		Partial:   true,
		Places:    []elections.Place{},
		Base:      elections.Base{Mode: rules.AllVoters, Voters: 2400},
	}, of)
	require.Equal(t, "registration_from", first())

	delete(against.Figures, "by_election_roll")
	of, err = Hooks(nil).Franchise(raw, against.Figures)
	require.NoError(t, err)
	require.Zero(t, of)
	require.Equal(t, "nomination_from", first())
}

func TestADayBeyondThreeMonthsIsWarnedOf(t *testing.T) {
	t.Parallel()
	form, against := vacant(t)
	form.Day = calendar.Date{Year: 2027, Month: 6, Day: 1}
	require.Empty(t, form.warnOfLateDay(election.MoveDay.Name, against.Figures, nil))
	form.Day = form.Day.AddDays(1)
	require.Len(t, form.warnOfLateDay(election.MoveDay.Name, against.Figures, nil), 1)
	require.Empty(t, form.warnOfLateDay(election.Place.Name, against.Figures, nil))
}

func TestScheme_ProposesTheOpenSeatsAndTheSittingMembers(t *testing.T) {
	t.Parallel()
	form, against := vacant(t)
	rolls := committee.Rolls{rules.AllVoters: {Voters: 2400}}
	form.Chairs = 0
	require.Equal(t, map[string]any{"chairs": int64(1), "vices": int64(0), "members": int64(1)},
		form.proposeScheme(against.Committee, rolls), "a draft may hold the members alone")
	var empty Form

	empty.Mode = rules.AllVoters
	require.Equal(t, map[string]any{
		"sitting": form.Stay,
		"size":    int64(5),
		"voters":  int64(2400),
		"chairs":  int64(1),
		"vices":   int64(0),
		"members": int64(1),
	}, empty.proposeScheme(against.Committee, rolls))

	empty.Enrolled = true
	require.NotContains(t, empty.proposeScheme(against.Committee, rolls), "voters",
		"a roll of its own gives the number")

	empty.Mode, rolls[rules.ResidentReps] = rules.ResidentReps, committee.Roll{Representatives: []string{"代甲"}}
	require.Equal(t, []string{"代甲"}, empty.proposeScheme(against.Committee, rolls)["representatives"])
}
