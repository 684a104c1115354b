package catalog

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
)

// limitProbe is a value of a field at one of its limits, and one just beyond it.
type limitProbe struct {
	path           string
	within, beyond any
}

// probeLimits returns a probe for each limit in a schema. It fails on a keyword that the server would not apply.
func probeLimits(t *testing.T, path string, schema map[string]any) (probes []limitProbe) {
	t.Helper()
	for keyword, value := range schema {
		limit, _ := value.(float64)
		n := int(limit)
		switch keyword {
		case "$schema", "title", "description", "unit", "default", "readOnly", "public", "type", "additionalProperties",
			"required", "format", "oneOf", "whenAbsent":
		case "minLength", "minItems":
			assert.Equal(t, 1, n, "%s: the server takes %s only as the rule that a value is given", path, keyword)
		case "maxLength":
			probes = append(probes, limitProbe{path, strings.Repeat("字", n), strings.Repeat("字", n+1)})
		case "maxItems":
			probes = append(probes, limitProbe{path, make([]any, n), make([]any, n+1)})
		case "uniqueItems":
			probes = append(probes, limitProbe{path, []any{"a", "b"}, []any{"a", "a"}})
		case "maximum":
			probes = append(probes, limitProbe{path, n, n + 1})
		case "minimum":
			below := n - 1
			if below == 0 { // 0 counts as not given
				below = -1
			}
			probes = append(probes, limitProbe{path, n, below})
		case "items":
			for _, p := range probeLimits(t, path+".0", value.(map[string]any)) {
				probes = append(probes, limitProbe{p.path, []any{p.within}, []any{p.beyond}})
			}
		case "properties":
			for name, member := range value.(map[string]any) {
				for _, p := range probeLimits(t, strings.TrimPrefix(path+"."+name, "."), member.(map[string]any)) {
					probes = append(probes, limitProbe{
						p.path,
						map[string]any{name: p.within},
						map[string]any{name: p.beyond},
					})
				}
			}
		default:
			t.Errorf("%s: the server does not apply %s", path, keyword)
		}
	}
	return probes
}

// refusedAt returns the findings about a path when a form is filed, or sent at a stage.
func refusedAt(t *testing.T, p procedure.Procedure, stage, path string, form any) []procedure.Finding {
	t.Helper()
	sent, err := json.Marshal(form)
	require.NoError(t, err)
	found := p.CheckFiledForm(sent)
	if stage != "" {
		written, err := p.Write(stage, []byte("{}"), sent)
		require.NoError(t, err)
		found = written.Refused
	}
	return slices.DeleteFunc(found, func(f procedure.Finding) bool { return f.Field != path })
}

func TestTheServerAppliesEveryLimitOfASchema(t *testing.T) {
	t.Parallel()
	for _, p := range All() {
		var schema map[string]any
		require.NoError(t, json.Unmarshal(p.Schema, &schema))
		writable := map[string][]string{"": p.Writable("")}
		for _, s := range p.Stages {
			writable[s.Name] = p.Writable(s.Name)
		}

		probes := probeLimits(t, "", schema)
		require.NotEmpty(t, probes, p.Kind)
		for _, probe := range probes {
			field, _, _ := strings.Cut(probe.path, ".")
			stages := slices.Sorted(maps.Keys(writable))
			stages = slices.DeleteFunc(stages, func(stage string) bool {
				return !slices.Contains(writable[stage], field)
			})
			for _, stage := range stages[:min(2, len(stages))] { // the filing, if it takes the field, and an answer
				where := fmt.Sprintf("%s, stage %q, %s", p.Kind, stage, probe.path)
				assert.Empty(t, refusedAt(t, p, stage, probe.path, probe.within), where)
				beyond := refusedAt(t, p, stage, probe.path, probe.beyond)
				if assert.Len(t, beyond, 1, where) {
					assert.NotContains(t, beyond[0].Message, "「」", where)
				}
			}
		}
	}
}

func TestAStoredValueBeyondALimitDoesNotBlockLaterAnswers(t *testing.T) {
	t.Parallel()
	p := purchase.Procedure()
	stored, err := json.Marshal(map[string]any{"lots": make([]any, 21), "approval": strings.Repeat("字", 81)})
	require.NoError(t, err)
	found := p.CheckFiledForm(stored)
	require.Len(t, found, 2)
	require.Contains(t, found[1].Message, "最多 20 项，当前为 21 项")
	for _, s := range p.Stages {
		written, err := p.Write(s.Name, stored, stored)
		require.NoError(t, err)
		require.Empty(t, written.Refused, s.Name)
	}
}
