package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestOnlyAStageInTheFilersUnitOrStreetGoesToHisLeader(t *testing.T) {
	t.Parallel()
	office := flow.Who{At: "initiator", Leader: procedure.OfficeHead}
	for flaw, change := range map[string]func(*flow.Definition){
		"seat.leader deputy":     func(d *flow.Definition) { d.Stage("deputy").Who.At = "district" },
		"seat.leader head":       func(d *flow.Definition) { d.Stage("head").Above = &office },
		"seat.leader attendance": func(d *flow.Definition) { d.Line("attendance").Copy.Who = office },
		"seat.leader early":      func(d *flow.Definition) { d.Stage("early").Who = office },
		"seat.leader early_attendance": func(d *flow.Definition) {
			d.Line("early_attendance").Copy.Who = flow.Who{At: "initiator", Leader: procedure.OtherLeader}
		},
		"seat.nobody deputy": func(d *flow.Definition) { d.Stage("deputy").Who.Role = procedure.CommunityDirector },
	} {
		d := library.Template("leave")
		change(d)
		require.Contains(t, flowtest.Codes(checker.Check(d).Flaws), flaw)
	}
}

func TestALeadersStageExcludesTheFilerAndFallsBackOnTheHead(t *testing.T) {
	t.Parallel()
	p := library.Template("leave").Procedure()
	s, _ := p.Stage("deputy")
	require.Equal(t, procedure.Seat{
		Role:   procedure.StreetHead,
		Where:  procedure.AtInitiator,
		Leader: procedure.OfficeHead,
	}, s.Seat)
	require.True(t, p.ExcludesApplicant(s, procedure.StreetHead) && s.OtherLeader)

	ofCommunity := library.Template("expenses")
	ofCommunity.Starts = []procedure.Role{procedure.CommunityDirector}
	signs, _ := ofCommunity.Procedure().Stage("director_signs")
	require.False(t, signs.OtherLeader, "the secretary has signed already")
}
