package catalog

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/rules"
)

// quoted joins the texts of a procedure that Under rewrites by phrase.
func quoted(p procedure.Procedure) string {
	text := p.Duration + string(p.Schema) + string(p.UI)
	for _, s := range p.Stages {
		text += s.Undated
	}
	return text
}

// changed is a filing in which one figure of a pack is 77, by a local document.
func changed(pack, key string) procedure.Filing {
	return procedure.Filing{Pack: pack, Figures: map[string]int64{key: 77}, Sources: rules.Sources{key: {Article: "本区办法（3号）", Text: "77", Tag: rules.TextRead}}}
}

func TestHelpTextsStateTheFiguresInForce(t *testing.T) {
	t.Parallel()
	for _, id := range rules.DistrictPacks() {
		for _, q := range procedure.Quotes(id) {
			before, after := "", ""
			for _, p := range All() {
				if p.Pack == id {
					under, err := p.Under(changed(id, q.Figure))
					require.NoError(t, err)
					require.True(t, json.Valid(under.Schema))
					before, after = before+quoted(p), after+quoted(under)
				}
			}
			require.True(t, strings.Contains(before, q.Phrase), "no text of %s has %q", id, q.Phrase)
			require.False(t, strings.Contains(after, q.Phrase), "%q stays", q.Phrase)
		}
	}
}

// A basis that states a default period must name its figure, or a district's own period would be shown with the old number.
func TestBasesCiteTheLocalDocument(t *testing.T) {
	t.Parallel()
	period := regexp.MustCompile(`本平台设定[^；]*\d+ (个工作日|日|个月)`)
	for _, p := range All() {
		require.Contains(t, rules.DistrictPacks(), p.Pack)
		for i, s := range p.Stages {
			if !period.MatchString(s.Basis.Text) {
				continue
			}
			key := s.Basis.Figure
			if key == "" && s.Within != nil {
				key = s.Within.Figure
			}
			under, err := p.Under(changed(p.Pack, key))
			require.NoError(t, err)
			if got := under.Stages[i].Basis.Text; key == "" || strings.Contains(got, rules.PlatformDefault) || !strings.HasSuffix(got, "本区办法（3号）：77") {
				t.Errorf("%s, %s: %s", p.Name, s.Title, got)
			}
		}
	}
}
