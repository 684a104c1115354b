package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestWarnings_AResidentWouldNotLearnWhyHeIsRefused(t *testing.T) {
	for name, c := range map[string]struct {
		change   func(d *flow.Definition)
		isWarned bool
	}{
		"no letter":      {func(*flow.Definition) {}, true},
		"filed by staff": {func(d *flow.Definition) { d.Public = false }, false},
		"a letter":       {func(d *flow.Definition) { d.Line("rejected").End.Letter = &flow.ClosingLetter{} }, false},
		"a told answer":  {func(d *flow.Definition) { d.Stage("review").Answers[1].Told = true }, false},
		"a hearing": {func(d *flow.Definition) {
			d.Stage("review").Answers[1].Told = true
			hearing := &flow.Hearing{Who: d.Stage("review").Who, Refuses: "rejected"}
			flowtest.Insert(d, "done", flow.Line{
				Name: "posted",
				Show: &flow.Notice{Title: "公示", Text: "予以公示。", Hearing: hearing},
			})
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			d := library.Template("simple")
			d.Public = true
			c.change(d)

			var places []string
			for _, warning := range Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 }) {
				if warning.Code == "refusal.unexplained" {
					places = append(places, warning.Line)
				}
			}

			if c.isWarned {
				require.Equal(t, []string{"rejected"}, places)
			} else {
				require.Empty(t, places)
			}
		})
	}
}
