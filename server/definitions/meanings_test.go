package definitions_test

import (
	"net/http"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

// withoutMeanings returns a definition of format 1, whose answers declare no meanings.
func withoutMeanings(t *testing.T) *flow.Definition {
	t.Helper()
	file, err := os.ReadFile("testdata/format1.yaml")
	require.NoError(t, err)
	d, err := yamlfile.Read(file)
	require.NoError(t, err)
	return d
}

// ignoringRefusal returns a definition of format 1 whose answer 驳回 goes on to the approval.
func ignoringRefusal(t *testing.T) *flow.Definition {
	t.Helper()
	d := withoutMeanings(t)
	s := d.Stage("review")
	s.Answers = append(s.Answers, flow.Answer{Answer: "a1", Label: "驳回"})
	return d
}

func TestAnEarlierFormatThatIgnoresARefusalIsListed(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Defines("xw-simple", ignoringRefusal(t), true)
	w.Defines("xw-major", library.Template("major"), true)
	doubts := map[string]int{}
	for _, row := range servertest.ReadOK[definitions.DefinitionList](
		t, w.As("admin").Do(http.MethodGet, "/definitions?doubts=true", nil),
	).Items {
		doubts[string(row.Kind)] = len(row.Doubts)
	}
	require.Equal(t, map[string]int{"xw-simple": 2, "xw-major": 0}, doubts,
		"the refusal is ignored, and nobody has consented")
}

func TestOneDeclaredMeaningTurnsTheWarningIntoAFlaw(t *testing.T) {
	t.Parallel()
	w, d := servertest.New(t), ignoringRefusal(t)
	w.Defines("xw-simple", d, false)
	prove := func() definitions.DefinitionProof {
		return servertest.ReadOK[definitions.DefinitionProof](t,
			w.As("admin").Do(http.MethodPost, servertest.SimplePath+"/proof", servertest.Object{"definition": d}))
	}
	proof := prove()
	require.Empty(t, proof.Flaws)
	require.Equal(t, "refusal.ignored", proof.Warnings[0].Code)
	require.Equal(t, []flow.Meaning{flow.MeansConsent, flow.MeansRefusal, flow.MeansRefusal}, proof.Words[0].Means)

	d.Stage("review").Answers[0].Means = flow.MeansConsent
	require.Equal(t, "refusal.ignored", prove().Flaws[0].Code)
}

func TestAPublishedVersionThatGrantsTooEarlyIsListed(t *testing.T) {
	t.Parallel()
	w, d := servertest.New(t), library.Template("simple")
	d.Order = append([]flow.Line{{Name: "letter", Issue: &flow.Issue{Title: "批准通知书", Text: "特此告知。"}}}, d.Order...)
	w.Defines("xw-simple", d, true)
	list := servertest.ReadOK[definitions.DefinitionList](t,
		w.As("admin").Do(http.MethodGet, "/definitions?doubts=true", nil))
	require.Len(t, list.Items[0].Doubts, 1)
	require.Equal(t, "grant.early", list.Items[0].Doubts[0].Code)
}

func TestAVersionInForceKeepsItsWarningsDespiteAFlaw(t *testing.T) {
	t.Parallel()
	w, d := servertest.New(t), library.Template("simple")
	letter := flow.Line{Name: "letter", Issue: &flow.Issue{Title: "批准通知书", Text: "特此告知。"}}
	d.Order = append([]flow.Line{letter}, d.Order...)
	d.Order = append(d.Order, flow.Line{Name: "unreachable", End: d.Line("done").End})
	require.NotEmpty(t, checker.Check(d).Flaws)
	w.Defines("xw-simple", d, true)
	list := servertest.ReadOK[definitions.DefinitionList](t,
		w.As("admin").Do(http.MethodGet, "/definitions?doubts=true", nil))
	require.Len(t, list.Items[0].Doubts, 1)
}
