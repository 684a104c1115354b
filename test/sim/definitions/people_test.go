package definitions

import (
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/server/caseapi"
	"gongzhi/server/definitions"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

const deputyHead procedure.Role = "own.street.分管领导"

func sampleDefinition(t *testing.T, name string) string {
	t.Helper()
	file, err := os.ReadFile("testdata/" + name + ".yaml")
	require.NoError(t, err)
	return string(file)
}

// appointMember appoints somebody to a custom post without duties.
func appointMember(w *sim.World, unit string) *sim.Actor {
	var post record.CustomPost
	w.Admin.Post("/post-types", sim.Object{"title": "科员" + unit}).Into(&post)
	a := w.NewPerson(unit, procedure.Member)
	a.Custom = &post
	w.Actors = append(w.Actors, w.GivePost(a))
	return a
}

// beginChange starts a stage that is opened on demand.
func beginChange(c *sim.Case, by *sim.Actor, stage string) *sim.Response {
	r := c.Act(by, sim.Object{"action": procedure.ActAmend, "stage": stage})
	c.W.Observe()
	return r
}

func sees(a *sim.Actor, c *sim.Case) bool { return a.Get("/cases/" + c.Number).OK() }

func leaveForm(w *sim.World, days int, half bool) sim.Object {
	first := w.Today().AddDays(7)
	return sim.Object{
		"sort":   "事假",
		"first":  first.String(),
		"last":   first.AddDays(days - 1).String(),
		"half":   half,
		"reason": "家里有事",
	}
}

// publishLeave publishes a request for leave that a post of the street's own approves, and that its filer ends.
func publishLeave(t *testing.T, w *sim.World) procedure.Kind {
	t.Helper()
	w.Admin.Post("/post-types", sim.Object{"title": deputyHead.Title(), "level": procedure.Street}).Must()
	for _, street := range w.Streets {
		w.Appoint(street.Code, deputyHead)
	}
	return sim.PublishFile(t, w, sampleDefinition(t, "leave")).Kind
}

func TestALeaveBelongsToItsApplicant(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishLeave(t, w), w.Streets[0].Code
		filer, colleague := w.Appoint(street, procedure.StreetParty), w.Appoint(street, procedure.StreetParty)
		deputy, head := w.Actor(street, deputyHead), sim.AppointOnly(w, street, procedure.StreetHead)
		c := sim.MustFile(filer, kind, leaveForm(w, 3, true))
		require.Equal(t, filer.Name+"请事假", c.Case.Title)
		require.EqualValues(t, 3, c.Form()["days"])

		outsiders := []*sim.Actor{
			colleague,
			head,
			w.Admin,
			w.Actor("", procedure.AdmissionOffice),
			sim.AppointOnly(w, street, procedure.StreetCounsel),
		}
		for _, a := range outsiders {
			require.False(t, sees(a, c) || sim.Lists(a, "/cases", c), a.Role)
		}
		for _, a := range []*sim.Actor{filer, deputy, w.Operator, w.Actor("", procedure.Supervision)} {
			require.True(t, sees(a, c) && sim.Lists(a, "/cases", c), a.Role)
		}

		sim.SendAnswer(c, "deputy", flow.AskSupplement, sim.Reply{Opinion: "请写明去向"}).Must()
		correction := c.OpenTasks()[0]
		require.Equal(t, filer.User, correction.Holder.User)
		sim.Act(filer, correction.ID, sim.Object{
			"action": "answer",
			"answer": procedure.Submit,
			"form":   leaveForm(w, 2, true),
		}).Must()
		require.Equal(t, filer.Name+"请事假", c.Case.Title)
		w.LoseEngine()
		sim.AgreeAt(c, "deputy", "head") // «half a day» does not spare two days the head
		require.True(t, sees(head, c) && sim.Lists(head, "/cases", c))
		require.False(t, sees(colleague, c))

		last := w.Today().AddDays(8)
		w.Advance(last.Start().Add(20 * time.Hour))
		require.Empty(t, c.OpenTasks(), "the last day is not over")
		w.Advance(last.End().Add(time.Hour))
		require.False(t, sim.Say(colleague, sim.OpenTask(c, "returned").ID, "done").OK())
		sim.Say(filer, sim.OpenTask(c, "returned").ID, "done").Must()
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestOnlyItsApplicantCorrectsALeave(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishLeave(t, w), w.Streets[0].Code
		filer, colleague := w.Appoint(street, procedure.StreetOffice), w.Appoint(street, procedure.StreetOffice)
		c := sim.MustFile(filer, kind, leaveForm(w, 1, true))
		sim.AgreeAt(c, "deputy")
		require.True(t, sees(colleague, c), "he keeps the attendance")
		require.True(t, sim.Correct(c, colleague, sim.Object{"sort": "年休假"}).Says("correction.not_yours"))
		sim.Correct(c, filer, sim.Object{"sort": "年休假"}).Must()
	})
}

