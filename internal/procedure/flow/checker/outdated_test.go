package checker

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestACopyIsToldOfChangesInSubstanceOnly(t *testing.T) {
	t.Parallel()
	for _, name := range library.Templates() {
		hasChanged := library.Edition9.Template(name) != nil || library.Edition10.Template(name) != nil
		assert.Empty(t, Outdated(library.Template(name)), name)
		assert.Equal(t, hasChanged, len(Outdated(flowtest.TemplateOfFormat9(name))) > 0, name)
	}

	assert.Empty(t, Outdated(library.StreetTemplate("report")))
	assert.Len(t, Outdated(library.Edition9.StreetTemplate("report")), 1)
	assert.Empty(t, Outdated(flowtest.StoredCopy(t, "resolution")), "it was only reworded")
	assert.Contains(t, strings.Join(Outdated(flowtest.StoredCopy(t, "relief")), "\n"), "「登记去世」")
	assert.Empty(t, Outdated(new(flow.Definition)))
}

func TestEveryRevisionIsInItsTemplatesAndMissingFromAnEarlierEdition(t *testing.T) {
	t.Parallel()
	for _, r := range revisions() {
		for _, name := range r.templates {
			assert.True(t, r.isIn(library.Template(name)), "%s: %s", name, r.advice)
			earlier := flowtest.TemplateOfFormat9(name)
			if r.isIn(earlier) {
				earlier = flowtest.WithoutMoney(earlier)
			}
			assert.Contains(t, Outdated(earlier), r.advice, name)
		}
	}
}

func TestADistrictIsNotToldOfWhatItHasChangedItself(t *testing.T) {
	t.Parallel()
	d := flowtest.TemplateOfFormat9("membership")
	require.Len(t, Outdated(d), 4)
	require.Contains(t, Outdated(d)[0], "第十三条")

	days := &flow.Period{N: 3, Unit: calendar.Workday}
	flowtest.Insert(
		d,
		"vetting",
		flow.Line{Name: "own", Show: &flow.Notice{Title: "人选张榜", Text: "{candidate}", For: days}},
	)
	require.Len(t, Outdated(d), 4, "the display is too short")

	days.N = 5
	d.Stage("vetting").Does = "报区委组织部联审"
	d.Clocks = library.Template("membership").Clocks
	d.Line("first_half").Wait = library.Template("membership").Line("first_half").Wait
	require.Empty(t, Outdated(d))
}

func TestACopyOfTheCurrentEditionMayDepartFromIt(t *testing.T) {
	t.Parallel()
	d := library.Template("subsistence")
	d.Field("hukou").Optional = false
	require.Empty(t, Outdated(d))
}

func TestOnlyACopyOfTheCurrentEditionMustDisplayTheCandidate(t *testing.T) {
	t.Parallel()
	require.Empty(t, CheckLaw(flowtest.TemplateOfFormat9("membership")))

	d := library.Template("membership")
	d.Line("target_shown").Show.For.N = 4
	require.NotEmpty(t, CheckLaw(d))

	d.Order = slices.DeleteFunc(d.Order, func(l flow.Line) bool { return l.Name == "target_shown" })
	require.NotEmpty(t, CheckLaw(d))
}
