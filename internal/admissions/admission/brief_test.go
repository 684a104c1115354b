package admission

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// caseRecord is the record of one case, in a district whose units are named by their codes.
type caseRecord struct {
	procedure.Reads
	events []procedure.Event
}

func (r caseRecord) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	return r.events, nil
}

func (caseRecord) UnitNames(_ context.Context, codes ...string) ([]string, error) { return codes, nil }

func TestAnInquiryLeadsWithTheComplaintOfItsRound(t *testing.T) {
	t.Parallel()
	complaint := func(unit, text string) procedure.Event {
		by := procedure.Actor{Name: "王主任", Unit: unit}
		e := procedure.NewEvent(procedure.CaseComplained, day("2026-11-02").Start(), by, "",
			procedure.Complained{Unit: unit})
		e.Note = text
		return e
	}
	inquiry := func(round int) procedure.Event {
		return event(procedure.StageEntered, procedure.Entered{Stage: Inquiry.Name, Round: round})
	}

	decided := []procedure.Event{
		answered("a", 1, procedure.AgreeIf, "只在工作日"),
		event(procedure.StageLeft, procedure.Left{Stage: Decision.Name, Answer: procedure.AgreeIf}),
	}
	reads := caseRecord{events: []procedure.Event{
		complaint("杏花社区", "要求排名"), inquiry(1),
		complaint("北辰社区", "要求周末值班"), complaint("槐荫社区", "要求另建台账"), inquiry(2),
	}}

	in := hook.Briefing{Stage: Inquiry.Name, Events: decided}
	in.IsHidden = func(procedure.Event) bool { return false }
	b, err := intake{reads}.briefOfTask(t.Context(), in)
	require.NoError(t, err)
	require.Equal(t, "北辰社区反映加码", b.Headline)
	require.Equal(t, "王主任于2026年11月2日反映：\n要求周末值班", b.Note)

	messages := slicex.Map(b.Findings, func(f procedure.Finding) string { return f.Message })
	require.Contains(t, messages, "联席会议议定的准入条件：只在工作日")
	require.Contains(t, messages, "另有 1 条加码问题待核查，本条办结后依次办理")

	in.IsHidden = func(procedure.Event) bool { return true }
	b, err = intake{reads}.briefOfTask(t.Context(), in)
	require.NoError(t, err)
	require.Equal(t, "联席会议议定的准入条件", b.Headline, "the applicant reads nothing of the complaint")
	require.Equal(t, "只在工作日", b.Note)
	require.Len(t, b.Findings, 1)
	require.Equal(t, "admission.complaint_hidden", b.Findings[0].Code)
}

func TestEachSilentMemberHasItsOwnWord(t *testing.T) {
	t.Parallel()
	var h procedure.History
	var events []procedure.Event
	add := func(kind procedure.EventType, payload any) {
		events = append(events, procedure.NewEvent(kind, time.Time{}, procedure.SystemEngine, "", payload))
	}
	add(procedure.TaskUnmanned, procedure.Tasked{Task: "乙"})
	add(procedure.TaskUnmanned, procedure.Tasked{Task: "丙"})
	add(procedure.TaskMoved, procedure.Moved{Task: "丙"})
	for _, unit := range []string{"甲", "乙", "丙"} {
		opened := procedure.Opened{Task: unit, Stage: JointReview.Name, Holder: procedure.Holder{UnitName: unit}}
		h.Tasks = append(h.Tasks, procedure.OpenedTask{Opened: opened})
		add(procedure.TaskClosed, procedure.Dropped{Task: unit, Cause: procedure.DropSilent})
	}

	var b hook.Brief
	require.NoError(t, warnOfSilence(&b, h, events))

	require.Equal(t, "评估会审中，甲、丙逾期未反馈，乙未反馈，不视为同意", b.Findings[0].Message)
}
