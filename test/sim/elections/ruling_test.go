package elections

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// untilClosed plays the election to its end on 22 November.
func (e *scriptedElection) untilClosed() {
	e.untilFiled()
	e.handOver()
}

func (e *scriptedElection) handOver() {
	e.submit("handover", nil)
	e.do(e.director, "leaders", "submit", sim.Object{"supervisors": []string{"监甲", "监乙", "监丙"}})
}

func (e *scriptedElection) government() *sim.Actor {
	defer e.W.Observe() // the post may have been vacant
	return e.W.Appoint(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice)
}

// about returns a form about the election, with further fields.
func (e *scriptedElection) about(more sim.Object) sim.Object {
	return sampleform.Override(sim.Object{
		"community": scriptedCommunity,
		"election":  e.Number,
		"points":    "唱票没有公开",
	}, more)
}

// another files a case and returns a script for it.
func (e *scriptedElection) another(by *sim.Actor, kind procedure.Kind, form sim.Object) *scriptedElection {
	return e.on(sim.MustFile(by, kind, form))
}

func (e *scriptedElection) on(c *sim.Case) *scriptedElection {
	other := *e
	other.Case = c
	return &other
}

func (e *scriptedElection) complain(more sim.Object) *scriptedElection {
	e.t.Helper()
	form := e.about(more)
	form["by"], form["phone"], form["received"] = complainant, "13900001111", e.W.Today()
	return e.another(e.street, "election-complaint", form)
}

// repeatOn sets the day of the repeated election, and returns its script.
func (e *scriptedElection) repeatOn(day string) *scriptedElection {
	e.t.Helper()
	e.do(e.street, "repeat", "submit", sim.Object{"day": day})
	opened := sim.EventsOf[procedure.Child](e.Case, procedure.ChildOpened)
	for _, refusal := range sim.EventsOf[procedure.Child](e.Case, procedure.ChildRefused) {
		e.t.Fatal(refusal.Value.Refused)
	}
	return e.on(e.W.Case(opened[0].Value.Case))
}

func (e *scriptedElection) term() electionapi.TermView {
	var terms electionapi.TermList
	e.street.Get("/terms").Into(&terms)
	return terms.Items[slices.IndexFunc(terms.Items, func(t electionapi.TermView) bool {
		return t.Community == scriptedCommunity
	})]
}

// sitting is how many members the statistics count.
func (e *scriptedElection) sitting() int {
	var all electionapi.Committees
	e.street.Get("/committees").Into(&all)
	return all.Total.People
}

// sits reports whether the record has somebody on the committee. It asks by a departure that is refused either way.
func (e *scriptedElection) sits(name string) bool {
	_, r := e.W.File(e.street, "departure", sim.Object{
		"community": scriptedCommunity,
		"name":      name,
		"cause":     "death",
		"day":       "2030-01-01",
		"proof":     "证明",
		"serving":   9,
	})
	return r.Says("committee.serving") && !r.Says("committee.member")
}

// voteAgain plays a repeated election from its list of candidates to its filing.
func (e *scriptedElection) voteAgain(day string, turnout int, votes map[string]int) {
	e.t.Helper()
	e.submit("final", sim.Object{})
	e.place("一站")
	e.submit("candidates_meeting", nil)
	e.to(day)
	e.vote(turnout, votes)
	e.do(e.street, "review", "agree", nil)
}

func TestRuling_AClosedElectionIsVoidAndHeldAgain(t *testing.T) {
	scriptElection(t, func(script *scriptedElection) {
		script.untilClosed()
		script.paper("certificates", "", "主甲：")
		require.Equal(t, []any{5, "2031-11-22", true}, []any{script.sitting(), script.term().Ends, script.sits("主甲")})
		script.to("2026-11-24")
		void := script.another(script.government(), "election-void", script.about(nil))
		require.Len(t, script.seated(), 5, "nothing is void before the ruling")
		void.do(script.government(), "annul_district", "submit", sim.Object{
			"scope":  "whole",
			"ground": "count",
			"reason": "闭门计票",
		})
		require.Contains(t, void.lastNotice("选举无效公告"), "没有公开唱票、计票，现认定整个选举无效")
		require.Contains(t, void.lastNotice("选举无效公告"), "闭门计票")
		require.Empty(t, script.seated())
		for _, kind := range []string{"certificates", "filing", "handover"} {
			require.False(t, script.paperAs(script.street, kind, "").OK(), kind)
		}
		script.paper("report", "", "认定无效")
		require.Contains(t, string(script.W.Stranger("居民").Get("/"+urlpath.Public+script.Number).Body), "闭门计票")
		require.Equal(t, []any{0, "", false}, []any{script.sitting(), script.term().Ends, script.sits("主甲")})
		_, r := script.W.File(script.street, "election-void", script.about(nil))
		script.refused(r, "ruling.void", "已经认定无效")

		script.refused(void.try(script.street, "repeat", "submit", sim.Object{"day": "2026-11-26"}), "election.late",
			"选举日可以定在2026年11月29日")
		script.refused(void.try(script.street, "repeat", "submit", sim.Object{"day": "2026-12-25"}),
			"election.new_election", "最迟2026年12月24日")
		again := void.repeatOn("2026-12-06")
		again.paperWaits("ballot", "正式候选人")
		require.Equal(t, []string{"final"}, again.openStages())
		require.Contains(t, again.lastNotice("选举日公告"), "原来公布的选民名单继续有效")
		require.Empty(t, slices.DeleteFunc(again.board().Findings, func(f procedure.Finding) bool {
			return f.Level != procedure.Block
		}))
		_, r = script.W.File(script.street, "election", sim.Object{
			"community": scriptedCommunity,
			"repeats":   void.Number,
			"term":      7,
			"day":       "2026-12-13",
			"chooser":   "assembly",
		})
		script.refused(r, "election.repeated", again.Number)
		require.False(t,
			again.try(script.organiser, "final", "submit", sim.Object{
				"people": scriptedPeople(append([]string{"委新"}, scriptedNames...)...),
			}).OK(),
			"nobody has vetted him",
		)
		again.voteAgain("2026-12-06", 850, scriptedWinners)
		again.paper("ballot", "", "重新选举")
		again.paper("certificates", "", "您于2026年12月6日当选", "任期五年")
		again.handOver()
		require.Equal(t, []any{5, "2031-12-06", true}, []any{script.sitting(), script.term().Ends, script.sits("主甲")})
	})
}

