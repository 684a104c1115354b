package notify_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestConsentsThatOpenTogetherShareOneMessage(t *testing.T) {
	t.Parallel()
	type change func(first *record.Task, second *procedure.Stage)
	sourceAfter := func(edit change) string {
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{consent.CommitteeAdvice, consent.Advice}})
		edit(s.open(consent.CommitteeAdvice, "0103", 1), &s.Procedure.Stages[1])
		second := *s.open(s.Procedure.Stages[1], "0103", 1)
		e := procedure.NewEvent(procedure.TaskOpened, s.now, procedure.SystemEngine, "",
			procedure.Opened{Task: second.ID})
		e.Case, e.Seq = "N", 1
		m, err := s.OwnMessage(e, func(string) (record.Task, error) { return second, nil })
		require.NoError(t, err)
		require.Equal(t, second.Holder, m.To)
		require.NotEqual(t, "N.0", m.Source, "the outbox keeps both messages")
		require.True(t, strings.HasPrefix(m.Source, m.SharedSource()), "it is sorted after the first")
		return m.SharedSource()
	}
	require.Equal(t, "N.0", sourceAfter(func(*record.Task, *procedure.Stage) {}))
	require.Equal(t, "N.0", sourceAfter(func(first *record.Task, _ *procedure.Stage) { first.Sign = procedure.Any }))
	offering := func(o procedure.Option) change {
		o.Effect = procedure.Forward
		return func(_ *record.Task, second *procedure.Stage) { second.Options = []procedure.Option{o} }
	}
	require.Equal(t, "N.0", sourceAfter(offering(procedure.Option{Consents: true})))

	for name, edit := range map[string]change{
		"an older task": func(first *record.Task, _ *procedure.Stage) {
			first.OpenedAt = first.OpenedAt.Add(-time.Minute)
		},
		"optional":       func(_ *record.Task, second *procedure.Stage) { second.Optional = true },
		"an opinion":     offering(procedure.Option{Consents: true, Opinion: true}),
		"an attachment":  offering(procedure.Option{Consents: true, Attachment: true}),
		"an addressee":   offering(procedure.Option{Consents: true, To: &procedure.Addressee{}}),
		"a linked case":  offering(procedure.Option{Consents: true, Opens: &procedure.Prefill{}}),
		"a submission":   offering(procedure.Option{Answer: procedure.Submit}),
		"a read task":    func(first *record.Task, _ *procedure.Stage) { first.ReadAt = &first.OpenedAt },
		"a closed task":  func(first *record.Task, _ *procedure.Stage) { first.State = record.TaskClosed },
		"another unit":   func(first *record.Task, _ *procedure.Stage) { first.Holder.Unit = "0102" },
		"another period": func(first *record.Task, _ *procedure.Stage) { first.Subject = "2026年10月" },
		"added signer":   func(first *record.Task, _ *procedure.Stage) { first.Added = "before" },
		"the same stage": func(first *record.Task, second *procedure.Stage) { first.Stage = second.Name },
		"a form":         func(_ *record.Task, second *procedure.Stage) { second.EditsForm = true },
		"co-signing":     func(_ *record.Task, second *procedure.Stage) { second.Sign = procedure.All },
		"no consent":     func(_ *record.Task, second *procedure.Stage) { second.Options = second.Options[1:] },
	} {
		require.Equal(t, "N.1", sourceAfter(edit), name)
	}
}
