package recall

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

func day(t *testing.T, s string) calendar.Date {
	t.Helper()
	d, err := calendar.ParseDate(s)
	require.NoError(t, err)
	return d
}

// judged is a recall in a community whose committee is known: 甲 was not recalled in January.
func judged(t *testing.T) (Form, Context) {
	t.Helper()
	pack, err := rules.Load(election.PackID)
	require.NoError(t, err)

	known := committee.Committee{
		Election: "XW-XJ-2026-001",
		Mode:     rules.AllVoters,
		Members: []election.Member{
			{Name: "甲", Office: rules.Chair},
			{Name: "乙", Office: rules.Member},
			{Name: "丙", Office: rules.Member},
		},
	}
	return Form{
			Version:   election.MidtermVersions.Latest(),
			Community: "0201",
			Received:  day(t, "2027-03-02"),
			By:        rules.AllVoters,
			Signed:    240,
			All:       2400,
			Reasons:   "账目不公开",
			Serving:   3,
			People:    []Person{{"乙", rules.Member}},
			Mode:      rules.AllVoters,
			Voters:    2400,
			Day:       day(t, "2027-03-21"),
			Hours:     "8:00 至 17:00",
			Stations:  []election.Station{{Name: "一站", Place: "党群服务中心"}},
		},
		Context{
			Context: committee.Context{
				Today:     day(t, "2027-03-03"),
				Figures:   pack.Values(),
				Committee: known,
				Rolls:     committee.Rolls{rules.AllVoters: {Case: "XW-XJ-2026-001", Voters: 2400}},
			},
			Earlier: []Earlier{
				{Number: "XW-BM-2027-001", People: []string{"甲"}, Again: day(t, "2027-07-10")},
				{Number: "XW-BM-2027-002", People: []string{"丙"}},
			},
		}
}