func TestRuling_ARunningElectionEndsAndIsRepeatedFromTheFaultyStep(t *testing.T) {
	for ground, play := range map[string]func(void *scriptedElection){
		"candidates": func(void *scriptedElection) { // 31 days after the first vote: the roll is published again
			again := void.repeatOn("2026-12-23")
			require.ElementsMatch(t, []string{"roll", "nomination"}, again.openStages())
			require.Contains(t, again.lastNotice("选举日公告"), "选民名单重新核实")
			again.submit("roll", sim.Object{})
			again.submit("nomination", sim.Object{})
			again.to("2026-12-04")
			again.submit("decision", nil)
			again.vetAndPublish()
			again.voteAgain("2026-12-23", 850, scriptedWinners)
		},
		"committee": func(void *scriptedElection) {
			again := void.repeatOn("2026-12-23")
			again.do(again.director, "committee", "submit", sim.Object{
				"organisers": []string{again.organiser.Name, "新乙", "新丙"},
			})
			again.method()
			again.to("2026-12-03")
			again.submit("roll", sim.Object{"voters": 1000})
			again.submit("nomination", sim.Object{"people": scriptedPeople(scriptedNames...)})
			again.to("2026-12-08")
			again.vetAndPublish()
		},
	} {
		t.Run(ground, func(t *testing.T) {
			scriptElection(t, func(e *scriptedElection) {
				e.untilPoll("一站")
				_, r := e.W.File(e.street, "election-void", e.about(nil))
				e.refused(r, "ruling.no_result", "还没有公布结果")
				e.vote(850, scriptedWinners)
				e.to("2026-11-23")
				void := e.annul(ground)
				require.Equal(t, procedure.Rejected, e.Case.Case.State)
				play(void)
			})
		})
	}
}

func TestRuling_OnlyTheVoidOfficeIsElectedAgain(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		var others []string
		for i := len(scriptedNames); i < 40; i++ {
			others = append(others, fmt.Sprint("居民", string(rune('一'+i))))
		}
		e.untilPlaceOnRoll(others...)
		e.place("一站")
		e.to("2026-11-22")
		e.vote(40, map[string]int{"主甲": 30, "副甲": 30, "委甲": 30, "委乙": 29, "委戊": 28})
		void := e.another(e.street, "election-void", e.about(nil))
		annul := func(ground string, offices ...string) *sim.Response {
			return void.try(e.street, "annul", "submit", sim.Object{
				"scope":   "offices",
				"offices": offices,
				"ground":  ground,
				"reason":  "经查属实",
			})
		}
		e.refused(annul("committee", "chair"), "ruling.scope", "整个选举无效")
		e.refused(annul("count", "chair", "vice_chair", "member"), "ruling.scope", "整个选举无效")
		annul("count", "chair").Must()
		require.ElementsMatch(t, []string{"副甲", "委甲", "委乙", "委戊"}, e.seated())
		require.Equal(t, []any{4, false, true}, []any{e.sitting(), e.sits("主甲"), e.sits("副甲")})
		e.do(e.street, "review", "agree", nil)

		again := void.repeatOn("2026-12-06")
		require.Len(t, again.board().Contests, 1)
		require.ElementsMatch(t, []string{"主甲", "主乙"}, again.board().Contests[0].Candidates)
		require.Contains(t, string(e.street.Get("/elections/"+again.Number+"/roll").Body), "沿用 "+e.Number)
		again.voteAgain("2026-12-06", 40, map[string]int{"主乙": 30})
		require.Equal(t, []any{5, false, true}, []any{e.sitting(), e.sits("主甲"), e.sits("主乙")})
	})
}

