package casetests

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

// clerkedVote is a vote of the community 0101. Its "worker" has a post that sees no case and drafts for nobody.
type clerkedVote struct {
	*servertest.World
	number string
}

func newClerkedVote(t *testing.T) clerkedVote {
	t.Helper()
	v := clerkedVote{World: votetest.New(t), number: servertest.PollNumber}
	v.Hires("worker", "示例-林工", "0101", procedure.Member)
	v.Hires("reader", "示例-何阅", "0101", procedure.UnitReader)
	v.Hires("owners", "示例-业主任", "0101", procedure.OwnersCommittee)
	return v
}

func (v clerkedVote) name(by string, users ...string) *httptest.ResponseRecorder {
	body := caseapi.ClerksInput{Users: append([]string{}, users...)}
	return v.As(by).Do(http.MethodPost, "/cases/"+v.number+"/clerks", body)
}

func (v clerkedVote) view(by string) cases.ClerksView {
	return servertest.ReadOK[cases.ClerksView](v.T, v.As(by).Do(http.MethodGet, "/cases/"+v.number+"/clerks", nil))
}

// activeClerks returns the logins of today's clerks.
func (v clerkedVote) activeClerks() []string {
	v.App.Access.InvalidateCache()
	return slicex.FilterMap(v.view("director").Clerks, func(c record.Clerk) (string, bool) { return c.User, c.Active })
}

func (v clerkedVote) open(stage procedure.Stage, holder procedure.Holder) string {
	return v.OpenTask(v.number, procedure.Opened{
		Stage:   stage.Name,
		Title:   stage.Title,
		Round:   1,
		Options: stage.Options,
		Holder:  holder,
	})
}

func (v clerkedVote) transfer(by, task string, to cases.Target, names bool) *httptest.ResponseRecorder {
	action := cases.TaskAction{Action: procedure.ActTransfer, Target: &to, NameClerk: names}
	return v.As(by).Do(http.MethodPost, v.TaskPath(task)+"/actions", action)
}

func (v clerkedVote) fitness(by, task string) map[string]cases.Fitness {
	response := v.As(by).Do(http.MethodGet, v.TaskPath(task)+"/receivers", nil)
	receivers := servertest.ReadOK[cases.Receivers](v.T, response)
	return slicex.Index(receivers.Items, func(r cases.Receiver) (string, cases.Fitness) { return r.User, r.Fitness })
}

func (v clerkedVote) draftableTasks(by string) []string {
	desk := servertest.ReadOK[cases.PreparationDesk](v.T, v.As(by).Do(http.MethodGet, "/preparations", nil))
	return slicex.Map(desk.Tasks, func(t record.Task) string { return t.ID })
}

func inCommunity(user string) cases.Target { return cases.Target{Unit: "0101", User: user} }

func communityPost(role procedure.Role) procedure.Holder {
	return procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: role}
}

func workerByName() procedure.Holder { return procedure.Holder{Unit: "0101", User: "worker"} }

func TestClerks_TheOrganiserNamesAndEnds(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	page := "/cases/" + v.number
	servertest.Expect(t, 404, v.As("worker").Do(http.MethodGet, page, nil))
	candidates := slicex.Map(v.view("director").Candidates, func(c cases.Colleague) string { return c.User })
	require.ElementsMatch(t, []string{"worker", "owners", "committee"}, candidates)

	for range 2 {
		servertest.Expect(t, 200, v.name("director", "worker", "worker"))
	}
	detail := servertest.ReadOK[cases.CaseDetail](t, v.As("worker").Do(http.MethodGet, page, nil))
	require.Len(t, detail.Clerks, 1)
	require.Equal(t, "director", detail.Clerks[0].NamedBy.User)
	require.Empty(t, v.view("worker").Candidates)

	asWorker := servertest.AsPrincipal(t, v.World, "worker")
	actor, isClerk, err := v.App.Cases.ClerkActor(asWorker, detail.Case)
	require.NoError(t, err)
	require.True(t, isClerk)
	require.Equal(t, procedure.Actor{User: "worker", Name: "示例-林工", Unit: "0101", Role: procedure.Member}, actor)

	servertest.Expect(t, 200, v.name("director"))
	require.Equal(t, "director", v.view("director").Clerks[0].EndedBy.User)
	_, isClerk, err = v.App.Cases.ClerkActor(asWorker, detail.Case)
	require.NoError(t, err)
	require.False(t, isClerk)

	servertest.Expect(t, 200, v.name("director", "worker"))
	require.Equal(t, []string{"worker"}, v.activeClerks())
	require.Equal(t, 3, v.Number("SELECT count(*) FROM outbox WHERE source LIKE 'clerk.%' AND user_id = 'worker'"))
	require.Equal(t, 3, v.Number("SELECT count(*) FROM deeds WHERE what = '指定经办人'"))
}

