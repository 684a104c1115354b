package elections

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

func residentNames(from, to int) (names []string) {
	for i := from; i < to; i++ {
		names = append(names, VoterName(i))
	}
	return names
}

// untilRepresentativesRoll plays an election by representatives until its roll of 300 residents is imported.
func (e *ScriptedElection) untilRepresentativesRoll() {
	e.UntilMethod()
	e.Submit("method", sim.Object{"mode": modeDelegates, "chairs": 1, "vices": 1, "members": 3})
	e.To("2026-10-28")
	e.ImportGroupedRoll()
}

// fromRollToMeeting plays from the publication of the roll until the meeting of the representatives is announced.
func (e *ScriptedElection) fromRollToMeeting() {
	e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
	e.To("2026-11-03")
	e.Vet()
	e.To("2026-11-16")
	e.PublishFinal("一站")
	e.Submit("candidates_meeting", nil)
}

func (e *ScriptedElection) casePage() string {
	return string(e.Street.Get("/cases/" + e.Number).Must().Body)
}

// hold42Vote has 42 representatives elect the FiveWinners.
func (e *ScriptedElection) hold42Vote() {
	e.Sheet("一站", 42, 42, EvenVotes(40, FiveWinners...))
	e.Confirm()
}

func (e *ScriptedElection) isToldOfWrongBase() bool {
	return strings.Contains(fmt.Sprint(e.Board().Findings), "election.wrong_base")
}

func TestElection_ByRepresentativesCountsThemAndNotTheRoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilRepresentativesRoll()
		e.Refused(e.Try(e.Organiser, "roll", "submit", sim.Object{"voters": GroupedVoters}),
			"election.voters", "请列出居民代表")
		listed := append(residentNames(0, 44), VoterName(44)+"（00045）")
		e.Submit("roll", sim.Object{"voters": GroupedVoters, "representatives": listed})
		require.Contains(t, e.LastNotice("选民名单公告"), "居民代表共 45 人")

		e.fromRollToMeeting()
		require.Empty(t, e.NoticeTexts("更正公告"))
		require.False(t, e.isToldOfWrongBase())
		require.Equal(t, 45, strings.Count(e.Paper("voter_cards", ""), "姓名："))
		require.NotContains(t, e.Paper("register", "", VoterName(44)), VoterName(45))
		var roll elections.ElectorateView
		e.Street.Get("/elections/" + e.Number + "/roll").Into(&roll)
		require.EqualValues(t, []int64{GroupedVoters, 45}, []int64{int64(roll.Voters), roll.Representatives})

		e.To("2026-11-22")
		handOut := func(no string) *sim.Response {
			return e.Organiser.Do("PUT", "/elections/"+e.Number+"/ballots/1/voters/"+no, sim.Object{"station": "一站"})
		}
		handOut("00045").Must()
		e.Refused(handOut("00046"), "electorate.handout", "不是已公布的居民代表")
		var found []elections.TableVoter
		e.Organiser.Get("/elections/" + e.Number + "/ballots/1/voters?text=46").Into(&found)
		require.Contains(t, found[0].Refusal, "不是已公布的居民代表")
		require.Equal(t, 45, e.Board().Ballots[0].Came.Voters)

		e.hold42Vote()
		require.Contains(t, e.LastNotice("结果公告"), "名单共 45 人，发出选票 42 张，收回 42 张，选举有效")
		require.Equal(t, []string{"45"}, e.LastCells("统计", "名单人数"))
		require.NotContains(t, e.casePage(), "300 人")
	})
}

