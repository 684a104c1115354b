package sim

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

// TestPaperInvariantsNoticeFaults reads the documents of a new purchase without a fault, and then with one for each rule.
func TestPaperInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	playTender(t, func(s *scriptedTender) {
		w := s.w
		c, r := w.File(s.clerk(), "purchase", s.belowLimitForm())
		r.Must()
		c.checkPapers(s.clerk())
		require.Empty(t, w.violations)
		require.Positive(t, w.coverage[paperFilled])
		require.Positive(t, w.coverage[paperAwaited])

		sound := w.program.Handler
		for rule, f := range map[string]plantedFault{
			"paper.refused":  {on: "/docx", status: http.StatusNotFound},
			"paper.unfilled": {on: "/docx", from: "word/document", to: "word/elsewise"},
			"paper.awaited":  {on: "/docx", from: "not_yet", to: "private"},
			"paper.unlisted": {on: "/documents ", additionally: func(*Case) { w.program.Handler = sound }},
		} {
			if f.plant(c); rule == "paper.unlisted" { // only the first list is emptied
				plantedFault{on: "/documents ", from: `(?s).+`, to: `{}`}.plant(c)
			}
			c.checkPapers(w.Actor(s.street, procedure.StreetOffice))
			require.Contains(t, rulesOf(w.violations), rule)
			w.program.Handler, w.violations = sound, nil
		}
	})
}
