package servertest

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/opsapi"
	"gongzhi/server/residents"
)

// This file has helpers and sample data that the API tests of several packages share.

// Kept returns a dump of the stored data, without the tables that every request writes.
func (w *World) Kept() string {
	w.T.Helper()
	pools, err := w.Pools()
	require.NoError(w.T, err)
	var all strings.Builder
	fmt.Fprintln(&all, len(w.Sent))

	for _, table := range strings.Fields(
		Ask[string](w, "SELECT group_concat(name, ' ') FROM sqlite_master WHERE type = 'table'"),
	) {
		if slices.Contains([]string{"sessions", "deeds", "deed_chain", "onces"}, table) {
			continue
		}
		_, rows := storetest.ScanRows(w.T, pools["write"], "SELECT * FROM "+table)
		for _, values := range rows {
			fmt.Fprintln(&all, table, values)
		}
	}

	return all.String()
}

// Confirms approves the only pending proposal as a user, and returns the result's text.
func (w *World) Confirms(login string) string {
	w.T.Helper()
	c := w.As(login)
	waiting := Read[[]opsapi.ProposalView](w.T, c.Do(http.MethodGet, "/remedies", nil))
	require.Len(w.T, waiting, 1)
	require.True(w.T, waiting[0].MayDecide)
	return ReadOK[opsapi.RemedyResult](w.T,
		c.Do(http.MethodPost, "/remedies/"+waiting[0].ID+"/confirm", `{"reason":"已向本人核实"}`)).Text
}

// StaffFile is a staff import of one community with two posts.
const StaffFile = "单位,单位代码,单位层级,上级单位,姓名,账号,岗位\n银杏社区,0104,社区,XW-01,示例-林杏,lin,社区主任\n银杏社区,,,,示例-郑八,director,社区党组织书记\n"

// Brings uploads a CSV file. fields are further form fields, as name and value pairs.
func (c *Client) Brings(path, file string, fields ...string) *httptest.ResponseRecorder {
	c.T.Helper()
	values := map[string]string{}
	for i := 0; i < len(fields); i += 2 {
		values[fields[i]] = fields[i+1]
	}
	return c.Do(http.MethodPost, path, FileForm("表.csv", []byte(file), values))
}

// Answer answers the sample task under an idempotency key, and returns the status and body.
func (w *World) Answer(c *Client, key string, body map[string]any) (int, string) {
	w.T.Helper()
	body["action"] = "answer"
	r := c.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", body)
	return r.Code, r.Body.String()
}

// Supplementing returns a World in which the clerk has been asked to correct an application.
func Supplementing(t *testing.T) *World {
	supplement := procedure.Option{
		Answer:  procedure.Supplement,
		Label:   "退回补正",
		Effect:  procedure.Forward,
		Opinion: true,
		Then:    []string{"correction"},
	}

	review := SampleTask()
	review.Options = append(review.Options, supplement)
	w := New(t, func(c *Config) { c.Task = review })
	w.Kind.Schema = []byte(`{"properties":{"title":{"title":"事项"},"urgent":{"title":"紧急通道"}}}`)
	w.Kind.Fixed = []string{"urgent"}
	w.Kind.Stages[0].Options = review.Options
	correction := SupplementTask()

	w.Kind.Stages = append(w.Kind.Stages, procedure.Stage{
		Name:    "correction",
		Title:   "补正材料",
		Editing: procedure.Editing{EditsForm: true, Writes: []string{procedure.Application}},
		Options: correction.Options,
		Seat:    procedure.Seat{Role: procedure.DepartmentClerk, Where: procedure.AtInitiator},
	})

	asking := NewCommand("member", SampleNumber)
	asking.Opinion = "事项写得不清"
	asking.Fields = json.RawMessage(`{"disputed":["title"]}`)

	w.RecordCommand(asking, procedure.TaskAnswered, procedure.Answered{
		Task:   w.OpenTask(SampleNumber, review),
		Stage:  review.Stage,
		Round:  1,
		Answer: supplement.Answer,
		Label:  supplement.Label,
	})

	correction.Task = SupplementID
	w.OpenTask(SampleNumber, correction)
	return w
}

// SupplementID is the id of the clerk's task in the World of Supplementing.
const SupplementID = SampleNumber + ".10"

// SupplementTask returns that task without its id.
func SupplementTask() procedure.Opened {
	return procedure.Opened{
		Stage: "correction",
		Title: "补正材料",
		Does:  "补正材料",
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "提交补正", Effect: procedure.Forward, Then: []string{"review"}},
		},
		Holder: procedure.Holder{Unit: "XW-TJ", UnitName: "区统计局", Role: procedure.DepartmentClerk},
	}
}

// foreseeing ends a case on the day that is assumed last. Real forecasts are tested with the workflows.
type foreseeing struct{}

func (foreseeing) Forecast(
	_ context.Context, f procedure.Filing, _ json.RawMessage, assumed []schedule.Assumption,
) (out schedule.Forecast, _ error) {
	for _, a := range assumed {
		out.End = a.Day.String()
	}
	return out, nil
}

