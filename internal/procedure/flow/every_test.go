package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestPeriodsCountFromTheLatestWholeRunSinceTheirDay(t *testing.T) {
	t.Parallel()
	halves := Every{Period: Period{N: 6, Unit: calendar.Month}, Times: 2, From: "signed"}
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
	d := Template("pairing")
	d.Line("halves").Every.From = "partner"
	require.Contains(t, Codes(Check(d).Flaws), "order.every halves")
}
