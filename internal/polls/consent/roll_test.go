package consent

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestTheRollsDisplayGoesOnUnlessARuleNeedsTheFullPeriod(t *testing.T) {
	t.Parallel()
	today := versions.Latest()
	figures := map[string]int64{RollPublication: 15, AgendaNotice: 15, LiftPublicity: 10, SchemePublicity: 7}
	for name, c := range map[string]struct {
		facts   Facts
		sources rules.Sources
		keeps   bool
	}{
		"residents":                  {facts: Facts{Version: today, LegalKind: Resident}, keeps: true},
		"owners beside their notice": {facts: Facts{Version: today, LegalKind: Owners278}},
		"owners with a long notice":  {facts: Facts{Version: 2, LegalKind: Owners278}, keeps: true},
		"owners with a short notice": {facts: Facts{Version: 2, LegalKind: UnitLift}},
		"the first version":          {facts: Facts{LegalKind: Resident}},
		"a local rule": {
			facts:   Facts{Version: today, LegalKind: Resident},
			sources: rules.Sources{ResidentsRoll: {Article: "本区办法"}},
		},
		"a local rule of version 2": {
			facts:   Facts{Version: 2, LegalKind: Resident},
			sources: rules.Sources{RollPublication: {Article: "本区办法"}},
		},
	} {
		facts, err := json.Marshal(c.facts)
		require.NoError(t, err)
		keeps, err := keepsRollDisplay(procedure.Filing{Facts: facts, Figures: figures, Sources: c.sources})
		require.NoError(t, err)
		require.Equal(t, c.keeps, keeps, name)
	}
}
