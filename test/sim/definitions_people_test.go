package sim

import (
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/caseapi"
	"gongzhi/server/definitions"
	"gongzhi/server/residents"
)

const deputyHead procedure.Role = "own.street.分管领导"

func sampleDefinition(t *testing.T, name string) string {
	t.Helper()
	file, err := os.ReadFile("testdata/definitions/" + name + ".yaml")
	require.NoError(t, err)
	return string(file)
}

// appointMember appoints somebody to a custom post without duties.
func appointMember(w *World, unit string) *Actor {
	var post record.CustomPost
	w.Admin.Post("/post-types", Object{"title": "科员" + unit}).Into(&post)
	a := w.newPerson(unit, procedure.Member)
	a.custom = &post
	w.Actors = append(w.Actors, w.givePost(a))
	return a
}

// beginChange starts a stage that is opened on demand.
func beginChange(c *Case, by *Actor, stage string) *Response {
	r := c.Act(by, Object{"action": procedure.ActAmend, "stage": stage})
	c.W.Observe()
	return r
}

func sees(a *Actor, c *Case) bool { return a.Get("/cases/" + c.Number).OK() }

func lists(a *Actor, path string, c *Case) bool {
	var page record.Page[struct{ Number, Case string }]
	a.Get(path).Into(&page)
	for _, item := range page.Items {
		if item.Number == c.Number || item.Case == c.Number {
			return true
		}
	}
	return false
}

func leaveForm(w *World, days int, half bool) Object {
	first := w.Today().AddDays(7)
	return Object{"sort": "事假", "first": first.String(), "last": first.AddDays(days - 1).String(), "half": half, "reason": "家里有事"}
}