func TestClerks_Refusals(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	v.Hires("gone", "示例-停用", "0101", procedure.GridWorker)
	v.Shuts("gone")
	servertest.Expect(t, 200, v.name("director", "worker"))

	for _, by := range []string{"worker", "owners", "witness", "street", "operator"} {
		servertest.RefusedWith(t, v.name(by, "committee"), 403, "clerk.forbidden")
	}
	for _, user := range []string{"witness", "reader", "street", "gone", "director", "nobody", ""} {
		servertest.RefusedWith(t, v.name("director", user), 422, "clerk.unfit")
	}
	require.Equal(t, []string{"worker"}, v.activeClerks(), "a refused list changes nothing")

	v.AgreeTask(v.open(consent.Witnessing, procedure.Holder{Unit: "0101", User: "committee"}), "committee")
	servertest.RefusedWith(t, v.name("director", "committee"), 422, "clerk.unfit")

	v.CloseCase(v.number, procedure.Completed)
	servertest.RefusedWith(t, v.name("director", "worker"), 409, "clerk.closed")
	require.Empty(t, v.activeClerks())
}

func TestClerks_OnlyWhereTheProcedureDeclaresThem(t *testing.T) {
	t.Parallel()
	clerk := servertest.New(t).As("clerk")
	path := "/cases/" + servertest.SampleNumber + "/clerks"
	servertest.RefusedWith(t, clerk.Do(http.MethodGet, path, nil), 404, "clerk.none")
	servertest.RefusedWith(t, clerk.Do(http.MethodPost, path, `{"users":[]}`), 404, "clerk.none")
}

func TestClerks_RightsLapseWithThePost(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(clerkedVote){
		"she leaves":              func(v clerkedVote) { v.Leaves("worker") },
		"her account is disabled": func(v clerkedVote) { v.Shuts("worker") },
		"she becomes the witness": func(v clerkedVote) { v.AlsoHolds("worker", "0101", procedure.Witness) },
	} {
		t.Run(name, func(t *testing.T) {
			v := newClerkedVote(t)
			servertest.Expect(t, 200, v.name("director", "worker"))
			v.open(consent.Roll, workerByName())
			require.NoError(t, v.App.Cases.Reseater().Reseat(t.Context()))
			require.Empty(t, v.Sent)

			change(v)
			require.Empty(t, v.activeClerks())
			require.NoError(t, v.App.Cases.Reseater().Reseat(t.Context()))
			require.Len(t, v.Sent, 1)
			require.True(t, v.Sent[0].Seats[0].Recused.Returned)
			require.True(t, v.Sent[0].Seats[0].Recused.To.IsSame(communityPost(procedure.CommunityDirector)))
		})
	}
}

