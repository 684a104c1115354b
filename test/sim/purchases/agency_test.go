package purchases

import (
	"fmt"
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

// answerOwnTasks has an agent answer the tasks that are given to him in person.
func (s *ScriptedTender) answerOwnTasks(agent *sim.Actor) {
	s.answers = func(stage string) *sim.Actor {
		if s.Task(s.C, stage).Holder.User == agent.User {
			return agent
		}
		return nil
	}
}

func TestAgencyActsForTheBuyer(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		mandate := sim.Object{}
		agent := drawMandate(s.W, mandate, s.Street)
		until := s.W.Today().AddDays(120)
		mandate["agency"].(sim.Object)["until"] = until.String()
		rival := s.W.Appoint(s.Street, procedure.PurchaseAgent)
		s.Filing = mandate
		s.answerOwnTasks(agent)
		s.open(nil)
		report := s.Task(s.C, "report")
		require.Equal(t, agent.User, report.Holder.User)
		require.Contains(t, string(agent.Get("/tasks").Must().Body), report.ID)
		for _, by := range []*sim.Actor{agent, s.Clerk()} {
			require.Contains(t, string(by.Get("/cases/"+s.C.Number+"/offers").Must().Body), ScriptedFirms[0].Code)
			require.Contains(t, string(by.Get("/cases/"+s.C.Number).Must().Body), "示例-邻里家政",
				"the bidders are private to the evaluation")
		}
		require.Equal(t, http.StatusNotFound, rival.Get("/cases/"+s.C.Number).Status)
		require.Equal(t, http.StatusNotFound, rival.Get("/cases/"+s.C.Number+"/offers").Status)
		s.Answer(s.C, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
		require.Equal(t, procedure.StreetHead, s.Task(s.C, "decide").Holder.Role)
		s.Answer(s.C, "decide", "agree", nil).Must()

		require.Equal(t, agent.User, s.Task(s.C, "result").Holder.User)
		s.answers = func(string) *sim.Actor { return s.Clerk() } // the buyer can always step in
		s.Answer(s.C, "result", "publish", nil).Must()
		published := s.openData(s.C).last(s.C.Number)
		sim.RequireWords(t, published.Tender.String(),
			`"procuringEntity":{"id":"agency-`+mandate["agency"].(sim.Object)["name"].(string))
		sim.RequireWords(t, published.Parties.String(), `"roles":["procuringEntity"]`,
			`"roles":["supplier","tenderer"]`)
		require.NotContains(t, published.Parties.String(), mandate["agency"].(sim.Object)["agent"])
		signing := s.Task(s.C, "signed")
		require.Equal(t, procedure.Holder{
			Unit:     s.Street,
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

		s.W.Advance(until.End())
		require.NotContains(t, string(agent.Get("/cases/"+s.C.Number+"/offers").Must().Body), ScriptedFirms[0].Code,
			"the mandate has ended")
	})
}

func TestAgencyEndsWithThePostInThatStreet(t *testing.T) {
	playClaims(t, "", func(s claimScript) {
		form := sim.Object{"lots": twoLots()}
		agent := drawMandate(s.W, form, s.Street)
		s.answerOwnTasks(agent)
		s.announce(form)
		_, lots := s.lots()
		s.C = lots[0]
		firm := signIn(s.W, &sim.Supplier{Name: sim.SupplierNames[0], Code: sim.CreditCode(0)})
		mustPage(firm.PostForm("//gys/cg/"+s.C.Number+"/letter", url.Values{
			"about":  {"documents"},
			"points": {"资格条件过高。"},
		}))
		s.W.Observe()
		bidders := []sim.Object{
			{"name": "示例-甲", "passed": true},
			{"name": "示例-乙", "passed": true},
			{"name": "示例-丙", "passed": true},
		}
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": bidders}).Must()
		path := "/cases/" + s.C.Number
		require.Contains(t, string(agent.Get(path+"/letters").Must().Body), "资格条件过高")

		s.exec("UPDATE posts SET unit = ? WHERE id = ?", s.W.Streets[1].Code, agent.PostID)
		s.W.Appoint(s.Street, procedure.PurchaseAgent) // his successor; this also drops the server's cached posts
		s.Clerk().Post(path+"/actions", sim.Object{
			"action": "copy",
			"target": sim.Object{"unit": s.W.Streets[1].Code, "user": agent.User},
		}).Must()
		require.NotContains(t, string(agent.Get(path+"/letters").Must().Body), "资格条件过高")
		s.Refused(agent.Post(path+"/actions", sim.Object{"action": "amend", "stage": "final_prices"}),
			"amend.not_decider")
	})
}

func TestAgencyConductsTheTalksOfALot(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		form := sim.Object{"lots": twoLots()}
		agent := drawMandate(script.W, form, script.Street)
		script.answerOwnTasks(agent)
		script.announce(form)
		notice := script.placements().Notices[2]
		script.W.Advance(script.W.Today().End().Add(9 * time.Hour)) // it appears there a day later
		placed := script.W.Today()
		agent.Post("/cases/"+script.C.Number+"/placements", sim.Object{
			"notice": notice.ID,
			"medium": "政府采购网",
			"where":  "第 7 号",
			"day":    placed.String(),
		}).Must()
		_, lots := script.lots()
		script.C = lots[0]
		path, call := "/cases/"+script.C.Number, sim.Object{"action": "amend", "stage": "final_prices"}

		firm := signIn(script.W, &sim.Supplier{Name: sim.SupplierNames[0], Code: sim.CreditCode(0)})
		mustPage(firm.PostForm("//gys/cg/"+script.C.Number+"/letter", url.Values{
			"about":  {"documents"},
			"points": {"资格条件过高。"},
		}))
		script.W.Observe()
		var letters []tenders.SupplierLetter
		agent.Get(path + "/letters").Into(&letters)
		require.Len(t, letters, 1)
		script.Refused(agent.Post(path+"/letters/"+letters[0].ID, sim.Object{}), "letter.forbidden")

		script.Refused(script.C.Act(agent, call), "amend.not_decider") // he does not hold the report yet
		script.Answer(script.C, "open", "submit", sim.Object{
			"bidders": []sim.Object{
				{"name": "示例-甲", "passed": true},
				{"name": "示例-乙", "passed": true},
				{"name": "示例-丙", "passed": true},
			},
		}).Must()
		script.C.Act(agent, call).Must()
		require.Equal(t, agent.User, script.Task(script.C, "final_prices").Holder.User)
		until := script.W.Now().Add(time.Hour).In(calendar.Zone)
		script.Answer(script.C, "final_prices", "submit", sim.Object{
			"final_day": calendar.DateOf(until).String(),
			"final_at":  until.Format("15:04"),
		}).Must()
		script.C.Act(script.Clerk(), call).Must() // the buyer can always step in

		agent.Post(path+"/evaluation/links", sim.Object{"name": "评一", "form": sim.Object{"judges": threeJudges}}).Must()
		agent.Post(path+"/document-drafts", sim.Object{
			"kind":  "purchase.report",
			"stage": "report",
			"form":  sim.Object{"judges": threeJudges},
		}).Must()
		script.paper(script.C, "report", "",
			fmt.Sprintf("于%d年%d月%d日发布公告邀请供应商，公告的媒体：政府采购网（第 7 号）。", placed.Year, placed.Month, placed.Day))
	})
}