func TestExamine(t *testing.T) {
	const doubt procedure.Weight = "a warning that the record keeps"
	t.Parallel()
	for name, test := range map[string]struct {
		stage  string
		change func(*Form, *Context)
		code   string // of the only thing that is wrong; empty: nothing is
		level  procedure.Weight
	}{
		"exactly a tenth": {stage: "", change: func(*Form, *Context) {}, code: "", level: ""},
		"one too few": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Signed = 239 },
			code:   "recall.petition",
			level:  procedure.Block,
		},
		"more than all": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Signed = 2401 },
			code:   "recall.petition",
			level:  procedure.Block,
		},
		"fewer residents than have registered for an election by representatives": {
			stage: "",
			change: func(_ *Form, c *Context) {
				c.Rolls = committee.Rolls{rules.ResidentReps: {Voters: 45, Registered: 2401}}
			},
			code:  "committee.electorate",
			level: doubt,
		},
		"a third of the representatives": {
			stage: "",
			change: func(f *Form, _ *Context) {
				f.By = rules.ResidentReps
				f.Signed = 20
				f.All = 60
			},
			code:  "recall.base",
			level: procedure.Warn,
		},
		"fewer than on the roll": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Signed, f.All = 10, 100 },
			code:   "committee.electorate",
			level:  doubt,
		},
		"people have moved away": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.All, f.RollNote = 2300, "两栋楼拆迁" },
			code:   "committee.electorate",
			level:  procedure.Warn,
		},
		"fewer voters than households": {
			stage:  "",
			change: func(_ *Form, c *Context) { c.Rolls = committee.Rolls{rules.HouseholdReps: {Voters: 2401}} },
			code:   "committee.electorate",
			level:  doubt,
		},
		"more voters than households": {
			stage:  "",
			change: func(_ *Form, c *Context) { c.Rolls = committee.Rolls{rules.HouseholdReps: {Voters: 900}} },
			code:   "",
			level:  "",
		},
		"a name with a space": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.People[0].Name = "乙 " },
			code:   "",
			level:  "",
		},
		"a space hides no running recall": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.People[0].Name = " 丙" },
			code:   "recall.running",
			level:  procedure.Block,
		},
		"less than a third of them": {
			stage: "",
			change: func(f *Form, _ *Context) {
				f.By = rules.ResidentReps
				f.Signed = 20
				f.All = 61
			},
			code:  "recall.petition",
			level: procedure.Block,
		},
		"nobody says who asks": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.By = "" },
			code:   "form.required",
			level:  procedure.Block,
		},
		"no reasons": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Reasons = " " },
			code:   "recall.reasons",
			level:  procedure.Block,
		},
		"received tomorrow": {
			stage:  "",
			change: func(f *Form, c *Context) { f.Received = c.Today.AddDays(1) },
			code:   "recall.received",
			level:  procedure.Block,
		},
		"left lying for three months": {
			stage:  "",
			change: func(f *Form, c *Context) { f.Received = day(t, "2026-12-02") },
			code:   "recall.late",
			level:  procedure.Warn,
		},
		"nobody is named": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.People = nil },
			code:   "form.required",
			level:  procedure.Block,
		},
		"somebody is named twice": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.People = append(f.People, f.People[0]) },
			code:   "election.name",
			level:  procedure.Block,
		},
		"somebody who does not sit": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.People[0].Name = "丁" },
			code:   "committee.member",
			level:  procedure.Block,
		},
		"nobody knows who sits": {
			stage:  "",
			change: func(f *Form, c *Context) { f.People[0].Name, c.Committee = "丁", committee.Committee{} },
			code:   "",
			level:  "",
		},
		"another office": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.People[0].Office = rules.Chair },
			code:   "committee.office",
			level:  procedure.Block,
		},
		"another number of members": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Serving = 5 },
			code:   "committee.serving",
			level:  procedure.Block,
		},
		"the same facts too early": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.People[0] = Person{"甲", rules.Chair} },
			code:   "recall.again",
			level:  procedure.Block,
		},
		"the last day on which it is barred": {
			stage: "",
			change: func(f *Form, c *Context) {
				f.People[0], c.Today = Person{"甲", rules.Chair}, day(t, "2027-07-10")
				f.Received = c.Today
			},
			code:  "recall.again",
			level: procedure.Block,
		},
		"the day after": {
			stage: "",
			change: func(f *Form, c *Context) {
				f.People[0], c.Today = Person{"甲", rules.Chair}, day(t, "2027-07-11")
				f.Received = c.Today
			},
			code:  "",
			level: "",
		},
		"other facts": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.People[0], f.Fresh = Person{"甲", rules.Chair}, "二月又挪用公款" },
			code:   "recall.again",
			level:  procedure.Warn,
		},
		"it is under way": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.People[0].Name = "丙" },
			code:   "recall.running",
			level:  procedure.Block,
		},

		"the street gives no reason": {
			stage:  "defence",
			change: func(f *Form, _ *Context) { f.Verified = 50 },
			code:   "committee.electorate",
			level:  doubt,
		},
		"the street leaves another figure unverified": {
			stage:  "defence",
			change: func(f *Form, _ *Context) { f.All, f.RollNote = 50, "无" },
			code:   "recall.verified",
			level:  doubt,
		},
		"the street keeps to the roll": {
			stage: "defence",
			change: func(f *Form, _ *Context) {
				f.All = 50
				f.RollNote = "无"
				f.Verified = 2400
			},
			code:  "",
			level: "",
		},
		"a base that no roll confirms": {
			stage: "",
			change: func(f *Form, _ *Context) {
				f.By = rules.HouseholdReps
				f.Signed = 2
				f.All = 20
			},
			code:  "recall.base",
			level: procedure.Warn,
		},
		"the street says why": {
			stage:  "defence",
			change: func(f *Form, _ *Context) { f.Verified, f.RollNote = 2300, "两栋楼拆迁" },
			code:   "committee.electorate",
			level:  procedure.Warn,
		},

		"fewer voters than on the roll": {
			stage:  "call",
			change: func(f *Form, _ *Context) { f.Voters = 50 },
			code:   "recall.voters",
			level:  doubt,
		},
		"an unexplained petition proves nothing": {
			stage:  "call",
			change: func(f *Form, _ *Context) { f.All, f.Voters = 100, 100 },
			code:   "recall.voters",
			level:  doubt,
		},
		"other than the street has verified": {
			stage:  "call",
			change: func(f *Form, _ *Context) { f.Verified, f.Voters = 2300, 50 },
			code:   "recall.voters",
			level:  procedure.Block,
		},
		"as the street has verified": {
			stage:  "call",
			change: func(f *Form, _ *Context) { f.Verified, f.Voters = 2300, 2300 },
			code:   "",
			level:  "",
		},
		"nor does an explained one": {
			stage: "call",
			change: func(f *Form, _ *Context) {
				f.All = 2300
				f.RollNote = "两栋楼拆迁"
				f.Voters = 2300
			},
			code:  "recall.voters",
			level: doubt,
		},
		"no roll, and two figures": {
			stage:  "call",
			change: func(f *Form, c *Context) { f.Voters, c.Rolls = 50, nil },
			code:   "recall.voters",
			level:  procedure.Warn,
		},
		"called in time": {
			stage:  "call",
			change: func(*Form, *Context) {},
			code:   "",
			level:  "",
		},
		"not as they were elected": {
			stage:  "call",
			change: func(f *Form, _ *Context) { f.Mode = rules.HouseholdReps },
			code:   "recall.mode",
			level:  procedure.Block,
		},
		"no representative is listed": {
			stage:  "call",
			change: func(f *Form, c *Context) { f.Mode, c.Committee.Mode = rules.ResidentReps, rules.ResidentReps },
			code:   "election.voters",
			level:  procedure.Block,
		},
		"no voters": {
			stage:  "call",
			change: func(f *Form, _ *Context) { f.Voters = 0 },
			code:   "election.voters",
			level:  procedure.Block,
		},
		"today": {
			stage:  "call",
			change: func(f *Form, c *Context) { f.Day = c.Today },
			code:   "election.day",
			level:  procedure.Block,
		},
		"nine days ahead": {
			stage:  "call",
			change: func(f *Form, c *Context) { f.Day = c.Today.AddDays(9) },
			code:   "recall.notice",
			level:  procedure.Warn,
		},
		"the last day": {
			stage:  "call",
			change: func(f *Form, _ *Context) { f.Day = day(t, "2027-06-02") },
			code:   "",
			level:  "",
		},
		"a day after the default limit": {
			stage:  "call",
			change: func(f *Form, c *Context) { f.Day, c.Sources = day(t, "2027-06-03"), nil },
			code:   "recall.late",
			level:  procedure.Warn,
		},
		"a day after a province's limit": {
			stage: "call",
			change: func(f *Form, c *Context) {
				f.Day = day(t, "2027-06-03")
				c.Sources = rules.Sources{"recall_vote": {Article: "四川省城市居民委员会选举条例第三十九条"}}
			},
			code:  "recall.late",
			level: procedure.Block,
		},
		"too late to call it in time": {
			stage:  "call",
			change: func(f *Form, c *Context) { c.Today, f.Day = day(t, "2027-05-24"), day(t, "2027-06-06") },
			code:   "recall.late",
			level:  procedure.Warn,
		},
		"nowhere": {
			stage:  "call",
			change: func(f *Form, _ *Context) { f.Stations = nil },
			code:   "form.required",
			level:  procedure.Block,
		},
		"again, yesterday": {
			stage:  "again",
			change: func(f *Form, c *Context) { f.Next = c.Today.AddDays(-1) },
			code:   "election.next",
			level:  procedure.Block,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			form, against := judged(t)
			test.change(&form, &against)
			found := Examine(form, test.stage, against)
			if test.code == "" {
				require.Empty(t, found)
				return
			}
			require.Len(t, found, 1)
			require.Equal(t, test.code, found[0].Code)
			level := found[0].Level
			if level == procedure.Warn && found[0].Doubt {
				level = doubt
			}
			require.Equal(t, test.level, level)
		})
	}
}