func TestClerks_DraftForTheOwnersCommitteeThatNamedThem(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	ofDirector := v.Awaits(consent.Scheme)
	v.number = v.FileCase(servertest.Case{
		Prefix: "BJ",
		Title:  "加装电梯",
		Form:   `{}`,
		Filing: procedure.Filing{
			Kind:      consent.Kind,
			Version:   1,
			District:  "XW",
			Initiator: procedure.Actor{User: "owners", Name: "示例-业主任", Unit: "0101", Role: procedure.OwnersCommittee},
			Clock:     procedure.RealClock(),
			Facts:     json.RawMessage(`{}`),
		},
	})
	task := v.open(consent.Settle, communityPost(procedure.OwnersCommittee))
	advice := v.open(consent.CommitteeAdvice, communityPost(procedure.CommunityDirector))
	servertest.RefusedWith(t, v.name("director", "worker"), 403, "clerk.forbidden")
	servertest.Expect(t, 200, v.name("owners", "worker"))
	require.Equal(t, []string{task}, v.draftableTasks("worker"))

	worker := v.As("worker")
	answer := cases.TaskAction{Action: procedure.ActAnswer, Answer: procedure.Submit}
	draft := func(task string) *httptest.ResponseRecorder {
		return worker.Do(http.MethodPut, v.TaskPath(task)+"/preparation", answer)
	}
	servertest.Expect(t, 404, draft(ofDirector))
	servertest.RefusedWith(t, draft(advice), 403, "preparation.not_assistant")
	servertest.Expect(t, 403, worker.Do(http.MethodPost, v.TaskPath(task)+"/actions", answer))
	servertest.Expect(t, 200, worker.Do(http.MethodGet, v.TaskPath(task)+"/preparation", nil))
	prepared := servertest.ReadOK[preparations.PreparationView](t, draft(task))
	require.Empty(t, v.draftableTasks("worker"))
	servertest.Expect(t, 200, worker.Do(http.MethodGet, "/preparations/"+prepared.ID, nil))

	servertest.Expect(t, 200, v.name("owners"))
	servertest.Expect(t, 404, worker.Do(http.MethodGet, "/preparations/"+prepared.ID, nil))
	servertest.RefusedWith(t, draft(task), 403, "preparation.not_assistant")

	answer.Preparation = &cases.PreparationRef{ID: prepared.ID, Version: prepared.Version}
	servertest.Expect(t, 200, v.As("owners").Do(http.MethodPost, v.TaskPath(task)+"/actions", answer))
	require.Equal(t, "示例-业主任（示例-林工 代拟）", v.Sent[len(v.Sent)-1].Actor.Title())
}

func TestClerks_NeitherWitnessNorRuleAfterwards(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	servertest.Expect(t, 200, v.name("director", "worker"))
	servertest.Expect(t, 200, v.name("director"))
	answer := func(task string, answer procedure.Answer) *httptest.ResponseRecorder {
		action := cases.TaskAction{Action: procedure.ActAnswer, Answer: answer, Opinion: "属实"}
		return v.As("worker").Do(http.MethodPost, v.TaskPath(task)+"/actions", action)
	}

	witnessing := v.open(consent.Witnessing, communityPost(procedure.Witness))
	servertest.RefusedWith(t, v.transfer("witness", witnessing, inCommunity("worker"), false), 422, "target.recused")
	v.AlsoHolds("worker", "0101", procedure.Witness)
	servertest.RefusedWith(t, answer(witnessing, procedure.Agree), 403, "task.recused")

	v.AlsoHolds("worker", "XW-01", procedure.StreetOffice)
	ruling := v.open(consent.Ruling, procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice})
	refusal := servertest.RefusedWith(t, answer(ruling, consent.Annul), 403, "task.recused")
	require.Contains(t, refusal.Detail, "担任过本件经办人")
}

func TestClerks_AndTheWitnessAreTwoPeople(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	v.TakesOver("witness")
	notes := func() []cases.AccountNote {
		page := v.As("director").Do(http.MethodGet, "/cases/"+v.number, nil)
		return servertest.ReadOK[cases.CaseDetail](t, page).AccountNotes
	}
	servertest.Expect(t, 200, v.name("director", "worker"))
	require.Empty(t, notes())
	v.Later(time.Hour)
	v.TakesOver("worker")
	require.Len(t, notes(), 1)

	task := v.open(consent.Witnessing, communityPost(procedure.Witness))
	agreement := cases.TaskAction{Action: procedure.ActAnswer, Answer: procedure.Agree}
	response := v.As("witness").Do(http.MethodPost, v.TaskPath(task)+"/actions", agreement)
	servertest.RefusedWith(t, response, 409, access.CodeSamePerson)
}