func TestNobodyApprovesHisOwnLeaveInAnyOfHisPosts(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishLeave(t, w), w.Streets[0].Code
		c := sim.MustFile(w.Actor(street, deputyHead), kind, leaveForm(w, 1, true))
		require.Equal(t, []string{"head"}, sim.OpenStageNames(c))

		filer := w.Appoint(street, procedure.StreetParty)
		w.RequestPost(sim.Object{
			"user":   filer.User,
			"unit":   street,
			"from":   w.Today().String(),
			"custom": w.OwnPost(deputyHead).ID,
		})
		c = sim.MustFile(filer, kind, leaveForm(w, 1, true))
		require.Equal(t, procedure.StreetParty, c.Case.InitiatorRole)
		require.Equal(t, []string{"head"}, sim.OpenStageNames(c))
		sim.Correct(c, filer, sim.Object{"sort": "年休假"}).Must()
		require.Equal(t, []string{"head"}, sim.OpenStageNames(c))

		w.Appoint(w.UnitsFor(procedure.GovernmentOffice)[0], procedure.GovernmentOffice)
		c = sim.MustFile(sim.AppointOnly(w, street, procedure.StreetHead), kind, leaveForm(w, 1, true))
		require.Equal(t, procedure.GovernmentOffice, sim.OpenTask(c, "head").Holder.Role)
	})
}

func TestAWaitAndADeadlineFollowAnUpdatedDay(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		file := strings.NewReplacer("updates: [terms]", "updates: [perform_by]", "within: [{n: 5, unit: workday}]",
			"due: perform_by")
		v, community := sim.PublishFile(t, w, file.Replace(sampleDefinition(t, "mediation"))), w.Communities[0].Code
		director, first := sim.AppointOnly(w, community, procedure.CommunityDirector), w.Today()
		parties := []sim.Object{{"name": "丁一"}, {"name": "王二"}}
		c := FileOnline(w, v.Kind, sim.Object{
			"sort":      "邻里",
			"community": community,
			"phone":     "13900000000",
			"parties":   parties,
		})
		sim.SendAnswer(c, "mediate", "settled", sim.Reply{
			Form: sim.Object{"terms": "修好水管", "perform_by": first.AddDays(5).String()},
		}).Must()
		moveTo := func(days int) {
			beginChange(c, director, "postponed").Must()
			sim.SendAnswer(c, "postponed", "noted", sim.Reply{
				By:   director,
				Form: sim.Object{"perform_by": first.AddDays(days).String()},
			}).Must()
		}

		moveTo(30)
		w.LoseEngine()
		w.Advance(first.AddDays(10).End())
		require.Empty(t, c.OpenTasks())
		moveTo(15)
		w.Advance(first.AddDays(15).End().Add(time.Hour))
		require.Equal(t, []string{"visit"}, sim.OpenStageNames(c))
		moveTo(40)
		require.False(t, sim.OpenTask(c, "visit").Due.Before(first.AddDays(40).Start()))
	})
}

func TestAllStaffOfALevelFile(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishLeave(t, w)
		street := w.Streets[0].Code
		community := w.Communities[0].Code
		for _, other := range []*sim.Actor{
			appointMember(w, community),
			sim.AppointOnly(w, community, procedure.CommunityDirector),
			w.Admin,
		} {
			_, r := w.File(other, kind, leaveForm(w, 1, true))
			require.True(t, r.Says("case.not_initiator"), other.Role)
		}
		drafter := sim.AppointToNewPost(w, street, "科员", procedure.Assistant)
		require.Equal(t, []string{"deputy"}, sim.OpenStageNames(sim.MustFile(drafter, kind, leaveForm(w, 1, true))),
			"who only drafts is staff too")

		member := appointMember(w, street)
		c := sim.MustFile(member, kind, leaveForm(w, 1, true))
		sim.AgreeAt(c, "deputy")
		require.Equal(t, procedure.Executing, c.Case.State)

		require.True(t, beginChange(c, w.Actor(street, deputyHead), "early").Says("amend.not_decider"))
		beginChange(c, member, "early").Must()
		sim.SendAnswer(c, "early", "done", sim.Reply{By: member, Opinion: "不用请假了"}).Must()
		require.Equal(t, "已提前销假", c.Case.Result)
	})
}

