package catalog

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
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
	return procedure.Filing{
		Pack:    pack,
		Figures: map[string]int64{key: 77},
		Sources: rules.Sources{key: {Article: "本区办法（3号）", Text: "77", Tag: rules.TextRead}},
	}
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

// A basis that states a default period must name its figure, or a district's own period would be shown
// with the old number.
func TestBasesCiteTheLocalDocument(t *testing.T) {
	t.Parallel()
	period := regexp.MustCompile(`系统默认[^；]*\d+ (个工作日|日|个月)`)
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
			got := under.Stages[i].Basis.Text
			if key == "" || strings.Contains(got, rules.SystemDefault) || !strings.HasSuffix(got, "本区办法（3号）：77") {
				t.Errorf("%s, %s: %s", p.Name, s.Title, got)
			}
		}
	}
}

// With every figure that a district can set changed, the help texts state no number but those that a law fixes.
func TestHelpTextsStateNoOtherFigure(t *testing.T) {
	t.Parallel()
	fixed := regexp.MustCompile(
		`提前 10 日通知|(居务公开|，公示)不少于 15 日|10 日内移交|不足 5 人|招标至少 20 日|30 日内签约|预算的 2%|份额占 30%|200 万元|75% 同意|业主的 20%|` +
			`[37] 个工作日内答复|5 个工作日内审查，30 个工作日内决定|最长不超过 30 日|至少保存 15 年|约 2 个月结清|\d{4} ?年|77 ?\S`,
	)

	number := regexp.MustCompile(`.{0,10}\d+ ?(个工作日|日|天|个月|年|人|名|次|元|万元|%).{0,6}`)
	for _, p := range All() {
		pack, err := rules.Load(p.Pack)
		require.NoError(t, err)
		filing := procedure.Filing{Pack: p.Pack, Figures: map[string]int64{}, Sources: rules.Sources{"any": {}}}
		for key, f := range pack.Figures {
			if f.Editable() {
				filing.Figures[key] = 77
			}
		}

		under, err := p.Under(filing)
		require.NoError(t, err)
		texts := append([]string{quoted(under), under.Summary}, under.Prepare...)
		for _, s := range under.Stages {
			texts = append(texts, s.Does)
			for _, o := range s.Options {
				texts = append(texts, o.Label, o.After)
			}
		}

		if found := number.FindAllString(fixed.ReplaceAllString(strings.Join(texts, "\n"), ""), -1); len(found) > 0 {
			t.Errorf("%s: %q", p.Name, found)
		}
	}
}
