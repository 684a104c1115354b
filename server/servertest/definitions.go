package servertest

import (
	"context"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// Rehearsing is a fake definitions.Rehearser. Real simulations are tested with
// the workflows.
type Rehearsing struct{ Refuses error }

// Rehearse implements definitions.Rehearser. It returns the end of the path,
// and Refuses as the error.
func (r *Rehearsing) Rehearse(
	_ context.Context, _ string, _ *flow.Definition, way flow.Way, from time.Time,
) ([]schedule.DiaryLine, error) {
	return []schedule.DiaryLine{{At: from, Text: way.End}}, r.Refuses
}

// formReads supplies the sample units against which forms are validated in tests.
type formReads struct{ *stores.Store }

func (formReads) UnitsAt(_ context.Context, district string, _ procedure.Level) ([]string, error) {
	return map[string][]string{"XW": {"0101"}}[district], nil
}

func (formReads) CommunitiesOf(_ context.Context, street string) ([]string, error) {
	return map[string][]string{"XW-01": {"0101"}}[street], nil
}

func (formReads) UnitNames(_ context.Context, codes ...string) ([]string, error) { return codes, nil }

// Defines stores a definition: published, or as a draft.
func (w *World) Defines(kind procedure.Kind, d *flow.Definition, published bool) {
	w.T.Helper()
	stored, version := record.Definition{Kind: kind, District: "XW", Draft: d.Text()}, (*record.DefinitionVersion)(nil)
	if published {
		stored.Draft = nil
		stored.Version = 1
		version = &record.DefinitionVersion{By: "示例-陈十", At: w.Now, Text: d.Text()}
	}
	require.NoError(w.T, w.SaveDefinition(w.T.Context(), stored, version, record.AuditEntry{}))
}

// SimplePath is the API path of the sample definition.
const SimplePath = "/definitions/xw-simple"

// Object is a JSON object.
type Object = map[string]any