// Who publishes a vote or a vacancy sees the notice first: the street signs when the committee has let the time pass.
func TestAnnounce(t *testing.T) {
	t.Parallel()
	form, against := judged(t)
	facts, err := json.Marshal(form.Facts("潮声社区", "望潮街道办事处", against.Figures))
	require.NoError(t, err)
	signed := ""
	hangs := func(stage procedure.Stage, answer procedure.Answer, today string) procedure.Posted {
		hung, err := Intake(nil).Announce(facts, stage.Name, answer, hook.NoticeInputs{
			Now:     day(t, today).Start(),
			Figures: against.Figures,
			Counted: procedure.Counted{Filled: 1},
			Tally:   "通过 1 人。",
			Signed:  signed,
		})
		require.NoError(t, err)
		require.Len(t, hung, 1)
		return hung[0]
	}
	require.Equal(t, "潮声社区居民委员会", hangs(Call, procedure.Submit, "2027-05-23").Signed)
	require.Equal(t, "望潮街道办事处", hangs(Call, procedure.Submit, "2027-05-24").Signed)
	require.Contains(t, hangs(Change, procedure.Publish, "2027-06-02").Text, "现有成员 2 人")
	require.Equal(t, "潮声社区居民委员会", hangs(Witnesses, procedure.Agree, "2027-06-01").Signed)
	signed = "望潮街道办事处" // it has called the vote
	result := hangs(Witnesses, procedure.Agree, "2027-06-01")
	require.Equal(t, []string{signed, "通过 1 人。"}, []string{result.Signed, result.Text})

	form.Next = day(t, "2027-06-13")
	facts, err = json.Marshal(form.Facts("潮声社区", "望潮街道办事处", against.Figures))
	require.NoError(t, err)
	require.Contains(t, hangs(Again, procedure.Submit, "2027-06-02").Text, "2027年6月13日")
}

