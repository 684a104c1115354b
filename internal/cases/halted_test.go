package cases

import (
	"context"
	"testing"
	"time"
)

// haltedReader says since when a failure has stopped the case.
type haltedReader struct {
	Reader
	since *time.Time
}

func (r haltedReader) HaltedSince(context.Context, string) (*time.Time, error) { return r.since, nil }

func TestAFailureIsNotBlamedOnTheHolder(t *testing.T) {
	t.Parallel()
	haltedSince := func(since *time.Time) func(*workplace) {
		return func(w *workplace) { w.service.Reader = haltedReader{since: since} }
	}
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		said, err := w.service.describeHalt(t.Context(), w.Case)
		return said.Text, err
	}, haltedSince(new(noonOf(14))))

	rule.gives("系统故障，暂无法办理，非办理人原因所致。故障已于10月14日（周三）列入运行监控，修复后继续办理；如需紧急办理，请联系运行监控人员。",
		"a failure has stopped the case")
	rule.gives("", "none has", haltedSince(nil))
	rule.gives("", "the case has ended", grantIsCompleted)
}
