package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestAClockCountsOnlyFromAPublicDate(t *testing.T) {
	t.Parallel()
	d := Undeclared(withoutChanges(TemplateOfFormat10("subsistence")))
	d.Clocks[0].From = "applicant"
	d.Field("household").Lists = "phone"
	d.Format = Format
	codes := slicex.Map(Check(d).Flaws, func(f Flaw) string { return f.Code })
	require.ElementsMatch(t, []string{"clock.from", "form.lists"}, codes)
}

func TestAWalkGoesBackOnlyToTheFirstChangedLine(t *testing.T) {
	t.Parallel()
	stage := func(name string) Line {
		return Line{Name: name, Ask: &Stage{Answers: []Answer{{Answer: procedure.Agree}}}}
	}
	d := &Definition{Order: []Line{stage("first"), stage("second"), stage("third"), stage("open")}}
	track := &Track{}
	for _, l := range d.Order[:3] {
		track.Reach(l.Name, true)
		track.Walk, _ = d.Advance(track.Walk, d.Order, Result{Answer: procedure.Agree}, nil, Change{})
	}
	track.Reach("open", true)

	back := d.Rewind(track, d.Order, Redo{Lines: []string{"second"}})
	require.Equal(t, 1, back.Walk.At)
	require.Equal(t, []Standing{{Line: "third", Result: Result{Answer: procedure.Agree}}}, back.Standing)
	require.Equal(t, []string{"first"}, slicex.Map(back.Walk.Known, func(v Value) string { return v.Name }))
	d.LapseStanding(back, d.Order[1], true)
	require.Empty(t, back.Standing, "an answer with a form drops the fields of later stages")
}
