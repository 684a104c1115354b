package consent

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

func figures(t *testing.T) map[string]int64 {
	t.Helper()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	figs := map[string]int64{}
	for key, f := range pack.Figures {
		figs[key] = f.Value
	}
	return figs
}

// The notice names the days on which people vote: from the end of the notice, for thirty days, both ends as people say them.
func TestNoticePaper(t *testing.T) {
	t.Parallel()
	form := good()
	form.Effect, form.Extension, form.Revisable = "更换外墙保温。", 10, true
	form.Cost = "60 万元，从维修资金列支。"
	facts, err := form.Facts(procedure.Actor{Unit: "0103", Role: procedure.OwnersCommittee}, 3)
	require.NoError(t, err)
	facts.Host = form.HostName("听雨社区", facts.Organiser)
	schedule, err := facts.Schedule(figures(t))
	require.NoError(t, err)
	dates, err := schedule.From(calendar.Official(), time.Date(2026, 9, 23, 11, 0, 0, 0, calendar.Zone))
	require.NoError(t, err)
	p, err := facts.VoteNotice(dates, calendar.DateOf(dates.Notice.Due).AddDays(-16), "")
	require.NoError(t, err)
	require.Equal(t, form.Estate+"业主委员会", p.Signed)
	require.Equal(t, "2026-10-08", p.Until)
	for _, says := range []string{
		"一、表决什么\n是否同意？", "二、通过后做什么、多少钱、谁出\n" + form.Effect + "\n" + form.Cost,
		"三、什么时候表决\n2026年10月9日（周五） 00:00 至 2026年11月9日（周一） 24:00。参与不足规定比例的，表决期延长一次，共 10 日。",
		"四、怎样表决\n由2026年9月23日（周三）清册冻结时在册的业主表决", "投票口令信", "不接受委托", "五、怎样计票", "3/4",
	} {
		require.Contains(t, p.Text, says)
	}
	facts.Platform = "省级业主电子表决系统"
	schedule, err = facts.Schedule(figures(t))
	require.NoError(t, err)
	dates, err = schedule.From(calendar.Official(), time.Date(2026, 9, 23, 11, 0, 0, 0, calendar.Zone))
	require.NoError(t, err)
	require.Nil(t, dates.Voting, "the platform sets the days")
	p, err = facts.VoteNotice(dates, calendar.DateOf(dates.Notice.Due).AddDays(-16), "")
	require.NoError(t, err)
	require.Contains(t, p.Text, "此后在省级业主电子表决系统表决")
	require.NotContains(t, p.Text, "投票口令信")
}

// A preview names the answer that publishes its notice, and the last day of the display.
func TestPaper_OfEachStage(t *testing.T) {
	t.Parallel()
	facts, err := good().Facts(procedure.Actor{Role: procedure.OwnersCommittee}, 3)
	require.NoError(t, err)
	filed := procedure.Filing{Figures: figures(t)}
	filed.Facts, err = json.Marshal(facts)
	require.NoError(t, err)
	on := procedure.NoticeInputs{Now: day("2026-11-02").Start(), Calendar: calendar.Official(), Roll: &procedure.RollHead{}, Tally: "通过"}
	for stage, want := range map[string][]any{
		Roll.Name:           {procedure.Publish, NoticeRoll, "2026-11-17"},
		RollObjections.Name: {Renew, NoticeRoll, "2026-11-17"},
		Scheme.Name:         {procedure.Submit, NoticeVote, "2026-11-17"},
		Witnessing.Name:     {procedure.Agree, NoticeProvisional, "2026-11-09"},
		Settle.Name:         {procedure.Submit, NoticeResult, "2026-12-02"},
	} {
		paper, answer, err := intake{}.PreviewNotice(filed, stage, on, "")
		require.NoError(t, err)
		require.Equal(t, want, []any{answer, paper.What, paper.Until}, stage)
	}
}

// oneHolder gives every seat to one community.
type oneHolder struct{}

func (oneHolder) Holders(context.Context, procedure.HolderQuery) ([]procedure.Holder, error) {
	return []procedure.Holder{{UnitName: "社区"}}, nil
}

// Owners get 15 days' notice and residents 7; both have 7 days to object to the count. A period never ends on a day off.
func TestPlan_WhoActsUntilWhen(t *testing.T) {
	t.Parallel()
	const display = "在小区公示，接受异议"
	for kind, want := range map[string][]string{
		Owners278: {"社区 09-14", display + " 09-29", "在小区公示 10-15", "全体业主 11-16", "社区 11-20", display + " 11-27", "社区 12-01"},
		Resident:  {"社区 09-14", display + " 09-29", "在小区公示 10-08", "居民（户） 11-09", "社区 11-13", display + " 11-20", "社区 11-24"},
	} {
		table := procedure.Timetable{Seats: oneHolder{}, Calendar: calendar.Official(), Figures: figures(t)}
		steps, err := planTimetable(t.Context(), table, Form{LegalKind: kind}, day("2026-09-07").Start())
		require.NoError(t, err)
		var got []string
		for _, s := range steps {
			got = append(got, s.Who[0]+" "+s.DueDay[len("2026-"):])
		}
		require.Equal(t, want, got, kind)
	}
}

// n days after the last day, which is over at 24:00; a day off moves the end to the next working day.
func TestExtended(t *testing.T) {
	t.Parallel()
	closes := time.Date(2026, 12, 3, 0, 0, 0, 0, calendar.Zone) // 12-02, 24:00
	for days, last := range map[int]string{1: "2026-12-03", 2: "2026-12-04", 3: "2026-12-07", 15: "2026-12-17"} {
		d, err := procedure.ExtendedDeadline(calendar.Official(), closes, days)
		require.NoError(t, err)
		require.Equal(t, last, d.Day.String(), days)
	}
}

func TestNoticesAreSignedByTheCommitteeOfTheEstate(t *testing.T) {
	t.Parallel()
	for estate, want := range map[string]string{
		"柳岸花园": "柳岸花园", " 柳岸花园 3号楼2单元": "柳岸花园", "柳岸花园三期A栋": "柳岸花园三期", "柳岸花园1-3号楼": "柳岸花园",
		"三里河一区": "三里河一区", "学院路8号院5#": "学院路8号院", "柳岸花园第三单元": "柳岸花园",
	} {
		require.Equal(t, want+"业主委员会", Form{Estate: estate}.HostName("柳岸社区", procedure.OwnersCommittee))
	}
	require.Equal(t, "柳岸社区居民委员会", Form{Estate: "柳岸花园"}.HostName("柳岸社区", procedure.CommunityDirector))
	require.Equal(t, "柳岸物管会", Form{Estate: "柳岸花园", Host: "柳岸物管会"}.HostName("柳岸社区", procedure.OwnersCommittee))
}

func TestTheProvisionalResultNamesTheLastDayForQueries(t *testing.T) {
	t.Parallel()
	notice := Facts{Host: "柳岸花园业主委员会"}.ProvisionalResultNotice("通过", "2026-11-16")
	require.Contains(t, notice.Text, "请在2026年11月16日（周一） 24:00以前向柳岸花园业主委员会提出")
}
