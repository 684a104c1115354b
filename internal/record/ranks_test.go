package record

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
)

func sampleRanks() Ranks {
	post := func(user, unit string, role procedure.Role, p Placement) Post {
		return Post{User: user, Unit: unit, Role: role, From: "2026-01-01", Placement: p}
	}
	return Ranks{
		post("mayor", "D", "own.department.副区长", Placement{}),
		post("secretary", "S", "own.street.党工委书记", Placement{}),
		post("head", "S", procedure.StreetHead, Placement{Superior: "mayor"}),
		post("deputy", "S", "own.street.副主任", Placement{Office: "党政办"}),
		post("chief", "S", procedure.UnitReader, Placement{Office: "党政办公室", HeadsOffice: true, Superior: "deputy"}),
		post("chief", "S", "own.street.党政办主任", Placement{Office: "党政办公室", HeadsOffice: true, Superior: "deputy"}),
		post("clerk", "S", procedure.Member, Placement{Office: "党政办"}),
		post("driver", "S", procedure.Member, Placement{Office: "车队", Superior: "deputy"}),
		post("reader", "S", procedure.UnitReader, Placement{}),
		post("orphan", "S", procedure.Member, Placement{Superior: "reader"}),
		post("director", "C", procedure.CommunityDirector, Placement{Superior: "deputy"}),
		post("party", "C", procedure.PartySecretary, Placement{}),
		post("bookkeeper", "C", "own.community.报账员", Placement{}),
	}
}

func TestWhoLeadsWhom(t *testing.T) {
	t.Parallel()
	for user, want := range map[string][2]string{
		"clerk": {"chief", "deputy"}, "chief": {"deputy", "deputy"}, "driver": {"deputy", "deputy"},
		"head": {"secretary", "secretary"}, "secretary": {"head", "head"},
		"deputy": {}, "orphan": {}, "stranger": {},
	} {
		head, _ := sampleRanks().Leader(procedure.OfficeHead, user, "S")
		superior, _ := sampleRanks().Leader(procedure.Superior, user, "S")
		assert.Equal(t, want, [2]string{head.User, superior.User}, user)
		assert.False(t, head.Role.IsReadOnly(), user)
	}
}

func TestACommunitysStaffHaveTheLeaderOfItsDirector(t *testing.T) {
	t.Parallel()
	for _, user := range []string{"bookkeeper", "director", "party"} {
		leader, _ := sampleRanks().LeaderAbove(user, "C", "S")
		assert.Equal(t, "deputy", leader.User, user)
		_, found := sampleRanks().LeaderAbove(user, "C", "another")
		assert.False(t, found, user)
	}
}
