package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestEachThresholdDecidesAnAssembly(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, conventionModel(), func(w *sim.World) {
		for _, aim := range assemblyAims() {
			c := fileConventionFor(w, w.Communities[0].Code, aim, nil)
			sim.StepUntil(c, func() bool { return w.Coverage[aim.key()] > 0 })
			switch {
			case aim.side == justMet:
				require.True(t, c.At("filing"), aim.key())
			case aim.threshold == quorumHeads:
				require.True(t, c.At("assembly"), aim.key())
			default:
				require.True(t, c.At("rejection"), aim.key())
			}
			c.Act(w.Actor(c.Case.Unit, procedure.CommunityDirector), sim.Object{
				"action":  procedure.ActWithdraw,
				"opinion": "不再修订。",
			}).Must()
			w.Observe()
		}
	})
}

// TestConventionInvariantsNoticeFaults spoils the record of a convention that was adopted.
func TestConventionInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, conventionModel(), func(w *sim.World) {
		c := fileConventionFor(w, w.Communities[0].Code, assemblyAim{
			body:      "representatives",
			threshold: quorumHeads,
			side:      justMet,
		}, nil)

		withoutDetours(c, "draft", "assembly")
		answer := c.Driver.Answer
		c.Driver.Answer = func(t *sim.Turn) {
			answer(t)
			if t.Answer == convention.CalledOnPaper { // that notice has no last day to spoil
				t.Answer = procedure.Submit
			}
		}
		w.PlayOut()
		require.Equal(t, procedure.Completed, c.Case.State)
		for _, f := range []sim.RecordFault{
			noticeUntil("convention.display.opinions", "opinions", "2020"),
			noticeUntil("convention.display.notice", "notice", "2020"),
			noticeUntil("convention.display.display", "display", "2020"),
			noticeUntil("convention.cut.opinions", "opinions", "2030"),
			noticeUntil("convention.cut.display", "display", "2030"),
			{Rule: "convention.held", From: `"held":"\d{4}`, To: `"held":"2020`},
			{Rule: "convention.outcome", From: `"eligible":`, To: `"eligible":1`},
			{Rule: "convention.unadopted", From: `"answer":"accept"`, To: `"answer":"correct"`},
		} {
			require.Contains(t, sim.ViolationsInRecord(t, c, f, c.Driver.Check), f.Rule)
		}
	})
}
