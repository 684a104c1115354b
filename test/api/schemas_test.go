package api

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/sampleform"
)

// publishedProcedures returns the built-in procedures, and the templates as the demo's district publishes them.
func publishedProcedures(t *testing.T) map[procedure.Kind]procedure.Procedure {
	t.Helper()
	all := map[procedure.Kind]procedure.Procedure{}
	for _, p := range catalog.All() {
		all[p.Kind] = p
	}
	for _, name := range library.Templates() {
		published, err := flow.Publish(library.Template(name).Text(), "XW", procedure.Kind("xw-"+name), 1)
		require.NoError(t, err)
		all[published.Procedure.Kind] = published.Procedure
	}
	return all
}

// validateForm checks a form against a procedure's schema with an independent validator.
func validateForm(t *testing.T, p procedure.Procedure, form []byte) error {
	t.Helper()
	schema, err := jsonschema.UnmarshalJSON(bytes.NewReader(p.Schema))
	require.NoError(t, err)
	compiler := jsonschema.NewCompiler()
	compiler.AssertFormat()
	require.NoError(t, compiler.AddResource("form.json", schema))
	compiled, err := compiler.Compile("form.json")
	require.NoError(t, err)
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(form))
	require.NoError(t, err)
	return compiled.Validate(value)
}

func TestASchemaRequiresOnlyWhatEveryFilingHas(t *testing.T) {
	t.Parallel()
	all := publishedProcedures(t)
	for kind, p := range all {
		var schema struct{ Required []string }
		var ui struct{ When map[string]any }
		require.NoError(t, json.Unmarshal(p.Schema, &schema))
		require.NoError(t, json.Unmarshal(p.UI, &ui))
		for _, field := range schema.Required {
			assert.NotContains(t, ui.When, field, "%s: it is conditional", kind)
			assert.Contains(t, p.Writable(""), field, "%s: a later stage asks for it", kind)
		}
	}

	var ui struct{ Needed []string }
	require.NoError(t, json.Unmarshal(all["xw-report"].UI, &ui))
	require.Equal(t, []string{"topic", "community", "still"}, ui.Needed,
		"the console marks it as required where it is asked")
}

func TestTheExamplesOfTheDocsMatchTheirSchemas(t *testing.T) {
	t.Parallel()
	request := regexp.MustCompile(`(?s)\{\s*"kind":\s*"(?P<kind>[\w-]+)",\s*"form":\s*(?P<form>\{)`)
	command := regexp.MustCompile(
		`(?s)cat >\S+ <<'\w+'\n(?P<form>\{)[^<>]*?gongzhi case start --form [^\n]* (?P<kind>[\w-]+)\)?\n`,
	)

	var pages []string
	for _, pattern := range []string{"README*.md", "docs/*.md", "docs/*/*.md", "examples/*.json"} {
		found, err := filepath.Glob("../../" + pattern)
		require.NoError(t, err)
		pages = append(pages, found...)
	}

	all, seen := publishedProcedures(t), map[procedure.Kind]bool{}
	for _, page := range pages {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, example := range []*regexp.Regexp{request, command} {
			for _, m := range example.FindAllSubmatchIndex(text, -1) {
				kind := procedure.Kind(example.Expand(nil, []byte("$kind"), text, m))
				var form json.RawMessage
				require.NoError(t,
					json.NewDecoder(bytes.NewReader(text[m[2*example.SubexpIndex("form")]:])).Decode(&form), page)
				require.Contains(t, all, kind, page)
				assert.NoError(t, validateForm(t, all[kind], form), page)
				seen[kind] = true
			}
		}
	}

	wanted := []procedure.Kind{"admission", "consent", "election", "purchase", "xw-report"}
	require.Subset(t, slices.Collect(maps.Keys(seen)), wanted)
}

func TestTheSampleFormsMatchTheirSchemas(t *testing.T) {
	t.Parallel()
	all, today := publishedProcedures(t), calendar.Date{Year: 2026, Month: 9, Day: 7}
	for kind, forms := range map[procedure.Kind][]any{
		"admission": {sampleform.Admission(), sampleform.AdmissionOn(today, "摸底", "0101")},
		"refusal":   {sampleform.Refusal("XW-TJJ", today)},
		"revision":  {sampleform.Revision()},
		"consent":   {sampleform.OwnersVote("加装电梯", "通过后施工"), sampleform.HouseholdsVote("楼道照明", "通过后施工")},
		"purchase":  {sampleform.Purchase(today, "0101")},
	} {
		require.Contains(t, all, kind)
		for _, form := range forms {
			text, err := json.Marshal(form)
			require.NoError(t, err)
			assert.NoError(t, validateForm(t, all[kind], text), kind)
			assert.Empty(t, all[kind].CheckFiledForm(text), kind)
		}
	}
}
