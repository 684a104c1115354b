package authtests

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

const otherCase = "XW-TZ-2026-001"

// withOther adds a case of another procedure beside the one of the world: with a task at the same post,
// and a copy to it.
func withOther(w *servertest.World) {
	other := servertest.SampleCase()
	other.Filing.Kind, other.Prefix = "revision", "TZ"
	require.Equal(w.T, otherCase, w.FileCase(other))
	task := servertest.SampleTask()
	task.Task = otherCase + ".7"
	w.OpenTask(otherCase, task)
	for _, number := range []string{servertest.SampleNumber, otherCase} {
		w.Record(number, procedure.CaseCopied, procedure.Copied{Copy: number + ".6", To: task.Holder})
	}
}

// TestLimitedDelegation: a delegation for one procedure (委托授权) shows and allows that procedure only, everywhere.
// One for all procedures shows both: otherwise the rest would prove nothing.
func TestLimitedDelegation(t *testing.T) {
	t.Parallel()
	for _, kinds := range [][]procedure.Kind{nil, {"admission", "revision"}, {"revision"}, {"other"}} {
		t.Run(fmt.Sprint(kinds), func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			withOther(w)
			g := servertest.Delegation("g1", "member", "street2")
			g.Kinds = kinds
			w.Delegates(g)

			want := []string{}
			for number, kind := range map[string]procedure.Kind{"XW-ZR-2026-014": "admission", otherCase: "revision"} {
				if len(kinds) == 0 || slices.Contains(kinds, kind) {
					want = append(want, number)
				}
			}

			c := w.As("street2")
			numbers := func(path string, number func(row map[string]any) any) []string {
				got := []string{}
				for _, row := range servertest.Read[record.Page[map[string]any]](
					t, c.Do(http.MethodGet, path, nil),
				).Items {
					got = append(got, number(row).(string))
				}
				return got
			}
			require.ElementsMatch(t, want, numbers("/cases", func(row map[string]any) any { return row["number"] }))
			require.ElementsMatch(t, want, numbers("/tasks", func(row map[string]any) any {
				return row["task"].(map[string]any)["case"]
			}))
			require.ElementsMatch(t, want, numbers("/copies", func(row map[string]any) any { return row["case"] }))
			require.Equal(t, len(want),
				servertest.Read[record.Counts](t, c.Do(http.MethodGet, "/tasks/counts", nil)).Todo)
			require.Equal(t, len(want), servertest.Read[auth.Me](t, c.Do(http.MethodGet, "/session", nil)).Counts.Todo)
			for _, number := range []string{"XW-ZR-2026-014", otherCase} {
				status := http.StatusNotFound
				if slices.Contains(want, number) {
					status = http.StatusOK
				}

				for _, path := range []string{
					"/cases/" + number,
					w.TaskPath(number + ".7"),
					"/cases/" + number + "/events",
					"/cases/" + number + "/verify",
				} {
					require.Equal(t, status, c.Do(http.MethodGet, path, nil).Code, path)
				}

				require.Equal(t, status, c.Do(http.MethodPost, "/copies/"+number+".6/read", nil).Code)
				require.Equal(t,
					status,
					c.Do(http.MethodPost, w.TaskPath(number+".7")+"/actions",
						map[string]any{"action": "answer", "answer": "agree"}).Code,
				)
			}
		})
	}

	// Whoever sees the task for another reason still may not act on it.
	w := servertest.New(t)
	g := servertest.Delegation("g1", "member", "office")
	g.Kinds = []procedure.Kind{"other"}
	w.Delegates(g)

	servertest.RefusedWith(t,
		w.As("office").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions",
			map[string]any{"action": "answer", "answer": "agree"}),
		403,
		"task.not_holder",
	)
}

// answer records that somebody has answered the sample task, after which the sample case is the past of its holders.
func answer(w *servertest.World, by procedure.Actor) {
	command := servertest.NewCommand("member", servertest.SampleNumber)
	command.Actor, command.Files = by, []string{"f1"}
	w.Uploads("f1", "text/plain", by.User)
	w.RecordCommand(command, procedure.TaskAnswered, procedure.Answered{Task: w.TaskID, Stage: "review"})
}

// findRoutesShowing returns the routes that show the sample case or its file to a user.
func findRoutesShowing(w *servertest.World, login string) (found []string) {
	w.App.Access.InvalidateCache()
	c := w.As(login)
	for _, path := range []string{
		"/cases", "/cases?text=" + servertest.SampleNumber, "/tasks?box=done", "/copies", "/events",
		"/cases/" + servertest.SampleNumber, "/cases/" + servertest.SampleNumber + "/events", "/attachments/f1/about",
	} {
		r := c.Do(http.MethodGet, path, nil)
		require.Contains(w.T, []int{http.StatusOK, http.StatusNotFound}, r.Code, path)
		if r.Code == http.StatusOK && (path[1] == 'a' || strings.Contains(r.Body.String(), servertest.SampleNumber)) {
			found = append(found, path)
		}
	}
	return found
}

