package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestWarnings_AResidentWouldNotLearnWhyHeIsRefused(t *testing.T) {
	for name, c := range map[string]struct {
		change   func(d *Definition)
		isWarned bool
	}{
		"no letter":      {func(*Definition) {}, true},
		"filed by staff": {func(d *Definition) { d.Public = false }, false},
		"a letter":       {func(d *Definition) { d.Line("rejected").End.Letter = &ClosingLetter{} }, false},
		"a told answer":  {func(d *Definition) { d.Stage("review").Answers[1].Told = true }, false},
		"a hearing": {func(d *Definition) {
			d.Stage("review").Answers[1].Told = true
			hearing := &Hearing{Who: d.Stage("review").Who, Refuses: "rejected"}
			Insert(d, "done", Line{Name: "posted", Show: &Notice{Title: "公示", Text: "予以公示。", Hearing: hearing}})
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			d := Template("simple")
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