func TestAStageGoesToTheFilersOwnLeader(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishLeave(t, w), w.Streets[0].Code
		other, own := w.Actor(street, deputyHead), w.Appoint(street, deputyHead)
		d := *w.Library().Newest(kind)
		d.Stage("deputy").Who.Leaders = []flow.Leader{
			{Person: flow.NamedPerson{Login: own.User, Name: own.Name}, Posts: []procedure.Role{procedure.StreetParty}},
		}
		require.True(t, w.Publish(DraftDefinition(w, kind, &d)))

		c := sim.MustFile(sim.AppointOnly(w, street, procedure.StreetParty), kind, leaveForm(w, 1, true))
		require.Equal(t, own.User, sim.OpenTask(c, "deputy").Holder.User)
		require.False(t, sees(other, c))
		sim.Say(own, sim.OpenTask(c, "deputy").ID, procedure.Agree).Must()

		c = sim.MustFile(sim.AppointOnly(w, street, procedure.StreetCounsel), kind, leaveForm(w, 1, true))
		sim.Say(other, sim.OpenTask(c, "deputy").ID, procedure.Agree).Must()
	})
}

func TestAStreetsAdministratorDesignsForThatStreet(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		if len(w.Streets) < 2 {
			t.Fatal("the story needs two streets")
		}
		here, there := w.Streets[0].Code, w.Streets[1].Code
		district := w.PublishTemplate("simple")
		elsewhere := sim.MustFile(sim.AppointOnly(w, w.CommunitiesOf(there)[0].Code, procedure.CommunityDirector),
			district.Kind, sim.Object{"matter": "修灯", "reason": "不亮"})
		admin := w.Appoint(here, procedure.Admin)
		require.Equal(t, []bool{false, true}, []bool{sees(admin, elsewhere), sees(w.Admin, elsewhere)})
		require.True(t, admin.Get("/definitions/"+string(district.Kind)).Says("definition.not_found"))

		var v definitions.DefinitionView
		admin.Post("/definitions", sim.Object{"file": sampleDefinition(t, "petition")}).Into(&v)
		v.Definition.Street = nil
		admin.Do(http.MethodPut, "/definitions/"+string(v.Kind), sim.Object{
			"revision":   v.Revision,
			"definition": v.Definition,
		}).Into(&v)
		require.Equal(t, here, v.Definition.StreetCode(), "he cannot make it the district's")
		require.True(t, w.Publish(v))

		isOffered := func(a *sim.Actor) bool {
			var cards []caseapi.ProcedureCard
			a.Get("/procedures").Into(&cards)
			for _, card := range cards {
				if card.Kind == v.Kind {
					return true
				}
			}
			return false
		}
		office := sim.AppointOnly(w, here, procedure.StreetOffice)
		stranger := sim.AppointOnly(w, there, procedure.StreetOffice)
		require.Equal(t, []bool{true, false}, []bool{isOffered(office), isOffered(stranger)})
		_, r := w.File(stranger, v.Kind, sim.Object{"subject": "噪声"})
		require.True(t, r.Says("procedure.not_found"))

		c := FileOnline(w, v.Kind, sim.Object{"subject": "噪声"})
		require.Equal(t, here, c.Case.Unit)
		sim.SendAnswer(c, "intake", "accept", sim.Reply{Form: sim.Object{"received": w.Today().String()}}).Must()
		due := sim.OpenTask(c, "handle").Day
		sim.SendAnswer(c, "handle", "longer", sim.Reply{Opinion: "情况复杂"}).Must()
		sim.AgreeAt(c, "extension")
		require.Greater(t, sim.OpenTask(c, "handle").Day, due)
		sim.SendAnswer(c, "handle", procedure.Submit, sim.Reply{Form: sim.Object{"finding": "已责令整改"}}).Must()
		sim.AgreeAt(c, "approve")
		require.Empty(t, c.OpenTasks(), "no clerk holds a task while the petitioner may ask for a review")
		beginChange(c, office, "appeal").Must()
		sim.SendAnswer(c, "appeal", "noted", sim.Reply{Opinion: "信访人不服"}).Must()
		require.Equal(t, "已转区政府复查", c.Case.Result)
	})
}

