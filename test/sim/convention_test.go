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
			for w.coverage[aim.key()] == 0 {
				w.step([]*Case{c})
			}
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
		for rule, edit := range map[string]recordEdit{
			"convention.display.opinions": noticeUntil("opinions", "2020"),
			"convention.display.notice":   noticeUntil("notice", "2020"),
			"convention.display.display":  noticeUntil("display", "2020"),
			"convention.cut.opinions":     noticeUntil("opinions", "2030"),
			"convention.cut.notice":       noticeUntil("notice", "2030"),
			"convention.cut.display":      noticeUntil("display", "2030"),
			"convention.held":             {`"held":"\d{4}`, `"held":"2020`},
			"convention.outcome":          {`"eligible":`, `"eligible":1`},
			"convention.unadopted":        {`"answer":"accept"`, `"answer":"correct"`},
		} {
			require.Contains(t, violationsAfterEdit(t, c, edit, c.driver.Check), rule)
		}
	})
}
