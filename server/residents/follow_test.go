package residents

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

func TestASilenceIsToldAsThatOfWhoeverCouldAnswer(t *testing.T) {
	t.Parallel()
	require.Equal(
		t,
		"到期未收到您的答复",
		describeSilence([]procedure.Option{{Answer: "appeal", Resident: "不服，申请复查"}}, "东湖街道", flow.SilenceEffect{}),
	)
	require.Equal(
		t,
		"东湖街道到期未答复，已转下一环节",
		describeSilence([]procedure.Option{{Answer: procedure.Agree}}, "东湖街道", flow.SilenceEffect{GoesOn: true}),
	)
	require.Equal(t, "东湖街道到期未答复", describeSilence(nil, "东湖街道", flow.SilenceEffect{Ends: true}))
}

func TestAnAnswerThatWasEnteredLaterShowsItsTrueDay(t *testing.T) {
	t.Parallel()
	entered := time.Date(2027, 1, 18, 9, 0, 0, 0, calendar.Zone)
	paid := calendar.DateOf(entered).AddDays(-4)

	for _, isTold := range []bool{false, true} {
		var f Followed
		f.addTask(record.Task{
			State:      record.TaskDone,
			Options:    []procedure.Option{{Answer: procedure.Paid, Told: isTold}},
			Answer:     procedure.Paid,
			ActorUser:  "cashier",
			ClosedAt:   &entered,
			HappenedOn: paid,
		}, &flow.Definition{})

		require.Len(t, f.Steps, 1)
		require.Equal(t, paid, f.Steps[0].HappenedOn)
		require.Equal(t, entered, f.Steps[0].At)
	}
}
