package elections

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestRecall_ALateCountDoesNotProlongTheBar(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		e.CallRecall("2026-12-06")
		e.To("2026-12-10")
		e.Vote(600, EvenVotes(300, "委甲"))
		e.W.Observe()
		require.Contains(t, e.Case.Case.Result, "2027年6月6日")
	})
}

func TestRecall_TheSeatIsVacantFromTheVote(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		e.CallRecall("2026-12-06")
		e.To("2026-12-10")
		e.Vote(600, EvenVotes(500, "委甲"))
		e.Do(e.Street, "change", "publish", nil)
		opened := sim.EventsOf[procedure.Child](e.Case, procedure.ChildOpened)[0].Value.Case
		require.Contains(t, string(e.Street.Get("/cases/"+opened).Must().Body), `"since":"2026-12-06"`)
	})
}

func TestElection_TheHandoverCountsFromARepeatedPoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedPoll()
		e.Sheet("一站", 90, 90, EvenVotes(80, FiveWinners...))
		e.Decided(e.Street, StageRepoll, sim.Object{
			"boxes":      []string{"二站"},
			"poll_day":   "2026-11-24",
			"poll_hours": "7:00 至 8:00",
		})
		e.To("2026-11-24")
		e.Sheet("二站", 150, 150, EvenVotes(120, FiveWinners...))
		e.Confirm()
		require.Equal(t, "2026-12-04", calendar.DateOf(e.OpenTask("handover").Due.Add(-time.Second)).String())
		require.Equal(t, []string{"2026-12-04"}, e.Days("handover"))
		require.Contains(t, e.LastNotice("选举结果"), "投票日期：2026年11月22日（周日），部分投票站于2026年11月24日")
	})
}

func TestWriteIns_TheRollSaysWhoIsAWoman(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilMethod()
		e.Method()
		e.To("2026-10-28")
		table := "姓名,身份证号,出生日期,居民小组,房号,类别,性别\n"
		for i, name := range append([]string{"陈丽"}, ScriptedNames...) {
			sex := map[string]string{"陈丽": "女"}[name]
			table += fmt.Sprintf("%s,990101********%04d,1970-01-01,1组,%d-101,本地户籍,%s\n", name, i, i+1, sex)
		}
		file := sim.File{Field: "file", Name: "选民.csv", Content: []byte(table)}
		e.Organiser.Upload("/elections/"+e.Number+"/roll", map[string]string{"accept": "true"}, file).Must()
		e.Submit("roll", sim.Object{"voters": 9})
		e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
		e.To("2026-11-03")
		e.Vet()
		e.To("2026-11-16")
		e.PublishFinal("一站")
		e.To("2026-11-22")

		sheet := e.sheetOf("一站", 9, 9, EvenVotes(9, "主甲", "副甲", "委甲", "委乙"))
		members := sheet["count"].(sim.Object)["offices"].([]sim.Object)[2]
		members["votes"] = append(members["votes"].([]sim.Object), sim.Object{"name": "陈丽", "for": 5})
		e.AgreeOn(sheet)
		e.Confirm()
		require.Contains(t, e.Seated(), "陈丽")
	})
}

func TestSheet_TakesAnExplanationOfTwoLines(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		sheet := e.sheetOf("一站", 900, 600, EvenVotes(500, FiveWinners...))
		sheet["explanation"] = "有人带走选票。\n已经查明。"
		e.AgreeOn(sheet)
		e.Confirm()
		require.Contains(t, e.LastNotice("选举结果"), "已经查明")
	})
}

func TestDeparture_TheSeatIsVacantFromTheDeath(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		e.To("2026-11-26")
		e.openByElection("委甲")
		require.Contains(t, string(e.Street.Get("/cases/"+e.Number).Must().Body), `"since":"2026-11-22"`)
	})
}
