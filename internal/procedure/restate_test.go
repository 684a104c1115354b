package procedure

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/slicex"
)

// formLog is the log of a case whose events carry forms.
type formLog []Event

func (l formLog) add(kind EventType, payload any, fields string) formLog {
	e := NewEvent(kind, time.Time{}, SystemEngine, "", payload)
	e.Case = "N"
	e.Seq = int64(len(l) + 1)
	e.Fields = []byte(fields)
	return append(l, e)
}

func (l formLog) answer(form string) formLog {
	return l.add(TaskAnswered, Answered{Amends: &Amends{}}, form)
}

func (l formLog) correct(since int64, form string) formLog {
	return l.add(CaseCorrected, Corrected{CorrectedFields: CorrectedFields{Since: since}}, form)
}

func filedLog(form string) formLog {
	return WithFiledForm(formLog{}.add(CaseStarted, Started{}, ""), []byte(form))
}

func fieldsOf(events []Event) []string {
	return slicex.Map(events, func(e Event) string { return string(e.Fields) })
}

func TestRestate_CorrectsTheFormsSinceTheSlip(t *testing.T) {
	t.Parallel()
	stored := filedLog(`{"a":7}`).answer(`{"a":1}`).
		answer(`{"a":7}`).
		answer(`{"a":7,"b":2}`).
		correct(3, `{"a":70,"b":2}`)
	before := fieldsOf(stored)
	restated := Restate(stored)
	require.Equal(t, []string{`{"a":7}`, `{"a":1}`, `{"a":70}`, `{"a":70,"b":2}`, `{"a":70,"b":2}`}, fieldsOf(restated))
	require.Equal(t, before, fieldsOf(stored), "the stored events stay")
	require.Equal(t, restated, Restate(restated))
	require.Equal(t, `{"a":1}`, string(FormBefore(restated, 3)))
	require.Nil(t, FormBefore(restated, 1))
}

func TestRestate_AppliesACorrectionOfACorrection(t *testing.T) {
	t.Parallel()
	stored := filedLog(`{"a":7}`).correct(1, `{"a":8}`).answer(`{"a":8,"b":2}`).correct(1, `{"a":9,"b":2}`)
	require.Equal(t, []string{`{"a":9}`, `{"a":9}`, `{"a":9,"b":2}`, `{"a":9,"b":2}`}, fieldsOf(Restate(stored)))
}

func TestRestate_IgnoresTheFormsOfProposalsAndConfirmations(t *testing.T) {
	t.Parallel()
	stored := filedLog(`{"a":7}`).add(CorrectionProposed, Proposal{}, `{"a":8}`).
		add(TaskAnswered, Answered{Stage: ConfirmationStage}, `{"a":8}`)
	require.Equal(t, `{"a":7}`, string(FormBefore(stored, 9)))
	require.True(t, stored[2].IsOfCorrection())
	require.Equal(t, `{"a":8}`, string(Restate(stored.correct(1, `{"a":8}`))[0].Fields))
}

func TestRestate_GivesANoticeItsCorrectedFacts(t *testing.T) {
	t.Parallel()
	stored := filedLog(`{"a":7}`).
		add(NoticePosted, Posted{}, `{"facts":{"winner":"甲"}}`).
		add(NoticePosted, Posted{}, `{"facts":{"n":1}}`).
		correct(1, `{"a":8}`).
		add(NoticePosted, Posted{Corrects: NoticeID("N", 2)}, `{"facts":{"winner":"乙"}}`)
	restated := Restate(stored)
	require.Contains(t, string(restated[1].Fields), `"facts":{"winner":"乙"}`)
	require.Equal(t, stored[2], restated[2])
}
