package server

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// linking is the smallest template under a name of its own, which first opens some other procedures.
func linking(name, prefix string, children ...procedure.Kind) *flow.Definition {
	d := flow.Template("simple")
	d.Name, d.Prefix = name, prefix
	for _, kind := range children {
		d.Order = slices.Insert(d.Order, 0, flow.Line{Open: &flow.Open{Kind: kind, Take: map[string]string{"matter": "matter", "reason": "reason"}}})
	}
	d.NameLines()
	return d
}

// submitsDraft saves a draft and asks for its publication.
func (w *world) submitsDraft(kind string, d *flow.Definition) (proof DefinitionProof, revision int64, status int) {
	admin, path := w.as("admin"), "/definitions/"+kind
	v := read[DefinitionView](w.t, admin.do(http.MethodGet, path, nil))
	v = read[DefinitionView](w.t, admin.do(http.MethodPut, path, object{"revision": v.Revision, "definition": d}))
	proof = read[DefinitionProof](w.t, admin.do(http.MethodPost, path+"/proof", object{"definition": d}))
	return proof, v.Revision + 1, admin.do(http.MethodPost, path+"/versions", object{"revision": v.Revision}).Code
}

func TestACycleIsRefusedAtPublishingAndConfirming(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.defines("xw-a", linking("甲", "AA"), true)
	w.defines("xw-b", linking("乙", "BB"), true)
	_, first, status := w.submitsDraft("xw-a", linking("甲", "AA", "xw-b"))
	require.Equal(t, http.StatusOK, status)
	_, second, status := w.submitsDraft("xw-b", linking("乙", "BB", "xw-a"))
	require.Equal(t, http.StatusOK, status, "neither is in force yet")
	confirm := func(kind string, revision int64) int {
		return w.as("operator").do(http.MethodPost, "/definitions/"+kind+"/review", object{"revision": revision, "agree": true}).Code
	}
	require.Equal(t, http.StatusOK, confirm("xw-a", first))
	require.Equal(t, http.StatusUnprocessableEntity, confirm("xw-b", second))
	proof, _, status := w.submitsDraft("xw-b", linking("乙", "BB", "xw-a"))
	require.Equal(t, http.StatusUnprocessableEntity, status)
	require.Equal(t, "order.cycle", proof.Flaws[0].Code)
	require.Contains(t, proof.Flaws[0].Message, "「乙」→「甲」→「乙」")
}

func TestParentsAreProvenAgainWhenAChildChanges(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.defines("xw-b", linking("乙", "BB"), true)
	w.defines("xw-a", linking("甲", "AA", "xw-b"), true)
	child := linking("乙事项", "BB")
	child.Form = append(child.Form, flow.Field{Name: "sum", Title: "金额", Type: procedure.FieldMoney})
	proof, _, status := w.submitsDraft("xw-b", child)
	require.Equal(t, http.StatusUnprocessableEntity, status)
	require.Equal(t, "open.parent", proof.Flaws[0].Code)
	child.Field("sum").Optional = true
	_, _, status = w.submitsDraft("xw-b", child)
	require.Equal(t, http.StatusOK, status)
}

// The child asks for a field only with one of its choices: no schema says so, its own check does.
func TestAChildJudgesTheValuesItIsGiven(t *testing.T) {
	t.Parallel()
	w, child := newWorld(t), linking("乙", "BB")
	sort := flow.Field{Name: "sort", Title: "种类", Type: procedure.FieldChoice, Choices: []flow.Choice{{Title: "室内"}, {Title: "室外"}}}
	child.Form = append(child.Form, sort, flow.Field{Name: "rain", Title: "雨天安排", Type: procedure.FieldText, When: []flow.Test{{Of: "sort", Is: []string{"室外"}}}})
	w.defines("xw-b", child, true)
	w.defines("xw-a", linking("甲", "AA"), false)
	for value, want := range map[string][]string{"室内": {"open.ignored"}, "室外": {"order.open", "open.ignored"}, "": {"open.ignored", "open.choices"}} {
		d := linking("甲", "AA", "xw-b")
		if d.Order[0].Open.Set = (object{"sort": value}); value == "" {
			d.Form, d.Order[0].Open.Set, d.Order[0].Open.Take["sort"] = append(d.Form, sort), nil, "sort"
		}
		proof, _, status := w.submitsDraft("xw-a", d)
		var found []string
		for _, f := range slices.Concat(proof.Flaws, proof.Warnings) {
			found = append(found, f.Code)
		}
		require.Equal(t, want, found, value)
		require.Equal(t, value != "室外", status == http.StatusOK, "a warning does not keep it from being published")
	}
}

// The record of a parent that opens a case first thing has not begun, so the limit cannot be read from it.
func TestFiler_LimitsNesting(t *testing.T) {
	t.Parallel()
	for refused, lineages := range map[bool][][]procedure.Kind{
		false: {{"xw-a"}, {"xw-a", "xw-c", "xw-d"}},
		true:  {{"xw-b", "xw-a"}, {"xw-a", "xw-c", "xw-d", "xw-e"}},
	} {
		for _, kinds := range lineages {
			w := newWorld(t)
			w.defines("xw-b", linking("乙", "BB"), true)
			f, err := NewFiler(w.s.Options)
			require.NoError(t, err)
			child, err := f.OpenCase(t.Context(), procedure.Opening{Parent: procedure.Parent{Case: "XW-ZR-2026-014", Key: "open-1", Kinds: kinds}, Kind: "xw-b",
				By: procedure.Actor{User: "director", Unit: "0101", Role: procedure.CommunityDirector}, Form: json.RawMessage(`{"matter":"借场地","reason":"开会"}`)})
			require.NoError(t, err)
			require.Equal(t, refused, child.Case == "", "%v: %s", kinds, child.Refused)
		}
	}
}
