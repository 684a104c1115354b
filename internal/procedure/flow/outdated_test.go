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
		assert.Empty(t, Template(name).Outdated(), name)
		assert.Equal(t, slices.Contains(changed, name), len(templateOfFormat9(name).Outdated()) > 0, name)
	}

	assert.Empty(t, StreetTemplate("report").Outdated())
	assert.Len(t, decodeTemplate(edition9.street()["report"]).Outdated(), 1)
	assert.Empty(t, storedCopy(t, "resolution").Outdated(), "it was only reworded")
	assert.Contains(t, strings.Join(storedCopy(t, "relief").Outdated(), "\n"), "「登记去世」")
	assert.Empty(t, new(Definition).Outdated())
}

// withoutMoney removes what d declares about money, which no copy had before format 9.
func withoutMoney(d *Definition) *Definition {
	for _, l := range d.Lines() {
		if l.Ask != nil {
			l.Ask.Payment, l.Ask.Advises = nil, false
		}
	}
	return d
}

func TestEveryRevisionIsInItsTemplatesAndMissingFromAnEarlierEdition(t *testing.T) {
	t.Parallel()
	for _, r := range revisions() {
		for _, name := range r.templates {
			assert.True(t, r.isIn(Template(name)), "%s: %s", name, r.advice)
			earlier := templateOfFormat9(name)
			if r.isIn(earlier) {
				earlier = withoutMoney(earlier)
			}
			assert.Contains(t, earlier.Outdated(), r.advice, name)
		}
	}
}

func TestADistrictIsNotToldOfWhatItHasChangedItself(t *testing.T) {
	t.Parallel()
	d := templateOfFormat9("membership")
	require.Len(t, d.Outdated(), 4)
	require.Contains(t, d.Outdated()[0], "第十三条")

	days := &Period{N: 3, Unit: calendar.Workday}
	d.insert("vetting", Line{Name: "own", Show: &Notice{Title: "人选张榜", Text: "{candidate}", For: days}})
	require.Len(t, d.Outdated(), 4, "the display is too short")

	days.N = 5
	d.Stage("vetting").Does = "报区委组织部联审"
	d.Clocks = Template("membership").Clocks
	d.Line("first_half").Wait = Template("membership").Line("first_half").Wait
	require.Empty(t, d.Outdated())
}

func TestACopyOfTheCurrentEditionMayDepartFromIt(t *testing.T) {
	t.Parallel()
	d := Template("subsistence")
	d.Field("hukou").Optional = false
	require.Empty(t, d.Outdated())
}

func TestOnlyACopyOfTheCurrentEditionMustDisplayTheCandidate(t *testing.T) {
	t.Parallel()
	require.Empty(t, CheckLaw(templateOfFormat9("membership")))

	d := Template("membership")
	d.Line("target_shown").Show.For.N = 4
	require.NotEmpty(t, CheckLaw(d))

	d.Order = slices.DeleteFunc(d.Order, func(l Line) bool { return l.Name == "target_shown" })
	require.NotEmpty(t, CheckLaw(d))
}
