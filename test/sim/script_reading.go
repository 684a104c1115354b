package sim

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/notifyapi"
)

// TaskAs returns the open task of a stage as its holder gets it.
func TaskAs(c *Case, by *Actor, stage string) (found cases.TaskView) {
	var d cases.CaseDetail
	by.Get("/cases/" + c.Number).Must().Into(&d)
	for _, task := range d.Tasks {
		if task.Stage == stage && task.Unfinished() {
			found = task
		}
	}
	return found
}

// ApprovalText returns the text of a case's approval form as somebody downloads it.
func ApprovalText(c *Case, by *Actor) string {
	return WordText(DownloadPapers(by, documents.DocumentView{Case: c.Number, Kind: "approval"}).Must().Body)
}

// CopyReasons returns the unit and the reason of each copy that a case has sent.
func CopyReasons(c *Case) []string {
	var reasons []string
	for _, e := range EventsOf[procedure.Copied](c, procedure.CaseCopied) {
		reasons = append(reasons, e.Value.To.Unit+e.Value.Why)
	}
	return reasons
}

// MessagesOf hands out the waiting messages, and returns the texts of a user's messages of one kind, the latest first.
func MessagesOf(a *Actor, kind notify.Kind) (texts []string) {
	_, err := a.W.Program.Store.FanOut(context.Background(), notify.Tick{Engine: a.W.EngineNow, Case: a.W.Now()})
	if err != nil {
		a.W.Fatalf("script.messages", "", "%v", err)
	}
	var page record.Page[notifyapi.MessageView]
	a.Get("/me/messages?limit=200").Into(&page)
	for _, m := range page.Items {
		if m.Kind == kind {
			texts = append(texts, m.Text)
		}
	}
	return texts
}

// FindAnswered returns the last task of a stage, which must be done.
func FindAnswered(t *testing.T, c *Case, stage string) (found cases.TaskView) {
	for _, task := range c.Tasks {
		if task.Stage == stage {
			found = task
		}
	}
	require.NotEmpty(t, found.Answer, stage)
	return found
}

// PayersFindings returns what the task of a paying stage tells its holder, a finding on each line.
func PayersFindings(c *Case, stage string) string {
	task := OpenTask(c, stage)
	var page cases.CaseDetail
	c.W.Actor(task.Holder.Unit, task.Holder.Role).Get("/cases/" + c.Number).Into(&page)
	var lines []string
	for _, t := range page.Tasks {
		if t.ID == task.ID {
			lines = slicex.Map(t.Brief.Findings, func(f procedure.Finding) string { return f.Code + " " + f.Message })
		}
	}
	return strings.Join(lines, "\n")
}

// LastTaskOf returns the last task of a stage.
func LastTaskOf(c *Case, stage string) (last cases.TaskView) {
	for _, t := range c.Tasks {
		if t.Stage == stage {
			last = t
		}
	}
	return last
}

// AnswererOf returns somebody in the post that held the last task of a stage.
func AnswererOf(c *Case, stage string) *Actor {
	holder := LastTaskOf(c, stage).Holder
	return c.W.Actor(holder.Unit, holder.Role)
}

// Mentions reports whether the body of the response contains a text.
func (r *Response) Mentions(text string) bool { return bytes.Contains(r.Body, []byte(text)) }

// Lists reports whether the list at a path shows a case to an actor.
func Lists(a *Actor, path string, c *Case) bool {
	var page record.Page[struct{ Number, Case string }]
	a.Get(path).Into(&page)
	for _, item := range page.Items {
		if item.Number == c.Number || item.Case == c.Number {
			return true
		}
	}
	return false
}

// DoubtsOf returns the warnings that a reader sees on the page of a case.
func DoubtsOf(c *Case, reader *Actor) []cases.AnswerDoubt {
	var detail cases.CaseDetail
	reader.Get("/cases/" + c.Number).Into(&detail)
	return detail.Warnings
}

// RequireDoubt requires that a reader finds a doubt on the page of a case and in its events.
func RequireDoubt(t *testing.T, c *Case, reader *Actor, code, says string) {
	t.Helper()
	doubts := DoubtsOf(c, reader)
	at := slices.IndexFunc(doubts, func(d cases.AnswerDoubt) bool { return d.Code == code })
	require.GreaterOrEqual(t, at, 0, "%v", doubts)
	require.Contains(t, doubts[at].Message, says)
	require.Contains(t, string(reader.Get("/cases/"+c.Number+"/events?limit=500").Must().Body), doubts[at].Message)
}

// ReadPaper downloads a Word document of a case, expects it to contain some words, and returns its text.
func ReadPaper(t *testing.T, by *Actor, c *Case, kind string, says ...string) string {
	t.Helper()
	r := by.Get("/documents/" + kind + "/docx?case=" + c.Number).Must()
	return RequireWords(t, documenttest.TextOf(t, r.Body), says...)
}
