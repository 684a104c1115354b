package notices_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/hook"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
	"gongzhi/test/sim/purchases"
)

// stories overtake the notices of each procedure.
var stories = map[procedure.Kind]func(*testing.T){
	"admission":      withdrawAdmission,
	"revision":       reviseListTwice,
	"consent":        overtakeVotes,
	"convention":     callMeetingAgain,
	"election":       moveRecountAndAnnulElection,
	"by-election":    moveByElection,
	"recall":         moveRecall,
	"party":          movePartyElection,
	"purchase":       changeAndEndPurchase,
	"small-purchase": reviseSmallPurchase,
	"grant":          upholdObjectionToGrants,
	"designed":       displayAgain,
}

func TestNoOvertakenNoticeLooksCurrent(t *testing.T) {
	t.Parallel()
	keepsAll := reflect.ValueOf(hook.KeepAllNotices).Pointer()
	for kind, i := range catalog.Intakes(nil) {
		hasNotices := i.Announce != nil || i.WriteNotice != nil || i.Publishes != nil
		if hasNotices && reflect.ValueOf(i.MarkNotices).Pointer() != keepsAll {
			assert.NotNil(t, stories[kind], "%s has notices, and needs a story", kind)
		}
	}

	for kind, story := range stories {
		t.Run(string(kind), story)
	}
}

func answer(c *sim.Case, stage string, a procedure.Answer, fields sim.Object) {
	sim.SendAnswer(c, stage, a, sim.Reply{Opinion: "经核实。", Form: sim.WholeForm(c, fields), Attach: true}).Must()
}

// fileUndriven files a case of the first community that no model drives or audits.
func fileUndriven(w *sim.World, kind procedure.Kind, form sim.Object) *sim.Case {
	director := w.Actor("0101", procedure.CommunityDirector)
	c, r := w.FileDriven(director, kind, form, func(*sim.Case) sim.Driver { return sim.Driver{} })
	r.Must()
	return c
}

// waitFor lets days pass until a stage is open.
func waitFor(c *sim.Case, stage string) {
	for days := 0; !c.At(stage) && days < 60; days++ {
		c.W.Advance(c.W.Now().AddDate(0, 0, 1))
		c.W.Observe()
	}
}

func withdraw(c *sim.Case) {
	c.Act(sim.ApplicantOf(c), sim.Object{"action": "withdraw", "opinion": "任务取消。"}).Must()
	c.W.Observe()
}

func withdrawAdmission(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := sim.FileSampleAdmission(w, false)
		sim.StepUntil(c, func() bool { return len(c.Notices) > 0 })
		requireOvertaken(t, c)
		withdraw(c)
		requireOvertaken(t, c, "void")
	})
}

func reviseListTwice(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		revise := func(title string) *sim.Case {
			changes := []sim.Object{{"op": "add", "item": sim.Object{"title": title, "kind": "duty"}}}
			c := sim.MustFile(w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice), "revision",
				sim.Object{"title": "清单调整", "why": "社区反映", "changes": changes})
			sim.StepUntil(c, func() bool { return len(c.Notices) > 0 })
			return c
		}
		first := revise("探访老人")
		requireOvertaken(t, revise("调解纠纷"))
		requireOvertaken(t, first, "replaced")
	})
}

// importRoll imports a roll with some households.
func importRoll(c *sim.Case, households int) {
	text := "编号,楼栋,房号,姓名\n"
	for i := range households {
		text += fmt.Sprintf("1-%d,1,%d,%s\n", 101+i, 101+i, elections.VoterName(i))
	}
	file := sim.File{Field: "file", Name: "清册.csv", Content: []byte(text)}
	sim.ApplicantOf(c).Upload("/polls/"+c.Number+"/roll", map[string]string{"accept": "true", "why": "漏登"}, file).Must()
	c.W.Observe()
}

