package interpreter_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	wt "gongzhi/workflows/workflowtest"
)

// voidedGrantScript has the second lane consent first, and the last approval refuse after the letter of grant.
func voidedGrantScript() wt.Script {
	filing := flowFiling(testDefinition("permit"), wt.Director("0101"), flow.Values{{Name: "matter", Is: "临时占道"}})
	return wt.Script{
		Name:   "flow-voided-grant",
		Start:  wt.Monday,
		Filing: filing,
		State:  procedure.Rejected,
		Street: "XW-01",
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 10:00", "office", procedure.Agree, wt.Office),
			wt.Says("2026-09-08 10:00", "local", procedure.Agree, wt.Street("XW-01")),
			wt.Says("2026-09-09 10:00", "last", procedure.Object, hotline),
		},
	}
}

func TestFlow_ALaterRefusalVoidsTheLetterOfGrant(t *testing.T) {
	t.Parallel()
	d := testDefinition("permit").Expand()
	proof := checker.Check(d)
	require.Empty(t, proof.Flaws)
	voided := 0
	for _, way := range proof.Ways {
		var letters []procedure.IssuedLetter
		events := rehearse(t, d, way)
		for _, e := range events {
			if e.Type == procedure.LetterIssued {
				letters = append(letters, wt.Payload[procedure.IssuedLetter](e))
			}
		}

		switch last := said(events)["last"]; {
		case len(last) == 0:
			require.Empty(t, letters, "nothing was granted")
		case last[0] == procedure.Agree:
			require.Len(t, letters, 1)
			require.Equal(t, "{local.unit}、{office.unit}", letters[0].Signed)
		default:
			voided++
			require.Len(t, letters, 2)
			grant, notice := letters[0], letters[1]
			require.Equal(t, []string{grant.Line, grant.Salutation(), "撤销批准通知书的通知", "{last.unit}"},
				[]string{notice.Line, notice.Salutation(), notice.Title, notice.Signed})
			require.Contains(t, notice.Text, "理由：{last.opinion}")
			require.True(t, notice.Withdraws)
		}
	}

	require.Equal(t, 1, voided)
}

func TestFlow_ARefusalDuringTheExecutionVoidsNothing(t *testing.T) {
	t.Parallel()
	for name, at := range map[string]int{"granted during the execution": 1, "granted before it": 2} {
		d := testDefinition("permit")
		d.Order = slices.Insert(d.Order, at, flow.Line{Name: "running", Phase: "施工"})
		proof := checker.Check(d)
		require.Empty(t, proof.Flaws, name)
		for _, way := range proof.Ways {
			for _, e := range rehearse(t, d.Expand(), way) {
				require.False(t,
					e.Type == procedure.LetterIssued && wt.Payload[procedure.IssuedLetter](e).Withdraws, name)
			}
		}
	}
}

// jointUnitsScript has two communities consent in an `each`, the second one first.
func jointUnitsScript() wt.Script {
	filing := flowFiling(testDefinition("joint"), wt.Street("XW-01"), flow.Values{
		{Name: "matter", Is: "共用球场"},
		unitsValue("places", "0101", "0102"),
	})
	return wt.Script{
		Name:   "flow-joint-units",
		Start:  wt.Monday,
		Filing: filing,
		State:  procedure.Completed,
		Street: "XW-01",
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 10:00", "first", procedure.Agree, wt.Office),
			wt.Says("2026-09-08 10:00", "local", procedure.Agree, wt.Director("0102"), wt.Director("0101")),
		},
	}
}

func TestFlow_TheUnitsOfAnEachSignTheLetter(t *testing.T) {
	t.Parallel()
	events := family.Perform(t, jointUnitsScript()).Events
	at := slices.IndexFunc(events, func(e procedure.Event) bool { return e.Type == procedure.LetterIssued })
	require.Equal(t, wt.UnitNames["0101"]+"、"+wt.UnitNames["0102"],
		wt.Payload[procedure.IssuedLetter](events[at]).Signed)
}
