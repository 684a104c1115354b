package catalog

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/awaited"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/rules"
)

// In a district whose posts are all held, every stage has an owner, a day even without a period, and a superior other than its owner.
func TestConformance_EveryStageHasAnOwnerADayAndASuperior(t *testing.T) {
	t.Parallel()
	district := record.Unit{Code: "district", Level: procedure.District}.Below(record.Unit{})
	street := record.Unit{Code: "street", Level: procedure.Street}.Below(district)
	units := []record.Unit{district, street, record.Unit{Code: "community", Level: procedure.Community}.Below(street),
		record.Unit{Code: "department", Level: procedure.Department}.Below(district)}
	holder := func(r procedure.Role) procedure.Holder { return procedure.Holder{Unit: string(r.Level()), Role: r} }
	var held []procedure.Holder
	for _, r := range procedure.Roles() {
		held = append(held, holder(r))
	}
	posts := awaited.NewPosts(units, held)
	planner, err := awaited.NewPlanner(calendar.Official(), rules.District{})
	require.NoError(t, err)
	opened := calendar.Date{Year: 2026, Month: 9, Day: 1}

	all := All()
	for _, name := range flow.Templates() {
		published, err := flow.Publish(flow.Template(name).Text(), "XW", procedure.Kind(name), 1)
		require.NoError(t, err)
		all = append(all, published.Procedure)
	}
	for _, p := range all {
		for _, s := range p.Stages {
			where := string(p.Kind) + "/" + s.Name
			owner := holder(s.Seat.Role)
			assert.NotEmpty(t, owner.Role, where)
			superior := posts.Superior(owner, s.EscalateTo, holder(p.Initiator).Unit)
			assert.True(t, superior.Role != "" && !superior.Same(owner), "%s has no superior", where)
			item := planner.TaskItem(record.Task{OpenedAt: opened.Start()}, s, nil)
			assert.True(t, item.Day.After(opened), "%s has no expected day", where)
			_, known := p.Stage(s.ExpectedBy)
			assert.True(t, known || s.ExpectedBy == "", "%s is expected by an unknown stage", where)
		}
	}
}
