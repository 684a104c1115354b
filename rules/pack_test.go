package rules

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func requireCode(t *testing.T, err error, code string) {
	t.Helper()
	var own *Error
	require.ErrorAs(t, err, &own)
	require.Equal(t, code, own.Code, own.Text)
	require.NotEmpty(t, own.Text)
	require.ErrorIs(t, err, &Error{Code: code})
}

func load(t *testing.T, id string) Pack {
	t.Helper()
	p, err := Load(id)
	require.NoError(t, err)
	return p
}

// TestAdmissionFigures compares the district pack with the figures and tags that
// the sources give.
func TestAdmissionFigures(t *testing.T) {
	t.Parallel()
	p := load(t, "local.xw.admission")
	want := map[string]struct {
		value int64
		unit  string
		tag   Confidence
		fixed bool
	}{
		"cost_borne_by_department": {1, UnitFlag, TextRead, true},
		"legal_basis_required":     {1, UnitFlag, TextRead, true},
		"filing_lead":              {30, UnitWorkday, Default, false},
		"acceptance":               {3, UnitWorkday, Default, false},
		"hearing":                  {5, UnitWorkday, Default, false},
		"decision":                 {15, UnitWorkday, Default, false},
		"publication":              {5, UnitWorkday, Default, false},
		"progress_interval":        {1, UnitMonth, Default, false},
		"reapplications":           {1, UnitCount, Default, false},
		"meeting":                  {3, UnitWorkday, Default, false},
		"urgent_regularisation":    {10, UnitWorkday, Default, false},
		"temporary_period":         {0, UnitStated, Default, false},
		"refusal_right":            {1, UnitFlag, Default, false},
		"list_revision":            {1, UnitYear, Default, false},
	}
	requireLawsListed(t, p, slices.Collect(maps.Keys(want)))

	for key, w := range want {
		f, err := p.Figure(key)
		require.NoError(t, err)
		require.Equal(t, key, f.Key)
		require.Equal(t, w.value, f.Value, key)
		require.Equal(t, w.unit, f.Unit, key)
		require.Equal(t, w.tag, f.Source.Tag, key)
		require.Equal(t, w.fixed, f.Fixed, key)
	}
}

// requireLawsListed demands that a test lists every figure of a pack that cites a law. A new default needs no row, but
// must be among the figures that a district is asked to confirm.
func requireLawsListed(t *testing.T, p Pack, listed []string) {
	t.Helper()
	var defaults []Figure
	for key, f := range p.Figures {
		if f.Source.Tag == Default {
			defaults = append(defaults, f)
		} else {
			require.Contains(t, listed, key, "add the figure to this test, from its source")
		}
	}
	require.ElementsMatch(t, defaults, p.Unconfirmed())
}

func TestEveryEmbeddedPackLoads(t *testing.T) {
	t.Parallel()
	require.Contains(t, IDs(), "local.xw.admission")
	require.NotContains(t, IDs(), "lists", "folders are no packs")
	for _, id := range IDs() {
		require.Equal(t, id, load(t, id).ID)
	}
	for _, id := range []string{"", "cn.unknown", "../pack", "lists/local.xw.list"} {
		_, err := Load(id)
		requireCode(t, err, CodePackUnknown)
	}
}

func TestWithValues(t *testing.T) {
	t.Parallel()
	p := load(t, "local.xw.admission")
	kept := p.Values()
	require.Len(t, kept, len(p.Figures))
	kept["decision"], kept["unknown"] = 10, 1
	changed := p.WithValues(kept)
	require.Equal(t, int64(10), changed.Figures["decision"].Value)
	require.Equal(t, int64(15), p.Figures["decision"].Value, "the pack itself stays as it was")
	require.NotContains(t, changed.Figures, "unknown")
}