func TestADeputyGetsNothingOfTheDelegatorsPast(t *testing.T) {
	t.Parallel()
	for _, delegator := range []string{"member", "clerk"} { // who has answered, and who has filed
		w := servertest.New(t)
		withOther(w)
		answer(w, servertest.Actor("member"))
		w.Delegates(servertest.Delegation("g1", delegator, "street2"))

		require.Contains(t, findRoutesShowing(w, delegator), "/attachments/f1/about")
		require.Empty(t, findRoutesShowing(w, "street2"), delegator)
		counts := servertest.Read[record.Counts](t, w.As("street2").Do(http.MethodGet, "/tasks/counts", nil))
		require.Zero(t, counts.Done+counts.Started)
		require.Equal(t, counts.Todo, counts.Copied, "only the copy of the case with the open task")
	}
}

func TestADeputyKeepsTheCasesInWhichHeHasActed(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	withOther(w)
	w.Delegates(servertest.Delegation("g1", "member", "street2"))
	deputy := servertest.Actor("member")
	deputy.User, deputy.For = "street2", "member"
	answer(w, deputy)
	require.NoError(t, w.RevokeDelegation(t.Context(), "g1", w.Now))

	require.Subset(t, findRoutesShowing(w, "street2"),
		[]string{"/cases", "/tasks?box=done", "/cases/" + servertest.SampleNumber})
	servertest.RefusedWith(t, w.As("street2").Do(http.MethodGet, "/cases/"+otherCase, nil), 404, "case.not_found")
}

func TestADeputyKeepsNoCaseThatHeHasOnlyOpened(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	withOther(w)
	w.Delegates(servertest.Delegation("g1", "member", "street2"))
	command := servertest.NewCommand("member", servertest.SampleNumber)
	command.Actor.User, command.Actor.For = "street2", "member"
	w.RecordCommand(command, procedure.TaskRead, procedure.Tasked{Task: w.TaskID})
	require.NoError(t, w.RevokeDelegation(t.Context(), "g1", w.Now))

	require.Empty(t, findRoutesShowing(w, "street2"))
}

// A deputy who sees a case in his own right reads its private fields only while the delegator has a task in it.
func TestADeputyReadsNoPrivateFieldOfTheDelegatorsPast(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithForm(`{"phone":"13800001111"}`))
	w.Kind.Schema = []byte(`{"type":"object","properties":{"phone":{"title":"联系电话"}}}`)
	w.Kind.UI = []byte(`{"only":{"phone":["review"]}}`)
	w.Delegates(servertest.Delegation("g1", "member", "operator"))
	read := func() string {
		page := w.As("operator").Do(http.MethodGet, "/cases/"+servertest.SampleNumber, nil)
		return servertest.Expect(t, http.StatusOK, page).Body.String()
	}

	require.Contains(t, read(), "13800001111")
	answer(w, servertest.Actor("member"))
	require.NotContains(t, read(), "13800001111")
}

// TestLimitedDelegationLive: the live feed says nothing of the other procedures.
func TestLimitedDelegationLive(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	withOther(w)
	g := servertest.Delegation("g1", "member", "street2")
	g.Kinds = []procedure.Kind{"revision"}
	w.Delegates(g)
	l := w.Listen("street2", "")
	require.Equal(t, ": ok", l.First())

	w.Touch(servertest.SampleNumber)
	id := w.Touch(otherCase)
	m := l.Next()
	require.Equal(t, fmt.Sprint(id), m.Id)
	require.Contains(t, m.Data, otherCase)

	m = l.Next()
	require.Equal(t, "counts", m.Event)
	require.Contains(t, m.Data, `"todo":1`)
}

// TestRevokedDelegationEnds: what it showed is gone with it.
// TestDelegationsThatNobodyCanUse are refused when they are given.
func TestDelegationsThatNobodyCanUse(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Shuts("colleague")

	c := w.As("member")
	for body, code := range map[string]string{
		`{"to":"colleague","begin":"2026-09-21","end":"2026-09-30"}`:                 "delegation.disabled",
		`{"to":"member","begin":"2026-09-21","end":"2026-09-30"}`:                    "delegation.self",
		`{"to":"clerk","begin":"2026-09-21","end":"2026-09-20"}`:                     "delegation.term",
		`{"to":"clerk","begin":"2026-09-21","end":"2027-09-30"}`:                     "delegation.long",
		`{"to":"clerk","begin":"2026-09-21","end":"2026-09-30","kinds":["nothing"]}`: "procedure.not_found",
	} {
		r := c.Do(http.MethodPost, "/delegations", body)
		require.GreaterOrEqual(t, r.Code, 400, body)
		require.Equal(t, code, servertest.Read[rest.Problem](t, r).Code, body)
	}
}

func TestRevokedDelegationEnds(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	at := w.Now.Add(-time.Hour)
	g := servertest.Delegation("g1", "member", "street2")
	g.Revoked = &at
	w.Delegates(g)
	servertest.RefusedWith(t, w.As("street2").Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil), 404, "case.not_found")
}
