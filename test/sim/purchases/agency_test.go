package purchases

import (
	"fmt"
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	purchaseapi "gongzhi/features/purchases/api"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// answerOwnTasks has an agent answer the tasks that are given to him in person.
func (s *scriptedTender) answerOwnTasks(agent *sim.Actor) {
	s.answers = func(stage string) *sim.Actor {
		if s.task(s.c, stage).Holder.User == agent.User {
			return agent
		}
		return nil
	}
}

func TestAgencyActsForTheBuyer(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		notice := sim.Object{"weight": 15, "deduction": 10}
		mandate := sim.Object{}
		agent := drawMandate(s.w, mandate, s.street)
		until := s.w.Today().AddDays(120)
		mandate["agency"].(sim.Object)["until"] = until.String()
		rival := s.w.Appoint(s.street, procedure.PurchaseAgent)
		s.filing = mandate
		s.answerOwnTasks(agent)
		s.open(notice)
		report := s.task(s.c, "report")
		require.Equal(t, agent.User, report.Holder.User)
		require.Contains(t, string(agent.Get("/tasks").Must().Body), report.ID)
		for _, by := range []*sim.Actor{agent, s.clerk()} {
			require.Contains(t, string(by.Get("/cases/"+s.c.Number+"/offers").Must().Body), scriptedFirms[0].code)
			require.Contains(t, string(by.Get("/cases/"+s.c.Number).Must().Body), "示例-邻里家政",
				"the bidders are private to the evaluation")
		}
		require.Equal(t, http.StatusNotFound, rival.Get("/cases/"+s.c.Number).Status)
		require.Equal(t, http.StatusNotFound, rival.Get("/cases/"+s.c.Number+"/offers").Status)
		s.answer(s.c, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
		require.Equal(t, procedure.StreetHead, s.task(s.c, "decide").Holder.Role)
		s.answer(s.c, "decide", "agree", nil).Must()

		require.Equal(t, agent.User, s.task(s.c, "result").Holder.User)
		s.answers = func(string) *sim.Actor { return s.clerk() } // the buyer can always step in
		s.answer(s.c, "result", "publish", nil).Must()
		published := s.openData(s.c).last(s.c.Number)
		sim.RequireWords(t, published.Tender.String(),
			`"procuringEntity":{"id":"agency-`+mandate["agency"].(sim.Object)["name"].(string))
		sim.RequireWords(t, published.Parties.String(), `"roles":["procuringEntity"]`,
			`"roles":["supplier","tenderer"]`)
		require.NotContains(t, published.Parties.String(), mandate["agency"].(sim.Object)["agent"])
		signing := s.task(s.c, "signed")
		require.Equal(t, procedure.Holder{
			Unit:     s.street,
			UnitName: signing.Holder.UnitName,
			Role:     procedure.StreetOffice,
			RoleName: "街道社区办",
		}, signing.Holder)
		require.Equal(t,
			http.StatusForbidden,
			agent.Post("/tasks/"+signing.ID+"/actions", sim.Object{
				"action":  "answer",
				"answer":  "declined",
				"opinion": "不签。",
			}).Status,
		)

		s.w.Advance(until.End())
		require.NotContains(t, string(agent.Get("/cases/"+s.c.Number+"/offers").Must().Body), scriptedFirms[0].code,
			"the mandate has ended")
	})
}

