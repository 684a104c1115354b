package election

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// whole is an application that has come through every stage.
func whole(t *testing.T) Form {
	t.Helper()
	person := func(name string, office rules.Office, sex string) Person {
		return Person{Name: name, Office: office, Sex: sex, By: ByParty}
	}
	return Form{
		Version:    versions.Latest(),
		Community:  "0201",
		Term:       7,
		Day:        day(t, "2026-11-22"),
		Chooser:    Representatives,
		Organisers: []string{"子", "丑", "寅"},
		Mode:       rules.AllVoters,
		Chairs:     1,
		Vices:      1,
		Members:    3,
		Voters:     2400,
		People: []Person{
			person("甲", rules.Chair, "female"),
			person("乙", rules.Chair, "male"),
			person("丙", rules.ViceChair, "male"),
			person("丁", rules.ViceChair, "male"),
			person("戊", rules.Member, "female"),
			person("己", rules.Member, "male"),
			person("庚", rules.Member, "male"),
			person("辛", rules.Member, "male"),
		},
		Hours:       "8:00 至 17:00",
		Stations:    []Station{{Name: "一站", Place: "居委会"}},
		Proxies:     []Proxy{{Voter: "一", Agent: "二"}, {Voter: "三", Agent: "二"}, {Voter: "四", Agent: "二"}},
		Next:        day(t, "2026-11-29"),
		Barred:      []string{"甲"},
		Supervisors: []string{"壬"},
		Meetings: []Met{
			{
				About:   Committee.Name,
				Held:    day(t, "2026-10-13"),
				Meeting: rules.Meeting{Body: rules.Representatives, Eligible: 60, Present: 40},
			},
			{
				About:   Method.Name,
				Held:    day(t, "2026-10-16"),
				Meeting: rules.Meeting{Body: rules.Representatives, Eligible: 60, Present: 40, Yes: 21},
			},
		},
	}
}