func TestAnApplicantWritesToAStreetAndGetsTheFile(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		w.Appoint(w.UnitsFor(procedure.GovernmentOffice)[0], procedure.GovernmentOffice)
		v, street := sim.PublishFile(t, w, sampleDefinition(t, "disclosure")), w.Streets[0].Code
		office, resident := sim.AppointOnly(w, street, procedure.StreetOffice), w.Stranger("resident")
		var forms []residents.PublicForm
		resident.Get("/public/forms").Into(&forms)
		require.Len(t, forms[0].Communities, len(w.Streets))

		c := FileOnline(w, v.Kind, sim.Object{"subject": "改造方案", "street": street})
		sim.SendAnswer(c, "intake", "joint", sim.Reply{Form: sim.Object{"received": w.Today().String()}}).Must()
		w.Advance(sim.OpenTask(c, "consult").Due.Add(time.Hour))
		file, other := office.Attach(), office.Attach()
		sim.SendAnswer(c, "draft", procedure.Submit, sim.Reply{
			By:   office,
			Form: sim.Object{"material": []string{file}},
		}).Must()
		sim.AgreeAt(c, "sign")

		code := w.Library().Codes[c.Number]
		ask := sim.Object{"code": code, "id": FollowCode(resident, code).Letters[0].ID}
		var letter residents.ResidentLetter
		resident.Post("/public/cases/letter", ask).Into(&letter)
		require.Len(t, letter.Enclosures, 1)
		ask["file"] = other
		require.True(t, resident.Post("/public/cases/enclosure", ask).Says("document.not_found"))
		ask["file"] = letter.Enclosures[0].ID
		require.NotEmpty(t, resident.Post("/public/cases/enclosure", ask).Must().Body)
	})
}

func TestAnAgreementIsUpdatedDuringItsPerformance(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v, community := sim.PublishFile(t, w, sampleDefinition(t, "mediation")), w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		form := sim.Object{
			"sort":      "邻里",
			"community": community,
			"phone":     "13900000000",
			"parties":   []sim.Object{{"name": "丁一"}, {"name": "丁一"}},
		}
		require.True(t, fileAsResident(w, v.Kind, form).Says("form.twice"))
		form["parties"] = []sim.Object{{"name": "丁一"}, {"name": "王二"}}
		c := FileOnline(w, v.Kind, form)
		require.True(t, beginChange(c, director, "postponed").Says("amend.closed"))

		last := w.Today().AddDays(10)
		sim.SendAnswer(c, "mediate", "settled", sim.Reply{
			Form: sim.Object{"terms": "修好水管", "perform_by": last.String()},
		}).Must()
		beginChange(c, director, "postponed").Must()
		sim.SendAnswer(c, "postponed", procedure.Abandon, sim.Reply{Opinion: "点错了"}).Must()
		beginChange(c, director, "postponed").Must()
		w.LoseEngine()
		sim.SendAnswer(c, "postponed", "noted", sim.Reply{Form: sim.Object{"terms": "另赔偿墙面"}}).Must()
		sim.RequireWords(t, readRegister(director, "人民调解案件"), "邻里", "另赔偿墙面")

		w.Advance(last.End().Add(time.Hour))
		sim.SendAnswer(c, "visit", "kept", sim.Reply{}).Must()
		require.Equal(t, "调解成功", c.Case.Result)
	})
}

// offeredChanges returns the labels of the changes that a case's page offers to somebody.
func offeredChanges(a *sim.Actor, c *sim.Case) (labels []string) {
	var page cases.CaseDetail
	a.Get("/cases/" + c.Number).Into(&page)
	for _, o := range page.Actions {
		if o.Action == procedure.ActAmend && o.Allowed {
			labels = append(labels, o.Label)
		}
	}
	return labels
}