func TestOverride(t *testing.T) {
	t.Parallel()
	pack := load(t, "local.xw.admission")
	digest := pack.Digest()
	at := time.Date(2026, 9, 1, 9, 0, 0, 0, time.UTC)
	change := Change{Key: "decision", Value: 10, By: "示例-孙一", Reason: "区政府决定提速", At: at}

	changed, err := pack.Override(change)
	require.NoError(t, err)
	f, err := changed.Figure("decision")
	require.NoError(t, err)
	require.Equal(t, int64(10), f.Value)
	require.Equal(t, []Override{
		{Pack: "local.xw.admission", Key: "decision", From: 15, To: 10, By: "示例-孙一", Reason: "区政府决定提速", At: at},
	}, changed.Overrides)
	require.NotEqual(t, digest, changed.Digest())
	require.Equal(t, digest, pack.Digest(), "the pack itself stays as it was")
	require.Empty(t, pack.Overrides)

	back, err := changed.Override(Change{Key: "decision", Value: 15, By: "示例-孙一", Reason: "恢复", At: at})
	require.NoError(t, err)
	require.Len(t, back.Overrides, 2)
	require.Equal(t, digest, back.Digest(), "the same figures have the same digest")

	left, err := back.Override(Change{Key: "decision", Value: 8, By: "甲", Reason: "左", At: at})
	require.NoError(t, err)
	right, err := back.Override(Change{Key: "decision", Value: 9, By: "乙", Reason: "右", At: at})
	require.NoError(t, err)
	third, err := left.Override(Change{Key: "decision", Value: 7, By: "甲", Reason: "再改", At: at})
	require.NoError(t, err)
	_, err = left.Override(Change{Key: "decision", Value: 6, By: "乙", Reason: "另改", At: at})
	require.NoError(t, err)
	require.Equal(t, []string{"甲", "乙", "甲"}, []string{
		left.Overrides[2].By,
		right.Overrides[2].By,
		third.Overrides[3].By,
	}, "copies share no record")

	with := func(edit func(*Change)) Change { c := change; edit(&c); return c }
	for name, tc := range map[string]struct {
		c    Change
		code string
	}{
		"fixed by law": {
			with(func(c *Change) { c.Key, c.Value = "cost_borne_by_department", 0 }),
			CodeFigureFixed,
		},
		"fixed by law, unchanged": {
			with(func(c *Change) { c.Key, c.Value = "cost_borne_by_department", 1 }),
			CodeFigureFixed,
		},
		"unknown":         {with(func(c *Change) { c.Key = "x" }), CodeFigureUnknown},
		"no reason":       {with(func(c *Change) { c.Reason = " " }), CodeOverrideReason},
		"nobody":          {with(func(c *Change) { c.By = "" }), CodeOverrideReason},
		"no time at all":  {with(func(c *Change) { c.Value = 0 }), CodeFigureValue},
		"negative":        {with(func(c *Change) { c.Value = -5 }), CodeFigureValue},
		"absurd":          {with(func(c *Change) { c.Value = 36_501 }), CodeFigureValue},
		"flag beyond yes": {with(func(c *Change) { c.Key, c.Value = "refusal_right", 2 }), CodeFigureValue},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			same, err := pack.Override(tc.c)
			requireCode(t, err, tc.code)
			require.Equal(t, digest, same.Digest())
			require.Empty(t, same.Overrides)
		})
	}
}

func TestPlaceMayNotRedefineTheLaw(t *testing.T) {
	t.Parallel()
	base, local := load(t, "cn.rcl2025.admission"), load(t, "local.xw.admission")
	own := Pack{ID: "local.x", Figures: map[string]Figure{"decision": local.Figures["decision"]}}
	merged, err := own.mergeOnto(base)
	require.NoError(t, err)
	require.Len(t, merged.Figures, len(base.Figures)+1)

	own.Figures["cost_borne_by_department"] = Figure{Key: "cost_borne_by_department", Unit: UnitFlag}
	_, err = own.mergeOnto(base)
	requireCode(t, err, CodeFigureFixed)
}

func TestParsePackRefuses(t *testing.T) {
	t.Parallel()
	good := func() map[string]any {
		return map[string]any{
			"id":      "a",
			"version": "1",
			"name":    "n",
			"figures": map[string]any{
				"k": map[string]any{
					"title":  "t",
					"value":  1,
					"unit":   "day",
					"source": map[string]any{"article": "a", "text": "t", "tag": "T"},
				},
			},
		}
	}

	parse := func(m map[string]any) error {
		raw, err := json.Marshal(m)
		require.NoError(t, err)
		_, err = parsePack(raw)
		return err
	}
	require.NoError(t, parse(good()))

	figure := func(m map[string]any) map[string]any { return m["figures"].(map[string]any)["k"].(map[string]any) }
	for name, tc := range map[string]struct {
		edit func(map[string]any)
		code string
	}{
		"unknown field": {func(m map[string]any) { m["x"] = 1 }, CodePackInvalid},
		"no id":         {func(m map[string]any) { delete(m, "id") }, CodePackInvalid},
		"no figures":    {func(m map[string]any) { delete(m, "figures") }, CodePackInvalid},
		"no source":     {func(m map[string]any) { delete(figure(m), "source") }, CodePackInvalid},
		"unknown tag": {
			func(m map[string]any) { figure(m)["source"].(map[string]any)["tag"] = "Z" },
			CodePackInvalid,
		},
		"unknown unit":   {func(m map[string]any) { figure(m)["unit"] = "week" }, CodePackInvalid},
		"fraction":       {func(m map[string]any) { figure(m)["value"] = 1.5 }, CodePackInvalid},
		"no choices":     {func(m map[string]any) { figure(m)["unit"] = "choice" }, CodePackInvalid},
		"days to choose": {func(m map[string]any) { figure(m)["choices"] = []string{"甲", "乙"} }, CodePackInvalid},
		"no days":        {func(m map[string]any) { figure(m)["value"] = 0 }, CodeFigureValue},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := good()
			tc.edit(m)
			requireCode(t, parse(m), tc.code)
		})
	}
}

// A pack is read once, and what one caller does to his is not seen by the next.
func TestLoad_EachHasHisOwn(t *testing.T) {
	t.Parallel()
	choices := 0
	for _, id := range IDs() {
		want, err := parseEmbedded(id)
		require.NoError(t, err)
		for range 3 {
			got, err := Load(id)
			require.NoError(t, err)
			require.Equal(t, want, got)
			for key, f := range got.Figures {
				choices += len(f.Choices)
				clear(f.Choices)
				delete(got.Figures, key)
			}
		}
	}

	require.Positive(t, choices)
}
