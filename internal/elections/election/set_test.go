package election

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func facts(t *testing.T, change func(*Form)) Facts {
	t.Helper()
	f := Form{
		Version:   versions.Latest(),
		Community: "0201",
		Term:      7,
		Day:       calendar.Date{Year: 2026, Month: 11, Day: 22},
		Chooser:   Representatives,
		Mode:      rules.AllVoters,
		Chairs:    1,
		Vices:     1,
		Members:   3,
		Voters:    2400,
	}

	change(&f)
	all, err := f.Facts(rules.District{}, calendar.Official(), "潮声社区", "望潮街道")
	require.NoError(t, err)
	return all
}

func whats(f Facts, stage string, answer procedure.Answer) []string {
	var all []string
	for _, h := range f.NoticesAfter(stage, answer) {
		all = append(all, h.What)
	}
	return all
}

// Every notice has an issuer, hangs after a stage that there is, on a day that is planned, and says nothing in braces.
func TestTheSetOfNoticesIsWhole(t *testing.T) {
	t.Parallel()
	f := facts(t, func(*Form) {})
	seen := map[string]bool{}
	for _, p := range electionTemplates() {
		require.False(t, seen[p.What], p.What)
		seen[p.What] = true
		require.NotEmpty(t, f.issuer(p.By), p.What)
		if p.After != "" && p.After != Registered {
			_, ok := Procedure().Stage(p.After)
			require.True(t, ok, p.What)
		}
		if p.Day != "" && p.Day != MeetingNotice.Name {
			require.Contains(t, f.Days, p.Day, p.What)
		}
		if p.If != "" {
			require.Contains(t, noticeConditions, p.If, p.What)
		}
		paper := f.Notice(p.What)
		require.False(t, strings.ContainsAny(paper.Text+paper.Title, "{}"), "%s: %s", p.What, paper.Text)
	}

	var numbers []string
	for _, p := range electionTemplates() {
		if p.No != "" && p.What != "new_day" {
			numbers = append(numbers, p.No)
		}
	}

	require.ElementsMatch(t, strings.Fields("1 2 2-1 3 4 5 6 6-1 7 8 9 10 11 12 13 14 15 16 17"), numbers)
}

// A notice hangs only when there is something to say, and a result only after the witness has confirmed it.
func TestNoticesFollowTheFacts(t *testing.T) {
	t.Parallel()
	plain := facts(t, func(*Form) {})
	require.Equal(t, []string{"place", "void"}, whats(plain, Place.Name, procedure.Submit))
	require.Equal(t, []string{"roll"}, whats(plain, Roll.Name, procedure.Submit))
	require.Equal(t, []string{"nominees"}, whats(plain, Vetting.Name, procedure.Agree))
	require.Empty(t, whats(plain, Witnessing.Name, procedure.Object))
	require.Equal(t, []string{"result"}, whats(plain, Witnessing.Name, procedure.Agree))
	require.Empty(t, whats(plain, Objections.Name, procedure.Submit))
	require.Equal(t, []string{"corrected"}, whats(plain, Objections.Name, procedure.Publish))

	full := facts(t, func(f *Form) {
		f.Mode = rules.HouseholdReps
		f.Delegates = 40
		f.Representatives = []string{"甲", "乙"}
		f.Organisers, f.People = []string{"丙", "丁"}, []Person{{Name: "丙", Office: rules.Member}}
		f.Stations = []Station{{Name: "一站"}, {Name: "流动票箱", Place: "幸福路", Mobile: 12}}
		f.Staff = []Staffer{{Name: "戊", Duty: Scrutineer}, {Name: "己", Duty: WriterFor}, {Name: "庚", Duty: MobileBox}}
	})
	require.Equal(t, []string{"place", "staff", "mobile", "writers", "void"}, whats(full, Place.Name, procedure.Submit))
	require.Equal(t, []string{"roll", "delegates_list", "households"}, whats(full, Roll.Name, procedure.Submit))
	require.Equal(t, []string{"registration", "delegates"}, whats(full, Method.Name, procedure.Submit))
	require.Equal(t, []string{"replaced", "nominees"}, whats(full, Vetting.Name, procedure.Agree))
}

// Numbers differ by place: they are given to the program, and a case keeps them.
func TestAPlaceNumbersItsNoticesItself(t *testing.T) {
	t.Parallel()
	own, err := ReadNumbers(" result=17, leaders=17-1,void=")
	require.NoError(t, err)
	f := facts(t, func(*Form) {})
	require.Equal(t, "潮声社区第 7 届居民委员会换届选举公告第 16 号：选举结果公告", f.Notice(NoticeResult).Title)
	f.Numbers = own
	require.Equal(t, "潮声社区第 7 届居民委员会换届选举公告第 17 号：选举结果公告", f.Notice(NoticeResult).Title)
	require.Equal(t, "17-1", f.Notice(NoticeLeaders).No)
	require.Equal(t, "潮声社区第 7 届居民委员会换届选举：无效票认定规则公告", f.Notice("void").Title)
	require.Equal(t, "9", f.Notice(NoticeFinal).No, "others stay")
	for _, wrong := range []string{"results=17", "result", "result=" + strings.Repeat("1", 21)} {
		_, err := ReadNumbers(wrong)
		require.Error(t, err, wrong)
	}
}

func TestNoticesNamePeople(t *testing.T) {
	t.Parallel()
	raw, err := json.Marshal(Form{
		Stations: []Station{{Name: "一站", Place: "居委会"}, {Name: "流动票箱", Place: "幸福路", Mobile: 12, Why: "卧床"}},
		Staff: []Staffer{
			{Name: "戊", Duty: Scrutineer},
			{Name: "己", Duty: WriterFor},
			{Name: "庚", Duty: MobileBox},
			{Name: "辛", Duty: Scrutineer},
		},
		Proxies: []Proxy{{Voter: "甲", Agent: "乙"}},
	})
	require.NoError(t, err)

	names := func(what string) string {
		text, err := Intake(nil).WriteNotice(procedure.Posted{What: what}, raw, nil)
		require.NoError(t, err)
		return text.Body.String()
	}
	require.Equal(t, "监票人：戊、辛\n流动票箱工作人员：庚", names(NoticeStaff))
	require.Equal(t, "流动票箱：幸福路；12 人；理由：卧床\n工作人员：庚", names(NoticeMobile))
	require.Equal(t, "己", names(NoticeWriters))
	require.Equal(t, "委托人：受托人\n甲：乙", names(NoticeProxies))
}

func TestNoticesThatAskResidentsToActSayWhere(t *testing.T) {
	t.Parallel()
	raw, err := json.Marshal(Form{Mode: rules.ResidentReps, Office: Office{"党群服务中心", "0123-4567890"}})
	require.NoError(t, err)
	body := func(what string) string {
		text, err := Intake(nil).WriteNotice(procedure.Posted{What: what}, raw, nil)
		require.NoError(t, err)
		return text.Body.String()
	}
	for _, what := range []string{"registration", NoticeRoll, "nomination", NoticeNominees} {
		require.Contains(t, body(what), "选举委员会办公地点：党群服务中心\n联系电话：0123-4567890", what)
	}
	require.NotContains(t, body(NoticeStaff), "党群服务中心")
}
