package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestOnlyAStageInTheFilersUnitOrStreetGoesToHisLeader(t *testing.T) {
	t.Parallel()
	office := Who{At: "initiator", Leader: procedure.OfficeHead}
	for flaw, change := range map[string]func(*Definition){
		"seat.leader deputy":     func(d *Definition) { d.Stage("deputy").Who.At = "district" },
		"seat.leader head":       func(d *Definition) { d.Stage("head").Above = &office },
		"seat.leader attendance": func(d *Definition) { d.Line("attendance").Copy.Who = office },
		"seat.leader early":      func(d *Definition) { d.Stage("early").Who = office },
		"seat.leader early_attendance": func(d *Definition) {
			d.Line("early_attendance").Copy.Who = Who{At: "initiator", Leader: procedure.OtherLeader}
		},
		"seat.nobody deputy": func(d *Definition) { d.Stage("deputy").Who.Role = procedure.CommunityDirector },
	} {
		d := Template("leave")
		change(d)
		require.Contains(t, Codes(Check(d).Flaws), flaw)
	}
}

func TestALeadersStageExcludesTheFilerAndFallsBackOnTheHead(t *testing.T) {
	t.Parallel()
	p := Template("leave").Procedure()
	s, _ := p.Stage("deputy")
	require.Equal(t, procedure.Seat{
		Role:   procedure.StreetHead,
		Where:  procedure.AtInitiator,
		Leader: procedure.OfficeHead,
	}, s.Seat)
	require.True(t, p.ExcludesApplicant(s, procedure.StreetHead) && s.OtherLeader)

	ofCommunity := Template("expenses")
	ofCommunity.Starts = []procedure.Role{procedure.CommunityDirector}
	signs, _ := ofCommunity.Procedure().Stage("director_signs")
	require.False(t, signs.OtherLeader, "the secretary has signed already")
}
