package definitions_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

// linking is the smallest template under a name of its own, which first opens some other procedures.
func linking(name, prefix string, children ...procedure.Kind) *flow.Definition {
	d := library.Template("simple")
	d.Name, d.Prefix = name, prefix
	for _, kind := range children {
		d.Order = slices.Insert(d.Order, 0, flow.Line{
			Nonbinding: "只供参考",
			Open:       &flow.Open{Kind: kind, Take: map[string]string{"matter": "matter", "reason": "reason"}},
		})
	}
	d.NameLines()
	return d
}

// submitsDraft saves a draft and asks for its publication.
func submitsDraft(
	w *servertest.World, kind string, d *flow.Definition,
) (proof definitions.DefinitionProof, revision int64, status int) {
	admin, path := w.As("admin"), "/definitions/"+kind
	v := servertest.Read[definitions.DefinitionView](w.T, admin.Do(http.MethodGet, path, nil))
	v = servertest.Read[definitions.DefinitionView](w.T, admin.Do(http.MethodPut, path, servertest.Object{
		"revision":   v.Revision,
		"definition": d,
	}))
	proof = servertest.Read[definitions.DefinitionProof](w.T,
		admin.Do(http.MethodPost, path+"/proof", servertest.Object{"definition": d}))
	return proof, v.Revision + 1, admin.Do(http.MethodPost, path+"/versions",
		servertest.Object{"revision": v.Revision}).Code
}

func TestACycleIsRefusedAtPublishingAndConfirming(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Defines("xw-a", linking("甲", "AA"), true)
	w.Defines("xw-b", linking("乙", "BB"), true)
	_, first, status := submitsDraft(w, "xw-a", linking("甲", "AA", "xw-b"))
	require.Equal(t, http.StatusOK, status)

	_, second, status := submitsDraft(w, "xw-b", linking("乙", "BB", "xw-a"))
	require.Equal(t, http.StatusOK, status, "neither is in force yet")
	confirm := func(kind string, revision int64) int {
		return w.As("operator").Do(http.MethodPost, "/definitions/"+kind+"/review",
			servertest.Object{"revision": revision, "agree": true}).Code
	}
	require.Equal(t, http.StatusOK, confirm("xw-a", first))
	require.Equal(t, http.StatusUnprocessableEntity, confirm("xw-b", second))

	proof, _, status := submitsDraft(w, "xw-b", linking("乙", "BB", "xw-a"))
	require.Equal(t, http.StatusUnprocessableEntity, status)
	require.Equal(t, "order.cycle", proof.Flaws[0].Code)
	require.Contains(t, proof.Flaws[0].Message, "「乙」→「甲」→「乙」")
}

func TestParentsAreProvenAgainWhenAChildChanges(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Defines("xw-b", linking("乙", "BB"), true)
	w.Defines("xw-a", linking("甲", "AA", "xw-b"), true)
	child := linking("乙事项", "BB")
	child.Form = append(child.Form, flow.Field{Name: "sum", Title: "金额", Type: procedure.FieldMoney})
	proof, _, status := submitsDraft(w, "xw-b", child)
	require.Equal(t, http.StatusUnprocessableEntity, status)
	require.Equal(t, "open.parent", proof.Flaws[0].Code)
	child.Field("sum").Optional = true
	_, _, status = submitsDraft(w, "xw-b", child)
	require.Equal(t, http.StatusOK, status)
}

// The child asks for a field only with one of its choices: no schema says so, its own check does.
func TestAChildJudgesTheValuesItIsGiven(t *testing.T) {
	t.Parallel()
	w, child := servertest.New(t), linking("乙", "BB")
	sort := flow.Field{
		Name:    "sort",
		Title:   "种类",
		Type:    procedure.FieldChoice,
		Choices: []flow.Choice{{Title: "室内"}, {Title: "室外"}},
	}

	child.Form = append(child.Form, sort, flow.Field{
		Name:  "rain",
		Title: "雨天安排",
		Type:  procedure.FieldText,
		When:  []flow.Test{{Of: "sort", Is: []string{"室外"}}},
	})

	w.Defines("xw-b", child, true)
	w.Defines("xw-a", linking("甲", "AA"), false)
	for value, want := range map[string][]string{"室内": nil, "室外": {"order.open"}, "": {"open.choices"}} {
		d := linking("甲", "AA", "xw-b")
		d.Order[0].Open.Set = (servertest.Object{"sort": value})
		if value == "" {
			d.Form = append(d.Form, sort)
			d.Order[0].Open.Set = nil
			d.Order[0].Open.Take["sort"] = "sort"
		}
		proof, _, status := submitsDraft(w, "xw-a", d)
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
			w := servertest.New(t)
			w.Defines("xw-b", linking("乙", "BB"), true)
			f := w.App.Cases
			child, err := f.OpenCase(t.Context(), procedure.Opening{
				Parent: procedure.Parent{Case: "XW-ZR-2026-014", Key: "open-1", Kinds: kinds},
				Kind:   "xw-b",
				By:     procedure.Actor{User: "director", Unit: "0101", Role: procedure.CommunityDirector},
				Form:   json.RawMessage(`{"matter":"借场地","reason":"开会"}`),
			})
			require.NoError(t, err)
			require.Equal(t, refused, child.Case == "", "%v: %s", kinds, child.Refused)
		}
	}
}
