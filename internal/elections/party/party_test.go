package party

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

var today = calendar.Date{Year: 2026, Month: 11, Day: 10}

var six = []string{"甲", "乙", "丙", "丁", "戊", "己"}

func votes(n ...int64) []Vote {
	var all []Vote
	for i, name := range six[:len(n)] {
		all = append(all, Vote{name, new(n[i])})
	}
	return all
}

// TestMeeting judges whole meetings as their secretary types them in.
func TestMeeting(t *testing.T) {
	t.Parallel()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)

	for name, test := range map[string]struct {
		seats, due, present, returned int64
		votes, again, more            []Vote
		fewer                         int64
		code, field                   string
		elected                       int // when it is valid
	}{
		"exactly four fifths have come": {
			seats:    5,
			due:      50,
			present:  40,
			returned: 40,
			votes:    votes(38, 36, 35, 30, 26, 20),
			code:     "party.elected",
			elected:  5,
		},
		"one too few": {
			seats:    5,
			due:      50,
			present:  39,
			returned: 39,
			votes:    votes(38, 36, 35, 30, 26, 20),
			code:     "party.invalid",
		},
		"more ballots than were given": {
			seats:    5,
			due:      50,
			present:  42,
			returned: 43,
			votes:    votes(38, 36, 35, 30, 26, 20),
			code:     "party.invalid",
		},
		"by one reading only": {
			seats:    5,
			due:      46,
			present:  40,
			returned: 39,
			votes:    votes(37, 35, 33, 24, 22, 15),
			code:     "party.confirm",
			elected:  4,
		},
		"equal votes for the last seat": {
			seats:    3,
			due:      30,
			present:  28,
			returned: 28,
			votes:    votes(27, 24, 16, 16),
			code:     "party.open",
			field:    "again",
		},
		"and one of them has more then": {
			seats:    3,
			due:      30,
			present:  28,
			returned: 28,
			votes:    votes(27, 24, 16, 16),
			again:    []Vote{{"丙", new(int64(15))}, {"丁", new(int64(13))}},
			code:     "party.elected",
			elected:  3,
		},
		"two seats are open": {
			seats:    5,
			due:      40,
			present:  35,
			returned: 35,
			votes:    votes(34, 33, 30, 17, 16, 15),
			code:     "party.open",
			field:    "more",
		},
		"half agree to fewer": {
			seats:    5,
			due:      40,
			present:  35,
			returned: 35,
			votes:    votes(34, 33, 30, 17, 16, 15),
			fewer:    18,
			code:     "party.elected",
			elected:  3,
		},
		"less than half do": {
			seats:    5,
			due:      40,
			present:  35,
			returned: 35,
			votes:    votes(34, 33, 30, 17, 16, 15),
			fewer:    17,
			code:     "party.open",
			field:    "more",
		},
		"the others are voted on again": {
			seats:    5,
			due:      40,
			present:  35,
			returned: 35,
			votes:    votes(34, 33, 30, 17, 16, 15),
			more:     []Vote{{"丁", new(int64(30))}, {"戊", new(int64(25))}, {"己", new(int64(10))}},
			code:     "party.elected",
			elected:  5,
		},
		"who sits is not voted on again": {
			seats:    5,
			due:      40,
			present:  35,
			returned: 35,
			votes:    votes(34, 33, 30, 17, 16, 15),
			more:     []Vote{{"甲", new(int64(30))}},
			code:     "party.votes",
		},
		"a number was left out": {
			seats:    5,
			due:      50,
			present:  40,
			returned: 40,
			votes:    []Vote{{Name: "甲"}},
			code:     "form.required",
			field:    "votes",
		},
		"more votes than ballots": {
			seats:    5,
			due:      50,
			present:  40,
			returned: 40,
			votes:    votes(41, 36, 35, 30, 26, 20),
			code:     "rules.more_votes_than_ballots",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := Form{
				Version: versions.Latest(),
				Term:    5,
				Seats:   test.seats,
				People:  six[:len(test.votes)],
				Meeting: Meeting{
					Held:     today,
					Due:      test.due,
					Present:  test.present,
					Issued:   test.present,
					Returned: test.returned,
					Votes:    test.votes,
					Again:    test.again,
					More:     test.more,
					Fewer:    test.fewer,
				},
			}

			findings := Check(f, Assembly.Name, pack.Values(), today, State{})
			require.NotEmpty(t, findings)
			require.Equal(t, test.code, findings[0].Code, findings[0].Message)
			if test.field != "" {
				require.Equal(t, test.field, findings[0].Field)
			}

			facts, err := f.Facts(rules.District{}, "槐荫社区", "0101")
			require.NoError(t, err)
			require.Equal(t, test.elected > 0, facts.Valid)
			if facts.Valid {
				require.EqualValues(t, test.elected, facts.Elected)
			}
		})
	}
}

