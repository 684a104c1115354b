package resultcheck

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestCheckEnding(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, time.November, 16, 0, 0, 0, 0, time.UTC)
	event := func(kind procedure.EventType, payload any) procedure.Event {
		return procedure.NewEvent(kind, at, procedure.Actor{}, "", payload)
	}

	options := []procedure.Option{
		{Answer: "agree", Last: true},
		{Answer: "object", Effect: procedure.Stop},
		{Answer: "paid", Pays: true, Then: []string{"next"}},
		{Answer: "pass", Then: []string{"next"}},
		{Answer: "depends"},
	}

	ask := func(task, stage string, sign procedure.Sign) procedure.Event {
		return event(procedure.TaskOpened, procedure.Opened{Task: task, Stage: stage, Sign: sign, Options: options})
	}
	says := func(stage string, a procedure.Answer) procedure.Event {
		return event(procedure.TaskAnswered, procedure.Answered{Task: "1", Stage: stage, Answer: a})
	}

	ends := func(state procedure.CaseState, command string, after time.Duration) procedure.Event {
		return procedure.NewEvent(procedure.CaseClosed, at.Add(after), procedure.Actor{}, command, procedure.Closed{
			Outcome: procedure.Outcome{State: state},
		})
	}

	review, next := ask("1", "review", procedure.Single), ask("2", "next", procedure.Single)
	left := event(procedure.StageLeft, procedure.Left{Stage: "review"})
	reopened := event(procedure.TaskReopened, procedure.Tasked{Task: "1"})
	withdrawn, terminated := ends(procedure.Withdrawn, "c", 0), ends(procedure.Terminated, "c", 0)
	type events = []procedure.Event

	for name, test := range map[string]struct {
		events events
		want   string
	}{
		"withdrawn before any answer": {events{review, withdrawn}, ""},
		"approved": {
			events{review, says("review", "agree"), left, ends(procedure.Completed, "", 0)},
			"",
		},
		"approved and withdrawn":       {events{review, says("review", "agree"), withdrawn}, "ending.overtaken"},
		"rejected and terminated":      {events{review, says("review", "object"), terminated}, "ending.overtaken"},
		"withdrawn during its effects": {events{review, says("review", "agree"), left, withdrawn}, "ending.overtaken"},
		"ended after it stood still": {
			events{review, says("review", "agree"), left, ends(procedure.Terminated, "c", time.Hour)},
			"",
		},
		"an end that depends on values": {events{review, says("review", "depends"), withdrawn}, "ending.overtaken"},
		"its next stage was opened":     {events{review, says("review", "depends"), left, next, withdrawn}, ""},
		"another stage would follow":    {events{review, says("review", "pass"), withdrawn}, ""},
		"another lane is open":          {events{next, review, says("review", "agree"), left, withdrawn}, ""},
		"others have still to sign": {
			events{ask("1", "review", "all"), ask("2", "review", "all"), says("review", "agree"), withdrawn},
			"",
		},
		"the first answer decides": {
			events{
				ask("1", "review", procedure.Any),
				ask("2", "review", procedure.Any),
				says("review", "agree"),
				withdrawn,
			},
			"ending.overtaken",
		},
		"paid and withdrawn":   {events{review, says("review", "paid"), withdrawn}, "ending.paid"},
		"paid and terminated":  {events{review, says("review", "paid"), left, next, terminated}, ""},
		"a payment taken back": {events{review, says("review", "paid"), reopened, withdrawn}, ""},
		"sealed and withdrawn": {
			events{ask("1", "vote", procedure.Single), says("vote", "pass"), withdrawn},
			"ending.sealed",
		},
		"unsealed and withdrawn": {
			events{
				ask("1", "vote", procedure.Single),
				says("vote", "pass"),
				ask("2", "again", procedure.Single),
				withdrawn,
			},
			"",
		},
		"an amendment is dropped": {
			events{ask("1", "change", procedure.Single), says("change", "object"), withdrawn},
			"",
		},
	} {
		p := procedure.Procedure{
			Withdrawal: procedure.Withdrawal{Sealed: "vote", Unsealed: []string{"again"}},
			Stages:     []procedure.Stage{{Name: "change", Amends: new(procedure.Amendment)}},
		}
		found, err := Check(Case{
			Events:    append(events{event(procedure.CaseStarted, procedure.Started{})}, test.events...),
			Procedure: p,
		})
		require.NoError(t, err, name)
		codes := ""
		for _, f := range found {
			codes += f.Code
		}
		require.Equal(t, test.want, codes, name)
	}
}

func TestCheckSplit(t *testing.T) {
	t.Parallel()
	first := Purchase{Number: "A", Item: "保洁", Year: 2026, Sum: 200, Limit: 300}
	for name, c := range map[string]struct {
		second Purchase
		named  int
	}{
		"on the limit":     {Purchase{"B", "保 洁", 2026, 100, 300}, 2},
		"below it":         {Purchase{"B", "保洁", 2026, 99, 300}, 0},
		"another item":     {Purchase{"B", "绿化", 2026, 200, 300}, 0},
		"another year":     {Purchase{"B", "保洁", 2027, 200, 300}, 0},
		"the limit is new": {Purchase{"B", "保洁", 2026, 200, 500}, 0},
	} {
		require.Len(t, CheckSplit([]Purchase{first, c.second}), c.named, name)
	}
}
