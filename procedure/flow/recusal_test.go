package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestAStageOfTheFilingPostThatApprovesExcludesTheApplicant(t *testing.T) {
	t.Parallel()
	approve := []Answer{{Answer: procedure.Agree, Label: "同意"}, {Answer: "a1", Label: "不同意", Then: "no"}}
	work := []Answer{{Answer: "done", Label: "已办好"}}
	for name, row := range map[string]struct {
		post     procedure.Role
		answers  []Answer
		followed bool // by another post
		judges   bool
	}{
		"it can turn the application down":   {procedure.StreetOffice, approve, false, true},
		"also before another post":           {procedure.StreetOffice, approve, true, true},
		"it agrees and nobody else is asked": {procedure.StreetOffice, approve[:1], false, true},
		"it is work":                         {procedure.StreetOffice, work, false, false},
		"a community has the last word":      {procedure.CommunityDirector, approve, false, true},
		"a community checks first":           {procedure.CommunityDirector, approve, true, false},
	} {
		d := Definition{Starts: []procedure.Role{row.post}, Order: []Line{{Name: "first", Ask: &Stage{Who: Who{Role: row.post, At: "initiator"}, Answers: row.answers}}}}
		if row.followed {
			d.Order = append(d.Order, Line{Name: "second", Ask: &Stage{Who: Who{Role: procedure.StreetHead, At: "streets"}, Answers: approve}})
		}
		d.Order = append(d.Order, Line{Name: "yes", End: &End{State: procedure.Completed}}, Line{Name: "no", End: &End{State: procedure.Rejected}})
		p := d.Procedure()
		require.Equal(t, row.judges, p.ExcludesApplicant(p.Stages[0], row.post), name)
	}
}
