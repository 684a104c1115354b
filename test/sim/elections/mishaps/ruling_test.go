package mishaps

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	electionapi "gongzhi/server/elections"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func government(e *elections.ScriptedElection) *sim.Actor {
	defer e.W.Observe() // the post may have been vacant
	return e.W.Appoint(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice)
}

func term(e *elections.ScriptedElection) electionapi.TermView {
	var terms electionapi.TermList
	e.Street.Get("/terms").Into(&terms)
	return terms.Items[slices.IndexFunc(terms.Items, func(t electionapi.TermView) bool {
		return t.Community == elections.ScriptedCommunity
	})]
}

// sitting is how many members the statistics count.
func sitting(e *elections.ScriptedElection) int {
	var all electionapi.Committees
	e.Street.Get("/committees").Into(&all)
	return all.Total.People
}

// sits reports whether the record has somebody on the committee. It asks by a departure that is refused either way.
func sits(e *elections.ScriptedElection, name string) bool {
	_, r := e.W.File(e.Street, "departure", sim.Object{
		"community": elections.ScriptedCommunity,
		"name":      name,
		"cause":     "death",
		"day":       "2030-01-01",
		"proof":     "证明",
		"serving":   9,
	})
	return r.Says("committee.serving") && !r.Says("committee.member")
}

// voteAgain plays a repeated election from its list of candidates to its filing.
func voteAgain(e *elections.ScriptedElection, day string, turnout int, votes map[string]int) {
	e.T.Helper()
	e.PublishFinal("一站")
	e.Submit("candidates_meeting", nil)
	e.To(day)
	e.Vote(turnout, votes)
	e.Do(e.Street, "review", "agree", nil)
}

func TestRuling_AClosedElectionIsVoidAndHeldAgain(t *testing.T) {
	elections.ScriptElection(t, func(script *elections.ScriptedElection) {
		script.UntilClosed()
		script.Paper("certificates", "", "主甲：")
		require.Equal(t, 5, sitting(script))
		require.Equal(t, "2031-11-22", term(script).Ends)
		require.True(t, sits(script, "主甲"))
		script.To("2026-11-24")
		void := script.Another(government(script), "election-void", script.About(nil))
		require.Len(t, script.Seated(), 5, "nothing is void before the ruling")
		void.Do(government(script), "annul_district", "submit", sim.Object{
			"scope":  "whole",
			"ground": "count",
			"reason": "闭门计票",
		})
		require.Contains(t, void.LastNotice("选举无效公告"), "未公开唱票、计票，现认定整个选举无效")
		require.Contains(t, void.LastNotice("选举无效公告"), "闭门计票")
		require.Empty(t, script.Seated())
		for _, kind := range []string{"certificates", "filing", "handover"} {
			require.False(t, script.PaperAs(script.Street, kind, "").OK(), kind)
		}
		script.Paper("report", "", "认定无效")
		require.Contains(t, string(script.W.Stranger("居民").Get("/"+urlpath.Public+script.Number).Body), "闭门计票")
		require.Equal(t, 0, sitting(script))
		require.Empty(t, term(script).Ends)
		require.False(t, sits(script, "主甲"))
		_, r := script.W.File(script.Street, "election-void", script.About(nil))
		script.Refused(r, "ruling.void", "已认定无效")

		void.WarnsOfDay("repeat", "2026-11-26", "election.short_notice", "距选举日不足 5 日")
		void.WarnsOfDay("repeat", "2026-12-25", "election.new_election", "不得晚于2026年12月24日")
		again := void.RepeatOn("2026-12-06")
		again.PaperWaits("ballot", "正式候选人")
		require.Equal(t, []string{"final"}, again.OpenStages())
		require.Contains(t, again.LastNotice("选举日公告"), "原公布的选民名单继续有效")
		require.Empty(t, slices.DeleteFunc(again.Board().Findings, func(f procedure.Finding) bool {
			return f.Level != procedure.Block
		}))
		_, r = script.W.File(script.Street, "election", sim.Object{
			"community": elections.ScriptedCommunity,
			"repeats":   void.Number,
			"term":      7,
			"day":       "2026-12-13",
			"chooser":   "assembly",
		})
		script.Refused(r, "election.repeated", again.Number)
		require.False(t,
			again.TryFinal(sim.Object{
				"people": elections.ScriptedPeople(append([]string{"委新"}, elections.ScriptedNames...)...),
			}).OK(),
			"nobody has vetted him",
		)
		voteAgain(again, "2026-12-06", 850, elections.ScriptedWinners)
		again.Paper("ballot", "", "重新选举")
		again.Paper("certificates", "", "您于2026年12月6日当选", "任期五年")
		again.HandOver()
		require.Equal(t, 5, sitting(script))
		require.Equal(t, "2031-12-06", term(script).Ends)
		require.True(t, sits(script, "主甲"))
	})
}

