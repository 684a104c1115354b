package figures_test

import (
	"encoding/json"
	"math"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestExportedFieldsEqualARecountOfTheEvents(t *testing.T) {
	sim.InCalmDistrict(t, func(w *sim.World) {
		auditor := recount{reader: reader{w: w, Actor: w.Auditor}}
		playAdmissions(w, func(when string) {
			w.Observe()
			want, got := numbers{}, numbers{}
			for _, c := range w.Cases {
				if c.Case.Kind == "admission" {
					want[c.Number] = readFunding(t, c)
				}
			}

			for _, row := range auditor.Get("/cases.xlsx?kind=admission&fields=true").Sheets()["办件"] {
				yuan, err := strconv.ParseFloat(row["每社区经费（元）"], 64)
				require.NoError(t, err, when)
				got[row["编号"]] = int(math.Round(yuan * 100))
			}
			require.Equal(t, want, got, when)
		})
	})
}

// readFunding returns an admission's funding for each community in fen, from the last event that names it.
func readFunding(t *testing.T, c *sim.Case) int {
	var start struct {
		Filing struct{ Facts struct{ Fen int } }
	}
	require.NoError(t, json.Unmarshal(c.Events[0].Data, &start))

	form := start.Filing.Facts
	for _, e := range c.Events {
		if len(e.Fields) > 0 {
			require.NoError(t, json.Unmarshal(e.Fields, &form))
		}
	}
	return form.Fen
}