func TestMeeting_AFailedOneNeedsNoVotes(t *testing.T) {
	t.Parallel()
	check := func(figures string) hook.Check {
		form := `{"seats": 3, "people": ["甲", "乙"], "held": "2026-11-10", "votes": [{"name": "甲"}, {"name": "乙"}], ` +
			figures + `}`
		return checkAt(t, recorded{}, Assembly.Name, form)
	}
	refused := func(figures string) (fields []string) {
		for _, f := range check(figures).Findings {
			if f.Level == procedure.Block {
				fields = append(fields, f.Field)
			}
		}
		return fields
	}

	require.Empty(t, refused(`"due": 50, "present": 39`))
	require.Equal(t, map[string]any{"votes": nil}, check(`"due": 50, "present": 39`).Derived)
	require.Empty(t, refused(`"due": 50, "present": 42, "issued": 42, "returned": 43`))

	require.Equal(t, []string{"votes", "issued", "returned"}, refused(`"due": 50, "present": 40`))
	require.Equal(t, []string{"votes", "present", "issued", "returned"}, refused(`"due": 50`),
		"an empty attendance is not 0")
	require.Equal(t, []string{"votes", "issued"}, refused(`"due": 50, "present": 42, "returned": 42`))
}

func TestCheck(t *testing.T) {
	t.Parallel()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)

	for name, test := range map[string]struct {
		stage string
		form  Form
		code  string
	}{
		"whole":                 {stage: "", form: Form{Term: 5, Day: today.AddDays(60), Seats: 5}, code: ""},
		"a day that has passed": {stage: "", form: Form{Term: 5, Day: today, Seats: 5}, code: "party.day"},
		"more seats than candidates can be entered for": {
			stage: "",
			form:  Form{Term: 5, Day: today.AddDays(60), Seats: 17},
			code:  "party.seats",
		},
		"vetting on paper":         {stage: Reply.Name, form: Form{}, code: ""},
		"nobody vets in version 1": {stage: Reply.Name, form: Form{Version: 1}, code: "form.required"},
		"a fifth more than seats":  {stage: Recommend.Name, form: Form{Seats: 5, People: six}, code: ""},
		"as many as seats": {
			stage: Recommend.Name,
			form:  Form{Seats: 6, People: six},
			code:  rules.CodeElection,
		},
		"twice the same": {
			stage: Recommend.Name,
			form:  Form{Seats: 5, People: append(six[:5:5], "甲")},
			code:  "party.name",
		},
		"no secretary": {stage: Session.Name, form: Form{}, code: "form.required"},
		"a secretary from outside": {
			stage: Session.Name,
			form: Form{
				Seats:     3,
				Secretary: "外",
				Meeting:   Meeting{Due: 30, Present: 28, Issued: 28, Returned: 28, Votes: votes(27, 24, 20)},
			},
			code: "party.leader",
		},
		"a secretary of the elected": {
			stage: Session.Name,
			form: Form{
				Seats:     3,
				Secretary: "甲",
				Meeting:   Meeting{Due: 30, Present: 28, Issued: 28, Returned: 28, Votes: votes(27, 24, 20)},
			},
			code: "",
		},
	} {
		var blocked []string
		test.form.Version = cmp.Or(test.form.Version, versions.Latest())
		for _, f := range Check(test.form, test.stage, pack.Values(), today, State{}) {
			if f.Level == procedure.Block {
				blocked = append(blocked, f.Code)
			}
		}
		if test.code == "" {
			require.Empty(t, blocked, name)
			continue
		}
		require.Contains(t, blocked, test.code, name)
	}
}

