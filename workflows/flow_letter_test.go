package workflows

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// voidedGrantScript has the second lane consent first, and the last approval refuse after the letter of grant.
func voidedGrantScript() script {
	filing := flowFiling(testDefinition("permit"), director("0101"), flow.Values{{Name: "matter", Is: "临时占道"}})
	return script{name: "flow-voided-grant", start: monday, filing: filing, state: procedure.Rejected, street: "XW-01", scenes: []scene{
		says("2026-09-07 10:00", "office", procedure.Agree, office),
		says("2026-09-08 10:00", "local", procedure.Agree, street("XW-01")),
		says("2026-09-09 10:00", "last", procedure.Object, hotline),
	}}
}

func TestFlow_ALaterRefusalVoidsTheLetterOfGrant(t *testing.T) {
	t.Parallel()
	d := testDefinition("permit").Expand()
	proof := flow.Check(d)
	require.Empty(t, proof.Flaws)
	voided := 0
	for _, way := range proof.Ways {
		var letters []procedure.IssuedLetter
		events := rehearse(t, d, way)
		for _, e := range events {
			if e.Type == procedure.LetterIssued {
				letters = append(letters, payload[procedure.IssuedLetter](e))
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
		proof := flow.Check(d)
		require.Empty(t, proof.Flaws, name)
		for _, way := range proof.Ways {
			for _, e := range rehearse(t, d.Expand(), way) {
				require.False(t, e.Type == procedure.LetterIssued && payload[procedure.IssuedLetter](e).Withdraws, name)
			}
		}
	}
}

// jointUnitsScript has two communities consent in an `each`, the second one first.
func jointUnitsScript() script {
	filing := flowFiling(testDefinition("joint"), street("XW-01"), flow.Values{{Name: "matter", Is: "共用球场"}, unitsValue("places", "0101", "0102")})
	return script{name: "flow-joint-units", start: monday, filing: filing, state: procedure.Completed, street: "XW-01", scenes: []scene{
		says("2026-09-07 10:00", "first", procedure.Agree, office),
		says("2026-09-08 10:00", "local", procedure.Agree, director("0102"), director("0101")),
	}}
}

func TestFlow_TheUnitsOfAnEachSignTheLetter(t *testing.T) {
	t.Parallel()
	events := flowFamily.perform(t, jointUnitsScript()).events
	at := slices.IndexFunc(events, func(e procedure.Event) bool { return e.Type == procedure.LetterIssued })
	require.Equal(t, unitNames["0101"]+"、"+unitNames["0102"], payload[procedure.IssuedLetter](events[at]).Signed)
}
