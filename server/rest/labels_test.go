package rest

import (
	"encoding/json"
	"os"
	"path"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type documentSchema struct {
	Ref        string `json:"$ref"`
	Properties map[string]*documentSchema
	Items      *documentSchema
}

// TestEveryInputFieldHasALabel walks the parameters and bodies of all routes. A new field needs a line in labels.json.
func TestEveryInputFieldHasALabel(t *testing.T) {
	t.Parallel()
	var doc struct {
		Paths map[string]map[string]struct {
			OperationID string
			Parameters  []struct{ Name, In string }
			RequestBody struct {
				Content map[string]struct{ Schema *documentSchema }
			}
		}
		Components struct{ Schemas map[string]*documentSchema }
	}
	text, err := os.ReadFile("../../web/src/api/openapi.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &doc))

	used := map[string]bool{}
	check := func(operation, parent, name string) {
		key := labelKey(operation, parent, name)
		assert.True(t, chinese(labels()[key]), "%s: add the Chinese label of %q to labels.json", operation, name)
		used[key], used[name] = true, true
	}
	visited := map[[3]string]bool{}
	var walk func(operation, parent string, s *documentSchema)
	walk = func(operation, parent string, s *documentSchema) {
		if s == nil {
			return
		}
		if place := [3]string{operation, parent, s.Ref}; s.Ref != "" && !visited[place] {
			visited[place] = true
			walk(operation, parent, doc.Components.Schemas[path.Base(s.Ref)])
		}
		walk(operation, parent, s.Items)
		for name, member := range s.Properties {
			check(operation, parent, name)
			walk(operation, name, member)
		}
	}
	for _, methods := range doc.Paths {
		for _, op := range methods {
			for _, p := range op.Parameters {
				if p.In != "header" {
					check(op.OperationID, p.In, p.Name)
				}
			}
			for _, media := range op.RequestBody.Content {
				walk(op.OperationID, "", media.Schema)
			}
		}
	}
	for key := range labels() {
		assert.True(t, used[key], "no route has the field %q of labels.json", key)
	}
}

func TestDescribePath(t *testing.T) {
	t.Parallel()
	for _, c := range [][3]string{
		{"", "days", "「天数」"},
		{"", "query", "「筛选条件」"},
		{"", "query.text", "「搜索内容」"},
		{"", "add[0].name", "「补登人员」第 1 项的「姓名」"},
		{"", "definition.form[2].title", "「事项定义」的「表格」第 3 项的「标题」"},
		{"", "form.name", "「表格」"},
		{"", "set.anything.name", "「固定值」"},
		{"filePublicly", "kind", "「事项」"},
		{"", "body", ""},
	} {
		require.Equal(t, c[2], describePath(c[0], c[1]), c[1])
	}
}