func overtakeVotes(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c := fileUndriven(w, "consent", sim.Object{
			"animal":   "RESIDENT_POLL",
			"rule":     "seed75.of_all",
			"counting": "household",
			"estate":   "望江花园",
			"title":    "增设座椅",
			"question": "是否同意增设座椅？",
			"effect":   "预算 6 万元。",
			"proposer": "residents_committee",
		})
		answer(c, "advice", procedure.Agree, nil)
		if c.At("deliberation") {
			answer(c, "deliberation", sim.OpenTask(c, "deliberation").Options[0].Answer, nil)
		}
		importRoll(c, 47)
		answer(c, "roll", procedure.Publish, nil)
		answer(c, "scheme", procedure.Submit, nil)

		importRoll(c, 48)
		var poll struct{ Roll struct{ Fingerprint string } }
		w.Stranger("居民").Get("/public/polls/" + c.Number).Into(&poll)
		sim.RequireWords(t, requireOvertaken(t, c, "roll amended"), "第 2 版，共 48 张", poll.Roll.Fingerprint)

		w.Advance(w.Now().AddDate(0, 0, 5))
		importRoll(c, 60)
		requireOvertaken(t, c, "roll replaced roll", "vote replaced vote")

		waitFor(c, "roll-objections")
		answer(c, "roll-objections", procedure.Submit, nil)
		waitFor(c, "count")
		requireOvertaken(t, c, "roll replaced roll", "vote replaced vote", "vote amended extended")

		answer(c, "count", procedure.Submit, nil)
		answer(c, "witness", "dispute", nil)
		waitFor(c, "settle")
		answer(c, "settle", "refer", nil)
		answer(c, "ruling", "annul", nil)
		requireOvertaken(t, c, voidBy("ruling", "roll vote roll vote frozen extended provisional")...)
	})
}

// voidBy returns what requireOvertaken expects of notices that one notice has voided.
func voidBy(successor, codes string) (want []string) {
	for code := range strings.FieldsSeq(codes) {
		want = append(want, code+" void "+successor)
	}
	return want
}

func callMeetingAgain(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c := fileUndriven(w, "convention", sim.Object{"title": "居民公约", "why": "补上养犬的约定。", "text": "一、遛狗牵绳。"})
		answer(c, "study", procedure.Agree, nil)
		waitFor(c, "draft")
		answer(c, "draft", procedure.Submit, sim.Object{"body": "residents"})
		sim.CorrectAndConfirm(c, sim.Object{"body": "representatives"})
		requireOvertaken(t, c, "notice replaced notice", "Correction replaced notice")
	})
}

func moveRecountAndAnnulElection(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPaperFinal()
		e.Move("2026-11-29").Must()
		requireOvertaken(t, e.Case, "day replaced new_day", "nominees amended new_day")

		e.PublishFinal("一站")
		e.Move("2026-12-06").Must()
		moved := []string{"day replaced new_day", "nominees amended new_day", "new_day replaced new_day"}
		requireOvertaken(t, e.Case, append(moved, "place replaced new_day")...)
		top, _, _ := strings.Cut(string(e.W.Stranger("居民").Get("//gs/"+e.Number).Must().Body), "<article")
		assert.NotContains(t, top, "一站", "the top of the board has no replaced station")
		series := string(e.Street.Get("/elections/" + e.Number + "/notices").Must().Body)
		assert.Equal(t, 2, strings.Count(series, "已被替代"), "the day and the place")

		e.Place("一站")
		e.Submit("candidates_meeting", nil)
		e.To("2026-12-06")
		e.Vote(850, elections.ScriptedWinners)
		e.Recounts(e.Organiser, 1)
		e.Vote(850, elections.WinnersBut("主甲", 590))
		requireOvertaken(t, e.Case,
			append(moved, "place replaced place", "void replaced void", "result replaced result")...)

		e.Do(e.Street, "review", "agree", nil)
		e.HandOver()
		e.Annul("count")
		void := voidBy("annulled", "day new_day final place void new_day place void result reopened result")
		requireOvertaken(t, e.Case, slices.Insert(void, 1, "nominees amended")...)
	})
}

func moveByElection(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.File("by-election", sim.Object{"community": elections.ScriptedCommunity, "since": "2026-09-20"})
		sitting := elections.ScriptedPeople("主甲", "副甲", "委甲", "委戊")
		for _, member := range sitting {
			delete(member, "by")
		}
		e.Submit("scheme",
			sim.Object{"mode": "all_voters", "size": 5, "members": 1, "sitting": sitting, "day": "2026-11-22"})
		e.Move("2026-11-29").Must()
		requireOvertaken(t, e.Case, "day amended new_day")
	})
}