func TestAgencyEndsWithThePostInThatStreet(t *testing.T) {
	playClaims(t, "", func(s claimScript) {
		form := sim.Object{"lots": twoLots()}
		agent := drawMandate(s.w, form, s.street)
		s.answerOwnTasks(agent)
		s.announce(form)
		_, lots := s.lots()
		s.c = lots[0]
		firm := signIn(s.w, &sim.Supplier{Name: sim.SupplierNames[0], Code: sim.CreditCode(0)})
		mustPage(firm.PostForm("//gys/cg/"+s.c.Number+"/letter", url.Values{
			"about":  {"documents"},
			"points": {"资格条件过高。"},
		}))
		s.w.Observe()
		bidders := []sim.Object{
			{"name": "示例-甲", "passed": true},
			{"name": "示例-乙", "passed": true},
			{"name": "示例-丙", "passed": true},
		}
		s.answer(s.c, "open", "submit", sim.Object{"bidders": bidders}).Must()
		path := "/cases/" + s.c.Number
		require.Contains(t, string(agent.Get(path+"/letters").Must().Body), "资格条件过高")

		s.exec("UPDATE posts SET unit = ? WHERE id = ?", s.w.Streets[1].Code, agent.PostID)
		s.w.Appoint(s.street, procedure.PurchaseAgent) // his successor; this also drops the server's cached posts
		s.clerk().Post(path+"/actions", sim.Object{
			"action": "copy",
			"target": sim.Object{"unit": s.w.Streets[1].Code, "user": agent.User},
		}).Must()
		require.NotContains(t, string(agent.Get(path+"/letters").Must().Body), "资格条件过高")
		s.refused(agent.Post(path+"/actions", sim.Object{"action": "amend", "stage": "final_prices"}),
			"amend.not_decider")
	})
}

func TestAgencyConductsTheTalksOfALot(t *testing.T) {
	playTender(t, func(script *scriptedTender) {
		form := sim.Object{"lots": twoLots()}
		agent := drawMandate(script.w, form, script.street)
		script.answerOwnTasks(agent)
		script.announce(form)
		notice := script.placements().Notices[2]
		script.w.Advance(script.w.Today().End().Add(9 * time.Hour)) // it appears there a day later
		placed := script.w.Today()
		agent.Post("/cases/"+script.c.Number+"/placements", sim.Object{
			"notice": notice.ID,
			"medium": "政府采购网",
			"where":  "第 7 号",
			"day":    placed.String(),
		}).Must()
		_, lots := script.lots()
		script.c = lots[0]
		path, call := "/cases/"+script.c.Number, sim.Object{"action": "amend", "stage": "final_prices"}

		firm := signIn(script.w, &sim.Supplier{Name: sim.SupplierNames[0], Code: sim.CreditCode(0)})
		mustPage(firm.PostForm("//gys/cg/"+script.c.Number+"/letter", url.Values{
			"about":  {"documents"},
			"points": {"资格条件过高。"},
		}))
		script.w.Observe()
		var letters []purchaseapi.SupplierLetter
		agent.Get(path + "/letters").Into(&letters)
		require.Len(t, letters, 1)
		script.refused(agent.Post(path+"/letters/"+letters[0].ID, sim.Object{}), "letter.forbidden")

		script.refused(script.c.Act(agent, call), "amend.not_decider") // he does not hold the report yet
		script.answer(script.c, "open", "submit", sim.Object{
			"bidders": []sim.Object{
				{"name": "示例-甲", "passed": true},
				{"name": "示例-乙", "passed": true},
				{"name": "示例-丙", "passed": true},
			},
		}).Must()
		script.c.Act(agent, call).Must()
		require.Equal(t, agent.User, script.task(script.c, "final_prices").Holder.User)
		until := script.w.Now().Add(time.Hour).In(calendar.Zone)
		script.answer(script.c, "final_prices", "submit", sim.Object{
			"final_day": calendar.DateOf(until).String(),
			"final_at":  until.Format("15:04"),
		}).Must()
		script.c.Act(script.clerk(), call).Must() // the buyer can always step in

		agent.Post(path+"/evaluation/links", sim.Object{"name": "评一", "form": sim.Object{"judges": threeJudges}}).Must()
		agent.Post(path+"/document-drafts", sim.Object{
			"kind":  "purchase.report",
			"stage": "report",
			"form":  sim.Object{"judges": threeJudges},
		}).Must()
		script.paper(script.c, "report", "",
			fmt.Sprintf("于%d年%d月%d日发布公告邀请供应商，公告的媒体：政府采购网（第 7 号）。", placed.Year, placed.Month, placed.Day))
	})
}