func TestALeaveBelongsToItsApplicant(t *testing.T) {
	story(t, func(w *World) {
		kind, street := w.publishBoundIn(6, "leave"), w.Streets[0].Code
		filer, colleague := w.Appoint(street, procedure.StreetParty), w.Appoint(street, procedure.StreetParty)
		deputy, head := w.Actor(street, deputyHead), only(w, street, procedure.StreetHead)
		c := mustFile(filer, kind, leaveForm(w, 3, true))
		require.Equal(t, filer.Name+"请事假", c.Case.Title)
		require.EqualValues(t, 3, c.Form()["days"])

		outsiders := []*Actor{colleague, head, w.Admin, w.Actor("", procedure.AdmissionOffice), only(w, street, procedure.StreetCounsel)}
		for _, a := range outsiders {
			require.False(t, sees(a, c) || lists(a, "/cases", c), a.Role)
		}
		for _, a := range []*Actor{filer, deputy, w.Operator, w.Actor("", procedure.Supervision)} {
			require.True(t, sees(a, c) && lists(a, "/cases", c), a.Role)
		}

		sendAnswer(c, "deputy", flow.AskSupplement, reply{opinion: "请写明去向"}).Must()
		correction := c.OpenTasks()[0]
		require.Equal(t, filer.User, correction.Holder.User)
		act(filer, correction.ID, Object{"action": "answer", "answer": procedure.Submit, "form": leaveForm(w, 2, true)}).Must()
		require.Equal(t, filer.Name+"请事假", c.Case.Title)
		w.loseEngine()
		agreeAt(c, "deputy", "head") // «half a day» does not spare two days the head
		require.True(t, sees(head, c) && lists(head, "/cases", c))
		require.False(t, sees(colleague, c))

		last := w.Today().AddDays(8)
		w.Advance(last.Start().Add(20 * time.Hour))
		require.Empty(t, c.OpenTasks(), "the last day is not over")
		w.Advance(last.End().Add(time.Hour))
		require.False(t, say(colleague, openTask(c, "returned").ID, "done").OK())
		say(filer, openTask(c, "returned").ID, "done").Must()
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestOnlyItsApplicantCorrectsALeave(t *testing.T) {
	story(t, func(w *World) {
		kind, street := w.publishBoundIn(6, "leave"), w.Streets[0].Code
		filer, colleague := w.Appoint(street, procedure.StreetOffice), w.Appoint(street, procedure.StreetOffice)
		c := mustFile(filer, kind, leaveForm(w, 1, true))
		agreeAt(c, "deputy")
		require.True(t, sees(colleague, c), "he keeps the attendance")
		require.True(t, correct(c, colleague, Object{"sort": "年休假"}).Says("correction.not_yours"))
		correct(c, filer, Object{"sort": "年休假"}).Must()
	})
}

func TestNobodyApprovesHisOwnLeave(t *testing.T) {
	story(t, func(w *World) {
		kind, street := w.publishBoundIn(6, "leave"), w.Streets[0].Code
		c := mustFile(w.Actor(street, deputyHead), kind, leaveForm(w, 1, true))
		require.Equal(t, []string{"head"}, openStageNames(c))

		w.Appoint(w.unitsFor(procedure.GovernmentOffice)[0], procedure.GovernmentOffice)
		c = mustFile(only(w, street, procedure.StreetHead), kind, leaveForm(w, 1, true))
		require.Equal(t, procedure.GovernmentOffice, openTask(c, "head").Holder.Role)
	})
}

func TestALeaderIsOneInEveryPost(t *testing.T) {
	story(t, func(w *World) {
		kind, street := w.publishBoundIn(6, "leave"), w.Streets[0].Code
		filer := w.Appoint(street, procedure.StreetParty)
		w.requestPost(Object{"user": filer.User, "unit": street, "from": w.Today().String(), "custom": w.ownPost(deputyHead).ID})
		c := mustFile(filer, kind, leaveForm(w, 1, true))
		require.Equal(t, procedure.StreetParty, c.Case.InitiatorRole)
		require.Equal(t, []string{"head"}, openStageNames(c))
		correct(c, filer, Object{"sort": "年休假"}).Must()
		require.Equal(t, []string{"head"}, openStageNames(c))
	})
}

func TestAWaitAndADeadlineFollowAnUpdatedDay(t *testing.T) {
	story(t, func(w *World) {
		file := strings.NewReplacer("updates: [terms]", "updates: [perform_by]", "within: [{n: 5, unit: workday}]", "due: perform_by")
		v, community := publishFile(t, w, file.Replace(sampleDefinition(t, "mediation"))), w.Communities[0].Code
		director, first := only(w, community, procedure.CommunityDirector), w.Today()
		parties := []Object{{"name": "丁一"}, {"name": "王二"}}
		c := fileOnline(w, v.Kind, Object{"sort": "邻里", "community": community, "phone": "13900000000", "parties": parties})
		sendAnswer(c, "mediate", "settled", reply{form: Object{"terms": "修好水管", "perform_by": first.AddDays(5).String()}}).Must()
		moveTo := func(days int) {
			beginChange(c, director, "postponed").Must()
			sendAnswer(c, "postponed", "noted", reply{by: director, form: Object{"perform_by": first.AddDays(days).String()}}).Must()
		}

		moveTo(30)
		w.loseEngine()
		w.Advance(first.AddDays(10).End())
		require.Empty(t, c.OpenTasks())
		moveTo(15)
		w.Advance(first.AddDays(15).End().Add(time.Hour))
		require.Equal(t, []string{"visit"}, openStageNames(c))
		moveTo(40)
		require.False(t, openTask(c, "visit").Due.Before(first.AddDays(40).Start()))
	})
}

func TestAllStaffOfALevelFile(t *testing.T) {
	story(t, func(w *World) {
		kind, street, community := w.publishBoundIn(6, "leave"), w.Streets[0].Code, w.Communities[0].Code
		for _, other := range []*Actor{appointMember(w, community), only(w, community, procedure.CommunityDirector), w.Admin} {
			_, r := w.File(other, kind, leaveForm(w, 1, true))
			require.True(t, r.Says("case.not_initiator"), other.Role)
		}
		member := appointMember(w, street)
		c := mustFile(member, kind, leaveForm(w, 1, true))
		agreeAt(c, "deputy")
		require.Equal(t, procedure.Executing, c.Case.State)

		require.True(t, beginChange(c, w.Actor(street, deputyHead), "early").Says("amend.not_decider"))
		beginChange(c, member, "early").Must()
		sendAnswer(c, "early", "done", reply{by: member, opinion: "不用请假了"}).Must()
		require.Equal(t, "已提前销假", c.Case.Result)
	})
}

func TestAStageGoesToTheFilersOwnLeader(t *testing.T) {
	story(t, func(w *World) {
		kind, street := w.publishBoundIn(6, "leave"), w.Streets[0].Code
		other, own := w.Actor(street, deputyHead), w.Appoint(street, deputyHead)
		d := *w.library().newest(kind)
		d.Stage("deputy").Who.Leaders = []flow.Leader{{Person: flow.NamedPerson{Login: own.User, Name: own.Name}, Posts: []procedure.Role{procedure.StreetParty}}}
		require.True(t, w.publish(w.draft(kind, &d)))

		c := mustFile(only(w, street, procedure.StreetParty), kind, leaveForm(w, 1, true))
		require.Equal(t, own.User, openTask(c, "deputy").Holder.User)
		require.False(t, sees(other, c))
		say(own, openTask(c, "deputy").ID, procedure.Agree).Must()

		c = mustFile(only(w, street, procedure.StreetCounsel), kind, leaveForm(w, 1, true))
		say(other, openTask(c, "deputy").ID, procedure.Agree).Must()
	})
}

func TestAStreetsAdministratorDesignsForThatStreet(t *testing.T) {
	story(t, func(w *World) {
		if len(w.Streets) < 2 {
			t.Fatal("the story needs two streets")
		}
		here, there := w.Streets[0].Code, w.Streets[1].Code
		district := w.publishTemplate("simple")
		elsewhere := mustFile(only(w, w.CommunitiesOf(there)[0].Code, procedure.CommunityDirector), district.Kind, Object{"matter": "修灯", "reason": "不亮"})
		admin := w.Appoint(here, procedure.Admin)
		require.Equal(t, []bool{false, true}, []bool{sees(admin, elsewhere), sees(w.Admin, elsewhere)})
		require.True(t, admin.Get("/definitions/"+string(district.Kind)).Says("definition.not_found"))

		var v definitions.DefinitionView
		admin.Post("/definitions", Object{"file": sampleDefinition(t, "petition")}).Into(&v)
		v.Definition.Street = nil
		admin.Do(http.MethodPut, "/definitions/"+string(v.Kind), Object{"revision": v.Revision, "definition": v.Definition}).Into(&v)
		require.Equal(t, here, v.Definition.StreetCode(), "he cannot make it the district's")
		require.True(t, w.publish(v))

		isOffered := func(a *Actor) bool {
			var cards []caseapi.ProcedureCard
			a.Get("/procedures").Into(&cards)
			for _, card := range cards {
				if card.Kind == v.Kind {
					return true
				}
			}
			return false
		}
		office, stranger := only(w, here, procedure.StreetOffice), only(w, there, procedure.StreetOffice)
		require.Equal(t, []bool{true, false}, []bool{isOffered(office), isOffered(stranger)})
		_, r := w.File(stranger, v.Kind, Object{"subject": "噪声"})
		require.True(t, r.Says("procedure.not_found"))

		c := fileOnline(w, v.Kind, Object{"subject": "噪声"})
		require.Equal(t, here, c.Case.Unit)
		sendAnswer(c, "intake", "accept", reply{form: Object{"received": w.Today().String()}}).Must()
		due := openTask(c, "handle").Day
		sendAnswer(c, "handle", "longer", reply{opinion: "情况复杂"}).Must()
		agreeAt(c, "extension")
		require.Greater(t, openTask(c, "handle").Day, due)
		sendAnswer(c, "handle", procedure.Submit, reply{form: Object{"finding": "已责令整改"}}).Must()
		agreeAt(c, "approve")
		require.Empty(t, c.OpenTasks(), "no clerk holds a task while the petitioner may ask for a review")
		beginChange(c, office, "appeal").Must()
		sendAnswer(c, "appeal", "noted", reply{opinion: "信访人不服"}).Must()
		require.Equal(t, "已转区政府复查", c.Case.Result)
	})
}

func TestAnApplicantWritesToAStreetAndGetsTheFile(t *testing.T) {
	story(t, func(w *World) {
		w.Appoint(w.unitsFor(procedure.GovernmentOffice)[0], procedure.GovernmentOffice)
		v, street := publishFile(t, w, sampleDefinition(t, "disclosure")), w.Streets[0].Code
		office, resident := only(w, street, procedure.StreetOffice), w.Stranger("resident")
		var forms []residents.PublicForm
		resident.Get("/public/forms").Into(&forms)
		require.Len(t, forms[0].Communities, len(w.Streets))

		c := fileOnline(w, v.Kind, Object{"subject": "改造方案", "street": street})
		sendAnswer(c, "intake", "joint", reply{form: Object{"received": w.Today().String()}}).Must()
		w.Advance(openTask(c, "consult").Due.Add(time.Hour))
		file, other := office.Attach(), office.Attach()
		sendAnswer(c, "draft", procedure.Submit, reply{by: office, form: Object{"material": []string{file}}}).Must()
		agreeAt(c, "sign")

		code := w.library().codes[c.Number]
		ask := Object{"code": code, "id": followCode(resident, code).Letters[0].ID, "file": other}
		require.True(t, resident.Post("/public/cases/letter", ask).Says("document.not_found"))
		ask["file"] = file
		var letter residents.ResidentLetter
		resident.Post("/public/cases/letter", ask).Into(&letter)
		require.Len(t, letter.Enclosures, 1)
		require.NotEmpty(t, letter.Enclosures[0].Content)
	})
}

func TestAnAgreementIsUpdatedDuringItsPerformance(t *testing.T) {
	story(t, func(w *World) {
		v, community := publishFile(t, w, sampleDefinition(t, "mediation")), w.Communities[0].Code
		director := only(w, community, procedure.CommunityDirector)
		form := Object{"sort": "邻里", "community": community, "phone": "13900000000", "parties": []Object{{"name": "丁一"}, {"name": "丁一"}}}
		require.True(t, w.fileAsResident(v.Kind, form).Says("form.twice"))
		form["parties"] = []Object{{"name": "丁一"}, {"name": "王二"}}
		c := fileOnline(w, v.Kind, form)
		require.True(t, beginChange(c, director, "postponed").Says("amend.closed"))

		last := w.Today().AddDays(10)
		sendAnswer(c, "mediate", "settled", reply{form: Object{"terms": "修好水管", "perform_by": last.String()}}).Must()
		beginChange(c, director, "postponed").Must()
		sendAnswer(c, "postponed", procedure.Abandon, reply{opinion: "点错了"}).Must()
		beginChange(c, director, "postponed").Must()
		w.loseEngine()
		sendAnswer(c, "postponed", "noted", reply{form: Object{"terms": "另赔偿墙面"}}).Must()
		requireWords(t, readRegister(director, "人民调解案件"), "邻里", "另赔偿墙面")

		w.Advance(last.End().Add(time.Hour))
		sendAnswer(c, "visit", "kept", reply{}).Must()
		require.Equal(t, "调解成功", c.Case.Result)
	})
}

// offeredChanges returns the labels of the changes that a case's page offers to somebody.
func offeredChanges(a *Actor, c *Case) (labels []string) {
	var page cases.CaseDetail
	a.Get("/cases/" + c.Number).Into(&page)
	for _, o := range page.Actions {
		if o.Action == procedure.ActAmend && o.Allowed {
			labels = append(labels, o.Label)
		}
	}
	return labels
}