func TestMoveDay_NeedsNoticeAndMayPassTheLimitWithADoubt(t *testing.T) {
	t.Parallel()
	for date, want := range map[string]string{
		"2027-03-03": "block election.day",
		"2027-03-04": "warn recall.notice",
		"2027-03-12": "warn recall.notice",
		"2027-03-13": "",
		"2027-06-02": "",
		"2027-06-03": "warn recall.late",
	} {
		form, against := judged(t)
		form.Day = day(t, date)
		got := ""
		for _, f := range Examine(form, MoveDay.Name, against) {
			got += string(f.Level) + " " + f.Code
		}
		require.Equal(t, want, got, date)
		form.Next = form.Day
		require.Contains(t, Examine(form, MoveDay.Name, against)[0].Message, "当前正在等待重新投票")
	}
}

func TestCorrection_BringsAVoteForwardOnlyWithTenDaysOfNotice(t *testing.T) {
	t.Parallel()
	p := procedure.Progress{Today: day(t, "2027-03-03")}
	p.Pinned.Figures = map[string]int64{"meeting_notice": 10}
	for _, tc := range []struct {
		was, is    string
		isTooEarly bool
	}{{"03-21", "03-13", false}, {"03-21", "03-12", true}, {"03-08", "03-08", false}, {"03-08", "03-09", false}} {
		for _, field := range []string{"day", "next"} {
			p.Form, p.Corrected = []byte(`{"`+field+`":"2027-`+tc.was+`"}`), []byte(`{"`+field+`":"2027-`+tc.is+`"}`)
			require.Equal(t, tc.isTooEarly, shortensNotice(p), tc)
		}
	}
}

func TestProposals_FillOnlyEmptyFields(t *testing.T) {
	t.Parallel()
	form, against := judged(t)
	require.Empty(t, proposeFiling(form, against.Context))
	require.Empty(t, proposeCall(form, against.Context))
	require.Equal(t, map[string]any{"serving": 3, "all": int64(2400)},
		proposeFiling(Form{By: rules.AllVoters}, against.Context))
	require.Equal(t, map[string]any{
		"mode":   rules.AllVoters,
		"voters": int64(2400),
	}, proposeCall(Form{}, against.Context))
	require.Equal(t, int64(2300), proposeCall(Form{Verified: 2300}, against.Context)["voters"])
	require.Empty(t, proposeCall(Form{}, committee.Context{}))
}

func TestResult_SaysWhetherTheVoteIsValidAndHowLongItBarsAnother(t *testing.T) {
	t.Parallel()
	for state, want := range map[rules.ElectionState]string{
		rules.ElectionValid: "投票有效。提出罢免 2 人，通过 1 人。", rules.ElectionVoid: "投票无效。", rules.ElectionTooFew: "罢免未通过。",
	} {
		require.Contains(t,
			Facts{Reworded: true}.ResultText(procedure.Counted{State: state, Seats: 2, Filled: 1}), want)
	}
	on, figures := day(t, "2027-01-10"), map[string]int64{"recall_again": 6}
	require.Contains(t, WaitingPeriodClause(rules.ElectionValid, on, figures), "2027年7月10日")
	require.Empty(t, WaitingPeriodClause(rules.ElectionTooFew, on, figures))
	figures["recall_again_few"] = 1
	require.Contains(t, WaitingPeriodClause(rules.ElectionTooFew, on, figures), "2027年7月10日")
}