// TestCheck: what the law forbids does not pass, and the message names the article; one less passes.
func TestCheck(t *testing.T) {
	t.Parallel()
	figures, today := pack(t).Values(), day(t, "2026-11-22")
	for name, test := range map[string]struct {
		stage  procedure.Stage
		change func(*Form)
		code   string
		says   string
	}{
		"two organisers": {
			stage:  Committee,
			change: func(f *Form) { f.Organisers = f.Organisers[:2] },
			code:   "election.count",
			says:   "3 至 9 人",
		},
		"a member in reserve": {
			stage:  Committee,
			change: func(f *Form) { f.Reserves = []string{"子"} },
			code:   "election.name",
			says:   "不得同时候补",
		},
		"one of them twice": {
			stage:  Committee,
			change: func(f *Form) { f.Organisers[1] = "子" },
			code:   "election.name",
			says:   "“子”重复",
		},
		"one less than two thirds": {
			stage:  Committee,
			change: func(f *Form) { f.Meetings[0].Present = 39 },
			code:   "election.quorum",
			says:   "须至少 40 人到会",
		},
		"more came than there are": {
			stage:  Committee,
			change: func(f *Form) { f.Meetings[0].Present = 61 },
			code:   "election.meeting",
			says:   "不得多于应到人数",
		},
		"exactly half said yes": {
			stage:  Method,
			change: func(f *Form) { f.Meetings[1].Yes = 20 },
			code:   "election.adopted",
			says:   "须至少 21 人同意",
		},
		"nobody says who elects": {
			stage:  Method,
			change: func(f *Form) { f.Mode = "" },
			code:   "form.required",
			says:   "第十四条",
		},
		"four seats": {
			stage:  Method,
			change: func(f *Form) { f.Members = 2 },
			code:   "election.seats",
			says:   "5 至 9 人",
		},
		"two chairs": {
			stage:  Method,
			change: func(f *Form) { f.Chairs = 2 },
			code:   "election.seats",
			says:   "第八条",
		},
		"ten seats": {
			stage:  Method,
			change: func(f *Form) { f.Members = 8 },
			code:   "election.seats",
			says:   "5 至 9 人",
		},
		"no ordinary member": {
			stage:  Method,
			change: func(f *Form) { f.Vices, f.Members = 4, 0 },
			code:   "election.seats",
			says:   "第八条",
		},
		"negative vice-chairs": {
			stage:  Method,
			change: func(f *Form) { f.Vices, f.Members = -1, 5 },
			code:   "election.seats",
			says:   "第八条",
		},
		"a meeting tomorrow": {
			stage:  Method,
			change: func(f *Form) { f.Meetings[1].Held = today.AddDays(1) },
			code:   "election.meeting",
			says:   "第 2 次",
		},
		"a meeting of no body": {
			stage:  Method,
			change: func(f *Form) { f.Meetings[1].Body = "" },
			code:   "election.meeting",
			says:   "第 2 次",
		},
		"more said yes than came": {
			stage:  Method,
			change: func(f *Form) { f.Meetings[1].Yes = 41 },
			code:   "election.meeting",
			says:   "第 2 次",
		},
		"negative votes": {
			stage:  Method,
			change: func(f *Form) { f.Meetings[1].Yes = -1 },
			code:   "election.meeting",
			says:   "第 2 次",
		},
		"nobody was invited": {
			stage:  Committee,
			change: func(f *Form) { f.Meetings[0].Eligible, f.Meetings[0].Present = 0, 0 },
			code:   "election.meeting",
			says:   "第 1 次",
		},
		"nobody came": {
			stage:  Committee,
			change: func(f *Form) { f.Meetings[0].Present = 0 },
			code:   "election.quorum",
			says:   "40 人",
		},
		"ten organisers": {
			stage:  Committee,
			change: func(f *Form) { f.Organisers = list("子 丑 寅 卯 辰 巳 午 未 申 酉") },
			code:   "election.count",
			says:   "3 至 9 人",
		},
		"nobody on the roll": {
			stage:  Roll,
			change: func(f *Form) { f.Voters = 0 },
			code:   "election.voters",
			says:   "人数",
		},
		"nine nominate": {
			stage:  Nomination,
			change: func(f *Form) { f.People[0].By, f.People[0].Signed = ByVoters, 9 },
			code:   "election.nominators",
			says:   "须有 10 名以上",
		},
		"the number of nominators is left blank": {
			stage:  Nomination,
			change: func(f *Form) { f.People[0].By, f.People[0].Signed = ByVoters, 0 },
			code:   "election.nominators",
			says:   "请填写甲的联名人数",
		},
		"stands for two offices": {
			stage:  Nomination,
			change: func(f *Form) { f.People[7].Name = "甲" },
			code:   rules.CodeSheetNames,
			says:   "甲",
		},
		"a relative who is no one": {
			stage:  Nomination,
			change: func(f *Form) { f.People[0].Relative = "外人" },
			code:   "election.relative",
			says:   "外人",
		},
		"as many as seats": {
			stage:  Final,
			change: func(f *Form) { f.People = f.People[:7] },
			code:   rules.CodeElection,
			says:   "委员",
		},
		"a nominee without a name": {
			stage:  Nomination,
			change: func(f *Form) { f.People[0].Name = "" },
			code:   rules.CodeSheetNames,
			says:   "缺少姓名",
		},
		"a station without a name": {
			stage:  Place,
			change: func(f *Form) { f.Stations[0].Name = " " },
			code:   "election.station",
			says:   "的名称",
		},
		"a box for a negative number": {
			stage:  Place,
			change: func(f *Form) { f.Stations[0].Mobile = -1 },
			code:   "election.station",
			says:   "2400",
		},
		"no polling station": {
			stage:  Place,
			change: func(f *Form) { f.Stations = nil },
			code:   "form.required",
			says:   "投票站",
		},
		"a box for more than vote": {
			stage:  Place,
			change: func(f *Form) { f.Stations[0].Mobile = 2401 },
			code:   "election.station",
			says:   "2400",
		},
		"a candidate counts the votes": {
			stage:  Place,
			change: func(f *Form) { f.Staff = []Staffer{{Name: "甲 ", Duty: Counter}} },
			code:   "election.staff",
			says:   "是候选人",
		},
		"a fourth proxy": {
			stage:  Proxies,
			change: func(f *Form) { f.Proxies = append(f.Proxies, Proxy{Voter: "五", Agent: "二"}) },
			code:   "election.proxy",
			says:   "每人最多 3 人（城市居民委员会组织法（2025年修订）第十九条）",
		},
		"a candidate as agent": {
			stage:  Proxies,
			change: func(f *Form) { f.Proxies[0].Agent = "甲" },
			code:   "election.proxy",
			says:   "是候选人，不得接受委托（城市居民委员会组织法（2025年修订）第十九条）",
		},
		"an agent who has an agent": {
			stage:  Proxies,
			change: func(f *Form) { f.Proxies = append(f.Proxies, Proxy{Voter: "二", Agent: "六"}) },
			code:   "election.proxy",
			says:   "不得再接受委托",
		},
		"somebody votes twice": {
			stage:  Proxies,
			change: func(f *Form) { f.Proxies[1].Voter = "一" },
			code:   "election.proxy",
			says:   "重复委托",
		},
		"representatives have agents": {
			stage:  Proxies,
			change: func(f *Form) { f.Mode = rules.ResidentReps },
			code:   "election.proxy",
			says:   "不得委托投票",
		},
		"another ballot yesterday": {
			stage:  Arrange,
			change: func(f *Form) { f.Next = today.AddDays(-1) },
			code:   "election.next",
			says:   "不得早于今天",
		},
		"the new day is today": {
			stage:  NewDay,
			change: func(f *Form) { f.Day = today },
			code:   "election.day",
			says:   "晚于今天",
		},
		"nobody is barred": {
			stage:  Bar,
			change: func(f *Form) { f.Barred = nil },
			code:   "election.count",
			says:   "当选无效人员有 0 人",
		},
		"no supervisor": {
			stage:  Leaders,
			change: func(f *Form) { f.Supervisors = nil },
			code:   "election.count",
			says:   "居务监督委员会",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			blocks := func(f Form) (all []procedure.Finding) {
				for _, found := range Check(f, test.stage.Name, figures, today) {
					if found.Level == procedure.Block {
						all = append(all, found)
					}
				}
				return all
			}

			f := whole(t)
			if test.stage.Name == NewDay.Name {
				f.Day = today.AddDays(1)
			}
			require.Empty(t, blocks(f))

			test.change(&f)
			found := blocks(f)
			require.NotEmpty(t, found)
			require.Equal(t, test.code, found[0].Code)
			require.True(t, strings.Contains(found[0].Message, test.says), found[0].Message)
		})
	}
}

