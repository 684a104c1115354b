package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/slicex"
)

func TestAClockCountsOnlyFromAPublicDate(t *testing.T) {
	t.Parallel()
	d := flowtest.Undeclared(withoutChanges(flowtest.TemplateOfFormat10("subsistence")))
	d.Clocks[0].From = "applicant"
	d.Field("household").Lists = "phone"
	d.Format = flow.Format
	codes := slicex.Map(checker.Check(d).Flaws, func(f flow.Flaw) string { return f.Code })
	require.ElementsMatch(t, []string{"clock.from", "form.lists"}, codes)
}

func TestAWalkGoesBackOnlyToTheFirstChangedLine(t *testing.T) {
	t.Parallel()
	stage := func(name string) flow.Line {
		return flow.Line{Name: name, Ask: &flow.Stage{Answers: []flow.Answer{{Answer: procedure.Agree}}}}
	}
	d := &flow.Definition{Order: []flow.Line{stage("first"), stage("second"), stage("third"), stage("open")}}
	track := &flow.Track{}
	for _, l := range d.Order[:3] {
		track.Reach(l.Name, true)
		track.Walk, _ = d.Advance(track.Walk, d.Order, flow.Result{Answer: procedure.Agree}, nil, flow.Change{})
	}
	track.Reach("open", true)

	back := d.Rewind(track, d.Order, flow.Redo{Lines: []string{"second"}})
	require.Equal(t, 1, back.Walk.At)
	require.Equal(t, []flow.Standing{{Line: "third", Result: flow.Result{Answer: procedure.Agree}}}, back.Standing)
	require.Equal(t, []string{"first"}, slicex.Map(back.Walk.Known, func(v flow.Value) string { return v.Name }))
	d.LapseStanding(back, d.Order[1], true)
	require.Empty(t, back.Standing, "an answer with a form drops the fields of later stages")
}
