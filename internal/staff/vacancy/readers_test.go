package vacancy_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/staff/vacancy"
)

func TestRoster_AdviseElectionReaders(t *testing.T) {
	t.Parallel()
	all := units()
	all["SG"] = record.Unit{Code: "SG", Name: "区委社会工作部", Level: procedure.Department, Parent: "D", District: "D"}
	roster := vacancy.New(all, "D", nil, nil)
	advise := func(needs []vacancy.PostNeed, posts ...record.Post) []vacancy.PostNeed {
		staff := []record.User{{ID: "head", Posts: posts}}
		return roster.AdviseElectionReaders(needs, staff, []procedure.Role{procedure.AdmissionOffice})
	}
	head := record.Post{Unit: "SG", Role: procedure.DepartmentHead}

	vacant := advise(nil, head)[0]
	require.False(t, vacant.Filled)
	require.True(t, vacant.Later, "a client that does not know Advised must not miss the post")
	require.Equal(t, "head", vacant.Proposed[0].User)

	require.True(t, advise(nil, head, record.Post{Unit: "SG", Role: procedure.AdmissionOffice})[0].Filled,
		"the head sees the district through another post")

	needed := advise([]vacancy.PostNeed{{Role: procedure.Organisation}})
	require.Len(t, needed, 2)
	require.True(t, needed[0].Missing(), "a post that a stage needs is not merely advised")

	require.Empty(
		t,
		vacancy.New(all, "S1", nil, nil).AdviseElectionReaders(nil, nil, nil),
		"a street that stands alone",
	)
}
