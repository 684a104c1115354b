package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func withDefaultsInSchema() Procedure {
	return Procedure{Schema: []byte(`{"properties": {
		"title": {}, "version": {}, "proxy": {"default": true}, "days": {"default": 7},
		"changes": {"items": {"properties": {"op": {"default": "add"}, "item": {"properties": {"kind": {"default": "assist"}}}}}}
	}}`)}
}

func TestAnOmittedFieldGetsItsDefault(t *testing.T) {
	t.Parallel()
	for sent, want := range map[string]string{
		`{}`:                            `{"proxy":true,"days":7}`,
		`{"proxy":null,"title":null}`:   `{"proxy":true,"days":7,"title":null}`,
		`{"proxy":false,"days":0}`:      `{"proxy":false,"days":0}`,
		`{"days":9007199254740993}`:     `{"proxy":true,"days":9007199254740993}`,
		`{"changes":"no list"}`:         `{"proxy":true,"days":7,"changes":"no list"}`,
		`{"changes":[{"op":"remove"}]}`: `{"proxy":true,"days":7,"changes":[{"op":"remove"}]}`,
		`{"changes":[{"item":{}}]}`:     `{"proxy":true,"days":7,"changes":[{"op":"add","item":{"kind":"assist"}}]}`,
		`["no form"]`:                   `["no form"]`,
	} {
		require.JSONEq(t, want, string(withDefaultsInSchema().WithDefaults([]byte(sent), nil)), sent)
	}
}

func TestADependentDefaultReplacesOnlyThatOfTheSchema(t *testing.T) {
	t.Parallel()
	dependent := func(form []byte) map[string]any {
		require.Contains(t, string(form), `"days"`, "it sees the schema's defaults")
		return map[string]any{"proxy": nil, "days": 3}
	}

	for sent, want := range map[string]string{
		`{}`:                      `{"days":3}`,
		`{"proxy":true,"days":0}`: `{"proxy":true,"days":0}`,
	} {
		require.JSONEq(t, want, string(withDefaultsInSchema().WithDefaults([]byte(sent), dependent)), sent)
	}
}

func TestOnlyTheFormOfABuiltInProcedureIsRenewed(t *testing.T) {
	t.Parallel()
	const draft = `{"title":"车棚","version":1,"former_switch":true}`
	p := withDefaultsInSchema()
	require.JSONEq(t, `{"title":"车棚"}`, string(p.Renewed([]byte(draft))))

	p.Definition = "a district's own"
	require.JSONEq(t, draft, string(p.Renewed([]byte(draft))))
}