// TestTheSheetNamesWhoStands: nobody types the candidates' names again.
func TestTheSheetNamesWhoStands(t *testing.T) {
	t.Parallel()
	check := checkAt(t, recorded{}, Assembly.Name, `{"seats": 3, "people": ["甲", "乙"]}`)
	require.Equal(t, map[string]any{"held": today, "votes": []Vote{{Name: "乙"}, {Name: "甲"}}}, check.Proposed)

	check = checkAt(t, recorded{}, Assembly.Name,
		`{"day": "2026-01-05", "people": ["甲"], "votes": [{"name": "甲", "for": 0}]}`)
	require.Equal(t, map[string]any{
		"held": calendar.Date{Year: 2026, Month: 1, Day: 5},
	}, check.Proposed, "the planned day has passed")
}

// TestAnnounce: whoever approves sees whose names will hang.
func TestAnnounce(t *testing.T) {
	t.Parallel()
	i := Intake(nil)
	form := []byte(`{"people": ["甲", "乙"], "secretary": "甲"}`)
	for _, c := range []struct {
		stage  string
		answer procedure.Answer
		title  string
		names  string
	}{
		{Approve.Name, procedure.Agree, "换届：候选人预备人选公示", "乙、甲\n按姓氏笔画排列。"},
		{Approve.Name, procedure.Object, "", ""},
		{Assembly.Name, procedure.Submit, "", ""},
		{Approval.Name, procedure.Agree, "换届：选举结果", "书记：甲"},
	} {
		posted, err := i.Announce([]byte(`{"title": "换届", "host": "社区党组织"}`), c.stage, c.answer,
			hook.NoticeInputs{})
		require.NoError(t, err)
		if c.title == "" {
			require.Empty(t, posted, c.stage)
			continue
		}
		require.Len(t, posted, 1)
		require.Equal(t, c.title, posted[0].Title)
		names, err := i.WriteNotice(posted[0], form, nil)
		require.NoError(t, err)
		require.Contains(t, names.Body.String(), c.names)
	}
}

func TestMeeting_ABlankFigureVoidsNothing(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		figures string
		missing []string
		isVoid  bool
	}{
		"no attendance":     {figures: `"issued": 45, "returned": 45`, missing: []string{"present"}},
		"no ballots issued": {figures: `"present": 45, "returned": 45`, missing: []string{"issued"}},
		"no ballots back":   {figures: `"present": 45, "issued": 45`, missing: []string{"returned"}},
		"only the votes":    {figures: `"fewer": 0`, missing: []string{"present", "issued", "returned"}},
		"too few have come": {figures: `"present": 40, "returned": 40`, isVoid: true},
		"more come back":    {figures: `"present": 45, "issued": 44, "returned": 45`, isVoid: true},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			form := `{"seats": 3, "people": ["甲"], "held": "2026-11-10", "votes": [{"name": "甲", "for": 40}],
				"due": 51, ` + test.figures + `}`

			found := checkAt(t, recorded{}, Assembly.Name, form)

			var missing []string
			isVoid := false
			for _, finding := range found.Findings {
				isVoid = isVoid || finding.Code == "party.invalid"
				if finding.Code == "form.required" {
					missing = append(missing, finding.Field)
				}
			}
			require.Equal(t, test.missing, missing)
			require.Equal(t, test.isVoid, isVoid)
		})
	}
}

func TestAnUnusualNumberOfSeatsOnlyWarns(t *testing.T) {
	t.Parallel()
	for seats, want := range map[int64]int{2: 1, 3: 0, 11: 0, 12: 1, 16: 1} {
		found := Check(Form{Term: 5, Day: today.AddDays(60), Seats: seats}, "", nil, today, State{})
		require.Len(t, found, want, seats)
		for _, f := range found {
			require.Equal(t, procedure.Warn, f.Level, seats)
		}
	}
}
