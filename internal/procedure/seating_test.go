package procedure

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
)

// office is a district with one unit for each kind of post.
type office map[Role][]Person

var unitOf = map[Role]string{
	ElectionCommittee: "0101",
	StreetOffice:      "01",
	StreetHead:        "01",
	GovernmentOffice:  "ZFB",
	Supervision:       "DC",
}

func (office) Holders(_ context.Context, q HolderQuery) ([]Holder, error) {
	return []Holder{{Unit: unitOf[q.Seat.Role], Role: q.Seat.Role}}, nil
}

func (o office) Incumbents(_ context.Context, h Holder, _ string) ([]Person, error) {
	return o[h.Role], nil
}

func TestAssign_GoesUpToTheNearestPostWithoutAParty(t *testing.T) {
	t.Parallel()
	chair := Person{User: "chi", Name: "池 选", Units: []string{"0101"}}
	other := Person{User: "deng", Name: "邓选", Units: []string{"0101"}}
	clerk := Person{User: "jin", Name: "金街", Units: []string{"01"}}

	namesake := Person{User: "chi2", Name: "池选", Units: []string{"01"}}
	candidate, unit := Party{Kind: "candidate", Name: "池选", Why: "是候选人"}, Party{Kind: "candidate", Unit: "0101"}
	committee := Holder{Unit: "0101", Role: ElectionCommittee}
	for name, row := range map[string]struct {
		staff   office
		party   Party
		sign    Sign
		recused bool
		to      Role
	}{
		"a colleague stays": {
			staff: office{ElectionCommittee: {chair, other}},
			party: candidate,
			sign:  Single,
		},
		"a party of another kind stays": {
			staff: office{ElectionCommittee: {chair}},
			party: Party{Kind: "accused", User: "chi"},
			sign:  Single,
		},
		"the only holder, spelt otherwise": {
			staff:   office{ElectionCommittee: {chair}, StreetOffice: {clerk}},
			party:   candidate,
			sign:    Single,
			recused: true,
			to:      StreetOffice,
		},
		"a namesake elsewhere is no party": {
			staff:   office{ElectionCommittee: {chair}, StreetOffice: {namesake}},
			party:   candidate,
			sign:    Single,
			recused: true,
			to:      StreetOffice,
		},
		"he holds the post above too": {
			staff:   office{ElectionCommittee: {chair}, StreetOffice: {chair}, StreetHead: {clerk}},
			party:   candidate,
			sign:    Single,
			recused: true,
			to:      StreetHead,
		},
		"a whole unit": {
			staff:   office{ElectionCommittee: {other}, Supervision: {clerk}},
			party:   unit,
			sign:    Single,
			recused: true,
			to:      Supervision,
		},
		"nobody signs twice": {
			staff:   office{ElectionCommittee: {chair}, StreetOffice: {clerk}, GovernmentOffice: {namesake}},
			party:   candidate,
			sign:    All,
			recused: true,
			to:      GovernmentOffice,
		},
		"nobody above": {
			staff:   office{ElectionCommittee: {chair}},
			party:   candidate,
			sign:    Single,
			recused: true,
		},
	} {
		s := Seating{
			Staffing: row.staff,
			Sign:     row.sign,
			Recusal:  NewRecusal(Actor{Unit: "0101"}, false, []PartyKind{"candidate"}, []Party{row.party}),
		}
		got, err := s.Assign(t.Context(), []Holder{committee}, []Holder{{Unit: "01", Role: StreetOffice}})
		require.NoError(t, err)
		r := got[0].Recused
		require.Equal(t, row.recused, r != nil, name)
		if r != nil && (r.To != nil || row.to != "") {
			require.NotNil(t, r.To, name)
			require.Equal(t, row.to, r.To.Role, name)
		}
	}
}

func TestAReturnFromAClerkIsNoRecusalInAnyWords(t *testing.T) {
	t.Parallel()
	moved := Recused{From: Holder{User: "worker", UserName: "林工"}, Why: "已离任"}
	require.Contains(t, moved.Text(), "应当回避")

	moved.Returned = true
	require.Equal(t, moved.From.Post()+"已离任", moved.Text())
}
