package store_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
)

// testSelectedEvents: the page of a case finds the few events that it needs among the others.
func testSelectedEvents(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	ctx := t.Context()
	number := Command("").Case
	filing := procedure.Filing{Case: number, Kind: storetest.Kind, District: "XW", Initiator: storetest.Initiator}
	s := storetest.Begin(number, storetest.Initiator, procedure.Started{Filing: filing, Title: number})
	for _, id := range []string{"plain", "doubted"} { // events 2 to 5
		require.NoError(t, b.SaveAttachment(ctx, record.Attachment{
			ID:   id,
			Name: "凭证.pdf",
			By:   storetest.Officer.User,
			At:   storetest.Now,
		}))
		c := Command(id)
		c.Task = s.Task(storetest.StreetB, 3)
		c.Files = []string{id}
		c.Warnings = []procedure.Finding{{Level: procedure.Warn, Code: id, Doubt: id == "doubted"}}
		storetest.Submit(t, b, c)
		s.Add(procedure.TaskAnswered, storetest.Officer, id, procedure.Answered{
			Task:   c.Task,
			Stage:  "review",
			Round:  1,
			Answer: procedure.Agree,
		})
	}
	service := storetest.Officer
	service.Role = procedure.Service
	s.Add(procedure.CaseCopied, service, "", procedure.Copied{Copy: "a", To: storetest.StreetB})
	s.Add(procedure.CaseCopied, storetest.Officer, "", procedure.Copied{Copy: "b", To: storetest.StreetB})
	s.Add(procedure.CasePhased, procedure.SystemEngine, "", procedure.Phased{State: procedure.Executing})
	storetest.AppendAll(t, b, s)

	seqs := func(events []procedure.Event, err error) []int64 {
		require.NoError(t, err)
		return slicex.Map(events, func(e procedure.Event) int64 { return e.Seq })
	}
	require.Empty(t, seqs(b.EventsWithFiles(ctx, number, nil)))
	require.Equal(t, []int64{3}, seqs(b.EventsWithFiles(ctx, number, []string{"unknown", "plain"})))
	require.Equal(t, []int64{3, 5},
		seqs(b.EventsWithFiles(ctx, number, slices.Repeat([]string{"plain", "doubted"}, 1000))))
	require.Equal(t, []int64{6}, seqs(b.ServiceCopies(ctx, number)))
	require.Equal(t, []int64{8}, seqs(b.RareEvents(ctx, number)))
	doubted, err := b.DoubtedAnswers(ctx, number)
	require.NoError(t, err)
	require.Len(t, doubted, 1)
	require.Equal(t, "doubted", doubted[0].Warnings[0].Code)
}
