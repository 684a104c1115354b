package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

// disclosureWarnings returns the messages of the warnings about private fields, by field.
func disclosureWarnings(d *flow.Definition) map[string]string {
	found := map[string]string{}
	for _, w := range Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 }) {
		if w.Code == "private.derived" {
			found[w.Field] = w.Message
		}
	}
	return found
}

func TestAnOpenFieldThatIsComputedFromAPrivateOneIsAWarning(t *testing.T) {
	t.Parallel()
	d := library.Template("subsistence")
	require.Empty(t, Check(d).Flaws)
	found := disclosureWarnings(d)
	for _, says := range []string{"「核定的家庭月收入」", "将予以公示", "将记入台账「低保家庭」", "将决定办件流向"} {
		require.Contains(t, found["grant"], says)
	}
	require.Contains(t, found["threshold"], "「共同生活的家庭成员」", "through another open field")
	require.NotContains(t, found, "per_head", "it is as private as its sources")
	require.NotContains(t, found, "earlier", "a count of cases says nothing about the identity number")
	require.NotContains(t, disclosureWarnings(library.Template("relief")), "earlier", "nor about the cause")

	d.Field("per_head").Only = append([]string{"extended"}, d.Field("declared").Only...)
	require.Contains(t, disclosureWarnings(d)["per_head"], "但本字段的可见范围更大")

	d.Order = append(d.Order, flow.Line{Name: "send", Call: &flow.Call{Connection: "民政系统", Fields: []string{"grant"}}})
	require.Contains(t, disclosureWarnings(d)["grant"], "将发送至「民政系统」")
}

func TestAConditionOnAPrivateFieldIsAWarning(t *testing.T) {
	t.Parallel()
	d := library.Template("report")
	require.Empty(t, disclosureWarnings(d))
	d.Field("topic").Only = []string{"dispatch"}
	found := disclosureWarnings(d)
	require.Contains(t, found["share"], "「问题类别」", "it is asked only for some topics")
	require.Contains(t, found[""], "「问题类别」", "the title marks emergencies")
}

func TestCheckSizeSaysWhatIsTooMuch(t *testing.T) {
	t.Parallel()
	d := library.Template("simple")
	require.Empty(t, d.CheckSize())
	d.Order = make([]flow.Line, 1200)
	require.Contains(t, d.CheckSize(), "最多 120 步，当前有 1200 步")
	require.Equal(t, []flow.Flaw{{Code: "size", Message: d.CheckSize()}}, Check(d).Flaws)
}
