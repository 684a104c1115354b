package sim

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestPaperInvariantsNoticeFaults reads the documents of a new purchase without a fault, and then with one for each rule.
func TestPaperInvariantsNoticeFaults(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		w := s.w
		c := mustFile(s.clerk(), "purchase", s.belowLimitForm())
		c.checkPapers(s.clerk())
		require.Empty(t, w.violations)
		require.Positive(t, w.coverage[paperFilled])
		require.Positive(t, w.coverage[paperAwaited])

		check, sound := func() { c.checkPapers(s.clerk()) }, w.program.Handler
		for rule, f := range map[string]plantedFault{
			"paper.refused":  {on: "/docx", status: http.StatusNotFound},
			"paper.unfilled": {on: "/docx", from: "word/document", to: "word/elsewise"},
			"paper.awaited":  {on: "/docx", from: "not_yet", to: "private"},
		} {
			require.Contains(t, violationsWithFault(c, f, check), rule)
		}
		plantedFault{on: "/documents ", additionally: func(*Case) { w.program.Handler = sound }}.plant(c) // only the first list is emptied
		plantedFault{on: "/documents ", from: `(?s).+`, to: `{}`}.plant(c)
		require.Contains(t, violationsOf(w, check), "paper.unlisted")
	})
}
