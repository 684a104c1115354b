package flow

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestACopyIsToldOfChangesInSubstanceOnly(t *testing.T) {
	t.Parallel()
	changed := slices.Concat(listTemplates("library/released/9"), listTemplates("library/released/10"))
	for _, name := range Templates() {
		assert.Empty(t, Outdated(Template(name)), name)
		assert.Equal(t, slices.Contains(changed, name), len(Outdated(TemplateOfFormat9(name))) > 0, name)
	}

	assert.Empty(t, Outdated(StreetTemplate("report")))
	assert.Len(t, Outdated(Edition9.StreetTemplate("report")), 1)
	assert.Empty(t, Outdated(StoredCopy(t, "resolution")), "it was only reworded")
	assert.Contains(t, strings.Join(Outdated(StoredCopy(t, "relief")), "\n"), "「登记去世」")
	assert.Empty(t, Outdated(new(Definition)))
}

func TestEveryRevisionIsInItsTemplatesAndMissingFromAnEarlierEdition(t *testing.T) {
	t.Parallel()
	for _, r := range revisions() {
		for _, name := range r.templates {
			assert.True(t, r.isIn(Template(name)), "%s: %s", name, r.advice)
			earlier := TemplateOfFormat9(name)
			if r.isIn(earlier) {
				earlier = WithoutMoney(earlier)
			}
			assert.Contains(t, Outdated(earlier), r.advice, name)
		}
	}
}

func TestADistrictIsNotToldOfWhatItHasChangedItself(t *testing.T) {
	t.Parallel()
	d := TemplateOfFormat9("membership")
	require.Len(t, Outdated(d), 4)
	require.Contains(t, Outdated(d)[0], "第十三条")

	days := &Period{N: 3, Unit: calendar.Workday}
	Insert(d, "vetting", Line{Name: "own", Show: &Notice{Title: "人选张榜", Text: "{candidate}", For: days}})
	require.Len(t, Outdated(d), 4, "the display is too short")

	days.N = 5
	d.Stage("vetting").Does = "报区委组织部联审"
	d.Clocks = Template("membership").Clocks
	d.Line("first_half").Wait = Template("membership").Line("first_half").Wait
	require.Empty(t, Outdated(d))
}

func TestACopyOfTheCurrentEditionMayDepartFromIt(t *testing.T) {
	t.Parallel()
	d := Template("subsistence")
	d.Field("hukou").Optional = false
	require.Empty(t, Outdated(d))
}

func TestOnlyACopyOfTheCurrentEditionMustDisplayTheCandidate(t *testing.T) {
	t.Parallel()
	require.Empty(t, CheckLaw(TemplateOfFormat9("membership")))

	d := Template("membership")
	d.Line("target_shown").Show.For.N = 4
	require.NotEmpty(t, CheckLaw(d))

	d.Order = slices.DeleteFunc(d.Order, func(l Line) bool { return l.Name == "target_shown" })
	require.NotEmpty(t, CheckLaw(d))
}