func TestRuling_ARunningElectionEndsAndIsRepeatedFromTheFaultyStep(t *testing.T) {
	for ground, play := range map[string]func(void *elections.ScriptedElection){
		// 31 days after the first vote: the roll is published again.
		"candidates": func(void *elections.ScriptedElection) {
			again := void.RepeatOn("2026-12-23")
			require.ElementsMatch(t, []string{"roll", "nomination"}, again.OpenStages())
			require.Contains(t, again.LastNotice("选举日公告"), "选民名单重新核实")
			again.Submit("roll", sim.Object{})
			again.Submit("nomination", sim.Object{})
			again.To("2026-12-04")
			again.Submit("decision", nil)
			again.Vet()
			voteAgain(again, "2026-12-23", 850, elections.ScriptedWinners)
		},
		"committee": func(void *elections.ScriptedElection) {
			again := void.RepeatOn("2026-12-23")
			again.Do(again.Director, "committee", "submit", sim.Object{
				"organisers": []string{again.Organiser.Name, "新乙", "新丙"},
			})
			again.Method()
			again.To("2026-12-03")
			again.Submit("roll", sim.Object{"voters": 1000})
			again.Submit("nomination", sim.Object{"people": elections.ScriptedPeople(elections.ScriptedNames...)})
			again.To("2026-12-08")
			again.Vet()
		},
	} {
		t.Run(ground, func(t *testing.T) {
			elections.ScriptElection(t, func(e *elections.ScriptedElection) {
				e.UntilPoll("一站")
				_, r := e.W.File(e.Street, "election-void", e.About(nil))
				e.Refused(r, "ruling.no_result", "尚未公布结果")
				e.Vote(850, elections.ScriptedWinners)
				e.To("2026-11-23")
				void := e.Annul(ground)
				require.Equal(t, procedure.Rejected, e.Case.Case.State)
				play(void)
			})
		})
	}
}

func TestRuling_OnlyTheVoidOfficeIsElectedAgain(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		var others []string
		for i := len(elections.ScriptedNames); i < 40; i++ {
			others = append(others, fmt.Sprint("居民", string(rune('一'+i))))
		}
		e.UntilArrangedOnRoll(others...)
		e.To("2026-11-22")
		e.Vote(40, map[string]int{"主甲": 30, "副甲": 30, "委甲": 30, "委乙": 29, "委戊": 28})
		void := e.Another(e.Street, "election-void", e.About(nil))
		annul := func(ground string, offices ...string) *sim.Response {
			return void.Try(e.Street, "annul", "submit", sim.Object{
				"scope":   "offices",
				"offices": offices,
				"ground":  ground,
				"reason":  "经查属实",
			})
		}
		e.Refused(annul("committee", "chair"), "ruling.scope", "整个选举无效")
		e.Refused(annul("count", "chair", "vice_chair", "member"), "ruling.scope", "整个选举无效")
		annul("count", "chair").Must()
		require.ElementsMatch(t, []string{"副甲", "委甲", "委乙", "委戊"}, e.Seated())
		require.Equal(t, 4, sitting(e))
		require.False(t, sits(e, "主甲"))
		require.True(t, sits(e, "副甲"))
		e.Do(e.Street, "review", "agree", nil)

		again := void.RepeatOn("2026-12-06")
		require.Len(t, again.Board().Contests, 1)
		require.ElementsMatch(t, []string{"主甲", "主乙"}, again.Board().Contests[0].Candidates)
		require.Contains(t, string(e.Street.Get("/elections/"+again.Number+"/roll").Body), "沿用 "+e.Number)
		voteAgain(again, "2026-12-06", 40, map[string]int{"主乙": 30})
		require.Equal(t, 5, sitting(e))
		require.False(t, sits(e, "主甲"))
		require.True(t, sits(e, "主乙"))
	})
}

