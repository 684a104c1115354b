package elections

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestRecall_ALateCountDoesNotProlongTheBar(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		e.callRecall("2026-12-06")
		e.to("2026-12-10")
		e.vote(600, evenVotes(300, "委甲"))
		e.W.Observe()
		require.Contains(t, e.Case.Case.Result, "2027年6月6日")
	})
}

func TestRecall_TheSeatIsVacantFromTheVote(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		e.callRecall("2026-12-06")
		e.to("2026-12-10")
		e.vote(600, evenVotes(500, "委甲"))
		e.do(e.street, "change", "publish", nil)
		opened := sim.EventsOf[procedure.Child](e.Case, procedure.ChildOpened)[0].Value.Case
		require.Contains(t, string(e.street.Get("/cases/"+opened).Must().Body), `"since":"2026-12-06"`)
	})
}

func TestElection_TheHandoverCountsFromARepeatedPoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortPoll()
		e.sheet("一站", 90, 90, evenVotes(80, fiveWinners...))
		e.decided(e.street, stageRepoll, sim.Object{
			"boxes":      []string{"二站"},
			"poll_day":   "2026-11-24",
			"poll_hours": "7:00 至 8:00",
		})
		e.to("2026-11-24")
		e.sheet("二站", 150, 150, evenVotes(120, fiveWinners...))
		e.W.Observe()
		e.do(e.witness, "witness", "agree", nil)
		require.Equal(t, "2026-12-04", calendar.DateOf(e.open("handover").Due.Add(-time.Second)).String())
		require.Equal(t, []string{"2026-12-04"}, e.days("handover"))
		require.Contains(t, e.lastNotice("选举结果"), "投票日期：2026年11月22日（周日），有投票站在2026年11月24日")
	})
}

func TestWriteIns_TheRollSaysWhoIsAWoman(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.fileShort("representatives")
		e.untilMethod()
		e.method()
		e.to("2026-10-28")
		table := "姓名,身份证号,出生日期,居民小组,房号,类别,性别\n"
		for i, name := range append([]string{"陈丽"}, scriptedNames...) {
			sex := map[string]string{"陈丽": "女"}[name]
			table += fmt.Sprintf("%s,990101********%04d,1970-01-01,1组,%d-101,本地户籍,%s\n", name, i, i+1, sex)
		}
		file := sim.File{Field: "file", Name: "选民.csv", Content: []byte(table)}
		e.organiser.Upload("/elections/"+e.Number+"/roll", map[string]string{"accept": "true"}, file).Must()
		e.submit("roll", sim.Object{"voters": 9})
		e.submit("nomination", sim.Object{"people": scriptedPeople(scriptedNames...)})
		e.to("2026-11-03")
		e.do(e.street, "vetting", "agree", nil)
		e.to("2026-11-16")
		e.submit("final", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
		})
		e.to("2026-11-22")

		sheet := e.sheetOf("一站", 9, 9, evenVotes(9, "主甲", "副甲", "委甲", "委乙"))
		members := sheet["count"].(sim.Object)["offices"].([]sim.Object)[2]
		members["votes"] = append(members["votes"].([]sim.Object), sim.Object{"name": "陈丽", "for": 5})
		e.agreeOn(sheet)
		e.W.Observe()
		e.do(e.witness, "witness", "agree", nil)
		require.Contains(t, e.seated(), "陈丽")
	})
}

func TestSheet_TakesAnExplanationOfTwoLines(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		sheet := e.sheetOf("一站", 900, 600, evenVotes(500, fiveWinners...))
		sheet["explanation"] = "有人带走选票。\n已经查明。"
		e.agreeOn(sheet)
		e.confirm()
		require.Contains(t, e.lastNotice("选举结果"), "已经查明")
	})
}

func TestDeparture_TheSeatIsVacantFromTheDeath(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		e.to("2026-11-26")
		e.openShortByElection()
		require.Contains(t, string(e.street.Get("/cases/"+e.Number).Must().Body), `"since":"2026-11-22"`)
	})
}
