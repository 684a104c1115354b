package party

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// checkAt checks a form of today's version at a stage.
func checkAt(t *testing.T, r elections.Reads, stage, form string) hook.Check {
	t.Helper()
	who := procedure.Filer{Case: "XW-DZ-2026-001", Stage: stage}
	check, err := Intake(r).Check(t.Context(), Procedure().WithDefaults([]byte(form), nil), who, today.Start())
	require.NoError(t, err)
	return check
}

func TestProposals_BallotPapersFollowTheAttendanceOfAValidMeeting(t *testing.T) {
	t.Parallel()
	for figures, want := range map[string]map[string]any{
		`"due": 50`:                              {},
		`"due": 50, "present": 39`:               {},
		`"due": 50, "present": 40`:               {"issued": int64(40), "returned": int64(40)},
		`"due": 50, "present": 45, "issued": 44`: {"issued": int64(45), "returned": int64(44)},
		`"due": 50, "present": 39, "issued": 45`: {"issued": nil, "returned": nil},
	} {
		check := checkAt(t, recorded{}, Assembly.Name, `{"seats": 3, "held": "2026-11-10", `+figures+`}`)
		require.Equal(t, want, check.Proposed, figures)
	}
}

func TestProposals_ATieIsNamedAtTheVotesAndGetsItsRows(t *testing.T) {
	t.Parallel()
	f := Form{Seats: 3, People: six[:4]}
	f.Meeting = Meeting{Held: today, Due: 30, Present: 28, Issued: 28, Returned: 28, Votes: votes(27, 24, 16, 16)}
	f.Again = blankVotes([]string{"丙", "丁"})
	findWarning := func(check hook.Check) procedure.Finding {
		return slicex.First(check.Findings, func(f procedure.Finding) bool { return f.Code == "party.revote" })
	}

	tied := checkAt(t, recorded{}, Assembly.Name, string(encoded(t, f)))
	require.ElementsMatch(t, f.Again, tied.Proposed["again"])
	require.Equal(t, "votes", findWarning(tied).Field)
	require.Contains(t, findWarning(tied).Message, "丙")

	f.Votes = votes(27, 24, 17, 16)
	mended := checkAt(t, recorded{}, Assembly.Name, string(encoded(t, f)))
	require.Equal(t, []Vote{}, mended.Proposed["again"])
	require.Zero(t, findWarning(mended))
}

// withEarlierTerm has a completed election of the community 0101, and a rejected one after it.
type withEarlierTerm struct{ recorded }

func (withEarlierTerm) Concerning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	const last = `{"organisation": "中共槐荫社区支部委员会", "term": 4, "seats": 3, "contact": "街道 201 室"}`
	return []procedure.Filed{
		{Unit: "0101", State: procedure.Completed, Form: []byte(last)},
		{Unit: "0101", State: procedure.Rejected, Form: []byte(`{"organisation": "误", "term": 5, "seats": 7}`)},
	}, nil
}

func TestProposals_ARequestStartsFromTheLastTerm(t *testing.T) {
	t.Parallel()
	const form = `{"community": "0101", "term": 5, "day": "2026-12-10", "seats": 3}`

	require.Equal(t, map[string]any{"organisation": "中共槐荫社区委员会"},
		checkAt(t, recorded{}, Request.Name, form).Proposed)
	require.Equal(t, map[string]any{"organisation": "中共槐荫社区支部委员会", "contact": "街道 201 室"},
		checkAt(t, withEarlierTerm{}, Request.Name, form).Proposed)
}

func TestCheck_RefusesNoQuorumOnlyIfEnoughHaveCome(t *testing.T) {
	t.Parallel()
	for figures, want := range map[string]string{
		`"due": 50`:                "",
		`"due": 50, "present": 39`: "",
		`"due": 50, "present": 40`: "party.quorum",
		`"due": 50, "present": 45, "issued": 45, "returned": 46`: "party.quorum",
	} {
		check := checkAt(t, recorded{}, Assembly.Name, `{"seats": 3, "held": "2026-11-10", `+figures+`}`)
		require.Equal(t, want, check.Refuses[NoQuorum].Code, figures)
	}
}