func TestRuling_AComplaintIsReviewedAndUnseatsAWinner(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		accused, government := e.W.Appoint(e.street.Unit, procedure.StreetOffice), e.government()
		complaint := e.complain(sim.Object{"accused": []string{accused.Name, "委甲"}})
		e.do(e.street, "review", "agree", nil) // a complaint suspends nothing
		e.handOver()
		require.Contains(t, string(e.street.Get("/cases/"+complaint.Number).Body), complainant)
		for _, other := range []*sim.Actor{accused, e.W.Appoint(e.street.Unit, procedure.StreetHead)} {
			require.NotContains(t, string(other.Get("/cases/"+complaint.Number).Body), complainant)
		}
		e.refused(complaint.try(accused, "decide", "object", nil), "task.recused", "被申诉")
		e.to("2026-11-23")
		complaint.do(e.street, "decide", "object", nil)
		require.Contains(t, complaint.lastNotice("申诉处理结果"), "申诉不成立")
		answer := "/documents/election.complaint_answer/html?case=" + complaint.Number
		require.Contains(t, string(e.street.Get(answer).Must().Body), complainant)
		require.False(t, accused.Get(answer).OK())

		appeal := func(by *sim.Actor, received string) (*sim.Case, *sim.Response) {
			return e.W.File(by, "election-complaint", e.about(sim.Object{
				"round":    "appeal",
				"appeals":  complaint.Number,
				"received": received,
			}))
		}
		e.to("2026-12-09")
		_, r := appeal(e.street, "2026-12-08")
		e.refused(r, "ruling.appeal_level", "区政府办")
		_, r = appeal(government, "2026-12-09")
		e.refused(r, "ruling.appeal_late", "2026年12月8日")
		c, r := appeal(government, "2026-12-08")
		r.Must()
		_, r = appeal(government, "2026-12-08")
		e.refused(r, "ruling.appealed", c.Number)
		review := e.on(c)
		require.Contains(t, string(government.Get("/cases/"+c.Number).Body), complainant)
		review.do(government, "decide_district", "annul", nil)
		annul := func(name, reason string) *sim.Response {
			return review.try(government, "annul_district", "submit", sim.Object{
				"scope":   "winners",
				"winners": []string{name},
				"reason":  reason,
			})
		}
		e.refused(annul("委丙", "贿选"), "ruling.winners", "当选的是")
		e.refused(annul("委甲", "据 13900001111 反映"), "ruling.private", "电话")
		annul("委 甲", "贿选").Must()
		require.Contains(t, review.lastNotice("当选无效公告"), "当选无效：委甲")
		require.Equal(t, []any{4, false, "2031-11-22"}, []any{e.sitting(), e.sits("委甲"), e.term().Ends})
		again := review.repeatOn("2027-01-07")
		require.Equal(t, []string{"委丙"}, again.board().Contests[0].Candidates)
		require.Contains(t, again.openStages(), "nomination")
	})
}

func TestRuling_APostponementMovesTheTermAndTheRunningElections(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.street.Do("PUT", "/terms", sim.Object{
			"items": []sim.Object{{"community": scriptedCommunity, "ends": "2026-11-30"}},
		}).Must()
		e.untilMethod()
		party := e.another(e.W.Appoint(scriptedCommunity, procedure.PartySecretary), "party",
			sim.Object{"term": 5, "day": "2026-11-10", "seats": 5})
		request := func(more sim.Object) (*sim.Case, *sim.Response) {
			form := sim.Object{"communities": []string{scriptedCommunity}, "until": "2027-03-31", "reason": "整体搬迁"}
			return e.W.File(e.street, "election-postponement", sampleform.Override(form, more))
		}
		_, r := request(sim.Object{"until": "2026-11-30", "day": "2026-11-29"})
		e.refused(r, "postponement.within_term", "变更选举日")
		_, r = request(nil)
		e.refused(r, "form.required", "新的选举日")
		_, r = request(sim.Object{"day": "2027-04-01"})
		e.refused(r, "postponement.day", "不晚于")
		c, r := request(sim.Object{"day": "2027-03-21", "party_day": "2027-02-20"})
		r.Must()
		_, r = request(sim.Object{"day": "2027-03-21"})
		e.refused(r, "postponement.pending", c.Number)
		require.Equal(t, []string{"2026-11-30", "2026-11-22"}, []string{e.term().Ends, e.board().Day})

		postponement := e.on(c)
		postponement.do(e.government(), "approve", "agree", nil)
		e.to("2026-09-24")
		require.Empty(t, postponement.OpenTasks())
		require.Contains(t, postponement.lastNotice("延期"), "整体搬迁")
		require.Equal(t, []string{"2027-03-31", c.Number, "2027-03-21"}, []string{
			e.term().Ends,
			e.term().Postponed,
			e.board().Day,
		})
		require.Contains(t, e.lastNotice("选举日变更"), c.Number)
		require.Contains(t, party.lastNotice("改期"), "2027年2月20日")
	})
}
