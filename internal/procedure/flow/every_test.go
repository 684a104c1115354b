package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestPeriodsCountFromTheLatestWholeRunSinceTheirDay(t *testing.T) {
	t.Parallel()
	halves := flow.Every{Period: flow.Period{N: 6, Unit: calendar.Month}, Times: 2, From: "signed"}
	today := calendar.Date{Year: 2027, Month: 3, Day: 1}
	for signed, first := range map[string]string{
		"":           "2027-03-01",
		"2027-03-01": "2027-03-01",
		"2026-06-01": "2026-06-01",
		"2026-03-01": "2026-03-01",
		"2026-02-28": "2027-02-28",
		"2024-06-01": "2026-06-01",
	} {
		require.Equal(t, first, halves.FirstDay(signed, today).String(), signed)
	}
}

func TestPeriodsFromAFieldNeedADate(t *testing.T) {
	t.Parallel()
	d := library.Template("pairing")
	d.Line("halves").Every.From = "partner"
	require.Contains(t, flowtest.Codes(checker.Check(d).Flaws), "order.every halves")
}