func moveRecall(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		e.CallRecall("2026-12-06")
		e.Decided(e.Street, "move_day", sim.Object{"day": "2026-12-13"})
		e.Decided(e.Street, "move_day", sim.Object{"day": "2026-12-20"})
		requireOvertaken(t, e.Case, "vote amended moved", "moved replaced moved")
	})
}

func movePartyElection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.AskVetters(1)
		for _, days := range []int{40, 50} {
			p.Act(p.Street, sim.Object{"action": "amend", "stage": "move_day"}).Must()
			w.Observe()
			answer(p.Case, "move_day", procedure.Submit, sim.Object{"day": w.Today().AddDays(days)})
		}
		requireOvertaken(t, p.Case, "moved replaced moved")
	})
}

func changeAndEndPurchase(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		s.AwardAfterChange()
		requireOvertaken(t, s.C, "start amended change")

		s.Answer(s.C, "signed", "declined", nil).Must()
		s.Answer(s.C, "decide", procedure.Agree, nil).Must()
		s.Answer(s.C, "result", procedure.Publish, nil).Must()
		requireOvertaken(t, s.C, "start amended change", "result-1 void result-2")

		s.Answer(s.C, "signed", "declined", nil).Must()
		withdraw(s.C)
		requireOvertaken(t, s.C, voidBy("void", "need intent start change result-1 result-2")...)
	})
}

func reviseSmallPurchase(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := s.File(60_000, sim.Object{
			"quotes": purchases.OtherQuotes(61_000, 62_000),
			"until":  s.W.Today().AddDays(30),
		})
		approve := func() {
			s.Answer(c, "approval", procedure.Agree, nil).Must()
			s.Answer(c, "meeting", procedure.Agree, nil).Must()
		}
		approve()
		s.Answer(c, "signing", "revise", nil).Must()
		requireOvertaken(t, c, "choice void")

		s.Answer(c, "revision", procedure.Submit, sim.Object{"from": s.W.Today().String()}).Must()
		approve()
		requireOvertaken(t, c, "choice void choice")
	})
}

func upholdObjectionToGrants(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		c := s.DisplayGrantList()
		s.Answer(c, "objections", "hold", nil).Must()
		requireOvertaken(t, c, "list void")
	})
}

const displayedTwice = `format: 2
name: 示例事项
summary: 示例事项
prefix: SL
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form: [{name: matter, title: 事项, type: text}]
order:
  - name: check
    ask:
      title: 调查
      does: 调查
      who: &office {role: street.office, at: streets}
      undated: 随时
      basis: &own {text: 本区设定, tag: D}
      answers: [{answer: done, label: 已调查, means: done}]
  - name: shown
    show: {title: "{matter}公示", text: 拟予批准。, for: {n: 7, unit: day}, basis: *own, objections: reply}
  - name: reply
    ask: {title: 答复异议, does: 答复, who: *office, undated: 随时, basis: *own, answers: [{answer: done, label: 已答复, means: done}]}
  - name: review
    ask:
      title: 核查
      does: 核查
      who: *office
      undated: 随时
      basis: *own
      answers:
        - {answer: agree, label: 同意, means: consent}
        - {answer: again, label: 重新调查, means: return, then: check}
        - {answer: object, label: 不同意, means: refusal, opinion: true, then: rejected}
  - end: {state: completed, text: 已批准}
  - {name: rejected, end: {state: rejected, text: 未批准}}
`

func displayAgain(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c := fileUndriven(w, sim.PublishFile(t, w, displayedTwice).Kind, sim.Object{"matter": "临时救助"})
		answer(c, "check", "done", nil)
		readClosed := func() string {
			var page residents.DisplayedNotice
			w.Stranger("邻居").Get("/public/notices/" + c.Notices[0].ID).Into(&page)
			return page.Closed
		}

		waitFor(c, "review")
		ended := readClosed()
		answer(c, "review", "again", nil)
		requireOvertaken(t, c, "shown void")

		answer(c, "check", "done", nil)
		requireOvertaken(t, c, "shown replaced shown")
		assert.Contains(t, readClosed(), "已重新公示")

		waitFor(c, "review")
		answer(c, "review", "object", nil)
		assert.NotContains(t, requireOvertaken(t, c, "shown void", "shown void"), "未获通过")
		assert.Equal(t, ended, readClosed(), "a neighbour does not learn of the refusal")
	})
}