func TestClerks_TransferOfAClericalTask(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	task := v.Awaits(consent.Roll)
	require.Equal(t, map[string]cases.Fitness{
		"worker":    cases.Nameable,
		"committee": cases.Nameable,
		"witness":   cases.Unable,
		"owners":    cases.Able,
		"street":    cases.Able,
	}, v.fitness("director", task))
	require.Equal(t, cases.Able, v.fitness("director", v.Awaits(consent.SecondEntry))["witness"])
	require.Equal(t, cases.Unable, v.fitness("operator", task)["worker"])
	require.Empty(t, v.fitness("director", v.Awaits(consent.Permit)))
	servertest.Expect(t, 403, v.As("witness").Do(http.MethodGet, v.TaskPath(task)+"/receivers", nil))

	notesOf := func(to cases.Target, names bool) []procedure.Finding {
		return servertest.ReadOK[cases.ActionResult](t, v.transfer("director", task, to, names)).Notes
	}
	post := cases.Target{Unit: "0101", Role: procedure.ElectionCommittee}
	require.Equal(t, "transfer.unable", notesOf(inCommunity("worker"), false)[0].Code)
	require.Equal(t, "transfer.unable", notesOf(post, false)[0].Code)
	require.Empty(t, v.activeClerks(), "a plain transfer gives no rights")

	servertest.RefusedWith(t, v.transfer("director", task, post, true), 422, "clerk.unexpected")
	servertest.RefusedWith(t, v.transfer("director", task, inCommunity("witness"), true), 422, "clerk.unfit")
	urging := v.As("operator").Do(http.MethodPost, v.TaskPath(task)+"/actions", `{"action":"urge","name_clerk":true}`)
	servertest.RefusedWith(t, urging, 422, "clerk.unexpected")

	servertest.Expect(t, 200, v.name("director", "committee"))
	require.Empty(t, notesOf(inCommunity("worker"), true))
	require.ElementsMatch(t, []string{"committee", "worker"}, v.activeClerks())
	require.Equal(t, cases.Able, v.fitness("director", task)["worker"])

	v.Hires("third", "示例-高三", "0101", procedure.GridWorker)
	hers := v.open(consent.Scheme, workerByName())
	servertest.RefusedWith(t, v.transfer("worker", hers, inCommunity("third"), true), 403, "clerk.forbidden")
}

func TestClerks_AreNotNamedByADeputy(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	task := v.Awaits(consent.Roll)
	v.Delegates(servertest.Delegation("away", "director", "owners"))

	require.False(t, v.view("owners").MayName)
	require.Equal(t, cases.Unable, v.fitness("owners", task)["worker"])
	servertest.RefusedWith(t, v.name("owners", "worker"), 403, "clerk.forbidden")
	servertest.RefusedWith(t, v.transfer("owners", task, inCommunity("worker"), true), 403, "clerk.forbidden")
}

func TestClerks_AreNotNamedByARefusedTransfer(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	task := v.Awaits(consent.Roll)
	v.OnSend = func(record.Command) error { return procedure.Conflictf("task.closed", "本待办已办理。") }

	servertest.RefusedWith(t, v.transfer("director", task, inCommunity("worker"), true), 409, "task.closed")
	require.Empty(t, v.view("director").Clerks)
	require.Zero(t, v.Number("SELECT count(*) FROM outbox WHERE source LIKE 'clerk.%'"))
	servertest.Expect(t, 404, v.As("worker").Do(http.MethodGet, "/cases/"+v.number, nil))
}

func TestClerks_AreNamedByATransferThatIsStillPending(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	task := v.Awaits(consent.Roll)
	v.OnSend = func(record.Command) error { return context.DeadlineExceeded }

	servertest.Expect(t, 202, v.transfer("director", task, inCommunity("worker"), true))
	require.Equal(t, []string{"worker"}, v.activeClerks())
}

func TestClerks_GetNoClericalTaskUnderALimit(t *testing.T) {
	t.Parallel()
	v := newClerkedVote(t)
	v.App.Cases.Extensions = []cases.Extension{{
		Serves:     func(procedure.Procedure) bool { return true },
		ClerkLimit: func(context.Context, record.Case) (string, error) { return "告知书未列明经办人。", nil },
	}}
	task := v.Awaits(consent.Settle)
	servertest.RefusedWith(t, v.transfer("director", task, inCommunity("worker"), true), 422, "clerk.unfit")

	servertest.Expect(t, 200, v.name("director", "worker"))
	require.Equal(t, "告知书未列明经办人。", v.view("director").Limit)
	require.Equal(t, cases.Unable, v.fitness("director", task)["worker"])
	require.Equal(t, []string{task}, v.draftableTasks("worker"))
}
