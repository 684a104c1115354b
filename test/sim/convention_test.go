package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestEachThresholdDecidesAnAssembly(t *testing.T) {
	t.Parallel()
	playScript(t, scriptSeed, conventionModel(), func(w *World) {
		for _, aim := range assemblyAims() {
			c := fileConventionFor(w, w.Communities[0].Code, aim)
			stepUntil(c, func() bool { return w.coverage[aim.key()] > 0 })
			switch {
			case aim.side == justMet:
				require.True(t, c.At("report"), aim.key())
			case aim.threshold == quorumHeads:
				require.NotNil(t, c.Waiting("notice"), aim.key())
			default:
				require.Equal(t, procedure.Rejected, c.Case.State, aim.key())
				continue
			}
			c.Act(w.Actor(c.Case.Unit, procedure.CommunityDirector), Object{"action": procedure.ActWithdraw, "opinion": "不再修订。"}).Must()
			w.Observe()
		}
	})
}

// TestConventionInvariantsNoticeFaults spoils the record of a convention that was adopted.
func TestConventionInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	playScript(t, scriptSeed, conventionModel(), func(w *World) {
		c := fileConventionFor(w, w.Communities[0].Code, assemblyAim{body: "representatives", threshold: quorumHeads, side: justMet})
		withoutDetours(c, "draft", "assembly")
		w.PlayOut()
		require.Equal(t, procedure.Completed, c.Case.State)
		for _, f := range []recordFault{
			noticeUntil("convention.display.opinions", "opinions", "2020"),
			noticeUntil("convention.display.notice", "notice", "2020"),
			noticeUntil("convention.display.display", "display", "2020"),
			noticeUntil("convention.cut.opinions", "opinions", "2030"),
			noticeUntil("convention.cut.notice", "notice", "2030"),
			noticeUntil("convention.cut.display", "display", "2030"),
			{rule: "convention.held", from: `"held":"\d{4}`, to: `"held":"2020`},
			{rule: "convention.outcome", from: `"eligible":`, to: `"eligible":1`},
			{rule: "convention.unadopted", from: `"answer":"accept"`, to: `"answer":"correct"`},
		} {
			require.Contains(t, violationsInRecord(t, c, f, c.driver.Check), f.rule)
		}
	})
}