func (foreseeing) Effects(
	context.Context, procedure.Filing, json.RawMessage, []procedure.Command,
) (none schedule.Effects, _ error) {
	return none, nil
}

func draft(id, user string) record.Draft {
	return record.Draft{ID: id, User: user, Unit: Actor(user).Unit, Kind: "admission", Form: []byte(`{}`)}
}

// Attachment returns a sample attachment uploaded by a user.
func Attachment(id, by string) record.Attachment {
	return record.Attachment{ID: id, Name: "清单 \"一\".txt", Type: "text/plain", Size: 6, SHA256: "sha", By: by}
}

// Delegation returns a sample delegation that is in force.
func Delegation(id, from, to string) record.Delegation {
	return record.Delegation{ID: id, From: from, FromName: "示例-李四", To: to, Begin: "2026-09-01", End: "2026-09-30"}
}

// AsPrincipal returns a request context with a user's principal.
func AsPrincipal(t *testing.T, w *World, login string) context.Context {
	t.Helper()
	w.App.Access.InvalidateCache()
	who, err := w.App.Access.Principal(t.Context(), login, access.AnyPost)
	require.NoError(t, err)
	require.NotNil(t, who)
	return access.NewContext(t.Context(), who)
}

const (
	// LampForm is a resident's report of a broken lamp, and LampKey its idempotency key.
	LampForm = `{"topic":"路灯、楼道灯不亮","what":"不亮","community":"0101","place":"3-1 楼"}`
	LampKey  = "key-of-the-resident-1"
)

// Reports files a resident's report through the public API.
func (c *Client) Reports(key, kind, form string, pictures ...[]byte) *httptest.ResponseRecorder {
	c.T.Helper()
	var files []apiclient.File
	for _, picture := range pictures {
		files = append(files, apiclient.File{Field: "pictures", Name: "王芳的手机.jpg", Content: picture})
	}
	return c.Keyed(key, http.MethodPost, "/public/cases",
		apiclient.Multipart(map[string]string{"kind": kind, "form": form}, files...))
}

// ReportNumber is the number of the first report that is filed.
const ReportNumber = "XW-BS-2026-001"

// TakesReports publishes the procedure for residents' reports.
func (w *World) TakesReports() { w.Defines("xw-report", library.Template("report"), true) }

// CalledBack sets up a resident's report that the grid escalated and the community solved, and that awaits the
// callback.
func (w *World) CalledBack() {
	w.TakesReports()
	number := Read[residents.PublicReceipt](w.T, w.Client().Reports(LampKey, "xw-report", LampForm)).Number
	kind := library.Template("report").Procedure()

	open := func(id, name string) {
		stage, _ := kind.Stage(name)
		w.OpenTask(number, procedure.Opened{
			Task:    id,
			Stage:   name,
			Options: stage.Options,
			Holder:  procedure.Holder{UnitName: "槐荫社区"},
		})
	}

	answer := func(id, stage string, answer procedure.Answer, opinion string) {
		open(id, stage)
		c := NewCommand("director", number)
		c.Opinion = opinion
		w.RecordCommand(c, procedure.TaskAnswered, procedure.Answered{Task: id, Stage: stage, Answer: answer})
	}

	answer("t1", "grid", "up", "内部的理由")
	answer("t2", "local", "solved", "已经修好")
	open("t3", "callback")
}

// Calendar2026 returns the calendar's table for 2026 as JSON.
func (w *World) Calendar2026() string {
	cal, err := w.Calendar(w.T.Context(), "")
	require.NoError(w.T, err)
	for _, y := range cal.Years() {
		if y.Year == 2026 {
			raw, err := json.Marshal(y)
			require.NoError(w.T, err)
			return string(raw)
		}
	}
	w.T.Fatal("no calendar of 2026")
	return ""
}

// Stock stores the objects that the sample requests refer to.
func (w *World) Stock() {
	_, err := w.SaveDraft(w.T.Context(), draft("d1", "clerk"))
	require.NoError(w.T, err)
	w.Uploaded(Attachment("f1", "clerk"))
	w.Blobs["sha"] = []byte("内容")
	command := NewCommand("clerk", SampleNumber)
	command.ID = "c1"
	w.RecordCommand(command, procedure.ClockStarted, ApprovalClock(w.T))
	w.Delegates(Delegation("g1", "member", "colleague"))
	w.AddSampleLists()
	w.StockOps()
	w.StockMessages()
}

// APIActions returns the actions that the API schema of a task's or a case's action accepts.
func APIActions(w *World, schema string) (actions []procedure.Action) {
	for _, a := range w.App.Server.OpenAPI().Components.Schemas.Map()[schema].Properties["action"].Enum {
		actions = append(actions, procedure.Action(a.(string)))
	}
	return actions
}

// Cosigning returns a World whose open task is one seat of a co-signing (会签). A user has signed in the other seat.
func Cosigning(t *testing.T, other procedure.Holder, signer string) *World {
	seat := SampleTask()
	seat.Sign = procedure.All
	w := New(t, func(c *Config) { c.Task = seat })
	w.Kind.Stages[0].Sign = procedure.All
	seat.Holder = other
	w.AgreeTask(w.OpenTask(SampleNumber, seat), signer)
	return w
}
