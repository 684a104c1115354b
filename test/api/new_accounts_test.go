package api

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

// controlledByAdmin records that the administrator has made a change to accounts an hour ago, and that their holders
// have set passwords.
func controlledByAdmin(w *servertest.World, kind record.ControlKind, logins ...string) {
	for _, login := range logins {
		w.Exec(fmt.Sprintf(
			"INSERT INTO account_controls VALUES ('%[1]s-%[2]s', '%[2]s', 'admin', '%[1]s', %[3]d, %[3]d, 0, '', '')",
			kind, login, w.App.Clock.Now().Add(-time.Hour).UnixMicro(),
		))
	}
}

// markedSteps returns the audit entries about steps that passed with accounts under common control.
func markedSteps(w *servertest.World) (marks []record.AuditEntry) {
	page := servertest.Read[record.Page[record.AuditEntry]](w.T,
		w.As("auditor").Do(http.MethodGet, "/deeds?kind=account", nil))
	for _, e := range page.Items {
		if strings.Contains(e.What, "同一人经手") {
			marks = append(marks, e)
		}
	}
	return marks
}

func agreeAs(w *servertest.World, login string) *httptest.ResponseRecorder {
	return w.As(login).Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", `{"action":"answer","answer":"agree"}`)
}

func sampleAccountNotes(w *servertest.World) []cases.AccountNote {
	return servertest.Read[cases.CaseDetail](w.T,
		w.As("auditor").Do(http.MethodGet, "/cases/"+servertest.SampleNumber, nil)).AccountNotes
}

func TestNewAccountsPassWithAMarkAndResetOnesDoNot(t *testing.T) {
	t.Parallel()
	steps := map[string]func(*testing.T) *servertest.World{
		"joint signing": func(t *testing.T) *servertest.World {
			return servertest.Cosigning(t, procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}, "street")
		},
		"approval of a colleague's work": func(t *testing.T) *servertest.World {
			w := servertest.New(t)
			w.Kind.Stages[0].Confirms, w.Kind.Stages[0].Approves = []string{"file"}, true
			w.AgreeTask(w.OpenTask(servertest.SampleNumber, procedure.Opened{Stage: "file"}), "street")
			return w
		},
		"call-back": func(t *testing.T) *servertest.World {
			w := servertest.New(t)
			stage := &w.Kind.Stages[0]
			stage.Confirms = []string{"file"}
			stage.Options = append(stage.Options, procedure.Option{
				Answer:   "satisfied",
				Effect:   procedure.Forward,
				Resident: "解决了，满意",
			})
			w.AgreeTask(w.OpenTask(servertest.SampleNumber, procedure.Opened{Stage: "file"}), "street")
			return w
		},
	}
	for name, begin := range steps {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := begin(t)
			controlledByAdmin(w, record.ControlCreated, "street", "member")
			controlledByAdmin(w, record.ControlWorkplace, "street", "member") // as a staff table brings them
			servertest.Expect(t, 200, agreeAs(w, "member"))
			marks := markedSteps(w)
			require.Len(t, marks, 1)
			require.Equal(t, servertest.SampleNumber, marks[0].Thing)
			require.Equal(t, "member", marks[0].By.User)
			require.Empty(t, sampleAccountNotes(w))
			task := servertest.Read[cases.TaskDetail](t,
				w.As("member").Do(http.MethodGet, w.TaskPath(w.TaskID), nil)).Task
			stored := record.ControlMark{
				Step:    task.Title,
				Control: record.Control{ID: string(record.ControlCreated) + "-member"},
			}
			require.NoError(t, w.MarkControls(t.Context(), servertest.SampleNumber, []record.ControlMark{stored}))
			require.Empty(t, sampleAccountNotes(w), "nor is a stored mark shown")

			for _, reset := range []record.ControlKind{
				record.ControlPassword, record.ControlFactor, record.ControlIdentity,
			} {
				w = begin(t)
				controlledByAdmin(w, record.ControlCreated, "street", "member")
				controlledByAdmin(w, reset, "member")
				p := servertest.RefusedWith(t, agreeAs(w, "member"), 409, access.CodeSamePerson)
				require.Regexp(t, "中确认[^、]+的账号由本人使用", p.Detail, "only the reset account")
				require.Empty(t, markedSteps(w))
				servertest.Expect(t, 204, w.Verifies("auditor", "member"))
				servertest.Expect(t, 200, agreeAs(w, "member"))
			}
		})
	}
}

func TestAnApprovalShowsOnlyAnUnverifiedReset(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	controlledByAdmin(w, record.ControlCreated, "clerk", "member")
	servertest.Expect(t, 200, agreeAs(w, "member"))
	require.Len(t, markedSteps(w), 1)
	require.Empty(t, sampleAccountNotes(w))

	w = servertest.New(t)
	controlledByAdmin(w, record.ControlCreated, "clerk")
	controlledByAdmin(w, record.ControlPassword, "member")
	servertest.Expect(t, 200, agreeAs(w, "member"))
	require.Len(t, sampleAccountNotes(w), 1)
	servertest.Expect(t, 204, w.Verifies("auditor", "member"))
	require.Empty(t, sampleAccountNotes(w))
}

func TestARefusedAnswerLeavesNoMark(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	controlledByAdmin(w, record.ControlPassword, "clerk", "member")
	w.OnSend = func(record.Command) error { return procedure.CaseOver() }
	servertest.Expect(t, 409, agreeAs(w, "member"))
	require.Empty(t, markedSteps(w))
	require.Empty(t, sampleAccountNotes(w))
}

func TestNewAccountsOfASingleOfficeCountAndAreMarked(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	w.Exec("DELETE FROM posts WHERE id = 'p-operator'")
	controlledByAdmin(w, record.ControlCreated, "street", "witness")
	servertest.Expect(t, 200, entersCount(w, "street"))
	servertest.Expect(t, 200, entersCount(w, "witness"))
	notes := electionAccountNotes(w)
	require.Len(t, notes, 1)
	require.Contains(t, notes[0].Text, "可能由同一人控制")
}

func TestNewAccountsDoNotCountAndTheFirstDayPageSaysSo(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	require.Contains(t, w.As("admin").Do(http.MethodGet, "/setup", nil).Body.String(), "参与计票、监票、录入表决票和各类复核前须完成身份核实")
	controlledByAdmin(w, record.ControlCreated, "street", "witness")
	servertest.Expect(t, 200, entersCount(w, "street"))
	servertest.RefusedWith(t, entersCount(w, "witness"), 409, access.CodeSamePerson)
}

func TestAPostUntilTheLastDateHasNoEnd(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	post := admin.NewPost{
		User: "clerk",
		Unit: "XW",
		Role: procedure.PurchaseOffice,
		From: "2026-09-01",
		To:   "9999-12-31",
	}
	r := w.As("admin").Do(http.MethodPost, "/posts", post)
	servertest.Expect(t, 200, r)
	require.Empty(t, servertest.Read[record.Post](t, r).To)
}