// A member of the election committee who is nominated leaves it, and nobody forbids it.
func TestAnOrganiserIsNominated(t *testing.T) {
	t.Parallel()
	f := whole(t)
	f.People[0].Name, f.Reserves = "子", []string{"甲二", "甲三"}
	found := Check(f, Nomination.Name, pack(t).Values(), day(t, "2026-10-30"))
	require.Len(t, found, 1)
	require.Equal(t, procedure.Warn, found[0].Level)
	require.Contains(t, found[0].Message, "由甲二递补（城市居民委员会组织法（2025年修订）第十五条）")
	text := f.noticeBody(procedure.Posted{What: NoticeReplaced}, State{})
	require.Equal(t, "不再担任：子\n递补：甲二", text.String())

	f.People[1].Name = "甲二" // who is nominated too
	require.Equal(t, []string{"甲三"}, f.organiserSuccessors())
	f.Reserves = nil
	require.Contains(t, Check(f, Nomination.Name, pack(t).Values(), day(t, "2026-10-30"))[0].Message, "另行推选后")
}

func TestCheck_AcceptsAFormAtItsLimits(t *testing.T) {
	t.Parallel()
	figures := pack(t).Values()
	for name, tc := range map[string]struct {
		stage  procedure.Stage
		change edit
	}{
		"representatives choose":           {procedure.Stage{}, func(f *Form) { f.Chooser = Representatives }},
		"representatives who do not elect": {Roll, func(f *Form) { f.Representatives = list("一 二") }},
		"nine organisers":                  {Committee, func(f *Form) { f.Organisers = list("子 丑 寅 卯 辰 巳 午 未 申") }},
		"nine seats":                       {Method, func(f *Form) { f.Members = 7 }},
		"no vice-chair":                    {Method, func(f *Form) { f.Vices, f.Members = 0, 4 }},
		"one ordinary member":              {Method, func(f *Form) { f.Vices, f.Members = 3, 1 }},
		"all came and said yes": {
			Method,
			func(f *Form) { f.Meetings[1].Present, f.Meetings[1].Yes = 60, 60 },
		},
		"all representatives are listed": {
			Roll,
			func(f *Form) {
				f.Mode = rules.ResidentReps
				f.Voters = 2
				f.Representatives = list("一 二")
			},
		},
		"eighteen on election day": {
			Nomination,
			func(f *Form) { f.Day, f.People[0].Born = day(t, "2026-12-01"), "2008-12" },
		},
		"ten nominate": {
			Nomination,
			func(f *Form) { f.People[0].By, f.People[0].Signed = ByVoters, 10 },
		},
		"a box for all voters":           {Place, func(f *Form) { f.Stations[0].Mobile = 2400 }},
		"representatives in one place":   {Place, func(f *Form) { f.Mode = rules.ResidentReps }},
		"representatives without agents": {Proxies, func(f *Form) { f.Mode, f.Proxies = rules.ResidentReps, nil }},
	} {
		f := whole(t)
		tc.change(&f)
		require.Empty(t, Check(f, tc.stage.Name, figures, day(t, "2026-11-22")), name)
	}
}

func TestAnOpenOrCorrectedNominationMayBeShortButNotEmptyOrNameless(t *testing.T) {
	t.Parallel()
	figures := pack(t).Values()
	for name, tc := range map[string]struct {
		change edit
		want   procedure.Weight
	}{
		"short":      {listing(but("主乙")), procedure.Warn},
		"empty":      {listing(""), procedure.Block},
		"nameless":   {renaming(0, ""), procedure.Block},
		"four seats": {func(f *Form) { f.Members = 2 }, procedure.Block},
	} {
		for _, ch := range []checker{{nominating: true}, {past: true}} {
			ch.form, ch.figures = whole(t), figures
			tc.change(&ch.form)
			ch.checkContests(anyMore)
			require.NotEmpty(t, ch.Findings, name)
			require.Equal(t, tc.want, ch.Findings[0].Level, name)
		}
	}
}
