package workflowtest

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
)

var update = flag.Bool("update", false, "write the golden transcripts anew")

// Golden compares got with the golden file of that name in testdata/transcripts. With -update it writes the file first.
func Golden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", "transcripts", name+".txt")
	if *update {
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(want), got)
}

func transcriptLine(e procedure.Event) string {
	switch e.Type {
	case procedure.CaseStarted:
		return "发起 " + Payload[procedure.Started](e).Title
	case procedure.StageLeft:
		p := Payload[procedure.Left](e)
		return fmt.Sprintf("结束 %s#%d：%s", p.Title, p.Round, p.Text)
	case procedure.TaskOpened:
		p := Payload[procedure.Opened](e)
		return strings.TrimRight(fmt.Sprintf("开启 %s#%d %s %s", p.Title, p.Round, p.Holder.Title(), p.Day), " ")
	case procedure.TaskReminded:
		return "提醒 " + string(Payload[procedure.Reminded](e).Rung)
	case procedure.TaskAnswered:
		p := Payload[procedure.Answered](e)
		return fmt.Sprintf("办理 %s %s：%s", p.Title, e.Actor.Title(), p.Words())
	case procedure.TaskClosed:
		return "关闭 " + Payload[procedure.Dropped](e).Why
	case procedure.ClockStarted:
		p := Payload[procedure.Clocked](e)
		return fmt.Sprintf("起算 %s 至 %s", p.Title, p.Deadline.Day)
	case procedure.ClockPaused:
		return "暂停 " + Payload[procedure.Clocked](e).Title
	case procedure.ClockResumed:
		p := Payload[procedure.Clocked](e)
		return fmt.Sprintf("恢复 %s 至 %s", p.Title, p.Deadline.Day)
	case procedure.ClockRedated:
		p := Payload[procedure.Clocked](e)
		return fmt.Sprintf("改期 %s 由 %s 至 %s", p.Title, p.Was, p.Deadline.Day)
	case procedure.ListPublished:
		p := Payload[procedure.Published](e)
		return fmt.Sprintf("清单 %s %s", p.Version, p.Why)
	case procedure.NoticePosted:
		p := Payload[procedure.Posted](e)
		return fmt.Sprintf("公告 %s %s", p.What, p.Title)
	case procedure.CaseCopied:
		return "抄送 " + Payload[procedure.Copied](e).To.Title()
	case procedure.CasePhased:
		return "阶段 " + Payload[procedure.Phased](e).Text
	case procedure.CaseClosed:
		return "办结 " + Payload[procedure.Closed](e).Outcome.Result
	case procedure.ChildOpened, procedure.ChildRefused, procedure.ChildEnded, procedure.AmendmentOpened,
		procedure.CaseStopped:
		text, _ := wording.EventText(e)
		return text
	case procedure.StageEntered, procedure.ClockStopped, procedure.WaitOpened, procedure.WaitClosed:
		return ""
	}
	return string(e.Type) + " " + e.Actor.Title()
}

// Transcript writes the record as a lawyer reads it. Lines of one instant are sorted: the order of parallel
// branches is not fixed.
func (c *Harness) Transcript() string {
	var lines []string
	for _, e := range c.Events {
		if line := transcriptLine(e); line != "" {
			at := e.At.In(calendar.Zone)
			form := "01-02 15:04 "
			if at.Year() != c.Events[0].At.In(calendar.Zone).Year() {
				form = "2006-" + form
			}
			lines = append(lines, at.Format(form)+line)
		}
	}
	sort.SliceStable(lines, func(i, j int) bool { return lines[i] < lines[j] })
	return strings.Join(lines, "\n") + "\n"
}