func TestElection_RepresentativeWhoIsStruckOffLeavesTheBaseByANotice(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilRepresentativesRoll()
		e.Submit("roll", sim.Object{"representatives": residentNames(0, 45)})
		e.fromRollToMeeting()
		var struck elections.CorrectionView
		e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00001"}, "why": "去世"}).Into(&struck)
		e.W.Observe()
		require.Len(t, struck.Warnings, 1)
		require.Contains(t, struck.Warnings[0], "是居民代表")
		require.Contains(t, e.LastNotice("更正公告"), "居民代表共 45 人")
		require.True(t, e.isToldOfWrongBase())
		require.Contains(t, e.LastNotice("居民代表名单"), "由现任居民代表投票")
		require.NotContains(t, e.casePage(), "居民代表有变动")

		fewer := sim.Object{"representatives": residentNames(1, 45)}
		e.Refused(e.Decide(e.Organiser, "correct_roll", fewer), "form.required", "人数变动原因")
		fewer["roll_note"] = "一位代表去世"
		e.Decided(e.Organiser, "correct_roll", fewer)

		require.Contains(t, e.LastNotice("更正公告"), "居民代表共 44 人")
		require.Contains(t, e.casePage(), "居民代表有变动")
		require.False(t, e.isToldOfWrongBase())
		e.To("2026-11-22")
		require.EqualValues(t, 44, e.Board().Ballots[0].Voters)
	})
}

func TestElection_IsToldWhenARollOfRepresentativesLeavesTheirList(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilRepresentativesRoll()
		all := append(residentNames(0, GroupedVoters-len(ScriptedNames)), ScriptedNames...)
		e.Submit("roll", sim.Object{"representatives": all})
		e.To("2026-10-29")
		added := []sim.Object{{"name": "陈一", "id": "990101196103020011", "group": "1组", "kind": "local"}}
		e.Organiser.Post("/elections/"+e.Number+"/roll/corrections", sim.Object{"add": added, "why": "漏登"}).Must()
		require.Contains(t, e.casePage(), "选民名单由 300 人改为 301 人")

		e.Decided(e.Organiser, "correct_roll", sim.Object{"representatives": append(all, "陈一")})
		require.False(t, e.isToldOfWrongBase())
	})
}

func TestElection_CorrectedModeNeedsTheListWhichIsPutRightAfterTheCount(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilRoll()
		e.ImportGroupedRoll()
		e.Submit("roll", sim.Object{"voters": GroupedVoters})
		refused := sim.Correct(e.Case, e.Organiser, sim.Object{"mode": modeDelegates})
		require.False(t, refused.OK())
		require.Contains(t, string(refused.Body), "请列出居民代表")

		e.Corrects(e.Organiser, sim.Object{"mode": modeDelegates, "representatives": residentNames(0, 90)})
		e.fromRollToMeeting()
		e.To("2026-11-22")
		e.hold42Vote()
		require.Contains(t, e.LastNotice("结果公告"), "名单共 90 人")

		e.Recounts(e.Organiser, 1)
		e.Corrects(e.Organiser, sim.Object{"representatives": residentNames(0, 45)})
		e.hold42Vote()

		require.Contains(t, e.LastNotice("结果公告"), "名单共 45 人，发出选票 42 张，收回 42 张，选举有效")
		require.False(t, e.isToldOfWrongBase())
	})
}

func TestElection_ByHouseholdsIsToldOfARollOfAllResidents(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		upload := func(path string, fields map[string]string) *sim.Response {
			table := "姓名,身份证号,出生日期,居民小组,房号,类别\n"
			for i, name := range residentNames(0, 6) {
				table += fmt.Sprintf("%s,990101********%04d,1970-01-01,1组,%d-101,本地户籍\n", name, i, 1+i/2)
			}
			file := sim.File{Field: "file", Name: "选民.csv", Content: []byte(table)}
			return e.Organiser.Upload("/elections/"+e.Number+path, fields, file)
		}
		e.UntilRoll()
		upload("/roll", map[string]string{"accept": "true"}).Must()

		e.Corrects(e.Organiser, sim.Object{"mode": modeHouseholds})

		require.True(t, e.isToldOfWrongBase())
		require.Contains(t, string(upload("/roll/check", nil).Must().Body), "每户限一名代表")
	})
}