func TestRuling_AComplaintIsReviewedAndUnseatsAWinner(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilElected()
		accused, government := e.W.Appoint(e.Street.Unit, procedure.StreetOffice), government(e)
		complaint := e.Complain(sim.Object{"accused": []string{accused.Name, "委甲"}})
		e.Do(e.Street, "review", "agree", nil) // a complaint suspends nothing
		e.HandOver()
		require.Contains(t, string(e.Street.Get("/cases/"+complaint.Number).Body), elections.Complainant)
		for _, other := range []*sim.Actor{accused, e.W.Appoint(e.Street.Unit, procedure.StreetHead)} {
			require.NotContains(t, string(other.Get("/cases/"+complaint.Number).Body), elections.Complainant)
		}
		e.Refused(complaint.Try(accused, "decide", "object", nil), "task.recused", "被申诉")
		e.To("2026-11-23")
		complaint.Do(e.Street, "decide", "object", nil)
		require.Contains(t, complaint.LastNotice("申诉处理结果"), "申诉不成立")
		answer := "/documents/election.complaint_answer/html?case=" + complaint.Number
		require.Contains(t, string(e.Street.Get(answer).Must().Body), elections.Complainant)
		require.False(t, accused.Get(answer).OK())

		appeal := func(by *sim.Actor, received string) (*sim.Case, *sim.Response) {
			return e.W.File(by, "election-complaint", e.About(sim.Object{
				"round":    "appeal",
				"appeals":  complaint.Number,
				"received": received,
			}))
		}
		e.To("2026-12-09")
		_, r := appeal(e.Street, "2026-12-08")
		e.Refused(r, "ruling.appeal_level", "区政府办")
		_, r = appeal(government, "2026-12-09")
		e.Refused(r, "ruling.appeal_late", "2026年12月8日")
		c, r := appeal(government, "2026-12-08")
		r.Must()
		_, r = appeal(government, "2026-12-08")
		e.Refused(r, "ruling.appealed", c.Number)
		review := e.On(c)
		require.Contains(t, string(government.Get("/cases/"+c.Number).Body), elections.Complainant)
		review.Do(government, "decide_district", "annul", nil)
		annul := func(name, reason string) *sim.Response {
			return review.Try(government, "annul_district", "submit", sim.Object{
				"scope":   "winners",
				"winners": []string{name},
				"reason":  reason,
			})
		}
		e.Refused(annul("委丙", "贿选"), "ruling.winners", "当选人为")
		e.Refused(annul("委甲", "据 13900001111 反映"), "ruling.private", "电话")
		annul("委 甲", "贿选").Must()
		require.Contains(t, review.LastNotice("当选无效公告"), "当选无效：委甲")
		require.Equal(t, 4, sitting(e))
		require.False(t, sits(e, "委甲"))
		require.Equal(t, "2031-11-22", term(e).Ends)
		again := review.RepeatOn("2027-01-07")
		require.Equal(t, []string{"委丙"}, again.Board().Contests[0].Candidates)
		require.Contains(t, again.OpenStages(), "nomination")
	})
}

func TestRuling_APostponementMovesTheTermAndTheRunningElections(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.Street.Do("PUT", "/terms", sim.Object{
			"items": []sim.Object{{"community": elections.ScriptedCommunity, "ends": "2026-11-30"}},
		}).Must()
		e.UntilMethod()
		party := e.Another(e.W.Appoint(elections.ScriptedCommunity, procedure.PartySecretary), "party",
			sim.Object{"term": 5, "day": "2026-11-10", "seats": 5})
		request := func(more sim.Object) (*sim.Case, *sim.Response) {
			form := sim.Object{
				"communities": []string{elections.ScriptedCommunity},
				"until":       "2027-03-31",
				"reason":      "整体搬迁",
			}
			return e.W.File(e.Street, "election-postponement", sampleform.Override(form, more))
		}
		_, r := request(sim.Object{"until": "2026-11-30", "day": "2026-11-29"})
		e.Refused(r, "postponement.within_term", "变更选举日")
		_, r = request(nil)
		e.Refused(r, "form.required", "新的选举日")
		_, r = request(sim.Object{"day": "2027-04-01"})
		e.Refused(r, "postponement.day", "不晚于")
		c, r := request(sim.Object{"day": "2027-03-21", "party_day": "2027-02-20"})
		r.Must()
		_, r = request(sim.Object{"day": "2027-03-21"})
		e.Refused(r, "postponement.pending", c.Number)
		require.Equal(t, []string{"2026-11-30", "2026-11-22"}, []string{term(e).Ends, e.Board().Day})

		postponement := e.On(c)
		postponement.Do(government(e), "approve", "agree", nil)
		e.To("2026-09-24")
		require.Empty(t, postponement.OpenTasks())
		require.Contains(t, postponement.LastNotice("延期"), "整体搬迁")
		require.Equal(t, []string{"2027-03-31", c.Number, "2027-03-21"}, []string{
			term(e).Ends,
			term(e).Postponed,
			e.Board().Day,
		})
		require.Contains(t, e.LastNotice("选举日变更"), c.Number)
		require.Contains(t, party.LastNotice("改期"), "2027年2月20日")
	})
}
